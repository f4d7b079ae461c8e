#!/usr/bin/env bash
# A host checks real servers, which must not notice it: tests/system/checks.sh FOLDER-OF-PACKAGE. Needs root.
# That lasts CHECK_MINUTES, by default 60. Then one server stops and another is cut off, and each must be announced within three minutes.
# SSHD names another sshd, such as one of OpenSSH 9.8 or newer, which penalizes empty connections.
#
#   server --- gateway (the host, without root) --- office (PostgreSQL, MariaDB, sshd and nginx)
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
package=$(readlink -f "${1:?expected: the folder of an unpacked package}")
if [ -z "${CI_IN_NAMESPACE:-}" ]; then
  exec unshare --net --mount --pid --fork --kill-child --mount-proc env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin CI_IN_NAMESPACE=1 \
    CHECK_MINUTES="${CHECK_MINUTES:-60}" SSHD="${SSHD:-/usr/sbin/sshd}" "$root/tests/system/checks.sh" "$package"
fi
cd "$root"
. tests/system/support/steps.sh
. tests/system/support/machines.sh
export ZITI_PEKKO_JAVA_OPTS=-XX:TieredStopAtLevel=1
cd "$work"

machine gateway '10.0.1.2 ziti.example.com'
machine server '10.0.1.2 ziti.example.com'
# MariaDB counts errors only for a client that is not on loopback.
machine office '192.168.50.1 gateway'
link gateway server 10.0.1
link gateway office 192.168.50
office=192.168.50.2
declare -A ports=([postgres]=5432 [mariadb]=3307 [sshd]=22 [nginx]=443)
nobody='setpriv --reuid=nobody --regid=nogroup --clear-groups'
admin() { on server "ziti-pekko $1" </dev/null; }

say "the servers of an office"
on office "install -d -o nobody /var/lib/postgres /var/lib/mariadb; mkdir /run/sshd; cd /
  $nobody $postgres/initdb -N -A trust /var/lib/postgres
  TMPDIR=/var/lib/mariadb $nobody mariadb-install-db --no-defaults --datadir=/var/lib/mariadb --auth-root-authentication-method=normal" >setup.log
postgres() {
  serve postgres 'ready to accept' on office "cd /; exec $nobody $postgres/postgres -D /var/lib/postgres -k /var/lib/postgres -h $office \
    -c log_connections=on -c log_checkpoints=off"
}
postgres
serve mariadb 'ready for connections' on office "cd /; TMPDIR=/var/lib/mariadb exec $nobody mariadbd --no-defaults --datadir=/var/lib/mariadb \
  --socket=/var/lib/mariadb/socket --port=${ports[mariadb]} --performance-schema"
sql() { on office "mariadb --no-defaults -N -S /var/lib/mariadb/socket -u root -e \"$1\""; }
sql "create user app@'%'"
ssh-keygen -q -t ed25519 -N '' -f host.key
serve sshd 'listening on ::' on office "exec $SSHD -D -e -f /dev/null -h $work/host.key"
self_signed nginx wiki.example.com
cat >nginx.conf <<END
daemon off; master_process off; pid $work/nginx.pid; error_log stderr info; events {}
http { access_log /dev/stderr; server { listen 443 ssl; ssl_certificate $work/nginx.pem; ssl_certificate_key $work/nginx.key; } }
END
serve nginx 'getrlimit' on office "mkdir /var/lib/nginx; exec nginx -e stderr -c $work/nginx.conf"
{
  echo 'table ip checks { chain input { type filter hook input priority 0; }; }'
  for port in "${ports[@]}" 9100; do echo "add counter ip checks p$port; add rule ip checks input tcp dport $port tcp flags syn counter name p$port"; done
} >office/rules
on office 'nft -f rules'
tries() { on office "nft -j list counter ip checks p$1" | jq '.nftables[1].counter.packets'; } # PORT

