#!/usr/bin/env bash
# Replaces all three servers of a cluster, one after the other: tests/system/replace.sh FOLDER-OF-PACKAGE FOLDER-OF-PROVIDER PATH-OF-PEBBLE.
# Needs root. They share one public name, whose certificate comes from Pebble. Meanwhile a connection carries checksummed data, a request
# waits, and people join by the public name while one of its addresses is silent. The provider is an installed copy of tests/system/support/provider.
#
#   net1, net2, net3, laptop, login (the provider), acme (Pebble) --- firewall
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
package=$(readlink -f "${1:?expected: the folder of an unpacked package}")
provider=$(readlink -f "${2:?expected: the folder of the provider}")
pebble=$(readlink -f "${3:?expected: the path of the program pebble}")
if [ "${4:-}" != inside ]; then
  exec unshare --net --mount --pid --fork --kill-child --mount-proc env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin \
    "NODE=$(command -v node)" "$root/tests/system/replace.sh" "$package" "$provider" "$pebble" inside
fi
cd "$root"
. tests/system/support/steps.sh
. tests/system/support/machines.sh
cp "$root/tests/system/support/browser-login.py" "$work/bin"
export BROWSER=$work/bin/browser-login.py ZITI_PEKKO_JAVA_OPTS=-XX:TieredStopAtLevel=1
cd "$work"

hosts=$(for n in 1 2 3; do echo "10.0.$n.2 net$n.example.com net.example.com"; done)$'\n10.0.5.2 login.example.com\n10.0.6.2 acme.example.com'
machine firewall "$hosts"
for name in net1 net2 net3 laptop login acme; do
  machine $name "$hosts"
  link firewall $name "10.0.$((${#machines[@]} - 1))"
done
on firewall 'echo 1 >/proc/sys/net/ipv4/ip_forward; nft "table inet wall { chain pass { type filter hook forward priority 0; }; }"'
self_signed pebble acme.example.com
self_signed provider login.example.com
# Short, so that the certificate is renewed while the servers change.
pebble_config 120 | jq '.pebble.listenAddress = ":443"' >pebble.json
serve pebble 'ACME directory available' on acme "cd $work; PEBBLE_VA_NOSLEEP=1 PEBBLE_AUTHZREUSE=0 exec '$pebble' -config pebble.json"
serve provider '^listening' on login "exec '$NODE' '$provider/provider.js' https://login.example.com $work/provider.pem $work/provider.key"
on acme "curl -fsS --cacert $work/pebble.pem --connect-to ::127.0.0.1 https://acme.example.com:15000/roots/0" | cat - pebble.pem provider.pem >roots.pem
for name in net1 net2 net3 laptop; do on $name "mount --bind $work/roots.pem /etc/ssl/certs/ca-certificates.crt"; done

server() { # NUMBER OPTIONS
  serve "net$1" '^The server is running' on "net$1" "echo \$\$ >pid; exec ziti-pekko server --home home ${2:-}"
}
join() { # NUMBER MEMBER
  on "net$2" "rm -f join.json; ziti-pekko server grow --home home"
  server "$1" "--join $work/net$2/join.json --address net$1.example.com:443 --router-port 443"
  await "the public certificate at net$1" leaf "$1"
}
end() { # NUMBER SIGNAL
  kill "-$2" "$(<"net$1/pid")"
  await "the end of net$1" have_exited "$(<"net$1/pid")"
}
leaf() { on laptop "curl -fsS -o /dev/null -w '%{certs}' --resolve net.example.com:443:10.0.$1.2 https://net.example.com/dashboard/"; }
id_of() { basename "$(echo "net$1"/home/*-data)" -data; }
share_one() { [ "$(leaf 1)" = "$(leaf 2)" ] && [ "$(leaf 2)" = "$(leaf 3)" ]; }
is_renewed() { [ "$(leaf 1)" != "$before" ] && share_one; }
echoes() { # Whether more bytes than these have come back.
  [ "$(tail -n 1 traffic.log)" -gt "$1" ]
}

