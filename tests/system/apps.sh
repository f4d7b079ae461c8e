#!/usr/bin/env bash
# A person's whole time with OpenZiti's tunneler, the engine of its apps, on the README's network. Needs root and systemd-nspawn.
#   tests/system/apps.sh FOLDER-OF-PACKAGE FOLDER-OF-PROVIDER PATH-OF-ZITI-EDGE-TUNNEL LAYOUT [PART...]
# The provider is an installed copy of tests/system/support/provider. The parts are those of 'parts' below; by default all run.
# OLD names the package of an older release for the host db1. With PICTURES=docs/guides, it saves the screenshots of join.md there.
#
#   one        one server
#   three      three servers; the browser uses another one than the first
#   untrusted  one server, and a router that serves clients and hosts the subnet
#   trusted    the same, but that router is trusted, and the policies allow no other
#
#   net1, net2, net3, branch, laptop, login (the provider), acme (Pebble), db1 (with systemd) --- firewall;  office --- db1 or branch
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
package=$(readlink -f "${1:?expected: the folder of an unpacked package}")
provider=$(readlink -f "${2:?expected: the folder of the provider}")
tunneler=$(readlink -f "${3:?expected: the path of ziti-edge-tunnel}")
layout=${4:-}
[[ $layout =~ ^(one|three|untrusted|trusted)$ ]] || { echo "there is no layout '$layout' (expected: one, three, untrusted or trusted)" >&2; exit 2; }
if [ -z "${CI_IN_NAMESPACE:-}" ]; then
  exec unshare --net --mount --pid --fork --kill-child --mount-proc env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin CI_IN_NAMESPACE=1 "NODE=$(command -v node)" \
    "OLD=${OLD:+$(readlink -f "$OLD")}" "PICTURES=${PICTURES:+$(readlink -f "$PICTURES")}" "$root/tests/system/apps.sh" "$package" "$provider" "$tunneler" "${@:4}"
