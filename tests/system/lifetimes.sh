#!/usr/bin/env bash
# Clients that run for long: with tokens of seconds, each refreshes many times, renews its certificate, and still dials. Needs root.
#   tests/system/lifetimes.sh PATH-OF-ZITI-EDGE-TUNNEL PATH-OF-ZITI REFRESHES
#
#   app (the C SDK), go (the Go SDK), ours --- router --- web1 (our host), app
set -euo pipefail
tunneler=$(readlink -f "${1:?expected: the path of ziti-edge-tunnel}")
ziti=$(readlink -f "${2:?expected: the path of the program ziti}")
wanted=${3:?expected: the number of refreshes}
if [ -z "${CI_IN_NAMESPACE:-}" ]; then
  exec unshare --net --mount --pid --fork --kill-child --mount-proc env CI_IN_NAMESPACE=1 "${BASH_SOURCE[0]}" "$tunneler" "$ziti" "$wanted"
fi
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
root=$PWD
. tests/system/support/steps.sh
PATH=$PATH:/usr/sbin
ip link set lo up
unset {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY
export HOME=$work ZITI_CONFIG_DIR=$work/login ZITI_PEKKO_NO_BUILD=1 ZITI_PEKKO_JAVA_OPTS=-Dziti.certificates.look-every=5s
cd "$work"
# The C tunneler changes the name servers, and has its sockets at a fixed path.
mkdir -p etc etc.work /tmp/.ziti
mount -t overlay etc -o "lowerdir=/etc,upperdir=$work/etc,workdir=$work/etc.work" /etc
mount -t tmpfs run /run
mount -t tmpfs -o mode=750 sockets /tmp/.ziti

declare -A urls=([app]=http://192.0.2.80/ [go]=http://127.0.0.1:8001/ [ours]=http://127.0.0.1:8002/ [ours-to-app]=http://127.0.0.1:8003/)
dials() { curl -fsS -m 5 "${urls[$1]}" | grep -x hello; } # CLIENT
all_dial() { for name in "${!urls[@]}"; do patience=90 await "$name dials $1" dials "$name"; done; } # WHEN
have_refreshed() { jq -e --argjson least "$1" '.refreshes | debug | [.app, .go, .ours, .web1] | min >= $least' state.json; } # TIMES
start_router() { start router "$program" router run net/router-a.yml; }
start_controller() {
  rm -f state.json
  start controller java --enable-native-access=ALL-UNNAMED -cp "$root/cli/target/dist/lib/*" "$root/tests/system/lifetimes/ShortTokens.java" net/controller.yml state.json
  await "the controller" test -f state.json
}
start_app() { start app "$tunneler" run --identity app.json --refresh 10; }
authenticator() { "$program" api GET "identities/${ids[$1]}/authenticators" | jq -er ".data[0].$2"; } # CLIENT FIELD
has_renewed() { authenticator "$1" fingerprint | grep -vx "$2"; }                                    # CLIENT FORMER

say "a network whose access tokens last three seconds"
start network "$program" quickstart --home net --port-base 1280 -p ci-admin
await "the network" grep '^ready in' network.log
stop network
start_controller
start_router
"$program" edge login localhost:1280 --no-oidc -u admin -p ci-admin --ca net/pki/root-ca/certs/root-ca.chain.pem
"$program" edge delete edge-router router-b
"$program" edge dismiss router-b
declare -A ids=()
for name in app go ours web1; do ids[$name]=$("$program" edge create identity $name -o $name.jwt | sed -n 's/^created .* with id //p'); done
"$program" expose web --on web1 --to 127.0.0.1:8000 --name 192.0.2.80 --port 80 --allow app,go,ours
"$program" expose back --on app --to 127.0.0.1:8000 --allow ours
"$tunneler" enroll --jwt app.jwt --identity app.json
"$ziti" edge enroll go.jwt -o go.json
for name in ours web1; do "$program" edge enroll $name.jwt -o $name.json; done
mkdir web
echo hello >web/index.html
start web python3 -m http.server -b 127.0.0.1 -d web 8000
start host "$program" host web 127.0.0.1:8000 -i web1.json
start ours "$program" proxy web:8002 back:8003 -i ours.json
start go "$ziti" tunnel proxy web:8001 -i go.json
start_app
all_dial "at first"

say "$wanted refreshes"
patience=$((wanted * 2)) await "the first half" have_refreshed $((wanted / 2))
early=$(jq -c .stored state.json)
patience=$((wanted * 2)) await "the second half" have_refreshed "$wanted"
jq -c .refreshes state.json
# A login has one record of its replaced tokens until they expire, and a client that misses a refresh logs in again.
jq -e --argjson early "$early" '.stored | with_entries(select(.value > $early[.key] + 4)) | debug == {}' state.json \
  || fail "these types have grown by more than one record for each client"
# Only a new handshake shows a chain that has grown.
stop router
stop controller
start_controller
start_router
all_dial "after the refreshes"

# The Go SDK leaves renewals to its application.
for round in 1 2 3; do
  say "renewal $round"
  for name in app ours web1; do
    former=$(authenticator $name fingerprint)
    "$program" api POST "authenticators/$(authenticator $name id)/request-extend" -F rollKeys=false >/dev/null
    await "$name renews its certificate" has_renewed $name "$former"
  done
  all_dial "after renewal $round"
done

say "an app that starts while its login is refused"
stop app
"$program" revoke app
start_app
await "the refusal" grep -i 'UNAUTHORIZED\|INVALID_AUTH\|failed to auth' app.log
"$program" revoke --undo app
all_dial "after the refusal"

say "an app that starts while the controller does not answer"
stop app
kill -STOP "${pid[controller]}"
start_app
await "the timeout" grep -i 'timed out\|timeout' app.log
kill -CONT "${pid[controller]}"
all_dial "after the timeout"
say "each client has lasted"