say "a cluster with one public name"
server 1 '--address net1.example.com:443 --router-port 443 --acme net.example.com --acme-directory https://acme.example.com/dir'
await "the public certificate" leaf 1
on net1 'ziti-pekko server grow --home home'
end 1 TERM
server 1
on net1 'ziti-pekko sso add company --issuer https://login.example.com --client-id ziti --domain example.com --bound-only' </dev/null | tee add.log
for name in db1 bob carol; do on net1 "ziti-pekko edge create identity $name -o $work/$name.jwt"; on laptop "ziti-pekko enroll $work/$name.jwt -o $name.json"; done
on net1 'ziti-pekko expose db --on db1 --to 127.0.0.1:7000 --allow bob --requesters carol --approvers bob'
on laptop 'ziti-pekko request db --for 1h --reason waiting -i carol.json'
cat >traffic.py <<'END'
import hashlib, os, socket, socketserver, threading, time
def echo(peer, *_):
    while data := peer.recv(65536): peer.sendall(data)
threading.Thread(target=socketserver.ThreadingTCPServer(("127.0.0.1", 7000), echo).serve_forever, daemon=True).start()
sent, received, count = hashlib.sha256(), hashlib.sha256(), 0
with socket.create_connection(("127.0.0.1", 7001)) as peer, peer.makefile("rb") as answers:
    while not os.path.exists("enough"):
        chunk = os.urandom(8192); sent.update(chunk); peer.sendall(chunk)
        received.update(answers.read(len(chunk))); count += len(chunk)
        assert sent.digest() == received.digest(), f"the connection has ended, or is wrong after {count} bytes"
        print(count, flush=True); time.sleep(0.1)
END
serve host 'is hosted' on laptop 'exec ziti-pekko host db 127.0.0.1:7000 -i db1.json'
serve proxy 'is offered' on laptop 'exec ziti-pekko proxy db:7001 -i bob.json'
start traffic on laptop "exec python3 $work/traffic.py"
await "the connection" echoes 0
join 2 1
join 3 1
await "one certificate at all servers" share_one
token=$(on net2 'ziti-pekko sso scim company --new-token -j')
[ "$(jq -r '.. | .url? // empty' <<<"$token")" = https://net.example.com/scim/v2 ]
scim="curl -fsS -m 60 -H 'Authorization: Bearer $(jq -r '.. | .token? // empty' <<<"$token")' https://net.example.com/scim/v2/Users"
on laptop "$scim --json '{\"userName\": \"alice@example.com\", \"externalId\": \"alice\"}'" >/dev/null

for n in 1 2 3; do echo "10.0.$n.2 net.example.com" >hosts$n; done
for n in 1 2 3; do
  next=$((n % 3 + 1)) id=$(id_of $n)
  # Pebble tries only a name's first address, and these certificates expire too soon to outlast its outage.
  on acme "mount --bind $work/hosts$next /etc/hosts"
  if [ $n = 2 ]; then
    say "net$n is removed while it runs"
    on net$next "ziti-pekko ops cluster remove $id" 2>remove.log
    [ ! -s remove.log ]
    await "the end of net$n" have_exited "$(<net$n/pid)"
  else
    say "net$n dies, and its address goes silent"
    on firewall "nft add rule inet wall pass ip daddr 10.0.$n.2 drop; nft add rule inet wall pass ip saddr 10.0.$n.2 drop"
    end $n KILL
  fi
  on laptop "ziti-pekko up https://net.example.com --enroll-only --home person$n" </dev/null
  [ "$(on laptop "$scim" | jq .totalResults)" = 1 ]
  [ $n = 2 ] || expect net$next "ziti-pekko ops cluster remove $id --yes" 'loses the connections and logins'
  on net$next "ziti-pekko edge delete edge-router router${id#ctrl}; ziti-pekko edge delete identity $id-admin; ziti-pekko invite after$n >/dev/null"
  await "the connection" echoes "$(tail -n 1 traffic.log)"
  rm -r net$n/home
  on firewall 'nft flush chain inet wall pass'
  join $n $next
  await "the connection" echoes "$(tail -n 1 traffic.log)"
done

say "the new servers renew the certificate, and have the whole audit trail"
before=$(leaf 1)
patience=300 await "the renewal" is_renewed
touch laptop/enough
wait "${pid[traffic]}"
unset "pid[traffic]"
expect net1 'ziti-pekko requests' 'pending .*waiting'
on net1 'ziti-pekko history --kind change,request --csv' >history.csv
for record in "created service 'db'" 'requested (request' "created identity 'after"{1,2,3}"'"; do
  [ "$(grep -cF "$record" history.csv)" = 1 ] || fail "expected once in the history: $record"
done
await "a healthy network" on net1 'ziti-pekko status'
say "all three servers were replaced"
