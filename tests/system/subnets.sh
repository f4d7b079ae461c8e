#!/usr/bin/env bash
# Three groups use a /24 with TCP and UDP, and then get only what they have used: tests/system/subnets.sh FOLDER-OF-PACKAGE. Needs root.
# Meanwhile a host and a database go down and come back, and the server makes a backup, from which a new one starts.
#
#   server, ann, bob, eve, spare, vendor --- firewall --- gateway --- office (192.168.50.0/24)
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
package=$(readlink -f "${1:?expected: the folder of an unpacked package}")
if [ -z "${CI_IN_NAMESPACE:-}" ]; then
  exec unshare --net --mount --pid --fork --kill-child --mount-proc env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin CI_IN_NAMESPACE=1 \
    "$root/tests/system/subnets.sh" "$package"
fi
cd "$root"
. tests/system/support/steps.sh
. tests/system/support/machines.sh
cp "$root/tests/system/subnets/machines.py" "$work/bin"
export ZITI_PEKKO_JAVA_OPTS=-XX:TieredStopAtLevel=1
cd "$work"

machine firewall ''
for name in server ann bob eve spare gateway vendor; do
  machine $name '10.0.1.2 ziti.example.com'
  link firewall $name "10.0.$((${#machines[@]} - 1))"
done
on firewall 'echo 1 >/proc/sys/net/ipv4/ip_forward'
machine office ''
link gateway office 192.168.50
for last in 10 11 12 53; do on office "ip address add 192.168.50.$last/24 dev eth0"; done
db=tcp:192.168.50.10:5432 wiki=tcp:192.168.50.11:80 nas=tcp:192.168.50.12:445 time=udp:192.168.50.53:123 idle=tcp:192.168.50.11:22
serve office '^listening' on office "exec python3 $work/bin/machines.py $db $wiki $nas $time $idle"
reaches() { on "$1" "python3 $work/bin/machines.py --ask $2"; } # PERSON DESTINATION
is_refused() { ! reaches "$@" 2>/dev/null; }
admin() { on server "ziti-pekko $1" </dev/null; }
up() { serve "$1" '^Connected as' on "$1" "echo \$\$ >pid; exec ziti-pekko up --home tunneler ${2:-}"; } # MACHINE [TOKEN]
join() { up "$1" "$(admin "invite $2" | grep -o 'eyJ[^ ]*' | head -n 1) ${3:-}"; }
server() { serve server '^The server is running' on server "echo \$\$ >pid; exec ziti-pekko server --home $1"; }
halt() { # MACHINE
  kill "$(<"$1/pid")"
  await "the end of $1" have_exited "$(<"$1/pid")"
}

say "a server with a webhook, and a subnet for all staff"
server 'net --address ziti.example.com:1280'
halt server
age-keygen -o backup.key 2>/dev/null
cat >>server/net/controller.yml <<END
backup: {every: 1m, keep: 2, encryptTo: $(age-keygen -y backup.key)}
events:
  outages:
    subscriptions: [{type: outage}]
    handler: {type: file, format: json, path: $work/outages.json}
END
server net
join gateway gateway
join spare spare
join ann 'laptop --person ann --group staff,engineering' '--allow-target 127.0.0.1:9'
join bob 'laptop --person bob --group staff,sales'
join eve 'laptop --person eve --group staff,support'
admin 'expose office --on gateway --to 192.168.50.0/24 --allow group:staff'
for name in one two; do admin "expose $name --on spare --to 9 --no-health-check --allow group:staff" >/dev/null; done
admin 'expose stopped --on gateway --to 7000 --allow group:staff' >/dev/null
admin 'expose demo --on person:ann --to 9 --allow group:staff' >/dev/null 2>&1
halt spare
await "the database's first refusal" on bob "python3 $work/bin/machines.py --ask tcp:stopped.ziti:7000 || ziti-pekko status | grep 'stopped.*refused'"

