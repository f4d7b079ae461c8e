#!/usr/bin/env bash
# A fleet of the last release upgrades by the Debian package, under real systemd, and no dial fails. Needs root and systemd-nspawn:
# tests/system/batches.sh FOLDER-OF-PACKAGE NEW.deb OLD.deb
#
#   server, laptop, r1, r2 (both with systemd) --- firewall
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
package=$(readlink -f "${1:?expected: the folder of an unpacked package}")
new=$(readlink -f "${2:?expected: the new Debian package}")
old=$(readlink -f "${3:?expected: that of the last release}")
if [ -z "${CI_IN_NAMESPACE:-}" ]; then
  exec unshare --net --mount --pid --fork --kill-child --mount-proc env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin CI_IN_NAMESPACE=1 \
    "$root/tests/system/batches.sh" "$package" "$new" "$old"
fi
cd "$root"
. tests/system/support/steps.sh
. tests/system/support/container.sh
. tests/system/support/machines.sh
export ZITI_PEKKO_JAVA_OPTS=-XX:TieredStopAtLevel=1
cd "$work"
admin() { on server "ziti-pekko $1" </dev/null; }
on_both() { for machine in "$work"/r{1,2}; do inside "$@"; done; }
processes() { on_both systemctl show --value --property MainPID ziti-pekko-router.service; }

say "a server, and a fleet of the last release"
machine firewall ''
for name in server laptop; do
  machine $name '10.0.1.2 ziti.example.com'
  link firewall $name "10.0.$((${#machines[@]} - 1))"
done
on firewall 'echo 1 >/proc/sys/net/ipv4/ip_forward'
serve server '^The server is running' on server 'exec ziti-pekko server --home net --address ziti.example.com:1280'
admin 'fabric fleet create west -a public -o fleet.jwt' >/dev/null
# Every dial must pass the fleet.
admin 'edge update edge-router router1 --disabled'
for n in 1 2; do
  machine=$work/r$n
  # shellcheck disable=SC2119 # It gets its packages below.
  make_machine
  cp "$old" "$machine/root/old.deb"
  cp "$new" "$machine/root/new.deb"
  install -m 644 server/fleet.jwt "$machine/srv"
  echo '10.0.1.2 ziti.example.com' >>"$machine/etc/hosts"
  boot
  ip link add "to-r$n" netns "${machines[firewall]}" type veth peer name eth0 netns "${init[$machine]}"
  on firewall "ip address add 10.1.$n.1/24 dev to-r$n; ip link set to-r$n up"
  inside sh -ec "ip address add 10.1.$n.2/24 dev eth0; ip link set eth0 up; ip route add default via 10.1.$n.1
    dpkg --install old.deb >/dev/null 2>&1; cd /var/lib/ziti-pekko
    as_router='setpriv --reuid=ziti-pekko --regid=ziti-pekko --init-groups ziti-pekko'
    \$as_router create config router r$n --address 10.1.$n.2:3022 --controller ziti.example.com:1280 -o /etc/ziti-pekko/router.yml
    \$as_router router enroll /etc/ziti-pekko/router.yml --jwt /srv/fleet.jwt
    systemctl start ziti-pekko-router"
done
for name in client host; do
  admin "invite $name -o $work/laptop/$name.jwt" >/dev/null 2>&1
  on laptop "ziti-pekko enroll $name.jwt"
done
admin 'expose web --on host --to 8080 --allow client' >/dev/null
start web on laptop 'exec python3 -m http.server --bind 127.0.0.1 --directory tmp 8080'
serve host 'is hosted' on laptop 'exec ziti-pekko host web 127.0.0.1:8080 -i host.json'
serve proxy 'is offered' on laptop 'exec ziti-pekko proxy web:8081 -i client.json'
await "a healthy network" admin status
start dials on laptop 'while sleep 0.2; do curl -fsS -m 10 -o /dev/null http://127.0.0.1:8081/ && echo ok || echo failed; done'

install_beside_running_routers() {
  local before
  before=$(processes)
  on_both dpkg --install new.deb 2>&1 | grep 'still runs the former version'
  await "the restart is due" on server 'ziti-pekko status | grep "west has a restart due at"'
  # The package restarts its other units five seconds after dpkg.
  sleep 8
  [ "$(processes)" = "$before" ] || fail "the package has restarted a router"
}

say "the package leaves them running, and they restart in batches"
install_beside_running_routers
admin 'fabric fleet restart west --drain 2s'
await "no restart is due" on server 'ziti-pekko status >status.out && ! grep "restart due" status.out'
for machine in "$work"/r{1,2}; do await "its fleet" inside sh -c 'systemctl show --property StatusText ziti-pekko-router | grep "member: west"'; done

say "a bad release stops at the first batch"
install_beside_running_routers
on_both sh -c 'rm /usr/lib/ziti-pekko/lib/classpath'
before=$(processes)
! admin 'fabric fleet restart west --drain 2s --timeout 15s' || fail "the restart has succeeded"
[ "$(processes | grep -cxF "$before")" = 1 ] || fail "not exactly one router runs on"

! grep -B 1 failed dials.log || fail "a dial has failed"
say "none of $(grep -c ok dials.log) dials has failed"
