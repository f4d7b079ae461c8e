#!/usr/bin/env bash
# Chromium, Firefox and git use Gitea and JupyterLab through the web gateway, from an unpacked package:
# tests/system/web.sh FOLDER-OF-PACKAGE FOLDER-OF-PROVIDER PATH-OF-PEBBLE FOLDER-OF-APPS. Needs root. The last folder has h2spec, gitea, git-lfs, firefox and geckodriver
# in bin/, and a Python environment with JupyterLab and PyJWT in python/. The firewall forwards only port 443, and the cluster port.
#
#   net1, net2, host1, laptop, login (the provider), acme (Pebble), desk --- firewall
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
package=$(readlink -f "${1:?expected: the folder of an unpacked package}")
provider=$(readlink -f "${2:?expected: the folder of the provider}")
pebble=$(readlink -f "${3:?expected: the path of the program pebble}")
apps=$(readlink -f "${4:?expected: the folder of the apps}")
if [ "${5:-}" != inside ]; then
  exec unshare --net --mount --pid --fork --kill-child --mount-proc env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin \
    "NODE=$(command -v node)" "$root/tests/system/web.sh" "$package" "$provider" "$pebble" "$apps" inside
fi
cd "$root"
. tests/system/support/steps.sh
. tests/system/support/machines.sh
cp "$root"/tests/system/{support/browser-login.py,web/*.py} "$work/bin"
export BROWSER=$work/bin/browser-login.py ZITI_PEKKO_JAVA_OPTS=-XX:TieredStopAtLevel=1
cd "$work"

hosts=$(for n in 1 2; do echo "10.0.$n.2 net$n.example.com net.example.com" {git,lab,who,evil}.net.example.com; done)
hosts+=$'\n10.0.5.2 login.example.com\n10.0.6.2 acme.example.com'
machine firewall "$hosts"
for name in net1 net2 host1 laptop login acme; do
  machine $name "$hosts"
  link firewall $name "10.0.$((${#machines[@]} - 1))"
done
# A hosts file would win over the tunneler.
machine desk "$(grep -o '^[^ ]* net[12].example.com' <<<"$hosts")"
link firewall desk 10.0.7
on firewall 'echo 1 >/proc/sys/net/ipv4/ip_forward; nft "table inet wall { chain pass { type filter hook forward priority 0; policy drop;
  ct state established accept; tcp dport 443 accept; iifname { to-net1, to-net2 } tcp dport 6262 accept; }; }"'
# As behind a NAT without hairpinning, no server reaches its own public port.
for n in 1 2; do on "net$n" "nft 'table inet own { chain out { type filter hook output priority 0; ip daddr 10.0.$n.2 tcp dport 443 reject; }; }'"; done
hide_tools net1 net2 host1
self_signed pebble acme.example.com
self_signed provider login.example.com
pebble_config 7776000 | jq '.pebble.listenAddress = ":443"' >pebble.json
serve pebble 'ACME directory available' on acme "cd $work; PEBBLE_VA_NOSLEEP=1 PEBBLE_AUTHZREUSE=0 exec '$pebble' -config pebble.json"
serve provider '^listening' on login "exec '$NODE' '$provider/provider.js' https://login.example.com $work/provider.pem $work/provider.key"
on acme "curl -fsS --cacert $work/pebble.pem --connect-to ::127.0.0.1 https://acme.example.com:15000/roots/0" | cat - pebble.pem provider.pem >roots.pem
for name in net1 net2 host1 laptop desk; do on $name "mount --bind $work/roots.pem /etc/ssl/certs/ca-certificates.crt"; done

server() { # NUMBER OPTIONS
  serve "net$1" '^The server is running' on "net$1" "echo \$\$ >pid; exec ziti-pekko server --home home ${2:-}"
}
restart() { # NUMBER
  kill "$(<"net$1/pid")"
  await "the end of net$1" have_exited "$(<"net$1/pid")"
  server "$1"
}
at() { on laptop "curl -fsS -m 20 --resolve $2:443:10.0.$1.2 https://$2${3:-/} ${4:-}"; } # NUMBER NAME PATH OPTIONS
leaf() { at "$1" "$2.net.example.com" /.ziti/jwks.json "-o /dev/null -w '%{certs}'"; } # NUMBER APP
knows() { at "$1" who.net.example.com / "-H @$work/laptop/cookie" | grep '"email": "firefox@example.com"'; } # NUMBER

say "two servers, and the apps"
server 1 '--address net1.example.com:443 --router-port 443 --acme net.example.com --acme-directory https://acme.example.com/dir'
await "the public certificate" at 1 net.example.com /dashboard/
on net1 'ziti-pekko server grow --home home'
restart 1
server 2 "--join $work/net1/join.json --address net2.example.com:443 --router-port 443"
on laptop "ziti-pekko login -f $work/net1/home/server-admin.json https://net1.example.com
  ziti-pekko sso add company --issuer https://login.example.com --client-id ziti --domain example.com --bound-only" </dev/null
enter laptop 'ziti-pekko invite host1'
enter host1 'ziti-pekko up TOKEN'

install -d -o nobody host1/gitea
cat >host1/gitea/app.ini <<END
WORK_PATH = $work/host1/gitea
[server]
HTTP_ADDR = 127.0.0.1
ROOT_URL = https://git.net.example.com/
OFFLINE_MODE = true
LFS_START_SERVER = true
[database]
DB_TYPE = sqlite3
[security]
INSTALL_LOCK = true
END
chown nobody host1/gitea/app.ini
gitea="HOME=$work/host1/gitea TMPDIR=/tmp exec setpriv --reuid=nobody --regid=nogroup --clear-groups '$apps/bin/gitea' -c $work/host1/gitea/app.ini"
serve gitea 'Starting new Web server' on host1 "$gitea web"
on host1 "$gitea admin user create --username writer --password writer-secret --email writer@example.com --must-change-password=false" >/dev/null
serve jupyter 'is running at' on host1 "mkdir lab; cd lab; exec '$apps/python/bin/jupyter' lab --allow-root --no-browser --IdentityProvider.token=secret \
  --ServerApp.allow_remote_access=True --LabApp.news_url= --LabApp.check_for_updates_class=jupyterlab.NeverCheckForUpdate"
# Not every build of Python looks for the CAs where Debian has them.
serve who ready on host1 "SSL_CERT_FILE=$work/roots.pem exec '$apps/python/bin/python' -u $work/bin/web-apps.py"

enter laptop 'ziti-pekko expose git --on host1 --to 127.0.0.1:3000 --allow group:engineering --web'
grep -F 'Browsers open it at https://git.net.example.com, ' out
on laptop 'ziti-pekko expose lab --on host1 --to 8888 --requesters group:engineering --web
  ziti-pekko expose who --on host1 --to 9001 --allow group:engineering --web
  ziti-pekko expose evil --on host1 --to 9002 --allow group:engineering --web' >/dev/null
for app in git lab who evil; do
  for n in 1 2; do await "the certificate of $app at net$n" leaf $n $app; done
  [ "$(leaf 1 $app)" = "$(leaf 2 $app)" ]
done
[ "$(grep -c 'Issued certificate' pebble.log)" = 5 ] || fail "expected one certificate for each of five names"
await "a healthy network" on laptop 'ziti-pekko status'

say h2spec
# It fails for the exceptions too.
on laptop "'$apps/bin/h2spec' -t -k -h who.net.example.com -p 443 -P /.ziti/jwks.json -o 5" >h2spec.log || true
grep -a '^145 tests, ' h2spec.log
if grep -a '× ' h2spec.log | grep -aFvf "$root/tests/system/web/h2spec-exceptions.txt"; then fail "h2spec has found a new fault"; fi

for browser in chromium firefox; do
  say $browser
  on laptop "PATH=\$PATH:'$apps/bin' python3 $work/bin/web-browser.py $browser"
  cmp laptop/upload.bin host1/lab/upload.bin
  rm host1/lab/*
done
if grep from-evil who.log; then fail "a sibling's request has reached the app"; fi
if grep __Host-ziti who.log; then fail "an app has got a cookie of the gateway"; fi
expect laptop 'ziti-pekko history --service lab --person firefox@example.com --kind connection' 'refused'
grep -q 'grant' out

say "the same service through up"
serve up '^Connected as' on laptop "exec ziti-pekko up https://net.example.com"
await "Gitea through the tunneler" on laptop 'curl -fsS http://git.ziti:3000/api/v1/version'
[ "$(on laptop "curl -sS -o /dev/null -w '%{http_code}' -H 'Ziti-Assertion: e30.e30.' http://who.ziti:9001/")" = 401 ]

say "programs use the public URLs"
on laptop "ziti-pekko invite --person dora --group engineering" >out
serve desk '^Connected as' on desk "exec ziti-pekko up $(grep -o 'eyJ[^ ]*' out)"
is_dora() { on desk "${1:-} curl -fsS -m 30 https://who.net.example.com/" | grep '"preferred_username": "dora"'; }
await "the assertion for a program" is_dora
on desk "PATH=\$PATH:'$apps/bin'
  echo https://writer:writer-secret@git.net.example.com >.git-credentials
  curl -fsS -o /dev/null -u writer:writer-secret -d name=big https://git.net.example.com/api/v1/user/repos
  git config --global credential.helper store; git config --global user.name Dora; git config --global user.email dora@example.com
  git lfs install; git clone -q https://git.net.example.com/writer/big.git; cd big
  git lfs track '*.bin'; head -c 30M /dev/urandom >big.bin; git add .; git commit -qm big; git push -q origin HEAD
  git clone -q https://git.net.example.com/writer/big.git ../copy; cmp big.bin ../copy/big.bin"
expect desk 'ziti-pekko explain https://git.net.example.com/writer/big.git' '^ok +gateway'
expect desk 'ziti-pekko explain http://git.net.example.com' '^ok +gateway'
# The gateway reads the requests, so the explanation must not promise encryption from end to end.
expect desk 'ziti-pekko explain git.net.example.com | tee explained; ! grep -E "post-quantum|direct path" explained' '^ok +gateway'
expect desk 'ziti-pekko status' 'https://git.net.example.com'
is_dora 'cd big; ziti-pekko exec --strict --'
for n in 1 2; do
  on firewall "nft 'table inet away { chain pass { type filter hook forward priority -1; iifname to-desk ip daddr 10.0.$n.2 ct state new reject; }; }'"
  is_dora
  on firewall 'nft delete table inet away'
done
expect laptop 'curl -sS --resolve git.net.example.com:443:10.0.1.2 https://git.net.example.com/' 'only on a device that runs'

say "any server takes the session, also after a restart"
for n in 1 2; do await "the session at net$n" knows $n; done
restart 2
await "the session after the restart" knows 2
[ "$(grep -c 'Issued certificate' pebble.log)" = 5 ] || fail "the restart has ordered a certificate"

say "a removed controller takes no key with it"
keys() { at 1 who.net.example.com /.ziti/jwks.json; }
before=$(keys) removed=$(basename "$(echo net2/home/*-data)" -data)
has_new_key() { [ "$(keys | jq -r '.keys[0].kid // error')" != "$(jq -r '.keys[0].kid' <<<"$before")" ] && keys; }
certificates_of() { on laptop 'ziti-pekko edge list authenticators -j' | jq --arg id "$1" '[.data[] | select(.tags["ziti-pekko-gateway"] == $id)] | length'; }
has_none() { [ "$(certificates_of "$removed")" = 0 ]; }
[ "$(certificates_of "$removed")" -gt 0 ]
on net1 "ziti-pekko ops cluster remove $removed --yes"
await "a new key" has_new_key
await "the deletion of its certificates" has_none
say "browsers reach web apps"