say "three groups use it"
uses=("ann $db" "ann $wiki" "bob $wiki" "bob $time" "eve $time")
# shellcheck disable=SC2086 # They are two words.
for use in "${uses[@]}"; do await "$use" reaches $use; done
expect server 'ziti-pekko history --destination 192.168.50.53' 'eve .* to udp:192.168.50.53:123'
expect server 'ziti-pekko expose nas --on gateway --to 192.168.50.12:445 --name 192.168.50.12 --allow group:engineering' "'office' also reaches"
admin 'expose office --add --except 192.168.50.12:445'
await "the exception" is_refused bob $nas
await "the restricted service" reaches ann $nas

say "its use becomes a proposal"
expect server 'ziti-pekko unused --service office -o proposal.yml' '192.168.50.11:80 .* group:engineering, group:sales$'
expect server 'ziti-pekko plan proposal.yml' 'to 3 destinations. None is refused'
admin 'apply proposal.yml' >/dev/null
# shellcheck disable=SC2086 # They are two words.
for use in "ann $idle" "bob $db" "eve $wiki" "ann $time"; do await "the refusal of $use" is_refused $use; done
# shellcheck disable=SC2086 # They are two words.
for use in "${uses[@]}"; do await "$use" reaches $use; done

say "a vendor sees the gateway's address"
serve vendor '^listening' on vendor "exec python3 $work/bin/machines.py tcp:10.0.7.2:443"
echo 10.0.7.2 portal.vendor.example >>gateway/etc/hosts
comes_from() { [ "$(reaches "$1" "$2")" = "$3" ]; } # PERSON DESTINATION ADDRESS
await "a connection outside the network" comes_from eve tcp:10.0.7.2:443 10.0.4.2
admin 'expose vendor --on gateway --to portal.vendor.example:443 --name portal.vendor.example --allow group:staff'
await "the fixed address" comes_from bob tcp:portal.vendor.example:443 10.0.6.2
admin 'expose internet --on gateway --to 0.0.0.0/0 --except 127.0.0.0/8 --except 192.168.50.0/24 --allow group:support'
await "all traffic through the gateway" comes_from eve tcp:10.0.7.2:443 10.0.6.2
is_refused eve $db || fail "the service for all traffic has opened the office"
await "a narrower service beside it" reaches eve $time

say "access lasts for one command"
on bob "exec ziti-pekko request office --reason 'incident 412' -- sh -c 'python3 $work/bin/machines.py --ask $idle && exit 7'" >request.log 2>&1 &
command=$!
await "the request" grep 'approve ' request.log
admin "approve $(sed -n 's/.* approve //p' request.log)"
code=0
wait $command || code=$?
[ $code = 7 ] || fail "the command has exited with $code (expected: 7)"
await "the end of the grant" is_refused bob $idle
on eve "echo \$\$ >asking; exec ziti-pekko request office --reason never -- true" >second-request.log 2>&1 &
await "the second request" grep 'approve ' second-request.log
kill "$(<eve/asking)"
await "its withdrawal" on server 'ziti-pekko requests | grep "withdrawn .*never"'

say "one message for a host, one for a database, and none for a laptop"
halt ann
told() { [ "$(jq -sc 'map([.event_type, .name] + .services | join(" ")) | sort' outages.json)" = "$1" ]; }
patience=200 await "the outages" told '["down spare one two","down stopped"]'
up spare
serve stopped '^listening' on gateway "exec python3 $work/bin/machines.py tcp:127.0.0.1:7000"
# A check that has failed for long may be in its pause of five minutes.
patience=450 await "their end" told '["down spare one two","down stopped","up spare one two","up stopped"]'

say "a scheduled backup restores onto a new server"
expect server 'ziti-pekko status || true' '^ok +backups +the latest is from .*, encrypted'
halt server
archives=(server/net/backups/*.zip.age)
[ ${#archives[@]} = 2 ] || fail "there are ${#archives[@]} backups (expected: 2)"
mv "${archives[1]}" latest.zip.age
rm -r server/net server/.config
admin "controller restore $work/latest.zip.age new --decrypt-with $work/backup.key"
server new
on server 'ziti-pekko ops confirm-restore --yes'
await "a client of the new server" reaches bob $wiki
expect server 'ziti-pekko history --destination 192.168.50.10' 'ann .* to 192.168.50.10:5432'
say "the team has only what it uses"
