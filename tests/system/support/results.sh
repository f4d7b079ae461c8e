# shellcheck shell=bash
# The results of the nightly steps. They outlast a run, so that the next one on the same sources does only the rest.

# Results of other sources are deleted, because they prove nothing about these. Uncommitted changes count as sources.
open_results() { # FOLDER
  local sources
  sources=$({ git rev-parse HEAD; git diff --binary HEAD; git ls-files -z --others --exclude-standard | xargs -0r sha256sum; } | sha256sum)
  results=$1/${sources:0:16}
  [ -d "$results" ] || rm -rf "$1"
  mkdir -p "$results"
}

record() { printf '%-10s %3d:%02d  %s\n' "$1" $(($2 / 60)) $(($2 % 60)) "$3" >"$results/$1"; } # STEP SECONDS RESULT

forget() { (cd "$results" && rm -f -- "$@"); } # STEP...

has_passed() { # STEP STEP-THAT-MAY-SKIP...
  local result
  [ -f "$results/$1" ] || return 1
  read -r _ _ result <"$results/$1"
  [[ $result == passed || ($result =~ ^(partly\ )?skipped: && " ${*:2} " == *" $1 "*) ]]
}

# Prints the table, and fails unless each step has passed.
judge() { # 'STEP...' STEP-THAT-MAY-SKIP...
  local step open=()
  printf '%-10s %6s  %s\n' step time result
  for step in $1; do
    cat "$results/$step" || true
    has_passed "$step" "${@:2}" || open+=("$step")
  done
  [ ${#open[@]} = 0 ] || echo "Not passed: ${open[*]}. The next run does only these. To accept a skipped step, add --may-skip STEP."
  [ ${#open[@]} = 0 ]
}
