#!/usr/bin/env bash
# Nodes of the release before the last are refused, and its tunnelers are served: tests/system/upgrade/too-old.sh TOO-OLD-LAUNCHER NEW-LAUNCHER
# Uses PORT_BASE and the next 39 ports.
set -euo pipefail
[ $# = 2 ] || { echo "usage: $0 TOO-OLD-LAUNCHER NEW-LAUNCHER" >&2; exit 2; }
old=$(readlink -f "$1") new=$(readlink -f "$2")
base=${PORT_BASE:-25320} patience=${PATIENCE:-90}
web=$((base + 2)) proxy=$((base + 3))

cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
. tests/system/support/steps.sh
cd "$work"
export ZITI_PEKKO_NO_BUILD=1 ZITI_CONFIG_DIR=$work/login ZITI_PEKKO_JAVA_OPTS=-XX:TieredStopAtLevel=1
advice='runs ziti-pekko [0-9.]+, and [0-9.]+ works only beside [0-9.]+ or later: install [0-9.]+ or [0-9.]+ there first'
status_has() { { "$new" status || true; } | grep -E "$1"; }

say "old: $("$old" --version); new: $("$new" --version)"
start web python3 -m http.server --bind 127.0.0.1 $web
start server "$old" server --address "localhost:$base" --router-port $((base + 1)) --home net
await "the old server runs" grep '^The server is running' server.log
"$old" edge create edge-router west -o west.jwt >/dev/null
"$old" create config router west --address "localhost:$((base + 4))" --controller "localhost:$base" -o west.yml >/dev/null
start west "$old" router run west.yml --jwt west.jwt
"$old" invite laptop -o laptop.jwt >/dev/null 2>&1
"$old" enroll laptop.jwt >/dev/null
"$old" expose web --on router1 --to "127.0.0.1:$web" --allow laptop >/dev/null
start laptop "$old" proxy "web:$proxy" -i laptop.json
dial() { curl -fsS --max-time 10 --noproxy '*' "http://127.0.0.1:$proxy/"; }
await "the laptop reaches the service" dial
await "the new status names the old router" status_has "^warning +upgrade .*router 'west': install [0-9.]+ on the server, and right afterwards at each router"

say "a new router refuses the old controller"
"$old" edge create edge-router east -o east.jwt >/dev/null
"$new" create config router east --address "localhost:$((base + 5))" --controller "localhost:$base" -o east.yml >/dev/null
start east "$new" router run east.yml --jwt east.jwt
await "the new router says why" grep -E "the controller at .* $advice" east.log
stop east

say "the new server refuses the old router, and serves the old tunneler"
stop server
start server "$new" server --home net
await "the old router is told why" grep -E "router '.*': it $advice" west.log
await "status names the router" status_has "west is refused, because it $advice"
await "the old tunneler dials" dial
await "status names the tunneler" status_has "^warning +upgrade +the client of 'laptop' is older"
stop west
start west "$new" router run west.yml
await "the upgraded router is connected" status_has '^PROBLEM +routers +2 of 3 healthy'
for name in laptop west server web; do stop $name; done

say "a new controller does not start among old ones"
export ZITI_CONFIG_DIR=$work/cluster-login
start quickstart "$old" quickstart --controllers 3 --port-base $((base + 10)) --home ha -p too-old-test
patience=240 await "the old cluster runs" grep '^ready in' quickstart.log
stop quickstart
run_member() { start "$1" "$2" controller run "ha/$1.yml"; } # NAME LAUNCHER
trust_domain() { openssl x509 -in ha/pki/intermediate-ca/certs/ctrl3.chain.pem -noout -ext subjectAltName | sed -n 's|.*spiffe://\([^/]*\)/.*|\1|p'; }
members() { "${2:-$new}" agent cluster list --pid "${pid[$1]}"; } # NAME [LAUNCHER]
for name in ctrl1 ctrl2; do run_member $name "$old"; done
await "the old controllers run" members ctrl1 "$old"
if timeout 90 "$new" controller run ha/ctrl3.yml >ctrl3.log 2>&1; then fail "the new controller has started"; fi
grep -E "controller 'ctrl[12]' $advice" ctrl3.log || fail "the new controller does not say why it stops"

say "two new controllers open the old data, and refuse the third"
for name in ctrl1 ctrl2; do stop $name; done
for name in ctrl1 ctrl2; do run_member $name "$new"; done
await "the new controllers run" members ctrl1
run_member ctrl3 "$old"
member_has() { members ctrl1 | grep -E "$1"; }
await "the list of members names the old one" member_has "ctrl3 .*$advice"
await "a new controller logs why" grep -E "controller 'ctrl3' $advice" ctrl1.log
! members ctrl3 "$old" >/dev/null 2>&1 || fail "the old controller has finished its start"
stop ctrl3
run_member ctrl3 "$new"
await "the upgraded controller runs" members ctrl3
say "an old controller cannot join"
"$old" pki create node --pki-root ha/pki --name ctrl4 --dns localhost --spiffe-id "spiffe://$(trust_domain)/controller/ctrl4" >/dev/null
sed -e 's/ctrl3/ctrl4/g' -e "s/:$((base + 12))/:$((base + 30))/; s/port: [0-9]*/port: $((base + 31))/" ha/ctrl3.yml >ha/ctrl4.yml
run_member ctrl4 "$old"
addition_has() { { "$new" agent cluster add "tls:localhost:$((base + 30))" --pid "${pid[ctrl1]}" 2>&1 || true; } | grep -E "$1"; }
await "the addition says what to install" addition_has "controller 'ctrl4' runs an earlier release of ziti-pekko: install"
say "nodes that are too old are refused"
