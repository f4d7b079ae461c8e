#!/usr/bin/env bash
# Runs the Debian package and the archive under real systemd, with a reboot: tests/system/systemd.sh FOLDER-OF-PACKAGES
# Needs root and systemd-nspawn.
set -euo pipefail
packages=$(realpath "$1")
cd "$(dirname "$0")/../.."
if [ -z "${CI_IN_NAMESPACE:-}" ]; then CI_IN_NAMESPACE=1 exec unshare --mount "$PWD/tests/system/systemd.sh" "$packages"; fi
. tests/system/support/steps.sh
. tests/system/support/container.sh
machine=$work/machine
home=/var/lib/ziti-pekko-server
unit=ziti-pekko-server.service

as_service() { inside setpriv --reuid=ziti-pekko --regid=ziti-pekko --init-groups "$@"; }

has_no_file_of_root() { # HOME
  inside find "$1" ! -user ziti-pekko >"$work/left"
  inside find /var/tmp -name 'ziti-pekko-*' >>"$work/left"
  [ ! -s "$work/left" ] || fail "root has left these files: $(cat "$work/left")"
}

reaches_web() { printf 'GET / HTTP/1.0\r\n\r\n' | inside setpriv --reuid=nobody ziti-pekko connect web.ziti 8080 | grep '200 OK'; }

make_machine "$packages"
boot
inside dpkg --install package.deb 2>&1 | grep -v 'files list file'
inside systemd-run --quiet python3 -m http.server --bind 127.0.0.1 --directory /srv 8080

say 'server --service'
refused 'add --address' ziti-pekko server --service
refused 'has other files' ziti-pekko server --service --address net.example.test --home /root
refused 'port 8080 is unavailable' ziti-pekko server --service --address net.example.test:8080
inside test ! -e /etc/systemd/system/$unit
says 'net.example.test:443, shared with the router' ziti-pekko server --service --address net.example.test:443 --router-port 443
grep -qF '  ziti-pekko invite db1' "$work/said"

say "root's commands, and up --service"
inside ziti-pekko invite laptop | grep -o 'up ey[^ ]*' | cut -c 4- >"$machine/root/token"
inside ziti-pekko expose web --on router1 --to 8080 --allow laptop
says 'ziti-pekko-tunnel.service is running' ziti-pekko up --service token
await 'any user reaches the service' reaches_web
inside ziti-pekko status
refused 'run this with sudo' setpriv --reuid=nobody env HOME=/nonexistent ziti-pekko invite other
says 'backup written to /root/backup.zip' ziti-pekko controller backup $home backup.zip
[ "$(inside stat -c '%U %a' backup.zip)" = 'root 600' ]
says 'join file written to /root/join.json' ziti-pekko server grow
inside ziti-pekko pki renew $home/pki/intermediate-ca/certs/ctrl1.chain.pem
has_no_file_of_root $home

say "links in the server's home"
inside sh -c "cp $home/server-admin.json secret.json"
as_service sh -c "cd $home && mv server-admin.json kept.json && ln -s /root/secret.json server-admin.json"
refused 'Permission denied' ziti-pekko list identities
as_service mv $home/kept.json $home/server-admin.json
as_service ln -s /root/secret.json $home/pki/root-ca/keys/link.key
says 'link.key is not in the backup' ziti-pekko controller backup $home linked.zip
as_service rm $home/pki/root-ca/keys/link.key

say 'other options'
refused 'which its certificates and identities name' ziti-pekko server --service --address other.example.test
inside systemctl is-active $unit
says 'to the other servers only' ziti-pekko server --service --strict
says 'the network is strict from now on' journalctl --unit $unit --grep strict
inside ziti-pekko server --service --hardened
refused INVALID_AUTH sh -c "ziti-pekko login net.example.test:443 --yes -i other -u admin <$home/admin-password"

say 'a reboot'
halt reboot
boot
inside systemctl is-active $unit ziti-pekko-tunnel.service
inside systemd-run --quiet python3 -m http.server --bind 127.0.0.1 --directory /srv 8080
await 'the service is back' reaches_web

