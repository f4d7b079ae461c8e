#!/usr/bin/env bash
# Replaces the public keys of a stolen server, as docs/guides/revocation.md says: tests/system/stolen.sh FOLDER-OF-PACKAGE PATH-OF-PEBBLE. Needs root.
# First a single server is restored from its backup. Then it grows into a cluster, and is stolen again. StolenKeysIT has the network's CA.
#
#   net1, net2, net3, acme (Pebble) --- switch
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
package=$(readlink -f "${1:?expected: the folder of an unpacked package}")
pebble=$(readlink -f "${2:?expected: the path of the program pebble}")
if [ "${3:-}" != inside ]; then
  exec unshare --net --mount --pid --fork --kill-child --mount-proc env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin \
    "$root/tests/system/stolen.sh" "$package" "$pebble" inside
fi
cd "$root"
. tests/system/support/steps.sh
. tests/system/support/machines.sh
export ZITI_PEKKO_JAVA_OPTS=-XX:TieredStopAtLevel=1
cd "$work"

names=(net.example.com wiki.net.example.com)
hosts=$(for n in 1 2 3; do echo "10.0.$n.2 net$n.example.com"; done)$'\n10.0.4.2 acme.example.com'
machine switch "$hosts"
for name in net1 net2 net3 acme; do
  machine $name "$hosts"$'\n'"10.0.1.2 ${names[*]}"
  link switch $name "10.0.$((${#machines[@]} - 1))"
done
on switch 'echo 1 >/proc/sys/net/ipv4/ip_forward'
self_signed pebble acme.example.com
pebble_config 7776000 | jq '.pebble.listenAddress = ":443"' >pebble.json
serve pebble 'ACME directory available' on acme "cd $work; PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 exec '$pebble' -config pebble.json"
ca() { on acme "curl -fsS --cacert $work/pebble.pem --connect-to ::127.0.0.1 https://acme.example.com:15000/$1"; }
ca roots/0 | cat - pebble.pem >roots.pem
for name in net1 net2 net3 acme; do on $name "mount --bind $work/roots.pem /etc/ssl/certs/ca-certificates.crt"; done

# Asks the CA about an account with its key, as a thief would (RFC 8555 section 7.3.1).
cat >account.py <<'END'
import base64, json, re, subprocess, sys, urllib.error, urllib.request
def b64(data): return base64.urlsafe_b64encode(data).rstrip(b"=").decode()
def openssl(*words, data=b""): return subprocess.run(["openssl", *words], input=data, capture_output=True, check=True).stdout
directory = json.load(urllib.request.urlopen("https://acme.example.com/dir"))
point = openssl("pkey", "-in", sys.argv[1], "-pubout", "-outform", "DER")[-64:]
head = {"alg": "ES256", "url": directory["newAccount"], "nonce": urllib.request.urlopen(directory["newNonce"]).headers["Replay-Nonce"],
        "jwk": {"kty": "EC", "crv": "P-256", "x": b64(point[:32]), "y": b64(point[32:])}}
body = {"protected": b64(json.dumps(head).encode()), "payload": b64(b'{"onlyReturnExisting": true}')}
signature = openssl("dgst", "-sha256", "-sign", sys.argv[1], data=".".join(body.values()).encode())
numbers = re.findall(r"INTEGER +:(\w+)", openssl("asn1parse", "-inform", "DER", data=signature).decode())
body["signature"] = b64(b"".join(int(number, 16).to_bytes(32, "big") for number in numbers))
request = urllib.request.Request(directory["newAccount"], json.dumps(body).encode(), {"Content-Type": "application/jose+json"})
try: print(json.load(urllib.request.urlopen(request))["status"])
except urllib.error.HTTPError as refusal: print(json.load(refusal)["detail"])
END
account() { on acme "python3 $work/account.py $work/$1"; } # KEY-FILE
server() { serve "net$1" '^The server is running' on "net$1" "echo \$\$ >pid; exec ziti-pekko server --home home ${2:-}"; }
end() { kill "-$2" "$(<"net$1/pid")" && await "the end of net$1" have_exited "$(<"net$1/pid")"; }
get() { on acme "curl -fsS --resolve $2:443:10.0.$1.2 https://$2$3"; } # NUMBER NAME PATH-AND-OPTIONS
leaf() { get "$1" "$2" "/ --no-fail -o /dev/null -w '%{certs}'" | openssl x509; }
assertion_key() { get "$1" "${names[1]}" /.ziti/jwks.json; }
is_rekeyed() { local now && now=$(assertion_key "$1") && [ "$now" != "$before" ]; }
state() { ca "cert-status-by-serial/$(openssl x509 -noout -serial -in "$1" | cut -d= -f2)" | jq -r .Status; }
remember() { for name in "${names[@]}"; do await "the certificate of $name" leaf "$1" "$name" && cp await.out "$name.old"; done; }
# The remembered certificates are revoked, and these servers have valid ones with other keys.
replaced() { # NUMBER...
  local name n
  for name in "${names[@]}"; do
    [ "$(state "$name.old")" = Revoked ] || fail "the old certificate of $name is not revoked"
    for n; do
      leaf "$n" "$name" >new.pem
      [ "$(state new.pem)" = Valid ] || fail "net$n has a revoked certificate for $name"
      [ "$(openssl x509 -noout -pubkey -in new.pem)" != "$(openssl x509 -noout -pubkey -in "$name.old")" ] || fail "net$n has the old key"
    done
  done
}

