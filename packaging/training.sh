# shellcheck shell=bash disable=SC2154 # jvm-options.sh sets the variables.
# Makes the class archives, for the source tree and for the packages. Needs jvm-options.sh.

# Runs a small network with one process for each role, and writes ROLE.jsa into FOLDER. If that fails, it writes none, and prints why.
# Its status is 130 or 143 after a signal.
train() ( # JAVA CLASS-PATH FOLDER [CLASS-PATH-OF-CLIENTS]
  local java=$1 classpath=$2 folder=$3 roles=(controller router tunneler command quick) role own home unprivileged=() pids=() pid status=0
  home=$(mktemp -d) || exit
  # shellcheck disable=SC2046,SC2064 # One word for each process. The variable may be gone when the trap runs.
  trap "kill -9 \$(jobs -pr) 2>/dev/null || true; wait 2>/dev/null; rm -rf $(printf %q "$home")" EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
  cd "$home" || exit
  # Nothing of the user's may reach this network, or be changed by it.
  unset "${!ZITI_@}" "${!OTEL_@}" {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY NOTIFY_SOCKET JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
  export ZITI_PEKKO_HEAP=512m TMPDIR=.
  # Relative paths, because the JVM passes its options on in a list that is separated by spaces.
  local run=(-XX:-UsePerfData -Djava.io.tmpdir=. -Djna.tmpdir=. io.zitipekko.command.training.Training)
  # The training runs 'up' only where that cannot intercept.
  if [ "$(id -u)" = 0 ] && setpriv --bounding-set -net_admin true 2>/dev/null; then unprivileged=(setpriv --bounding-set -net_admin); fi
  for role in "${roles[@]}"; do
    jvm_options "$role"
    # Only method profiles need the second compiler.
    case $role in controller | router | tunneler) ;; *) add -XX:TieredStopAtLevel=1 ;; esac
    # This folder has no lib/server, so the program takes it for the client package.
    case ${4:+client}:$role in client:tunneler | client:command | client:quick) own=(-Dziti.package=. -cp "$4") ;; *) own=(-cp "$classpath") ;; esac
    # shellcheck disable=SC2086
    ${unprivileged[@]+"${unprivileged[@]}"} "$java" $options "-XX:AOTCacheOutput=$role.jsa" "${own[@]}" "${run[@]}" "$role" >"$role.log" 2>&1 </dev/null &
    pids+=($!)
  done
  jvm_options command
  # shellcheck disable=SC2086
  "$java" $options -cp "$classpath" "${run[@]}" network "${pids[@]:0:4}" >network.log 2>&1 </dev/null || status=$?
  for pid in "${pids[@]}"; do [ $status != 0 ] || wait "$pid" || status=1; done
  for role in "${roles[@]}"; do [ $status != 0 ] || [ -s "$role.jsa" ] || status=1; done
  case $status in
    0) ;;
    130 | 143) exit $status ;;
    *) tail -n 3 ./*.log >&2; exit 1 ;;
  esac
  for role in "${roles[@]}"; do
    # A node that starts meanwhile must not find half a file.
    mv -f "$role.jsa" "$folder/$role.part" && mv -f "$folder/$role.part" "$folder/$role.jsa" || exit 1
  done
)
