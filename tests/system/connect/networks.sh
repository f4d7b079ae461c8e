#!/usr/bin/env bash
# A laptop in two networks that have the same names: with the proxy, and then with interception.
# All of it is in a network namespace of its own.
set -euo pipefail
cd "$(dirname "$0")/../../.."
if [ -z "${CI_IN_NAMESPACE:-}" ]; then CI_IN_NAMESPACE=1 exec unshare --net --mount "$PWD/tests/system/connect/networks.sh"; fi
. tests/system/support/steps.sh
ip link set lo up
cd "$work"
# The tunneler must see neither this machine's resolver nor its tunneler.
mount -t tmpfs tmpfs /run
mkdir upper overlay
mount -t overlay overlay -o "lowerdir=/etc,upperdir=$work/upper,workdir=$work/overlay" /etc
rm -f /etc/resolv.conf
echo 'nameserver 127.0.0.9' >/etc/resolv.conf
echo 'hosts: files dns' >/etc/nsswitch.conf
echo '127.0.0.1 localhost ziti.work.test ziti.other.test' >hosts
mount --bind hosts /etc/hosts
export HOME=$work TMPDIR=$work ZITI_CONFIG_DIR=$work/nobody
unset {http,https,all,no}_proxy {HTTP,HTTPS,ALL,NO}_PROXY
declare -A port=([work]=9001 [other]=9002)

