#!/usr/bin/env bash
# A team without an identity provider, from an unpacked package: tests/system/accounts.sh FOLDER [all]. Needs root.
# It runs the README's first commands. With 'all', five people go on to a web app, a request, an offboarding, a reset and a restore.
# The machines are namespaces. Pebble, Chromium and PostgreSQL are real.
#
#   server, db1, laptop (Bob's), desk (Carol's), lead (Erin's), acme (Pebble) --- firewall
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
package=$(readlink -f "${1:?expected: the folder of an unpacked package}")
if [ -z "${CI_IN_NAMESPACE:-}" ]; then
  exec unshare --net --mount --pid --fork --kill-child --mount-proc env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin CI_IN_NAMESPACE=1 \
    "$root/tests/system/accounts.sh" "$package" "${2:-}"
fi
all=$2
cd "$root"
. tests/system/support/steps.sh
. tests/system/support/machines.sh
cp "$root/tests/system/support/browser-login.py" "$work/bin"
# No process runs long enough for the second compiler to pay.
export BROWSER=$work/bin/browser-login.py ZITI_PEKKO_JAVA_OPTS=-XX:TieredStopAtLevel=1 LOGIN_ACCOUNTS=$work/accounts
cd "$work"
mkdir accounts

browse() { LOGIN_USER=$1 LOGIN_UNTIL=$3 on laptop "$BROWSER '$2'"; } # PERSON URL UNTIL
link_in_output() { grep -o 'https://.*/accounts/setup?token=.*' out; }
set_up() { browse "$1" "$(link_in_output)" 'Your account is ready'; } # PERSON
reaches() { [ "$(on "$1" "PGCONNECT_TIMEOUT=5 $postgres/psql -h db.ziti -Atc 'select 6 * 7'")" = 42 ]; } # MACHINE
is_refused() { ! reaches "$1"; }

hosts=$'10.0.1.2 ziti.example.com net.example.com wiki.net.example.com\n10.0.6.2 acme.example.com'
machine firewall "$hosts"
for name in server db1 laptop desk lead acme; do
  machine $name "$hosts"
  link firewall $name "10.0.$((${#machines[@]} - 1))"
done
on firewall 'echo 1 >/proc/sys/net/ipv4/ip_forward'
hide_tools server db1 laptop desk lead
self_signed pebble acme.example.com
pebble_config 7776000 | jq '.pebble.listenAddress = ":443"' >pebble.json
serve pebble 'ACME directory available' on acme "cd $work; PEBBLE_VA_NOSLEEP=1 exec pebble -config pebble.json"
on acme "curl -fsS --cacert $work/pebble.pem --connect-to ::127.0.0.1 https://acme.example.com:15000/roots/0" | cat - pebble.pem >roots.pem
for name in server db1 laptop desk lead; do on $name "mount --bind $work/roots.pem /etc/ssl/certs/ca-certificates.crt"; done
start_postgres db1

# The commands differ from the README's only in the address of the ACME server.
read_example 1 7
for line in "${commands[@]}"; do
  command=${line#* }
  [[ $command != *' --acme '* ]] || command+=' --acme-directory https://acme.example.com/dir'
  LOGIN_USER=bob enter "${line%% *}" "$command"
  case $command in
    'ziti-pekko server '*) await "the public certificate" on laptop 'curl -fsS https://net.example.com/dashboard/' ;;
    *' --admin alice') [ -z "$all" ] || set_up alice ;;
    *' account bob '*) set_up bob ;;
  esac
done
await "the database" reaches laptop
expect server 'ziti-pekko list people' ' bob .* active +engineering '
expect server 'ziti-pekko status' '^ok +providers'
say "the README's first commands work without an identity provider"
[ -n "$all" ] || exit 0

say "the dashboard, and a web app"
LOGIN_PRINT=1 browse alice https://net.example.com/dashboard/ 'Log in with team' >page
! grep -i password page || fail "the dashboard of a hardened server asks for an identity's password"
browse alice https://net.example.com/dashboard/ 'Log out'
for person in carol:support dave:support erin:leads; do
  enter server "ziti-pekko sso account ${person%:*} --group ${person#*:}"
  set_up "${person%:*}"
done
LOGIN_USER=carol enter desk 'ziti-pekko up https://net.example.com'
LOGIN_USER=erin enter lead 'ziti-pekko up https://net.example.com --allow-target 127.0.0.1:8000'
echo 'The wiki is here' >lead/index.html
serve wiki '^Serving' on lead 'exec python3 -u -m http.server -b 127.0.0.1 8000'
enter server "ziti-pekko expose wiki --on $(on server 'ziti-pekko list people' | grep -o 'erin-[^ ]*') --to 127.0.0.1:8000 --allow group:support --web"
browse dave https://wiki.net.example.com/ 'The wiki is here'

say "a request, and an offboarding"
enter server 'ziti-pekko expose db --requesters group:support --approvers group:leads'
is_refused desk || fail "Carol has access without a grant"
enter desk 'ziti-pekko request db --for 2h --reason "incident 412"'
enter lead 'ziti-pekko approve REQUEST'
await "the approval gives access" reaches desk
await "the history" expect server 'ziti-pekko history --service db' 'connection +ok +carol.* grant .*incident 412'
enter server 'ziti-pekko revoke person:carol'
is_refused desk || fail "Carol has access after her revocation"
browse carol https://net.example.com/ 'is wrong'

say "a new password, a new app, and a lost phone"
browse bob https://net.example.com/accounts/password 'Your password is changed'
await "the change logs Bob's laptop out" is_refused laptop
browse dave https://net.example.com/accounts/totp 'Your authenticator app is replaced'
LOGIN_USER=bob expect laptop 'ziti-pekko up' 'lasts until'
await "the database after a login" reaches laptop
enter server 'ziti-pekko sso account alice --reset'
reset=$(link_in_output)
browse alice https://net.example.com/dashboard/ 'is wrong'
await "the history" expect server 'ziti-pekko history --person dave --kind change' 'account.*totpSecret'
expect server 'ziti-pekko sso list' ' people with an account +team:admins '

say "a restore keeps the accounts, and ends the links"
enter server 'ziti-pekko controller backup /var/lib/ziti-pekko-server backup.zip'
mapfile -t processes < <(pgrep -f 'java .* server --address')
end_processes "${processes[@]}"
enter server 'mv -T /var/lib/ziti-pekko-server /var/lib/ziti-pekko-server.old'
enter server 'ziti-pekko controller restore backup.zip /var/lib/ziti-pekko-server'
enter server 'ziti-pekko server --home /var/lib/ziti-pekko-server'
enter server 'ziti-pekko edge create identity operator --admin'
enter server "ziti-pekko edge create authenticator updb operator operator 'a long password for tests'"
# That identity may log in by password, but its form must not attract an account's password.
browse alice https://net.example.com/dashboard/ 'Use an identity'
browse dave https://net.example.com/ 'Log out'
browse alice "$reset" 'This link does not work'
enter server 'ziti-pekko sso account alice'
set_up alice
browse alice https://net.example.com/dashboard/ 'Log out'
say "a server without a public name"
serve plain '^The server is running' on lead 'exec ziti-pekko server --home plain --address 10.0.5.2:1280'
enter lead 'ziti-pekko sso add team --built-in --admin frank'
url=$(sed -n "s/^ *ziti-pekko up '\(.*\)'$/\1/p" out)
set_up frank
LOGIN_USER=frank expect desk "ziti-pekko up '$url' --home plain --enroll-only" enrolled
say "five people have worked without an identity provider"
