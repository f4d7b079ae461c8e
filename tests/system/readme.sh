#!/usr/bin/env bash
# Runs printed commands from an unpacked package: tests/system/readme.sh FOLDER. First the six of the server's guide, on three machines, and psql
# against a real PostgreSQL; then those of the guide to grants.
# The machines are namespaces without the checkout or a JDK, and the laptop is behind NAT. Needs root, and changes nothing outside them.
#
#   db1 --- server --- nat --- laptop
#           |    |
#        desk    lead
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
package=$(readlink -f "${1:?expected: the folder of an unpacked package}")
if [ "${2:-}" != inside ]; then
  exec unshare --net --mount --pid --fork --kill-child --mount-proc env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin "$root/tests/system/readme.sh" "$package" inside
fi
cd "$root"
. tests/system/support/steps.sh
. tests/system/support/machines.sh

for name in server db1 nat laptop desk lead; do machine $name '192.0.2.1 ziti.example.com'; done
hide_tools server db1 nat laptop desk lead
link server db1 192.0.2
link server nat 198.51.100
link nat laptop 192.168.1
link server desk 192.168.2
link server lead 192.168.3
on nat 'echo 1 >/proc/sys/net/ipv4/ip_forward; nft "table ip nat { chain out { type nat hook postrouting priority 100; oifname eth0 masquerade; }; }"'

start_postgres db1

read_example 1 6 docs/guides/server.md
for line in "${commands[@]}"; do enter "${line%% *}" "${line#* }"; done

await PostgreSQL on db1 "$postgres/pg_isready -h 127.0.0.1"
printf '\nlaptop$ psql -h db.ziti\n'
[ "$(on laptop "$postgres/psql -h db.ziti -Atc 'select 6 * 7'")" = 42 ]
printf '\nlaptop$ ziti-pekko tunnel status\n'
on laptop 'ziti-pekko tunnel status' | tee "$work/out"
grep -qE '^db +alice +db\.ziti \(100\..* ok$' "$work/out"
grep -q '1 dialed' "$work/out"

expect laptop 'ziti-pekko explain db' 'can dial'

# An ordinary user, with a config file of root that ssh includes.
as_user="exec setpriv --reuid=nobody --regid=nogroup --clear-groups env HOME=$work/job TMPDIR=$work/job"
install -d -o nobody "$work/job" "$work/job/checkout" "$work/job/ssh/ssh_config.d"
echo 'Include ssh_config.d/*.conf' >"$work/job/ssh/ssh_config"
echo 'Port 2222' >"$work/job/ssh/ssh_config.d/vendor.conf"
on server 'ziti-pekko invite job --role staff' >"$work/job/token"
on laptop "mount --bind $work/job/ssh /etc/ssh; $as_user ziti-pekko up $work/job/token --home $work/job/up --enroll-only"
expect laptop "LC_ALL=C; export LC_ALL; $as_user ziti-pekko exec -i $work/job/up/identities/*.json -- \
  sh -c 'echo \$($postgres/psql -h db.ziti -U root -At <&7) \$(ssh -G db.ziti 2>&1 | grep ^port) \$LC_ALL \$*' - -- '' -v 7<<<'select 6 * 7'" '^42 port 2222 C -- -v$'
expect laptop "cd $work/job/checkout; $as_user ziti-pekko exec --strict -i $work/job/up/identities/*.json -- $postgres/psql -h db.ziti -U root -Atc 'select 6 * 7'" '^42$'

# The guide's laptop is bob's, here 'desk'.
enter server 'ziti-pekko invite --person bob --group support'
enter server 'ziti-pekko invite --person carol --group leads'
enter desk 'ziti-pekko up TOKEN'
enter lead 'ziti-pekko up TOKEN'
query() { on desk "PGCONNECT_TIMEOUT=5 $postgres/psql -h db.ziti -Atc 'select $1'"; }
read_example 2 5 docs/guides/grants.md
for line in "${commands[@]}"; do
  name=${line%% *}
  if [[ $line == *' request '* ]]; then
    if query 1; then echo "bob has access without a grant"; exit 1; fi
    expect desk 'ziti-pekko explain db || true' 'you may ask'
  fi
  enter "${name/laptop/desk}" "${line#* }"
  [ "$name" != lead ] || await "the approval gives access" query 1
done
grep -qE 'connection +ok +bob .* grant .*incident 412' "$work/out"
enter server 'ziti-pekko grant bob db --end'
is_refused() { ! query 1; }
await "the grants have ended" is_refused
# The client tries before the grant exists, so that no command's start or end uses up the 10 seconds.
beside client on desk "until PGCONNECT_TIMEOUT=5 $postgres/psql -h db.ziti -At -c 'select 42' -c 'select pg_sleep(20)' >said 2>&1
  grep -qx 42 said; do [ \$SECONDS -lt 120 ] || { echo 'the grant gives no access'; exit 1; }; sleep 0.2; done"
enter server 'ziti-pekko grant bob db --for 10s --reason "a short look"'
collect client
grep -E 'closed the connection|connection to server was lost' "$work/desk/said" || fail "a connection has outlived its grant"
expect desk 'ziti-pekko history' 'grant +ok +bob .* expired'

on server "ziti-pekko export | sed 's/#staff/#former/' >network.yml"
expect server 'ziti-pekko plan network.yml' 'may no longer dial db \(used it '

expect server 'ziti-pekko revoke alice' 'alice'
if on laptop "PGCONNECT_TIMEOUT=5 $postgres/psql -h db.ziti -c 'select 1'"; then echo "alice still has access"; exit 1; fi
expect nat 'ziti-pekko quickstart --once' 'SHA-256 equal'
say "the guide's six commands work, and those for temporary access"
