#!/usr/bin/env bash
# Shows that the tests of access bite: tests/system/mutation.sh [AREA|MODULE...]. PIT changes the classes of mutation/classes.txt, one instruction at a
# time, and their quick tests must notice. Its reports and logs stay in target/mutation.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
reports=$PWD/target/mutation

# PIT's patterns for these classes and their nested ones. Fails unless each name is that of exactly one class.
patterns() { # MODULE main|test NAMES
  local name found names=()
  for name in $3; do
    found=$(find "$1/src/$2/java" -name "$name.java" -printf '%P\n' | sed 's/\.java$//; s|/|.|g')
    [ "$(wc -w <<<"$found")" = 1 ] || { echo "expected one class $name in $1/src/$2: correct tests/system/mutation/classes.txt" >&2; return 1; }
    names+=("$found" "$found\$*")
  done
  (IFS=, && echo "${names[*]}")
}

mutate() { # AREA MODULE CLASSES TESTS
  # An area can have several runs in one module, so the first class is in the folder's name too.
  local module=$PWD/$2 first=${3%%,*} report options libraries
  report=$reports/$1-${2##*/}-${first##*.}
  # Each class gets a new JVM, and each test a new launcher, which would start the other test engines too.
  libraries=$(tr : '\n' <"$module/target/mutation.classpath" | grep -vE '/(jqwik|archunit)[^/]*\.jar$' | paste -sd :)
  options=(-Xmx1g -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djna.nosys=true -Dlogback.configurationFile=logback-test.xml
    -Dpekko.test.timefactor=5 -Dpekko.fail-mixed-versions=off -Dziti.test.poll=20 -Djunit.jupiter.execution.parallel.enabled=false)
  mkdir -p "$report"
  cd "$report"
  # A timeout counts as a kill. So it must be longer than the first test of a new JVM takes on a busy machine.
  java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$module/target/test-classes:$module/target/classes:$libraries" \
    org.pitest.mutationtest.commandline.MutationCoverageReport --reportDir . --outputFormats XML --sourceDirs "$module/src/main/java" \
    --mutableCodePaths "$module/target/classes" --targetClasses "$3" --targetTests "$4" --excludedMethods toString,hashCode \
    --timeoutConst 15000 --jvmArgs "$(IFS=, && echo "${options[*]}")" >pit.log 2>&1 \
    || { tail -n 30 pit.log; echo "PIT failed in $1 of $2: see $report/pit.log"; return 1; }
}
export -f mutate
export reports

runs=()
modules=()
known=" "
while IFS='|' read -r area module classes tests; do
  area=${area// /} module=${module// /}
  known+="$area $module "
  [ $# = 0 ] || [[ " $* " == *" $area "* || " $* " == *" $module "* ]] || continue
  classes=$(patterns "$module" main "$classes")
  tests=$(patterns "$module" test "$tests")
  runs+=("$area" "$module" "$classes" "$tests")
  modules+=("$module")
done < <(grep '^[a-z]' tests/system/mutation/classes.txt)
for wanted in "$@"; do
  [[ $known == *" $wanted "* ]] || { echo "there is no area or module '$wanted' in tests/system/mutation/classes.txt" >&2; exit 2; }
done

mvn -B -ntp -q -Pmutation -pl "$(IFS=, && echo "${modules[*]}")" -am test-compile
rm -rf "$reports"
printf '%s\n' "${runs[@]}" | xargs -n 4 -P "$(nproc)" bash -euc 'mutate "$@"' mutate
python3 tests/system/mutation/judge-mutants.py tests/system/mutation/harmless-mutants.txt "$reports"/*/mutations.xml