fi
parts=("${@:5}")
[ ${#parts[@]} -gt 0 ] || parts=(subnet ssh grant renewal expiry history offboarding)
cd "$root"
. tests/system/support/steps.sh
. tests/system/support/container.sh
. tests/system/apps/browser.sh
. tests/system/support/machines.sh
cp "$root"/tests/system/{support/browser-login.py,subnets/machines.py,apps/listen.py} "$work/bin"
cp "$tunneler" "$work/bin/ziti-edge-tunnel"
export BROWSER=$work/bin/browser-login.py ZITI_PEKKO_JAVA_OPTS=-XX:TieredStopAtLevel=1
cd "$work"

millis() { date +%s%3N; }
# All that an administrator is told is also in told.txt.
admin() { on net1 "ziti-pekko $1" </dev/null 2>&1 | tee -a told.txt; } # COMMAND
api() { on net1 "ziti-pekko api GET $1" </dev/null; }                   # PATH
# The command that an invitation prints, without the program.
invitation() { admin "invite $1" | sed -n 's/^ziti-pekko //p'; } # ARGUMENTS
server() { serve "net$1" '^The server is running' on "net$1" "echo \$\$ >pid; exec ziti-pekko server --home home ${2:-}"; } # NUMBER [OPTIONS]
has_certificate() { on laptop "curl -fsS -o /dev/null --cacert $work/roots.pem --resolve net.example.com:443:10.0.$1.2 https://net.example.com/dashboard/"; }
sql() { on laptop "PGCONNECT_TIMEOUT=3 exec $postgres/psql -h $1.ziti -Atc '$2'"; } # SERVICE QUERY
reaches() { [ "$(sql "$1" 'select 6 * 7')" = 42 ]; }                              # SERVICE
is_refused() { ! reaches "$1"; }
# A connection that stays open. The file NAME.ended gets the time of its end.
hold() { # NAME SERVICE
  { sql "$2" "select pg_sleep(900) as $1" >"$1.out" 2>&1 || true; millis >"$1.ended"; } &
  await "the connection '$1'" is_held "$1"
}
is_held() { inside "$postgres/psql" -h 127.0.0.1 -Atc 'select query from pg_stat_activity' | grep " as $1\$"; }
login_end() { date +%s -d "$(in_page 'return fetch("/portal/data/devices", {headers: {authorization: "Bearer " + sessionStorage["ziti-pekko-portal"]}})
  .then(async (answer) => (await answer.json()).data.rows[0].endsAt)')"; }
has_passed() { [ "$(date +%s)" -gt "$1" ]; } # SECONDS-SINCE-1970

start_tunneler() {
  # shellcheck disable=SC2016 # The laptop expands it.
  start tunneler on laptop 'echo $$ >pid; exec ziti-edge-tunnel run --identity-dir identities'
  await "the tunneler's socket" on laptop 'test -S /tmp/.ziti/ziti-edge-tunnel-event.sock && ziti-edge-tunnel tunnel_status'
  # The apps show only what these events say.
  on laptop 'exec python3 ../bin/listen.py events /tmp/.ziti/ziti-edge-tunnel-event.sock' >>events.json &
}

say "the machines"
hosts=$'10.0.1.2 ziti.example.com\n10.0.2.2 ziti2.example.com\n10.0.3.2 ziti3.example.com\n10.0.4.2 branch.example.com\n10.0.6.2 login.example.com\n10.0.7.2 acme.example.com'
mkdir -p laptop/{etc,identities} /tmp/.ziti
{ grep -v '^ziti:' /etc/group; echo 'ziti:x:64000:'; } >laptop/etc/group
machine firewall "$hosts"
for name in net1 net2 net3 branch laptop login acme; do
  machine $name "$hosts"$'\n'"10.0.$([ "$layout.$name" = three.laptop ] && echo 2 || echo 1).2 net.example.com"
  link firewall $name "10.0.$((${#machines[@]} - 1))"
done
on firewall 'echo 1 >/proc/sys/net/ipv4/ip_forward'
on laptop 'mount -t tmpfs -o mode=750 sockets /tmp/.ziti'
self_signed pebble acme.example.com
self_signed provider login.example.com
pebble_config 7776000 | jq '.pebble.listenAddress = ":443"' >pebble.json
serve pebble 'ACME directory available' on acme "cd $work; PEBBLE_VA_NOSLEEP=1 exec pebble -config pebble.json"
serve provider '^listening' on login "exec '$NODE' '$provider/provider.js' https://login.example.com $work/provider.pem $work/provider.key"
serve chat '^listening' on firewall 'exec python3 -u ../bin/listen.py webhook 8080'
on acme "curl -fsS --cacert $work/pebble.pem --connect-to ::127.0.0.1 https://acme.example.com:15000/roots/0" | cat - pebble.pem provider.pem >roots.pem
for name in net1 net2 net3; do on $name "mount --bind $work/roots.pem /etc/ssl/certs/ca-certificates.crt"; done

machine=$work/db1
# shellcheck disable=SC2119 # It needs no packages.
make_machine
mkdir "$machine/opt/ziti-pekko"
mount --bind -o ro "${OLD:-$package}" "$machine/opt/ziti-pekko"
printf '%s\n' "$hosts" >>"$machine/etc/hosts"
boot
ip link add to-db1 netns "${machines[firewall]}" type veth peer name eth0 netns "${init[$machine]}"
on firewall 'ip address add 10.0.8.1/24 dev to-db1; ip link set to-db1 up'
inside sh -ec "ip address add 10.0.8.2/24 dev eth0; ip link set eth0 up; ip route add default via 10.0.8.1
  adduser --system --quiet --no-create-home sshd; useradd --create-home deploy; install -d -o nobody /srv/db
  systemd-run --quiet --uid=nobody sh -ec '$postgres/initdb -N -A trust -U root /srv/db; echo create database root | $postgres/postgres --single -D /srv/db postgres
    exec $postgres/postgres -D /srv/db -k /srv/db -h 127.0.0.1,127.0.0.2'"

machine office ''
if [[ $layout == *trusted ]]; then
  gateway=branch
  link branch office 192.168.50
else
  gateway=db1
  ip link add to-office netns "${init[$machine]}" type veth peer name eth0 netns "${machines[office]}"
  inside sh -ec 'ip address add 192.168.50.1/24 dev to-office; ip link set to-office up'
  on office 'ip address add 192.168.50.2/24 dev eth0; ip link set eth0 up'
fi
serve office '^listening' on office 'exec python3 ../bin/machines.py tcp:192.168.50.2:445 udp:192.168.50.2:123'

say "the README's network, in the layout '$layout'"
server 1 '--address ziti.example.com:443 --router-port 443 --acme net.example.com --acme-directory https://acme.example.com/dir'
await "the public certificate" has_certificate 1
# Only the config file can name a receiver with a private address.
cat >>net1/home/controller.yml <<'END'

events:
  logins:
    subscriptions: [{type: device, include: [expiring]}]
    handler: {type: webhook, format: slack, url: "http://10.0.1.1:8080/", allowedIPs: [10.0.1.1/32]}
END
[ "$layout" != three ] || admin 'server grow --home home' >/dev/null
end_processes "$(<net1/pid)"
server 1
admin 'sso add company --issuer https://login.example.com --client-id ziti --domain example.com --admin-group admins'
case $layout in
  three)
    for n in 2 3; do server $n "--join $work/net1/join.json --address ziti$n.example.com:443 --router-port 443"; done
    await "the public certificate at the second server" has_certificate 2 ;;
  *trusted)
    start branch on branch "exec ziti-pekko $(invitation 'branch --router --address branch.example.com') --home router"
    await "the link" on net1 'ziti-pekko fabric list links | grep branch' ;;
esac
via=
if [ "$layout" = trusted ]; then
  admin 'trusted-routers --add branch'
  via='--via branch'
fi
limits='--allow-target 127.0.0.1:5432 --allow-target 127.0.0.2:5432 --allow-target 192.168.50.0/24'
# shellcheck disable=SC2046 # They are several words.
beside db1-up inside /opt/ziti-pekko/bin/ziti-pekko $(invitation "db1 $limits") --allow-ssh deploy --service
open_browser
collect db1-up
admin "expose db --on db1 --to 127.0.0.1:5432 --allow group:engineering $via"
admin "expose reports --on db1 --to 127.0.0.2:5432 --requesters group:engineering --approvers group:leads --max-duration 1m $via"
admin "expose office --on $gateway --to 192.168.50.0/24 --allow group:engineering $via"
admin "expose db1 --on db1 --ssh deploy --allow group:engineering $via"

say "three steps from the network's URL to the first connection"
log_in_at https://net.example.com alice
logged_in=$(date +%s)
press 'Add a device'
sees 'Waiting for the device to join'
picture join-start .joining
press 'Create an invitation'
press 'Save the file'
sees 'It works once'
await "the saved file" compgen -G 'laptop/downloads/*.jwt'
start_tunneler
# shellcheck disable=SC2016 # The laptop expands it.
on laptop 'ziti-edge-tunnel add --identity company --jwt "$(cat downloads/*.jwt)"'
sees 'mac has joined'
sees 'mac is online'
sees 'psql -h db.ziti'
sees 'Waiting for the first connection'
await "the database" reaches db
sees 'mac has connected to db'
picture join-done .joining

if [[ $layout == *trusted ]]; then
  wanted=$([ "$layout" = trusted ] && echo branch || echo router1)
  say "each dial enters at $wanted"
  await "the tunneler knows the other router" grep '"Op":"router","Action":"connected".*"Name":"branch"' events.json
  for n in 1 2 3 4 5 6; do hold "entry$n" db; done
  on net1 'ziti-pekko fabric list circuits -j' | jq -r '.data[].path.nodes[0].name' | sort | uniq -c | tee entries
  [ "$(awk '$1 >= 6 { print $2 }' entries)/$(wc -l <entries)" = "$wanted/1" ] || fail "a dial has entered at another router"
fi

part_subnet() {
  local destination
  for destination in tcp:192.168.50.2:445 udp:192.168.50.2:123; do await $destination on laptop "python3 ../bin/machines.py --ask $destination | grep -x 192.168.50.1"; done
}

part_ssh() {
  on laptop "ssh-keygen -q -t ed25519 -N '' -f key"
  press Devices
  sees 'Add an SSH key'
  fill key "$(<laptop/key.pub)"
  press 'Add key'
  sees 'The key is added'
  press Services
  sees 'ssh deploy@db1.ziti'
  await "the login by SSH" on laptop "ssh -F /dev/null -i key -o BatchMode=yes -o UserKnownHostsFile=known -o StrictHostKeyChecking=accept-new -o HashKnownHosts=no deploy@db1.ziti \
    'echo \$ZITI_PERSON' </dev/null | grep -x alice@example.com"
  sees "Host key $(ssh-keygen -lf laptop/known | cut -d ' ' -f 2)"
}

part_grant() {
  local end late
  is_refused reports || fail "the service is open without a grant"
  press Services
  press 'Ask for reports'
  sees 'For how long'
  fill reason 'quarterly figures'
  press 'Send request'
  sees 'Pending'
  admin "approve $(in_page 'return location.hash.slice(1)')"
  sees 'Approved'
  end=$(date +%s%3N -d "$(api grants | jq -r '.data[0].expiresAt')")
  await "the granted service" reaches reports
  hold granted reports
  await "the end of the connection" test -s granted.ended
  late=$(($(<granted.ended) - end))
  say "the connection has closed $late ms after the grant's end"
  ((late >= 0 && late <= 1000)) || fail "that is not within a second"
  is_refused reports || fail "the service is open after the grant"
}

part_renewal() {
  local end link
  # The login then ends in a minute and a half. The restart gives the tunneler tokens that end with it, as they do after a week.
  admin "sso update company --login-period $(($(date +%s) - logged_in + 90))s"
  end_processes "$(<laptop/pid)"
  start_tunneler
  await "the database after a restart" reaches db
  hold renewed db
  end=$(login_end)
  await "the webhook's message" grep 'ends soon' chat.log
  grep -F 'Person: alice@example.com\nDevice: mac\n' chat.log
  link=$(grep -o 'https://net.example.com/portal/#/device?id=[[:alnum:]-]*' chat.log | sed -n 1p)
  press Devices
  press Services
  sees 'Logins to renew'
  picture join-renew section.paged
  log_in_at "$link" alice
  logged_in=$(date +%s)
  press 'Renew login of mac'
  sees 'The login of mac is renewed'
  ! has_passed "$end" || fail "the warning has left no time to renew"
  await "the former end of the login" has_passed $((end + 5))
  [ ! -f renewed.ended ] || fail "the renewal has closed a connection: $(<renewed.out)"
  reaches db
}

part_expiry() {
  local began
  admin 'sso update company --login-period 1m'
  await "the end of the login" is_refused db
  await "the tunneler's event" grep '"Op":"controller","Action":"disconnected"' events.json
  admin 'sso update company --login-period 7d'
  log_in_at https://net.example.com alice
  sees 'It reaches no service, because its login has expired'
  is_refused db || fail "the login to the portal has renewed the device"
  press 'Renew login of mac'
  began=$(millis)
  patience=60 await "the tunneler's return" reaches db
  say "the tunneler is back $(($(millis) - began)) ms after the click"
  ! grep needs_ext_login events.json || fail "the tunneler now offers a login of its own: see design/decisions/0039-portal.md"
}

part_history() {
  local service
  admin 'history --person alice@example.com --kind connection' >history.txt
  for service in db office db1 reports; do grep -m 1 " ok .* alice@example.com-mac-.* $service " history.txt || fail "the history has no connection to $service"; done
  admin 'explain person:alice@example.com db'
  admin 'list services'
  admin 'sso list'
  admin status
}

part_offboarding() {
  hold offboarded db
  admin 'revoke person:alice@example.com'
  patience=2 await "the end of the connection" test -s offboarded.ended
  is_refused db || fail "a revoked person reaches the database"
  sees 'Your session has ended'
}

for part in "${parts[@]}"; do
  say "$part"
  "part_$part"
done

say "nothing has warned of apps"
! grep -iE "warn.*(tunneler|apps|verif)|OpenZiti's tunneler.*(cannot|disable)|will not work|disables|unverified|client without proof|may search a direct path|--apps|--app-grants" told.txt || fail "a command has"
! grep -oE ".{0,80}(JWT|unnamed device|will not work|Does not work| prove |--[a-z]).{0,80}" seen.txt || fail "a page has"
say "a person has worked with OpenZiti's tunneler, in the layout '$layout'"
