#!/usr/bin/env bash
# Upgrades a standalone 'server' under connected clients: tests/system/upgrade/server.sh OLD-LAUNCHER NEW-LAUNCHER
#
#   laptop (up) - server - db1 (up) - web server
#
# The clients keep the old version, and must come back by themselves. The new server also gets a webhook, as the manual says, and a grant.
# Uses PORT_BASE and the next 4 ports.
set -euo pipefail
[ $# = 2 ] || { echo "usage: $0 OLD-LAUNCHER NEW-LAUNCHER" >&2; exit 2; }
old=$(readlink -f "$1") new=$(readlink -f "$2")
base=${PORT_BASE:-25300} patience=${PATIENCE:-90}
web=$((base + 2)) socks=$((base + 3))

cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
. tests/system/support/steps.sh
cd "$work"
export ZITI_PEKKO_NO_BUILD=1 ZITI_CONFIG_DIR=$work/login XDG_STATE_HOME=$work/state ZITI_PEKKO_JAVA_OPTS=-XX:TieredStopAtLevel=1

# Without capabilities, 'up' offers its proxy and leaves the machine's rules alone.
unprivileged=()
[ "$(id -u)" != 0 ] || unprivileged=(setpriv --bounding-set=-all --inh-caps=-all)
join() { # NAME PORT
  "$old" invite "$1" 2>&1 | grep -oE 'ey[A-Za-z0-9_.-]{100,}' | head -n 1 >"$1.jwt"
  start "$1" "${unprivileged[@]}" "$old" up "$1.jwt" --home "$work/$1" --port "$2"
}
dial() { curl -fsS --max-time 10 --noproxy '' -x "socks5h://127.0.0.1:$socks" "http://web.ziti:$web/"; }
has_webhook() { { "$new" status || true; } | grep -E '^ok +webhooks +1 of 1'; }

say "old: $("$old" --version); new: $("$new" --version)"
start web python3 -u -c "
import http.server
class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        print(self.rfile.read(int(self.headers.get('content-length', 0))).decode())
        self.send_response(200)
        self.end_headers()
    do_POST = do_GET
http.server.ThreadingHTTPServer(('127.0.0.1', $web), Handler).serve_forever()"
start server "$old" server --address "localhost:$base" --router-port $((base + 1)) --home "$work/net"
await "the old server runs" grep '^The server is running' server.log
join db1 $((base + 4))
join laptop $socks
"$old" expose web --on db1 --to "127.0.0.1:$web" --allow laptop >/dev/null
await "the laptop reaches the service" dial

has_connection() { "$1" history --device laptop --kind connection | grep -E 'connection +ok'; } # LAUNCHER
await "the old history has the connection" has_connection "$old"

stop server
cat >>net/controller.yml <<Y
events:
  chat:
    subscriptions: [{type: entityChange}]
    handler: {type: webhook, format: slack, url: "http://127.0.0.1:$web/hook", allowedIPs: [127.0.0.1]}
Y
start server "$new" server --home "$work/net"
await "the new server runs" grep '^The server is running' server.log
has_connection "$new" || fail "the history has lost the old server's connection"
await "the old clients are back at the new server" dial

"$new" invite --person alice --group staff >/dev/null 2>&1
await "the webhook tells of a new person" grep 'entityType: people' web.log
await "'status' shows the webhook" has_webhook

refused() { ! dial; }
in_history() { "$new" history --device laptop --kind connection | grep 'after the upgrade'; }
"$new" expose web --allow db1 >/dev/null
await "the laptop has lost its access" refused
"$new" grant laptop web --for 1h --reason 'after the upgrade' >/dev/null
await "a grant lets the old client in" dial
await "the history has its connection" in_history
"$new" grant laptop web --end >/dev/null
await "the grant has ended" refused
say "the server is upgraded, and its old clients work"
