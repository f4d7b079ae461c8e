#!/usr/bin/env bash
# Checks the client for Linux, and uses it with a server of the full package: tests/system/packages/client.sh FULL-TREE CLIENT-ARCHIVE
set -euo pipefail
full=$(realpath "$1") archive=$(realpath "$2")
# As root, 'up' would intercept this machine's traffic.
[ "$(id -u)" != 0 ] || exec unshare --user --map-user=65534 --map-group=65534 "$0" "$@"
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
. tests/system/support/steps.sh
cd "$work"
mkdir 'other place'
tar -C 'other place' -xzf "$archive"
tree=$(echo "$work/other place"/*)
ln -s "$tree/bin/ziti-pekko" client
export HOME=$work TMPDIR=$work ZITI_PEKKO_JAVA_OPTS=-XX:TieredStopAtLevel=1 ZITI_CONFIG_DIR=$work/logins
client() { "$work/client" "$@"; }
refuses() { # WHAT ARGUMENT...
  if client "${@:2}" >refusal 2>&1 </dev/null; then fail "the client runs $*"; fi
  [[ $(<refusal) == "ziti-pekko: $1 needs the full package, ziti-pekko,"* && $(wc -l <refusal) = 1 ]] || fail "$(<refusal)"
}

"$OLDPWD/tests/system/packages/size.sh" client "$archive" "$tree"
facts() { (cd "$1" && xargs -d '\n' stat -c '%N %a %s %Y'); } # TREE <PATHS
diff <(facts "$full" <"$full/lib/client.list") <(find "$tree" ! -type d -printf '%P\n' | LC_ALL=C sort | facts "$tree")
if grep -E 'ratis|sqlite|pekko-(http|remote|cluster|controller|router)' "$full/lib/client.list"; then fail "these are for servers"; fi

read -r api router web local proxy < <(python3 -c 'import socket
sockets = [socket.create_server(("127.0.0.1", 0)) for _ in range(5)]
print(*(each.getsockname()[1] for each in sockets))')
start server "$full/bin/ziti-pekko" server --address "localhost:$api" --router-port "$router" --home net
head -c 100000 /dev/urandom >data
start web python3 -m http.server --bind 127.0.0.1 "$web"

client --help >help
grep -q 'client package' help
if grep -E '^  (server|quickstart) |\b(controller|router|run),' help; then fail "the help lists commands that the client lacks"; fi
refuses "'server'" server --help
refuses "'edge quickstart'" edge quickstart --once
refuses "'ops cluster recover'" ops cluster recover controller.yml
# This loads the class of each command, with all its options.
client completion bash | grep -c traceroute >/dev/null
for command in 'edge --help' 'proxy echo:1 -i missing.json'; do
  # shellcheck disable=SC2086
  ZITI_PEKKO_JAVA_OPTS=-Xlog:class+load client $command >classes 2>&1 || true
  [ "$(grep -c 'zitipekko.* source: shared objects file' classes)" -gt 50 ] || fail "'$command' uses no class archive"
done
client pki create root --pki-root pki --trust-domain example.com

patience=600 await "the server is ready" grep 'Only this machine' server.log
client login "localhost:$api" -u admin -y <net/admin-password
token() { client invite "$@" | grep -oE 'ey[A-Za-z0-9_.-]{100,}'; }
token laptop --role staff >laptop.jwt
client expose web --on router1 --to "$web" --allow '#staff'
client export >network.yml
client plan network.yml
start up "$work/client" up laptop.jwt --port "$proxy" --forward "web:$local"
await "the local port leads to the service" curl -fsS --noproxy '*' -o fetched "http://127.0.0.1:$local/data"
cmp data fetched
printf 'GET /data HTTP/1.0\r\n\r\n' | client connect web.ziti "$web" | tail -c 100000 | cmp data
client status
token office --router >office.jwt
refuses 'a router' up office.jwt --home office
if grep -E 'NoClassDefFound|ClassNotFound' up.log server.log; then fail "a package lacks a class"; fi
say "the client for Linux works"
