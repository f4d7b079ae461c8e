# shellcheck shell=bash disable=SC2154 # tests/system/image.sh sets the variables.
# A controller and a router as the chart starts them, without an engine: from the last release's script, through an upgrade, to a restore.
secret=/var/lib/ziti-pekko/secret api=localhost:$((port + 31))
mkdir "$volume"/{secret,ctrl,ctrl2,router}
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=net -days 3650 -addext keyUsage=critical,keyCertSign,digitalSignature \
  -keyout "$volume/secret/tls.key" -out "$volume/secret/tls.crt" 2>/dev/null
echo a-password-of-some-length >"$volume/secret/password"
openssl rand -hex 24 >"$volume/secret/token"
git show "$(last_release):packaging/image/start-node.sh" | sed 's/@name@/ziti-pekko/g' >"$volume/secret/former"
chown -R 10001 "$volume"/{secret,ctrl,ctrl2,router}

variables="ZITI_PEKKO_HEAP=256m ZITI_PEKKO_AUTHORITY=$secret ZITI_PEKKO_DOMAIN=net.example ZITI_PEKKO_TRUSTED='pod-*' ZITI_PEKKO_ROUTER=pod-0
  ZITI_PEKKO_CONTROLLER=$api ZITI_PEKKO_CA=$secret/tls.crt"
at() { # VOLUME PORT COMMAND
  inside sh -ec "cd $1; export ${variables/$'\n'/} ZITI_PEKKO_ADDRESS=localhost:$((port + $2)); $3"
}
node_in() { # VOLUME PORT COMMAND
  at "$1" "$2" "echo \$\$ >pid; exec $3" >"$work/log.$1" 2>&1 &
  pid[$1]=$!
}
end_node() { kill "$(<"$volume/$1/pid")"; wait "${pid[$1]}" || true; unset "pid[$1]"; }
controller() { # SCRIPT
  variables="$variables ZITI_PEKKO_PASSWORD=$secret/password ZITI_PEKKO_ROUTER_TOKEN=$secret/token" node_in ctrl 31 "$1 controller"
  await "the controller" at ctrl 31 "ziti-pekko edge login $api --ca $secret/tls.crt -u admin <$secret/password"
}
ziti() { at ctrl 31 "ziti-pekko $*"; }
routers() { ziti edge list edge-routers -j | jq -r '.data[] | "\(.id) \(.isOnline)"'; }
router_is() { [ "$(routers)" = "$1" ]; }
signer_of() { openssl x509 -noout -pubkey -in "$volume/$1/pki/intermediate-ca/certs/intermediate-ca.chain.pem"; }
has_no_root_key() { ! grep -rqF "$(sed -n 2p "$volume/secret/tls.key")" "$@"; }

controller "sh $secret/former"
at router 32 "ZITI_PEKKO_PASSWORD=$secret/password sh $secret/former token" >"$work/log.token" 2>&1
node_in router 32 "sh $secret/former router"
online=$(routers | sed 's/ .*/ true/')
await "the router" router_is "$online"
ziti invite laptop -o laptop.jwt >/dev/null
ziti enroll laptop.jwt -o laptop.json >/dev/null
logs_in() { at ctrl 31 "ZITI_CONFIG_DIR=laptop ziti-pekko edge login -f laptop.json"; }
if has_no_root_key "$volume/ctrl"; then fail "the last release has not signed with the root key"; fi
end_node router
end_node ctrl

controller start-node
at router 32 "ZITI_PEKKO_ROUTER_TOKEN=$secret/token start-node token" >"$work/log.token" 2>&1
node_in router 32 "start-node router"
await "the same router" router_is "$online"
grep -q pod-0 <(ziti trusted-routers)
logs_in >/dev/null
has_no_root_key "$volume/ctrl" || fail "the root key is still in the volume"
# Only its files matter, so the program does not run.
at ctrl2 33 "sed '/exec ziti-pekko controller run/d' /usr/lib/ziti-pekko/bin/start-node >files; ZITI_PEKKO_PASSWORD=$secret/password sh files controller" >"$work/log.ctrl2" 2>&1
[ "$(signer_of ctrl2)" = "$(signer_of ctrl)" ] || fail "a new controller has another intermediate CA than an upgraded one"
has_no_root_key "$volume/ctrl2" || fail "a new volume has the root key"
say "image: after an upgrade, the controller signs with an intermediate CA, and trusts its router"

await "a daily backup" compgen -G "$volume/ctrl/backups/*.zip"
backup=backups/$(basename "$volume"/ctrl/backups/*.zip)
unzip -qd "$work/backup" "$volume/ctrl/$backup"
[ -s "$work/backup/ctrl1-data/history/history.db" ] || fail "the backup lacks the history"
has_no_root_key "$work/backup" || fail "the backup has the root key"
ziti invite kiosk -o kiosk.jwt >/dev/null
ziti revoke laptop >/dev/null
end_node ctrl
if at ctrl 31 "start-node restore missing.zip" 2>/dev/null; then fail "a missing backup is restored"; fi
at ctrl 31 "start-node restore $backup" >"$work/log.restore" 2>&1
controller start-node
grep -q 'no restore awaits' <(ziti ops confirm-restore)
if logs_in >"$work/said" 2>&1 || ! grep -q 'is disabled' "$work/said"; then fail "the revoked laptop is not refused: $(<"$work/said")"; fi
if ziti list identities | grep kiosk; then fail "nothing was restored"; fi
end_node router
end_node ctrl

cp "$volume/ctrl/$backup" "$work/backup.zip"
find "$volume/ctrl" -mindepth 1 ! -name laptop.json -delete
install -o 10001 "$work/backup.zip" "$volume/ctrl"
at ctrl 31 "start-node restore backup.zip" >"$work/log.restore" 2>&1
controller start-node
if logs_in >"$work/said" 2>&1 || ! grep -q 'restored from a backup' "$work/said"; then fail "the laptop does not wait: $(<"$work/said")"; fi
ziti ops confirm-restore --yes >/dev/null
logs_in >/dev/null
end_node ctrl
say "image: a daily backup restores the controller, in its volume and in a new one"
