#!/usr/bin/env bash
# Three servers and a router in the actor cluster, a router outside, and Prometheus: tests/system/fleet.sh [LAUNCHER-OF-THE-LAST-RELEASE]
# Nodes are frozen, killed, stopped and replaced. With a launcher, that release creates the first server.
# Needs prometheus on the PATH. Runs in a network and a mount namespace.
set -euo pipefail
[ -n "${INSIDE:-}" ] || INSIDE=1 exec unshare --map-root-user --net --mount "${BASH_SOURCE[0]}" "$@"
old=${1:+$(readlink -f "$1")}
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. tests/system/support/steps.sh
PATH=$PATH:/usr/sbin ip link set lo up
unset {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY
export HOME=$work ZITI_CONFIG_DIR=$work/login ZITI_PEKKO_NO_BUILD=1 ZITI_PEKKO_JAVA_OPTS=-XX:TieredStopAtLevel=1
cd "$work"
echo "127.0.0.1 localhost $(uname -n) $(echo {net{1..4},member,outsider}.example.com)" >hosts
mount --bind hosts /etc/hosts

# Server N has the ports 128N, 626N, 63N0 and 63N1.
server() { # N OPTION...
  ZITI_CONFIG_DIR=$work/login$1 start "net$1" "$program" server --home "net$1" "${@:2}"
  await "net$1 runs" grep '^The server is running' "net$1.log"
}
join() { server "$1" --join join.json --address "net$1.example.com:128$1" --router-port "128$1" --cluster-port "626$1" --fleet-port "63${1}0"; }
router() { start "$1" "$program" router run "$1.yml" --jwt fleet.jwt; }
# For some seconds the servers still list a killed process, so only the new one can tell that it has joined.
restart_member() {
  router member
  await "the router has joined" grep 'this router is a member of the actor cluster' member.log
  await_members 7 1 2 3
}
kill_node() { # NAME
  kill -9 "${pid[$1]}"
  wait "${pid[$1]}" 2>/dev/null || true
  unset "pid[$1]"
}
admin() { ZITI_CONFIG_DIR=$work/login$1 "$program" "${@:2}"; }
api() { # N PATH [BODY]
  curl -sS --fail-with-body --max-time 20 --cacert ziti-ca.pem -H "zt-session: ${token:-none}" "https://net$1.example.com:128$1/$2" ${3:+-d "$3"}
}
has_members() { api "$1" fabric/v1/actor-cluster | jq -e --argjson n "$2" '(.data | length == $n and all(.isReachable)) or error(tostring)'; }
await_members() { # COUNT N...
  local each
  for each in "${@:2}"; do await "net$each lists $1 members" has_members "$each" "$1"; done
}
id_of() { api 1 fabric/v1/routers | jq -er --arg at "tls:$1.example.com:" '.data[] | select(.listenerAddresses[0].address // "" | startswith($at)) | .id'; }
is_offline() { api 2 "fabric/v1/routers/$1" | grep '"connected":false'; }
has_no_link() { api 2 fabric/v1/links | jq -e --arg id "$1" --arg other "$2" \
  'all(.data[] | select(.state == "Connected") | [.sourceRouter.id, .destRouter.id]; index($id) == null or index($other) != null)'; }
# Each of these lines comes with a router-offline event.
disconnects() { cat net?.log | grep -c "r/$member disconnected" || true; }
now() { date +%s%3N; }
within() { # MILLISECONDS WHAT COMMAND...: counts from 'since'
  await "${@:2}"
  local took=$(($(now) - since))
  echo "$2 after $took ms"
  [ $took -le "$1" ] || fail "expected within $1 ms: $2"
}
has_no_warning() { ! grep -E 'WARN|ERROR' "$@" || fail "a warning in: $*"; }
query() { curl -fsS http://127.0.0.1:9090/api/v1/query --data-urlencode "query=$1" | jq -e --arg is "$2" '.data.result[0].value[1] == $is'; }
serve_metrics() { # N: a server that has joined may have inherited the binding
  grep -qE '^[^#]*binding: "?metrics' "net$1/controller.yml" || sed -i -E 's/# (- binding: metrics|  options: \{scrapeCert)/\1/' "net$1/controller.yml"
}

say "three servers"
self_signed prometheus prometheus
program=${old:-$program} server 1 --address net1.example.com:1281 --router-port 1281
stop net1
admin 1 server grow --home net1 --cluster-port 6261
serve_metrics 1
server 1 --fleet-port 6310
join 2
join 3
cp net1/pki/root-ca/certs/root-ca.chain.pem ziti-ca.pem
token=$(api 1 'edge/management/v1/authenticate?method=password' "{\"username\":\"admin\",\"password\":\"$(<net1/admin-password)\"}" | jq -er .data.token)
await_members 6 1 2 3

say "a server restarts, and is a member without the option"
for n in 2 3; do
  serve_metrics $n
  stop net$n
  server $n
done
await_members 6 1 2 3

say "a router joins without a disconnect or a warning"
admin 1 fabric fleet create west -o fleet.jwt
"$program" create config router member --address member.example.com:3022 --controller net1.example.com:1281 --fleet-port 6400 -o member.yml
"$program" create config router outsider --address outsider.example.com:3023 --controller net1.example.com:1281 -o outsider.yml
router member
router outsider
await_members 7 1 2 3
await "the outsider is online" id_of outsider
member=$(id_of member) outsider=$(id_of outsider)
admin 2 fabric fleet list | tee list.out
[ "$(grep -cE ' (controller|router) .* up' list.out)" = 7 ]
admin 3 fabric fleet list west | tee list.out
grep -E "$member .* member" list.out
grep -E "$outsider .* - *$" list.out
[ "$(disconnects)" = 0 ]
has_no_warning member.log

say "Prometheus, with the packaged files"
api 1 edge/management/v1/services '{"name":"unhosted","encryptionRequired":true}' >/dev/null
cp "$root/packaging/prometheus/alerts.yml" .
sed -E 's/net([1-3])\.example\.com:1280/net\1.example.com:128\1/; s/: 30s/: 3s/' "$root/packaging/prometheus/prometheus.yml" >prometheus.yml
start prometheus prometheus --config.file prometheus.yml --web.listen-address 127.0.0.1:9090 --storage.tsdb.path tsdb
await "all servers are scraped" query 'sum(up)' 3
await "each counts the service" query 'sum(ziti_unhealthy{kind="services"})' 3
await "each counts the members" query 'sum(ziti_actor_cluster_member)' 21
await "the alert" query 'count(ALERTS{alertname="ZitiUnhealthy",kind="services"})' 1
await "no other alert" query 'count(ALERTS)' 1
stop prometheus

if grep -E '(WARN|ERROR) +(o\.a\.p\.(c|r)|i\.z\.a\.[a-z.]*Fleet)' ./net?.log; then fail "joining or leaving has raised a warning"; fi

say "a pause of six seconds disconnects nothing"
kill -STOP "${pid[member]}"
sleep 6
kill -CONT "${pid[member]}"
sleep 6
await_members 7 1 2 3
[ "$(disconnects)" = 0 ]

say "a silent member is offline before the outsider, and comes back"
kill -STOP "${pid[member]}" "${pid[outsider]}"
since=$(now)
within 18000 "the member is offline" is_offline "$member"
within 18000 "its links to members are closed" has_no_link "$member" "$outsider"
if is_offline "$outsider"; then fail "the outsider was as quick"; fi
within 40000 "the outsider is offline" is_offline "$outsider"
await_members 6 1 2 3
kill -CONT "${pid[member]}" "${pid[outsider]}"
since=$(now)
within 60000 "it is a member again" has_members 2 7
stop outsider

say "a killed member"
since=$(now)
kill_node member
within 1000 "the member is offline" is_offline "$member"
restart_member

say "a member stops with one disconnect at each controller, and no warning"
before=$(disconnects) since=$(now)
stop member
echo "it has stopped after $(($(now) - since)) ms"
within 10000 "it has left" has_members 2 6
[ "$(disconnects)" = $((before + 3)) ]
has_no_warning member.log
restart_member

say "a silent server"
kill -STOP "${pid[net1]}"
since=$(now)
within 18000 "the member has closed its channel" grep 'lost control channel to tls:net1' member.log
await_members 5 2 3
kill -CONT "${pid[net1]}"
since=$(now)
within 120000 "the server is a member again" await_members 7 1 2 3

say "the first server is killed and replaced"
admin 2 server grow --home net2 -o second.json
mv second.json join.json
since=$(now)
kill_node net1
await_members 5 2 3
before=$(disconnects)
await "its removal" admin 2 ops cluster remove ctrl1 --yes
admin 2 edge delete edge-router router1
join 4
await_members 7 2 3 4
admin 4 fabric fleet list --actor-cluster
[ "$(disconnects)" = "$before" ]
since=$(now)
kill_node member
within 1000 "a killed member is offline" is_offline "$member"
say "the actor cluster works"
