#!/usr/bin/env bash
# Runs the README's first commands with the company's provider, and the handbook, from an unpacked package: tests/system/team.sh FOLDER FOLDER-OF-PROVIDER. Needs root.
# The provider is an installed copy of tests/system/support/provider, or Keycloak. With Keycloak it goes on to a CI rule, an HTTP proxy, the systemd service and SCIM.
# The machines are namespaces, and the firewall between them forwards only TCP port 443. Pebble, Chromium and PostgreSQL are real.
# The office can resolve no name, and reaches only the HTTP proxy on the firewall.
#
#   server, db1, laptop, office, login (the provider), acme (Pebble) --- firewall (tinyproxy)
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
package=$(readlink -f "${1:?expected: the folder of an unpacked package}")
provider=$(readlink -f "${2:?expected: the folder of the provider}")
if [ "${3:-}" != inside ]; then
  exec unshare --net --mount --pid --fork --kill-child --mount-proc env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin \
    "NODE=$(command -v node)" "JAVA_HOME=${JAVA_HOME:-}" "$root/tests/system/team.sh" "$package" "$provider" inside
fi
cd "$root"
. tests/system/support/steps.sh
. tests/system/support/keycloak.sh
. tests/system/support/machines.sh
cp "$root/tests/system/support/browser-login.py" "$work/bin"
# No process runs long enough for the second compiler to pay.
export BROWSER=$work/bin/browser-login.py ZITI_PEKKO_JAVA_OPTS=-XX:TieredStopAtLevel=1
cd "$work"

hosts=$'10.0.1.2 ziti.example.com net.example.com\n10.0.4.2 login.example.com\n10.0.5.2 acme.example.com'
machine firewall "$hosts"
for name in server db1 laptop login acme office; do
  machine $name "$([ $name = office ] || echo "$hosts")"
  link firewall $name "10.0.$((${#machines[@]} - 1))"
done
on firewall 'echo 1 >/proc/sys/net/ipv4/ip_forward; nft "table inet wall { chain pass { type filter hook forward priority 0; policy drop;
  ct state established accept; iifname != to-office tcp dport 443 accept; }; }"'
hide_tools server db1 laptop office

self_signed pebble acme.example.com
self_signed provider login.example.com
pebble_config 7776000 | jq '.pebble.listenAddress = ":443"' >pebble.json
serve pebble 'ACME directory available' on acme "cd $work; PEBBLE_VA_NOSLEEP=1 exec pebble -config pebble.json"
issuer=https://login.example.com
if [ -f "$provider/bin/kc.sh" ]; then
  KEYCLOAK_HOME=$provider issuer+=/realms/company
  start_keycloak login.example.com 443 "$work/provider.pem" "$work/provider.key" nsenter --target "${machines[login]}" --net
else
  serve provider '^listening' on login "exec '$NODE' '$provider/provider.js' $issuer $work/provider.pem $work/provider.key"
fi
on acme "curl -fsS --cacert $work/pebble.pem --connect-to ::127.0.0.1 https://acme.example.com:15000/roots/0" | cat - pebble.pem provider.pem >roots.pem
for name in server db1 laptop; do on $name "mount --bind $work/roots.pem /etc/ssl/certs/ca-certificates.crt"; done
start_postgres db1

# The commands differ from the README's only in the addresses of the ACME server and of Keycloak's realm.
read_example 2 1
company=${commands[0]}
read_example 1 7
commands=("${commands[0]}" "$company" "${commands[@]:3}")
for line in "${commands[@]}"; do
  command=${line#* }
  [[ $command != *' --acme '* ]] || command+=' --acme-directory https://acme.example.com/dir'
  enter "${line%% *}" "${command/https:\/\/login.example.com/$issuer}"
  case $command in
    'ziti-pekko server '*)
      await "the public certificate" on laptop 'curl -fsS https://net.example.com/dashboard/' ;;
    'ziti-pekko sso add '*)
      grep -qx '  group:engineering' out
      grep -q ' up https://net.example.com$' out ;;
  esac
done
for name in db1 laptop; do grep '^Installed ziti-pekko' $name.log; done
await PostgreSQL on db1 "$postgres/pg_isready -h 127.0.0.1"
query="PGCONNECT_TIMEOUT=10 $postgres/psql -h db.ziti -Atc 'select 6 * 7'"
expect laptop "$query" '^42$'
await "the laptop is online" on server 'ziti-pekko list people | grep -F "(online)"'
expect server 'ziti-pekko list people' ' alice@example.com .* active +engineering '
expect server 'ziti-pekko status' '^ok +certificates'
say "the README's first commands work through port 443"