say "a host with limits exposes them"
serve server '^The server is running' on server 'exec ziti-pekko server --home net --address ziti.example.com:1280'
token=$(admin 'invite gateway -o token' >/dev/null && cat server/token)
chown -R nobody gateway
serve gateway '^Connected as' on gateway "exec $nobody ziti-pekko up $token --home tunneler --allow-target $office"
start events on server 'exec ziti-pekko fabric stream events --outages'
traces() {
  for name in postgres mariadb sshd nginx; do echo "$name $(wc -l <"$name.log")"; done
  echo "aborted $(sql "show global status like 'Aborted_connects'" | cut -f 2)"
  echo "errors $(sql 'select coalesce(sum(sum_connect_errors), 0) from performance_schema.host_cache')"
}
traces >before
for name in "${!ports[@]}"; do admin "expose $name --on gateway --to $office:${ports[$name]}" >/dev/null; done
admin "expose printer --on gateway --to $office:9100 --no-health-check" >/dev/null

say "they are checked for $CHECK_MINUTES minutes"
sleep $((CHECK_MINUTES * 60))
for name in "${!ports[@]}"; do
  count=$(tries "${ports[$name]}")
  echo "$name: $count checks"
  ((count * 10 >= CHECK_MINUTES * 19 && count <= CHECK_MINUTES * 2 + 5)) || fail "$name was checked $count times (expected: twice a minute)"
done
[ "$(tries 9100)" = 0 ] || fail "the printer was checked despite --no-health-check"
traces | diff before - || fail "a server has noticed the checks"
expect server 'ziti-pekko status || true' '^ok +services +5 of 5'
expect gateway "$nobody ziti-pekko status || true" '^postgres .* ok$'
expect gateway "$nobody ziti-pekko status || true" '^printer .* unchecked$'
! grep outage events.log || fail "an outage was announced"

say "one whole connection leaves a trace in each log and counter"
for port in "${ports[@]}"; do on gateway "exec 3<>/dev/tcp/$office/$port; sleep 1"; done
all_differ() { ! traces | grep -xFf before; }
await "the traces" all_differ
on gateway "mariadb --no-defaults -h $office -P ${ports[mariadb]} -u app -e 'select 1'" >/dev/null

say "a server stops, one is cut off, and one is outside the host's limits"
expect server 'ziti-pekko expose other --on gateway --to 192.168.50.3:80' "warning: 'gateway' will not host it: .*--allow-target 192.168.50.3:80"
on office "kill -INT \$(head -n 1 /var/lib/postgres/postmaster.pid); nft add rule ip checks input tcp dport ${ports[mariadb]} drop"
began=$SECONDS
earlier=$(tries "${ports[mariadb]}")
admin "expose never --on gateway --to $office:9101" >/dev/null
told() { grep '^{' events.log | jq -r '"\(.event_type) \(.name) \(.reason)"' | grep -E "$1"; } # PATTERN
for message in "postgres .*$office:5432: connection refused" "mariadb .*$office:3307: timed out" "other .*'gateway' .*--allow-target 192.168.50.3:80"; do
  patience=$((180 - (SECONDS - began))) await "the message about $message" told "^down $message"
  echo "within $((SECONDS - began)) s: $(<await.out)"
done
expect server 'ziti-pekko status || true' "postgres.*health check fails: tcp:$office:5432: connection refused"
count=$(($(tries "${ports[mariadb]}") - earlier))
echo "the server that is cut off got $count SYNs in $((SECONDS - began)) s"
((count <= (SECONDS - began) / 30 + 1)) || fail "a failing check sends more SYNs than a passing one"

say "a check that is turned off announces no recovery"
told '^down never '
admin 'expose never --no-health-check' >/dev/null
await "the end of that outage" told '^removed never '

say "they come back"
postgres
on office 'nft flush chain ip checks input'
for name in postgres mariadb; do patience=90 await "the return of $name" told "^up $name "; done
[ "$(told . | wc -l)" = 7 ] || fail "there were further messages: $(told .)"
say "the checks have left no trace, and each outage was announced"
