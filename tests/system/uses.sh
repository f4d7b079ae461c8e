#!/usr/bin/env bash
# Runs the README's four uses as they are printed, as an ordinary user in a built clone: tests/system/uses.sh [CLONE]
# It has a network and processes of its own, and a new folder 'target'.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
clone=$(realpath "${1:-$root}")
if [ "${2:-}" != inside ]; then
  mkdir -p "$clone/target"
  # shellcheck disable=SC2016 # The inner shell expands them.
  PATH=$PATH:/usr/sbin:/sbin exec unshare --map-root-user --net --mount --pid --fork --kill-child --mount-proc sh -ec \
    'ip link set lo up; mount -t tmpfs none "$2/target"; exec unshare --map-user=65534 --map-group=65534 "$@"' - "$root/tests/system/uses.sh" "$clone" inside
fi
cd "$root"
. tests/system/support/steps.sh
cd "$clone"
unset {http,https,all,no}_proxy {HTTPS,ALL,NO}_PROXY
export HOME=$work TMPDIR=$work ZITI_CONFIG_DIR=$work/login ZITI_PEKKO_NO_BUILD=1 ZITI_PEKKO_JAVA_OPTS=-XX:TieredStopAtLevel=1 PATH=${JAVA_HOME:+$JAVA_HOME/bin:}$PATH

block() { awk -v wanted="$1" '/^## / { inside = $0 == "## Four uses" } /^```/ { n += inside && $0 == "```sh"; code = $0 == "```sh"; next } inside && code && n == wanted' README.md; } # NUMBER

# Runs all of a block but its last LINES, and keeps the output in 'said'.
run() { # NUMBER [LINES]
  local line rest=
  # The last two uses also need the line that starts the server.
  [ "$(block "$1" | wc -l)" -lt 10 ] || fail "use $1 has more than ten lines"
  : >"$work/said"
  while IFS= read -r line; do
    [ "$line" != 'kill -9 PID' ] || line=$(printed 'kill the leader')
    printf '$ %s\n' "$line"
    if [[ $line != *'# keeps running' ]]; then rest+=$line$'\n'; continue; fi
    eval "$rest" >>"$work/said" </dev/null
    rest=
    serve "process$((++processes))" 'Next steps|is offered|The server is running|^.* router [^ ]* listens at .*:3023' eval "exec $line"
  done < <(block "$1" | head -n "-${2:-0}")
  eval "$rest" >>"$work/said" </dev/null
  cat "$work/said"
}
processes=0
# The command that the quickstart prints behind these words.
printed() { await "the quickstart says how to $1" grep -q "$1: " "$work/process1.log" >&2; sed -n "s/.*$1: *//p" "$work/process1.log"; } # WORDS
last_line_shows() { eval "$(block "$1" | tail -n 1)" | grep -E "$2"; } # NUMBER PATTERN

say "clustered controllers"
run 1
grep -q 'SHA-256 equal' "$work/process1.log" || fail "the quickstart has sent no data"
[ "$(<"$work/said")" = $'before\nafter' ] || fail "the connection did not go on"
killed=$(awk '$1 ~ /^ctrl[1-3]$/ && / leader/ { print $1 }' "$work/process1.log")
[ -n "$killed" ] || fail "the quickstart has named no leader"
another_leads() { eval "$(printed 'show the leader')" | grep -v "^$killed " | grep -E '^ctrl[1-3] .* (leader|true +true) '; }
await "another controller leads" another_leads
exec 3>&-
# shellcheck disable=SC2046 # One word for each process.
end_processes $(descendants $$)

say "a router fleet"
run 2 1
await "the router is in the actor cluster" last_line_shows 2 ' router +localhost:6265 +up$'

say "an HTTP client"
run 3
[ "$(tail -n 1 "$work/said")" = web ] || fail "curl has not listed the service"

say "a Java program"
run 4
[ "$(tail -n 1 "$work/said")" = 'hello, world' ] || fail "the host has not got the client's text"
say "the README's four uses work"
