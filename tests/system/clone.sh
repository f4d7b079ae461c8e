#!/usr/bin/env bash
# The first quickstart in a new clone: what it downloads, its CPU time until it is ready, and the training that follows.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. tests/system/support/steps.sh
copy_sources "$work/clone"
cd "$work/clone"
unset ZITI_PEKKO_NO_BUILD ZITI_PEKKO_NO_TRAINING
export MAVEN_OPTS="${MAVEN_OPTS:-} -Dmaven.repo.local=$work/repository" ZITI_CONFIG_DIR=$work/login

quickstart_until() { # PATTERN
  start quickstart ./ziti-pekko quickstart --port-base 0 --home "$(mktemp -d "$work/network.XXXXXX")"
  patience=1200 await "the quickstart prints '$1'" grep "$1" "$work/quickstart.log"
}

# The CPU time of a process, with that of the children that it has waited for.
cpu() { sed 's/.*) //' "/proc/$1/stat" | awk -v tick="$(getconf CLK_TCK)" '{ print int(($12 + $13 + $14 + $15) / tick) }'; } # PROCESS

# A process of the training has 'Training' among its arguments, and this clone on its class path.
trainers() { pgrep -f "$work/clone/.*Training"; }
has_no_trainers() { ! trainers; }
has_no_children() { ! pgrep -P "$1"; } # PROCESS

say "the build and the start"
quickstart_until '^ready in'
ready=$(cpu "${pid[quickstart]}")
cat "$work/quickstart.log"
grep -q '^  downloaded [0-9]* files, about [1-9][0-9]* MB$' "$work/quickstart.log" || fail "the build does not count its downloads"
grep -Eq '^  \[([0-9]+)/\1\] cli$' "$work/quickstart.log" || fail "the build does not count its modules"
megabytes=$(($(du -sb "$work/repository" | cut -f 1) / 1000000))
echo "downloaded: $(grep -c 'Downloaded from' cli/target/build.log) files, $megabytes MB"
[ $megabytes -le 180 ] || fail "the first build downloads $megabytes MB (expected: at most 180)"
! find "$work/repository" -name '*.jar' -printf '%f\n' \
  | grep -E 'surefire|enforcer|flatten|license|spotless|junit-(jupiter|platform)|assertj|awaitility|jqwik|testkit|jimfs|bctls' \
  || fail "the first build downloads what only tests or releases need"

say "the training ends with the quickstart"
await "the training begins" trainers
kill -9 "${pid[quickstart]}"
unset 'pid[quickstart]'
await "the training ends" has_no_trainers
[ -z "$(find cli/target/dist/classes-* -type f)" ] || fail "an interrupted training has left files"

say "the next quickstart trains"
quickstart_until '^A training runs'
said=$(<"$work/quickstart.log")
before=$(cpu "${pid[quickstart]}")
await "the training begins" trainers
[ "$(ps -o ni= -p "$(trainers | head -n 1)")" -eq 19 ] || fail "the training does not have the lowest priority"
patience=1200 await "the training ends" has_no_children "${pid[quickstart]}"
training=$(($(cpu "${pid[quickstart]}") - before))
cat cli/target/training.log
[ "$(<"$work/quickstart.log")" = "$said" ] || fail "the training has disturbed the quickstart"
stop quickstart
ZITI_PEKKO_JAVA_OPTS=-Xlog:class+load ./ziti-pekko edge --help >"$work/classes"
grep -q 'zitipekko.* source: shared objects file' "$work/classes" || fail "the clone uses no class archive"
echo "CPU time: $ready s until the first quickstart was ready, and $training s for the training"
# CPU times drift by a third on a shared machine. A start that waited for the training again would reach 1.
[ $((ready * 100)) -le $(((ready + training) * 70)) ] || fail "the first quickstart takes more than 0.7 of both"