# The handbook begins with the same commands, under systemd. That is missing here, and systemd.sh has it.
mapfile -t handbook < <(sed -nE 's/^(server|db1|laptop)\$ +/\1 /p' "$package/docs/guides/handbook.md")
diff <(printf '%s\n' "${commands[@]}") <(printf '%s\n' "${handbook[@]:0:6}" | sed 's/ --service$//')
# Reads back what a command has changed, or checks what it has printed.
shows() { on server "ziti-pekko $1" >state && grep -qE "$2" state; } # COMMAND PATTERN
lacks() { on server "ziti-pekko $1" >state && ! grep -qE "$2" state; } # COMMAND PATTERN
has_effect() { # COMMAND
  case ${1#ziti-pekko } in
    psql*) grep -qE '^ +1$' out ;;
    'list people') grep -q 'alice@example.com .* engineering ' out ;;
    'list groups') grep -qE '^engineering +1 +1' out ;;
    'sso prepare '*) shows 'list people' 'dave@example.com .* finance' ;;
    'update person '*) shows 'list people' 'dave@example.com .* finance.*oncall' ;;
    'invite laptop '*) shows 'list people' ' erin .* contractors' ;;
    *' --dry-run') grep -q 'dave@example.com may dial db' out && lacks 'list services' finance ;;
    'expose db --add '*) shows 'list services' ' db .* group:engineering, group:finance' ;;
    'list services') grep -q ' db.ziti:5432 ' out ;;
    'expose wiki '*) shows 'list services' ' wiki .* 127.0.0.1:8080 ' ;;
    'unexpose wiki') lacks 'list services' wiki ;;
    # Without systemd, db1 cannot allow SSH.
    *' --ssh '*) shows 'list services' 'sshd, as deploy' && on server 'ziti-pekko unexpose db1' ;;
    'grant erin db --for '*) shows 'list grants' 'person:erin +db +active' && first_end=$(awk '/person:erin/ { print $5 }' state) ;;
    'grant erin db --extend 1h') shows 'list grants' "person:erin +db +active +$(date -u -d "$first_end + 1 hour" +%FT%TZ)" ;;
    'list grants') grep -q 'person:erin .* incident 412' out ;;
    'grant erin db --end') lacks 'list grants' 'person:erin +db +active' ;;
    'expose reports '*) on laptop 'ziti-pekko list services' >state && grep -q 'reports .* on request, for up to 4h' state ;;
    'request reports '*) shows requests ' reports +2h +pending' ;;
    requests) grep -q ' pending .* quarterly figures' out ;;
    'approve '*) shows 'list grants' ' reports +active' ;;
    *' --kind connection '*) grep -q 'alice@example.com .* db ' out ;;
    'history --person alice') grep -q 'request .* quarterly figures' out ;;
    'history --kind change --csv') grep -q '^TIME,KIND,' out && grep -q ",change,.*created service 'reports'" out ;;
    'revoke person:'*) shows 'list people' 'dave@example.com .* revoked' ;;
    'history --person dave '*) grep -q " change .*'dave@example.com'" out ;;
    'revoke --undo '*) lacks 'list people' 'dave@example.com .* revoked' ;;
    'controller backup '*) on server 'test -s backup.zip' ;;
    'controller restore '*) on server 'test -d /var/lib/ziti-pekko-server/pki' ;;
    'explain '*) grep -q "can dial 'db'" out ;;
    # The loop below waits for the effect of these: a restored network that carries a query.
    'server --'*service | mv* | up | status) ;;
    *) echo "add its effect to this function"; false ;;
  esac
}
for line in "${handbook[@]:6}"; do
  command=${line#* }
  case $command in
    'ziti-pekko server --no-service')
      mapfile -t processes < <(pgrep -f 'java .* server --address')
      end_processes "${processes[@]}" ;;
    'ziti-pekko server --service')
      enter server 'ziti-pekko server --home /var/lib/ziti-pekko-server' ;;
    'ziti-pekko status')
      await "the restored network" on server "$command"
      await "the restored database" on laptop "$query" ;;
    'ziti-pekko expose reports '*)
      start_postgres db1 5433
      mapfile -t processes < <(pgrep -f 'java .* up .*--allow-target')
      end_processes "${processes[@]}"
      enter db1 'ziti-pekko up --allow-target 127.0.0.1:5432 --allow-target 127.0.0.1:5433'
      enter server "$command" ;;
    'ziti-pekko approve '*)
      enter server "${command/REQUEST/$(awk '/pending/ { print $1 }' out)}"
      await "the requested service" on laptop "${query/db.ziti/reports.ziti -p 5433}" ;;
    *) enter "${line%% *}" "$command" ;;
  esac
  has_effect "$command" || fail "the handbook's '$command' has not had its effect"
