#!/usr/bin/env bash
# A running network moves to port 443, and gets a public name from Pebble, a real ACME server: tests/system/acme.sh PATH-OF-PEBBLE.
# Runs in a network and a mount namespace, so it reaches no other ACME server.
set -euo pipefail
pebble=$(readlink -f "${1:?expected: the path of the program pebble}")
[ "${2:-}" = inside ] || exec unshare --map-root-user --net --mount "${BASH_SOURCE[0]}" "$pebble" inside
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. tests/system/support/steps.sh
PATH=$PATH:/usr/sbin ip link set lo up
unset {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY
export HOME=$work ZITI_CONFIG_DIR=$work/login ZITI_PEKKO_NO_BUILD=1
cd "$work"
# Nothing listens where wrong.example.com points.
printf '127.0.0.1 localhost %s ziti.example.com net.example.com files.example.com\n192.0.2.1 wrong.example.com\n' "$(uname -n)" >hosts
mount --bind hosts /etc/hosts

server() { # OPTION...
  [ -z "${pid[server]:-}" ] || stop server
  serve server '^The server is running' "$program" server --home net "$@"
  pid[server]=$!
}
start_pebble() { # LIFETIME-IN-SECONDS
  pebble_config "$1" >pebble.json
  serve pebble 'ACME directory available' env PEBBLE_VA_NOSLEEP=1 PEBBLE_AUTHZREUSE=0 "$pebble" -config pebble.json
  pid[pebble]=$!
  await Pebble curl -fsS --cacert pebble.pem -o public-root.pem https://localhost:15000/roots/0
}
handshake() { openssl s_client -connect 127.0.0.1:443 -servername "$1" -msg </dev/null 2>&1; }
leaf() { handshake net.example.com | openssl x509; }
public() { curl -sS --cacert public-root.pem "https://net.example.com$1" "${@:2}"; }
is_renewed() { [ "$(leaf)" != "$before" ] && public /dashboard/ -f; }
status_has() { { "$program" status || true; } | tee status.log | grep -E "$1"; }
dials() { curl -fsS -m 5 http://127.0.0.1:8001/hosts; }
acme=(--acme-directory https://localhost:14000/dir --acme-ca pebble.pem --acme-email ops@example.com)
self_signed pebble localhost

say "a network with two ports, and clients that stay"
server --address ziti.example.com:443
for name in db1 alice; do
  "$program" edge create identity $name -o $name.jwt
  "$program" enroll $name.jwt -o $name.json
done
"$program" expose web --on db1 --to 8000 --allow alice
serve web 'Serving HTTP' python3 -u -m http.server -b 127.0.0.1 -d /etc 8000
serve host 'is hosted' "$program" host web 127.0.0.1:8000 -i db1.json
serve proxy 'is offered' "$program" proxy web:8001 -i alice.json
await "a dial" dials

say "one port, and an ACME server that is down"
sed -i 's/:3022/:443/' net/router.yml
server --acme net.example.com "${acme[@]}"
cat server.log
await "a dial through port 443" dials
[ -z "$(PATH=$PATH:/usr/sbin ss -Hltn 'sport = 3022')" ]
status_has "public name 'net.example.com' has no certificate yet: ACME has failed at localhost:14000: nothing is listening"

say "a restart waits for the backoff"
start_pebble 7776000
server
status_has 'has no certificate yet.*retrying at'
if grep ' /dir' pebble.log | grep -v 'directory available'; then say "it has asked Pebble"; exit 1; fi

say "a name that points elsewhere"
server --acme wrong.example.com
await "the CA's reason" status_has 'check that wrong.example.com points to this machine'
cat await.out

say "the certificate"
server --acme net.example.com
await "the certificate" public /dashboard/ -f
status_has '^ok +certificates'
[ "$(public /scim/v2/Users | jq -r .status)" = 401 ]
[ "$(public /oidc/.well-known/openid-configuration | jq -r .issuer)" = https://net.example.com/oidc ]
[ "$(public /edge/client/v1/network-jwts | jq -r '.data[0].token | split(".")[1] | gsub("-"; "+") | gsub("_"; "/") | @base64d | fromjson | .iss')" = https://ziti.example.com:443/ ]
[ "$(handshake net.example.com | grep -c CertificateRequest)" = 0 ]
[ "$(handshake ziti.example.com | grep -c CertificateRequest)" = 1 ]
curl -fsS --cacert net/pki/root-ca/certs/root-ca.chain.pem https://ziti.example.com/.well-known/est/cacerts | base64 -d \
  | openssl pkcs7 -inform DER -print_certs -noout >authorities
grep -q subject authorities
if grep -i pebble authorities; then say "identities would trust the public CA"; exit 1; fi
"$program" controller backup net backup.zip
python3 -m zipfile -l backup.zip | grep acme/account.key

say "the CA asks for an early renewal"
before=$(leaf)
jq -n --arg pem "$before" '{Certificate: $pem, ARIResponse: ({suggestedWindow: {start: "2020-01-01T00:00:00Z", end: "2020-01-02T00:00:00Z"}} | tojson)}' \
  | curl -fsS --cacert pebble.pem -d @- https://localhost:15000/set-renewal-info/
server
await "the early renewal" is_renewed
grep 'ARI: order .* is a replacement' pebble.log

say "a short certificate is renewed while the server runs, and outlasts the ACME server"
stop pebble
start_pebble 45
rm net/ctrl1-data/acme/*.pem
server
await "the short certificate" public /dashboard/ -f
before=$(leaf)
await "the renewal" is_renewed
stop pebble
await "the failure" status_has 'has a certificate that expire.*ACME has failed'
cat await.out
await "a dial" dials

say "a certificate from files"
self_signed files files.example.com
sed -i '/^public:/,$d' net/controller.yml
echo "public: {address: 'files.example.com:8443', cert: $work/files.pem, key: $work/files.key}" >>net/controller.yml
server
curl -fsS --cacert files.pem -o page https://files.example.com:8443/dashboard/
status_has '^ok +certificates'
say "the public name works"