in_network() { ZITI_CONFIG_DIR=$work/admin-$1 "$program" "${@:2}"; }
start_server() { # NETWORK
  start "$1" env "ZITI_CONFIG_DIR=$work/admin-$1" "$program" server --home "$1" --address "ziti.$1.test:${port[$1]}" --router-port "${port[$1]}"
  await "$1 is running" grep 'is running' "$1.log"
}
says() { # TEXT COMMAND...
  "${@:2}" >said 2>&1 </dev/null || fail "'${*:2}' has failed: $(cat said)"
  cat said
  grep -qF -- "$1" said || fail "'${*:2}' does not say '$1'"
}
refused() { # TEXT COMMAND...
  ! "${@:2}" >said 2>&1 </dev/null || fail "'${*:2}' has succeeded: $(cat said)"
  cat said
  grep -qF -- "$1" said || fail "'${*:2}' does not say '$1'"
}
proxy=(-x socks5h://127.0.0.1:1080)
leads() { [ "$(curl -sf -m 20 "${proxy[@]}" "http://$1/")" = "$2" ]; } # HOST NETWORK
port_leads() { [ "$(curl -sf -m 20 "http://127.0.0.1:$1/")" = "$2" ]; }
nowhere() { leads "$1" '' || fail "$1 leads somewhere"; }
laptop() { start up setpriv --bounding-set -net_admin "$program" up --home laptop; }

# The local DNS server answers every name, as that of a hotel may.
start hotel dnsmasq -k --no-resolv --no-hosts --conf-file=/dev/null --pid-file= -u root -z -a 127.0.0.9 --address=/#/192.0.2.1
asks_hotel() { [[ "$(getent hosts "$1")" == 192.0.2.1* ]]; }
unasked() { ! asks_hotel "$1" || fail "the local DNS server has answered for $1"; }

# The hotel's LAN has the addresses of a service's subnet, and a server at three of them.
ip netns add hotel
ip link add wlan type veth peer name lan netns hotel
ip address add 10.1.0.50/16 dev wlan
ip link set wlan up
ip -n hotel link set lan up
for address in 10.1.0.1 10.1.2.3 10.1.9.9; do ip -n hotel address add $address/16 dev lan; done
ip route add default via 10.1.0.1
mkdir -p www/hotel
echo hotel >www/hotel/index.html
start web-hotel ip netns exec hotel python3 -m http.server 80 --directory www/hotel

say 'two networks with the same service, and with addresses that overlap'
for network in work other; do
  mkdir -p "www/$network"
  echo "$network" >"www/$network/index.html"
  web=$((port[$network] - 1000))
  start "web-$network" python3 -m http.server "$web" --bind 127.0.0.1 --directory "www/$network"
  start_server "$network"
  in_network "$network" invite laptop --role staff -o "$network.token"
  in_network "$network" expose db --on router1 --to "$web" --port 80 --allow '#staff'
  in_network "$network" expose prod --on router1 --to "$web" --port 80 --requesters '#staff'
done
in_network work expose wiki --on router1 --to 8001 --port 80 --name wiki.corp.test,10.1.2.3 --allow '#staff'
in_network other expose zone --on router1 --to 8002 --port 80 --name '*.corp.test,10.1.0.0/16' --allow '#staff'
in_network work expose own --on router1 --to 8001 --port 80 --name own.ziti,portal.vendor.test --allow '#staff'
in_network other expose twin --on router1 --to 8002 --port 80 --name 10.1.2.3 --allow '#staff'
refused 'copy the whole' "$program" up "$(head -c -20 work.token)" --home laptop --enroll-only
refused 'https://ziti.work.test:9001' "$program" up ziti.work.test:9001 --home laptop --enroll-only
"$program" up work.token --home laptop --enroll-only
says 'now in 2 networks' "$program" up other.token --home laptop --enroll-only

say 'each name leads to one network, and the other service has an alias and a port'
laptop
await 'work is reached' leads db.ziti work
await 'other is reached' leads db.other.ziti other
leads wiki.corp.test work
leads 10.1.2.3 work
leads mail.corp.test other
leads 10.1.9.9 other
says 'Reach db of network other at db.other.ziti' "$program" status
says 'ziti.other.test:9002' "$program" networks
says 'db@other' "$program" list services
says 'network work' "$program" explain db
says "can dial 'db@other'" "$program" explain db@other
refused 'networks twin --move-to other' "$program" ping twin
refused "no network 'othr'" "$program" forward db@othr:15004
refused "no service or address 'own'" "$program" networks own --move-to other
"$program" forward db:15001 db@other:15002 10.1.2.3@other:80:15003 db@work:15004 twin:15005
says "can dial 'twin@other'" "$program" explain twin
port_leads 15001 work
port_leads 15002 other
port_leads 15003 other

say 'a request goes to the network that the user means'
refused 'choose one with --network' "$program" request nosuch --reason test
says 'requests --network other' "$program" request prod@other --reason test
refused 'network other: ' "$program" request nosuch@other --reason test
says prod "$program" requests --network other
says 'No requests' "$program" requests --network work

say 'a name that the machine can only ask for stays with the first network'
says 'requests --network work' "$program" request prod --reason test

say 'nothing moves while the first network is away'
stop up
stop work
laptop
await 'other is reached' leads db.other.ziti other
for name in db.ziti wiki.corp.test 10.1.2.3; do nowhere "$name"; done
port_leads 15001 ''
port_leads 15002 other
refused 'in network work' "$program" connect db.ziti 80
refused 'network work' "$program" explain db
refused 'nothing is listening' "$program" explain db
refused 'work is not connected' "$program" networks twin --move-to work
says 'in network work are missing' "$program" list services
stop up

say 'the same with interception'
proxy=()
start up "$program" up --home laptop
await 'other is reached' leads db.other.ziti other
leads mail.corp.test other
leads 10.1.9.9 other
leads 10.1.0.1 hotel
for name in db.ziti wiki.corp.test 10.1.2.3; do nowhere "$name"; done
for name in db.ziti own.ziti portal.vendor.test; do unasked "$name"; done
asks_hotel www.vendor.test
start_server work
await 'work is back' leads db.ziti work
leads wiki.corp.test work
leads 10.1.2.3 work

say 'a withdrawn name is public again, unless it is below .ziti'
in_network work unexpose own
await 'the public name is free' asks_hotel portal.vendor.test
unasked own.ziti

say 'the user moves a name, and moves it back'
says 'db.ziti now leads to network other' "$program" networks db --move-to other
await 'it has moved' leads db.ziti other
await 'the first has an alias' leads db.work.ziti work
await 'its port has moved too' port_leads 15001 other
"$program" networks db --move-to work
await 'it is back' leads db.ziti work

say 'a damaged record gives no name away'
stop up
cp laptop/identities/.networks record
: >laptop/identities/.networks
start up "$program" up --home laptop
await 'other is reached' port_leads 15002 other
await 'work is reached' port_leads 15004 work
nowhere db.ziti
unasked db.ziti
refused '.networks' "$program" status
stop up
[ ! -s laptop/identities/.networks ] || fail 'the damaged record was replaced'
cp record laptop/identities/.networks
start up "$program" up --home laptop
await 'the record counts again' leads db.ziti work

say 'a new invitation replaces a revoked identity, and keeps its names'
in_network work revoke laptop
nowhere db.ziti
in_network work invite laptop2 --role staff -o again.token
refused "stop 'up' with 'down'" "$program" up again.token --home laptop
stop up
says 'in network work no longer works' "$program" up again.token --home laptop --enroll-only
start up "$program" up --home laptop
await 'work is reached' leads db.ziti work
await 'all is well' "$program" status

say 'an identity that is revoked later gives way to the other one of its network'
in_network work invite laptop3 --role staff -o third.token
stop up
"$program" up third.token --home laptop --enroll-only
start up "$program" up --home laptop
await 'both are connected' "$program" status
read -r name file < <(awk '$3 == "work" && /json/ { print $1, $4; exit }' await.out)
in_network work revoke "$name"
await 'the other one dials' leads db.ziti work
says 'No requests' "$program" requests --network work
refused "down --forget -i ${file##*/}" "$program" status
says 'is deleted' "$program" down --forget -i "${file##*/}" --home laptop
await 'all is well' "$program" status

say 'one network is left alone'
refused 'Add --network NAME' "$program" down --forget --home laptop
leads db.ziti work
cp -a laptop copy
cp -a laptop by-hand
says 'Network other (ziti.other.test:9002) still lists' "$program" down --forget --all --home copy
[ ! -e copy ] || fail 'the copy of the home is still there'
grep -l ziti.other.test by-hand/identities/*.json | xargs rm
says 'db@other:15002 is removed' "$program" up --home by-hand --enroll-only
says 'such as db.ziti' "$program" down --forget --network work --home laptop
await 'its names are free' leads db.ziti other
leads db.other.ziti other
port_leads 15001 '' || fail 'a port of work leads to other'
port_leads 15002 other
! grep work laptop/service-ports || fail 'a port of work is kept'
! compgen -G 'laptop/identities/*.old' || fail 'a former key of work is kept'

say 'a server with other keys takes over the names, and up says so'
stop up
stop other
rm -r other admin-other
start_server other
in_network other invite laptop -o reinstalled.token
says 'takes over its names and local ports' "$program" up reinstalled.token --home laptop --enroll-only
says 'still lists this machine' "$program" down --forget --home laptop
[ ! -e laptop ] || fail "the home is still there: $(ls -AR laptop)"
