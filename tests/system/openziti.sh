#!/usr/bin/env bash
# Runs our controller, router and tunnelers with OpenZiti's CLI, router and tunnelers: tests/system/openziti.sh PATH-OF-ZITI. Needs a network namespace,
# because OpenZiti's tunnelers listen on all addresses.
#
#   their proxy --- our router === their router --- our host
#   their host  --- our router === their router --- our proxy
#   their proxy --- one router, of either product --- their host      with a grant instead of policies
#
# Our nodes are first those of 'quickstart', and then a 'server' with one port for both.
set -euo pipefail
ziti=$(readlink -f "${1:?expected: the path of the program ziti}")
[ -f "$ziti" ] && [ -x "$ziti" ] || { echo "$1 is no program (expected: the path of OpenZiti's 'ziti')" >&2; exit 2; }
if [ $# = 1 ]; then
  unshare --map-root-user --net "${BASH_SOURCE[0]}" "$ziti" quickstart
  exec unshare --map-root-user --net "${BASH_SOURCE[0]}" "$ziti" server
fi
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. tests/system/support/steps.sh
PATH=$PATH:/usr/sbin ip link set lo up
unset {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY
export HOME=$work ZITI_CONFIG_DIR=$work/login ZITI_PEKKO_NO_BUILD=1
cd "$work"
"$ziti" version

if [ "$2" = server ]; then
  controller=localhost:443 ours=public
  serve network '^The server is running' "$program" server --home net --address $controller --router-port 443
  password=$(cat net/admin-password)
else
  controller=localhost:1280 ours=a password=ci-admin
  serve network '^ready in' "$program" quickstart --home net --port-base 1280 -p $password
fi
"$ziti" edge login $controller -u admin -p "$password" --ca net/pki/root-ca/certs/root-ca.chain.pem
"$ziti" edge create edge-router theirs -a theirs -o theirs.jwt
"$program" create config router theirs --address localhost:3022 --controller $controller -o theirs.yml
mkdir theirs
"$ziti" router enroll theirs.yml --jwt theirs.jwt
serve router 'connected to controller' "$ziti" router run theirs.yml

# Each identity has only a router of the other product.
"$ziti" edge delete edge-router-policies where 'isSystem = false'
"$ziti" edge create config web host.v1 '{"protocol": "tcp", "address": "127.0.0.1", "port": 8000}'
for side in our their; do
  "$ziti" edge create identity $side -o $side.jwt
  "$ziti" edge create service $side-web -c web -a mixed
  "$ziti" edge create service-policy $side-bind Bind --service-roles @$side-web --identity-roles @$side
done
"$ziti" edge create service-policy mixed Dial --service-roles '#mixed' --identity-roles @our,@their
"$ziti" edge create service-edge-router-policy mixed --service-roles '#mixed' --edge-router-roles '#all'
"$ziti" edge create edge-router-policy our --identity-roles @our --edge-router-roles '#theirs'
"$ziti" edge create edge-router-policy their --identity-roles @their --edge-router-roles "#$ours"
"$ziti" edge enroll their.jwt -o their.json
"$program" edge enroll our.jwt -o our.json

mkdir web
head -c 20M /dev/urandom >web/data
serve web 'Serving HTTP' python3 -u -m http.server -b 127.0.0.1 -d web 8000
serve our-host 'is hosted' "$program" host our-web 127.0.0.1:8000 -i our.json
serve our-proxy 'is offered' "$program" proxy their-web:8001 -i our.json
serve their-tunneler 'service is listening' "$ziti" tunnel proxy our-web:8002 -i their.json
serve their-host 'new service session|hosting service' "$ziti" tunnel host -i their.json
for port in 8001 8002; do
  curl -fsS --retry 30 --retry-delay 1 --retry-all-errors -o got "http://127.0.0.1:$port/data" 2>curl.log || { tail -n 5 ./*.log; exit 1; }
  cmp got web/data
done
"$ziti" fabric list links
[ "$("$ziti" edge list terminators 'service.name contains "-web"' -j | jq '[.data[].router.name] | unique | length')" = 2 ]

start echo python3 -c "
import socketserver
class Echo(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        while data := self.request.recv(65536):
            self.request.sendall(data)
socketserver.ThreadingTCPServer(('127.0.0.1', 8003), Echo).serve_forever()"
"$ziti" edge create config echo host.v1 '{"protocol": "tcp", "address": "127.0.0.1", "port": 8003}'
for name in guest keeper; do
  "$ziti" edge create identity $name -o $name.jwt
  "$ziti" edge enroll $name.jwt -o $name.json
done
"$ziti" edge create edge-router-policy keeper --identity-roles @keeper --edge-router-roles '#all'
"$ziti" edge create service-policy keeper Bind --service-roles '#granted' --identity-roles @keeper
for router in theirs $ours; do
  "$ziti" edge create service "at-$router" -c echo -a granted
  "$ziti" edge create service-edge-router-policy "at-$router" --service-roles "@at-$router" --edge-router-roles "#$router"
done
start keeper "$ziti" tunnel host -i keeper.json
start guest "$ziti" tunnel proxy at-theirs:8004 "at-$ours:8005" -i guest.json --svcPollRate 1

"$program" login $controller -u admin -p "$password" --ca net/pki/root-ca/certs/root-ca.chain.pem
echoes() { echo hello >&3 && read -r -t 5 answer <&3 && [ "$answer" = hello ]; }
connect() { { exec 3<>"/dev/tcp/127.0.0.1/$1"; } && echoes; } # PORT
circuits() { "$ziti" fabric list circuits -j | jq '[.data[] | select(.service.name | startswith("at-"))] | length'; }
has_no_circuit() { [ "$(circuits)" = 0 ]; }
is_hosted() { [ "$("$ziti" edge list terminators "service.name = \"$1\"" -j | jq '.data | length')" -gt 0 ]; } # SERVICE
is_logged_in() { [ "$("$ziti" edge list identities 'name = "guest"' -j | jq -r '.data[0].sdkInfo.type // ""')" != '' ]; }
# Or the first refusal would prove nothing.
await "OpenZiti's tunneler has logged in" is_logged_in
for at in theirs:8004 $ours:8005; do
  service=at-${at%:*} port=${at#*:}
  await "$service is hosted" is_hosted "$service"
  if (connect "$port") 2>/dev/null; then fail "$service is reached without a grant"; fi
  for end in ended:1h expired:30s; do
    "$program" grant guest "$service" --for "${end#*:}" --reason interop
    await "the grant lets OpenZiti's tunneler reach $service" connect "$port"
    # Or it could close the connection itself, when it loses the service.
    kill -STOP "${pid[guest]}"
    [ "$(circuits)" = 1 ] || fail "the connection to $service has no circuit"
    [ "$end" != ended:1h ] || "$program" grant guest "$service" --end
    patience=40 await "the circuit to $service closes when its grant has ${end%:*}" has_no_circuit
    kill -CONT "${pid[guest]}"
    if (echoes || connect "$port") 2>/dev/null; then fail "$service is still reached after its grant has ${end%:*}"; fi
  done
done

"$ziti" edge delete identity their
if curl -fsS -m 10 -o got http://127.0.0.1:8002/data; then say "a deleted identity still has access"; exit 1; fi
say "the nodes of '$2' work with OpenZiti's router, tunneler and CLI"