done
say "the handbook's commands work"

on laptop "LOGIN_UNTIL='Create an invitation' LOGIN_PICTURE=$work/portal.png $BROWSER https://net.example.com/#/add"
zbarimg --quiet --nodbus --raw portal.png >phone.jwt
on laptop "ziti-pekko enroll $work/phone.jwt"
expect server 'ziti-pekko list people' ' alice@example.com .*\(online\).*\(offline\)|\(offline\).*\(online\)'
say "a phone joins from the portal's QR code"
[ -n "${KEYCLOAK_HOME:-}" ] || exit 0

expect server 'LOGIN_USER=bob ziti-pekko sso test company' 'The login of bob@example.com works'
expect server 'ziti-pekko ci add deploy --preset github --claim repository_id=1 --role ci --jwks-file <(curl -fsS https://login.example.com/realms/company/protocol/openid-connect/certs)' \
  'up https://net.example.com --join deploy'

say "behind an HTTP proxy: a router, and a login for the systemd service"
printf 'Port 3128\nConnectPort 443\nLogLevel Info\n' >tinyproxy.conf
serve proxy 'Accepting connections' on firewall "exec stdbuf -oL tinyproxy -d -c $work/tinyproxy.conf"
proxy='export HTTPS_PROXY=http://10.0.6.1:3128 https_proxy=http://10.0.6.1:3128 LOGIN_USER=bob'
enter server 'ziti-pekko invite branch --router'
on office "$proxy; exec ziti-pekko up ${tokens[-1]} --home router" </dev/null >router.log 2>&1 &
await "the link" on server 'ziti-pekko fabric list links | grep branch'
# A namespace has no systemd. This starts the tunneler as the unit would.
cat >bin/systemctl <<'END'
#!/bin/sh
case $* in
  is-active*) [ -d /run/ziti-pekko-tunnel ] ;;
  'enable ziti-pekko-tunnel.service')
    install -d -o ziti-pekko-tunnel /run/ziti-pekko-tunnel
    set -a; . /etc/default/ziti-pekko-up-proxy
    caps=+net_admin,+net_raw,+net_bind_service
    setpriv --reuid=ziti-pekko-tunnel --regid=ziti-pekko-tunnel --clear-groups --inh-caps=$caps --ambient-caps=$caps env -u TMPDIR \
      STATE_DIRECTORY=/var/lib/ziti-pekko-up RUNTIME_DIRECTORY=/run/ziti-pekko-tunnel ziti-pekko up </dev/null >"$HOME.log" 2>&1 & ;;
esac
END
chmod +x bin/systemctl
on office "mkdir -p /run/systemd/system /run/etc/upper /run/etc/work; mount -t tmpfs log /var/log
  mount -t overlay etc -o lowerdir=/etc,upperdir=/run/etc/upper,workdir=/run/etc/work /etc; cp $work/roots.pem /etc/ssl/certs/ca-certificates.crt"
expect office "$proxy; ziti-pekko up https://net.example.com --service" 'is running, and starts at boot'
await "the service" grep '^Connected as bob' office.log
expect office "$query" '^42$'
expect office "$proxy; ziti-pekko up" 'The login of bob@example.com lasts until'

say "identities do not trust the public CA"
on laptop 'jq -r .id.ca /var/lib/ziti-pekko-up/identities/*.json' | sed 's/^pem://' | openssl crl2pkcs7 -nocrl -certfile /dev/stdin \
  | openssl pkcs7 -print_certs -noout | grep subject | tee authorities
if grep -qi pebble authorities; then say "the identity trusts the public CA"; exit 1; fi

say "SCIM ends her access"
on server 'ziti-pekko sso scim company --new-token -j' >scim.json
[ "$(jq -r '.. | .url? // empty' scim.json)" = https://net.example.com/scim/v2 ]
jq -r '"Authorization: Bearer " + (.. | .token? // empty)' scim.json >scim.header
on login "curl -fsS --cacert $work/roots.pem -H @$work/scim.header -H 'Content-Type: application/scim+json' https://net.example.com/scim/v2/Users \
  -d '{\"schemas\": [\"urn:ietf:params:scim:schemas:core:2.0:User\"], \"userName\": \"alice@example.com\", \"externalId\": \"alice\", \"active\": false}'" | jq -c '{userName, active}'
if on laptop "$query"; then say "alice still has access"; exit 1; fi
say "the proxy, the service and SCIM work"