say "a single server with a web app, and its backup"
server 1 '--address net1.example.com:443 --router-port 443 --acme net.example.com --acme-directory https://acme.example.com/dir'
on net1 'ziti-pekko expose wiki --on router1 --to 127.0.0.1:8080 --web --allow group:staff'
remember 1
on net1 'ziti-pekko controller backup home backup.zip'
cp net1/home/ctrl1-data/acme/account.key first.key

say "new TLS keys, with the same account"
on net1 'ziti-pekko pki replace tls-keys'
replaced 1
cmp first.key net1/home/ctrl1-data/acme/account.key
[ "$(account first.key)" = valid ]

say "the certificate of a removed app, which another account has ordered"
remember 1
on net1 'ziti-pekko expose wiki --no-web'
end 1 TERM
on net1 'cp -a home saved; rm -r home/ctrl1-data/acme/{account.key,accounts}'
server 1
validations() { grep -c 'set VALID by completed challenge' pebble.log; }
before=$(validations)
# Let's Encrypt revokes it after the validation. Pebble lacks that part of RFC 8555, and refuses again.
if on net1 "ziti-pekko pki revoke-public $work/${names[1]}.old" 2>out; then fail "Pebble now revokes it: expect that here"; fi
grep 'not associated with account' out
[ "$(validations)" -gt "$before" ] || fail "the name was not validated"
end 1 TERM
on net1 'rm -r home; mv saved home'
server 1
on net1 'ziti-pekko expose wiki --web'

say "it is stolen with certificates that the backup lacks, and restored"
remember 1
end 1 KILL
on net1 'rm -r home; ziti-pekko controller restore backup.zip home'
server 1
on net1 'ziti-pekko ops confirm-restore --yes'
on net1 "ziti-pekko pki revoke-public $work/${names[0]}.old"
[ "$(state "${names[0]}.old") $(state "${names[1]}.old")" = 'Revoked Valid' ]
if on net1 "ziti-pekko pki revoke-public $work/pebble.pem"; then fail "a certificate of another CA counts as revoked"; fi
on net1 'ziti-pekko pki replace acme-account'
replaced 1
account first.key | grep deactivated
before=$(assertion_key 1)
on net1 'ziti-pekko pki replace assertion-keys'
await "a new assertion key" is_rekeyed 1

say "a cluster, whose first server has ordered all certificates"
on net1 'ziti-pekko server grow --home home'
end 1 TERM
server 1
for n in 2 3; do
  on net1 'rm -f join.json; ziti-pekko server grow --home home'
  server $n "--join $work/net1/join.json --address net$n.example.com:443 --router-port 443"
  remember $n
done
cp net1/home/ctrl1-data/acme/account.key second.key
[ "$(account second.key)" = valid ]

say "a server that was down gives no old key back, and gets the new ones"
end 3 TERM
if on net1 'ziti-pekko pki replace tls-keys --wait 10' 2>waiting.log; then fail "the command has not waited for net3"; fi
grep unreachable waiting.log
server 3
on net1 'ziti-pekko pki replace --check'
replaced 1 2 3

say "the first server is stolen"
remember 2
end 1 KILL
echo "10.0.2.2 ${names[*]}"$'\n'"$hosts" >hosts
on acme "mount --bind $work/hosts /etc/hosts"
await "the removal" on net2 'ziti-pekko ops cluster remove ctrl1 --without-history'
on net2 'ziti-pekko pki replace acme-account'
replaced 2 3
account second.key | grep deactivated
await "an assertion key" assertion_key 3
before=$(<await.out)
on net2 'ziti-pekko pki replace assertion-keys'
for n in 2 3; do await "a new assertion key at net$n" is_rekeyed $n; done
say "nothing that the thief has is of use"
