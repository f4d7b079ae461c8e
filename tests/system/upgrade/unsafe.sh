#!/usr/bin/env bash
# A server of 0.7.0 with each unsafe setting is safe after its upgrade: tests/system/upgrade/unsafe.sh LAUNCHER-OF-0.7.0 NEW-LAUNCHER
# Each hole is first shown to be open. ProviderUpgradesTest has the rules of providers before 0.7.0.
# Uses PORT_BASE and the next 4 ports.
set -euo pipefail
[ $# = 2 ] || { echo "usage: $0 LAUNCHER-OF-0.7.0 NEW-LAUNCHER" >&2; exit 2; }
old=$(readlink -f "$1") new=$(readlink -f "$2")
base=${PORT_BASE:-25360} patience=${PATIENCE:-90}
web=$((base + 2)) proxy=$((base + 3)) metrics=$((base + 4))

cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
. tests/system/support/steps.sh
cd "$work"
export ZITI_PEKKO_NO_BUILD=1 ZITI_CONFIG_DIR=$work/login ZITI_PEKKO_JAVA_OPTS=-XX:TieredStopAtLevel=1

request() { curl -sS --noproxy '*' --cacert net/pki/root-ca/certs/root-ca.cert -o /dev/null -w '%{http_code}' "${@:2}" "https://localhost:$1"; } # PORT/PATH OPTION...
has() { "$program" api GET "$1" | jq -e "$2" >/dev/null; } # PATH FILTER

admin_password() {
  jq -n --rawfile password net/admin-password '{username: "admin", password: ($password | rtrimstr("\n"))}' >login.json
  [ "$(request "$base/edge/management/v1/authenticate?method=password" -H 'content-type: application/json' -d @login.json)" = 200 ]
}
short_passwords() { has auth-policies/default '.data.primary.updb.minPasswordLength < 15'; }
expired_certificates() { has auth-policies/default '.data.primary.cert.allowExpiredCerts'; }
untrusted_routers() { has trusted-routers '.data.enabled == false'; }
sso_switches() { has sso-providers '.data[0] | .sharedTotp == false or .freshLogin == false or .keepLocalGroups or .appGrants'; }
public_metrics() { [ "$(request "$metrics/metrics")" = 200 ]; }
hosts_loopback() { curl -fsS --max-time 10 --noproxy '*' "http://127.0.0.1:$proxy/" >/dev/null; }
holes=(admin_password short_passwords expired_certificates untrusted_routers sso_switches public_metrics hosts_loopback)

say "old: $("$old" --version); new: $("$new" --version)"
program=$old
start web python3 -m http.server --bind 127.0.0.1 $web
start server "$old" server --address "localhost:$base" --router-port $((base + 1)) --home net
await "the old server runs" grep '^The server is running' server.log
"$old" trusted-routers off >/dev/null
"$old" sso add team --built-in --admin alice >/dev/null
"$old" sso update team --no-shared-totp --no-fresh-login --keep-local-groups --apps --app-grants >/dev/null
"$old" invite laptop -o laptop.jwt >/dev/null 2>&1
"$old" enroll laptop.jwt >/dev/null
"$old" expose internet --on router1 --to 0.0.0.0/0 --allow laptop >/dev/null 2>&1
"$old" expose web --on router1 --to "127.0.0.1:$web" --allow laptop --port 80 >/dev/null
stop server
sed -i "s/^web:.*/&\n  - {name: metrics, bindPoints: [{interface: '0.0.0.0:$metrics', address: 'localhost:$metrics'}], apis: [{binding: metrics}]}/" net/controller.yml
printf 'history:\n  enabled: ture\n' >>net/controller.yml
start server "$old" server --home net
await "the old server runs with its mistake" grep '^The server is running' server.log
start laptop "$old" tunnel proxy "127.0.0.1:$web:$proxy" -i laptop.json
for hole in "${holes[@]}"; do await "$hole is open" "$hole"; done

say "the new release names the mistake, and does not start with it"
stop server
program=$new
if timeout "$patience" "$new" server --home net >refused.log 2>&1; then fail "it has started"; fi
grep -E "line [0-9]+: history.enabled: 'ture'" refused.log || fail "it does not name the line"
sed -i 's/enabled: ture/enabled: true/' net/controller.yml

say "each hole is closed"
start server "$new" server --home net
await "the new server runs" grep '^The server is running' server.log
await "the old client still reaches its service" "$old" explain -i laptop.json web
for hole in "${holes[@]}"; do ! "$hole" || fail "$hole is still open"; done
grep -E "SSO provider 'team' no longer has --no-fresh-login" server.log || fail "the log does not name the removed switch"
say "the upgraded network is safe"
