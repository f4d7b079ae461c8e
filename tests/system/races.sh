#!/usr/bin/env bash
# Looks for races: repeats 'mvn verify' with the slow tests, in shuffled orders, beside one busy process for each core. races.sh [MINUTES [MAVEN-OPTION...]]
# A round that has begun is finished. The first round has the seed SEED, and each further one the next number.
# target/races keeps the output and the logs of each round that fails, and failures.tsv there has the failures of all runs in this clone.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. tests/system/support/steps.sh
minutes=${1:-60} seed=${SEED:-$(date +%Y%m%d)00} failed=
kept=$root/target/races
commit=$(git describe --always --dirty --exclude '*')
mkdir -p "$kept"
touch "$kept/failures.tsv"

round() { # MAVEN-OPTION...
  local status=0 tests
  say "the order $seed"
  # Maven goes on after a failure, and so may end with BUILD SUCCESS.
  (cd "$work/sources" && mvn verify "-Dziti.order=$seed" -Dtest.excluded=nightly,full -Dmaven.test.failure.ignore --fail-at-end "$@") >"$work/round.out" 2>&1 </dev/null || status=$?
  tests=$(sed -n 's/^FAILED: //p' "$work/round.out" | sort -u)
  grep '^Tests: [1-9]' "$work/round.out" && [ $status = 0 ] || tests=${tests:-the build}
  if [ -z "$tests" ]; then
    is_readable "$work/round.out" 850 || tests="the output"
  fi
  [ -n "$tests" ] || return 0
  failed=yes
  rm -rf "${kept:?}/$seed"
  mkdir "$kept/$seed"
  # The copy of the sources is deleted at the end.
  sed "s|$work/sources/target/|target/races/$seed/|" "$work/round.out" >"$kept/$seed/output.txt"
  [ ! -d "$work/sources/target/test-logs" ] || cp -R "$work/sources/target/test-logs" "$kept/$seed"
  awk -v where="$commit\t$seed" '{ print $0 "\t" where }' <<<"$tests" >>"$kept/failures.tsv"
  sed -n '/^FAILED: /,$p' "$kept/$seed/output.txt" | grep '' || tail -n 30 "$kept/$seed/output.txt"
}

copy_sources "$work/sources"
for core in $(seq "$(nproc)"); do start "busy-$core" sh -c 'while :; do :; done'; done
while :; do
  round "${@:2}"
  seed=$((seed + 1))
  [ $SECONDS -lt $((minutes * 60)) ] || break
done

say "each test that has ever failed here, with its commits and seeds"
awk -F '\t' '{ seen[$1] = seen[$1] " " $2 "/" $3 } END { for (test in seen) print test ":" seen[test] }' "$kept/failures.tsv" | sort
[ -z "$failed" ]
