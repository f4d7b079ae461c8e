#!/usr/bin/env bash
# Stalls up to 2,000 downloads through a tunneler with the heap of a 256 MiB machine, and a server with that of 512 MiB.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
[ "${1:-}" = inside ] || exec unshare --map-root-user --net "$PWD/tests/system/stalled.sh" inside
. tests/system/support/steps.sh
downloads=$PWD/tests/system/stalled/downloads.py
export PATH=$PATH:/usr/sbin HOME=$work ZITI_CONFIG_DIR=$work/cli ZITI_PEKKO_NO_BUILD=1
unset {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY
ip link set lo up
# Otherwise the kernel would hold gigabytes, before any of it waits in a heap.
sysctl -qw net.ipv4.tcp_wmem='4096 16384 65536' net.ipv4.tcp_rmem='4096 65536 65536'
ulimit -n 10000
cd "$work"

ZITI_PEKKO_HEAP=256m serve server 'is running' "$program" server --home net --address localhost
start files python3 "$downloads" serve 7000
for name in host laptop; do
  "$program" edge create identity $name -o $name.jwt
  "$program" edge enroll $name.jwt -o $name.json
done
"$program" expose files --on host --to 127.0.0.1:7000 --allow laptop
ZITI_PEKKO_HEAP=96m serve laptop 'is offered' "$program" proxy files:7001 -i laptop.json

say "a large host sends, and the laptop refuses further ones with a reason"
ZITI_PEKKO_HEAP=512m start host "$program" host files 127.0.0.1:7000 -i host.json
await "the host" grep 'is hosted' host.log
python3 "$downloads" stall 7001 2000 800
grep -m 1 'memory is full' laptop.log
stop host

say "a small host does the same"
ZITI_PEKKO_HEAP=96m start host "$program" host files 127.0.0.1:7000 -i host.json
await "the host" grep 'is hosted' host.log
python3 "$downloads" stall 7001 2000 500
grep -m 1 'memory is full' host.log
say "no process has died"