say 'an upgrade over ssh, through the tunneler and the server that it restarts'
inside adduser --system --quiet --no-create-home sshd
inside ssh-keygen -q -t ed25519 -N '' -f key
inside systemd-run --quiet -p RuntimeDirectory=sshd /usr/sbin/sshd -D -f /dev/null -h /root/key -p 2222 -o AuthorizedKeysFile=/root/key.pub
inside ziti-pekko expose shell --on router1 --to 2222 --allow laptop
over_ssh=(ssh -tt -F /dev/null -i key -p 2222 -o StrictHostKeyChecking=no -o 'ProxyCommand=ziti-pekko connect %h %p' shell.ziti)
await 'ssh works' inside "${over_ssh[@]}" true
processes() { inside systemctl show --value --property MainPID $unit ziti-pekko-tunnel.service | grep .; }
before=$(processes)
has_restarted() { ! grep -qxF -e "$before" -e 0 <<<"$(processes)"; }
says 'the session has lasted' "${over_ssh[@]}" 'dpkg --install package.deb 2>/dev/null && echo the session has lasted'
await 'both units have restarted' has_restarted
await 'ssh works again' inside "${over_ssh[@]}" true
says 'install ok installed' dpkg --status ziti-pekko

say 'an upgrade whose tunneler does not come up'
await 'the former version is deleted' inside test ! -e /usr/lib/ziti-pekko.former
# shellcheck disable=SC2016 # The machine expands it.
inside sh -ec 'dpkg-deb --raw-extract package.deb broken; sed -i "2i [ \"\${1:-}\" != up ] || exit 1" broken/usr/lib/ziti-pekko/bin/ziti-pekko
  dpkg-deb -Znone --build broken; dpkg --install broken.deb; rm -r broken broken.deb' >/dev/null 2>&1
has_returned() { { inside ziti-pekko status || true; } 2>&1 | grep 'runs the former one again'; }
patience=300 await 'the former version returns' has_returned
await 'ssh works with the former version' inside "${over_ssh[@]}" true
inside dpkg --install package.deb >/dev/null 2>&1
await 'the next upgrade comes up' inside test ! -e /usr/lib/ziti-pekko.former
await 'ssh works with the next version' inside "${over_ssh[@]}" true
if has_returned; then fail 'status still names the upgrade that has failed'; fi

say 'undoing both'
says 'still lists this machine' ziti-pekko down --forget
inside ziti-pekko invite desk --person carol | grep -o 'up ey[^ ]*' | cut -c 4- >"$machine/root/token"
inside ziti-pekko up --service token
says 'no longer lists this device' ziti-pekko down --forget
says "The network stays in $home" ziti-pekko server --no-service
inside test ! -e /etc/systemd/system/$unit
refused inactive systemctl is-active $unit
inside dpkg --purge ziti-pekko 2>&1 | grep -F "rm -r $home"

say 'the archive, with the backup in another home'
mkdir "$machine/opt/other place"
tar -C "$machine/opt/other place" --strip-components=1 -xzf "$packages"/ziti-pekko-[0-9]*-linux-*.tar.gz
program='/opt/other place/bin/ziti-pekko'
inside "$program" controller restore backup.zip '/srv/my net'
says 'The server is running in /srv/my net.' "$program" server --service --home '/srv/my net'
says laptop "$program" list identities
says 'serves everybody again' "$program" ops confirm-restore --yes
has_no_file_of_root '/srv/my net'

say "the client's Debian package, and the full one in its place"
inside dpkg --install client.deb 2>&1 | grep -v 'files list file'
inside "$program" invite tablet | grep -o 'up ey[^ ]*' | cut -c 4- >"$machine/root/token"
inside "$program" expose web --on router1 --to 8080 --allow tablet
says 'ziti-pekko-tunnel.service is running' ziti-pekko up --service token
await 'the client reaches the service' reaches_web
says 'removing ziti-pekko-client in favour' dpkg --install package.deb
inside dpkg --purge ziti-pekko-client
inside systemctl is-enabled ziti-pekko-tunnel.service
await 'the full package reaches the service' reaches_web
says 'removing ziti-pekko in favour' dpkg --install client.deb
await 'the client reaches the service again' reaches_web
refused 'needs the full package' ziti-pekko server

say 'a service that joins a cluster'
inside "$program" server grow -o second.json
inside "$program" server --no-service
inside systemd-run --quiet --service-type=notify --uid=ziti-pekko -p AmbientCapabilities=CAP_NET_BIND_SERVICE "$program" server --home '/srv/my net'
says '/root/second.json is no longer needed' "$program" server --service --home /srv/second --join second.json --address 127.0.0.3:1281 \
  --router-port 3023 --cluster-port 6263
says tls:127.0.0.3:1281 "$program" ops cluster list
has_no_file_of_root /srv/second
halt poweroff
say 'all is well'
