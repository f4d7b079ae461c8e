# shellcheck shell=sh disable=SC2034 # The callers use the variables.
# The JVM's options for each start of the program. The launchers of the source tree and of the packages include this file.
# design/decisions/0007-jvm-options.md has the reasons. The functions set variables, because a subshell would slow every command.

# Sets 'role' and 'has_router' from the program's arguments. Each role has its own options and class archive. Any command works in any role.
choose_role() {
  case "${1:-} ${2:-}" in
    'controller '* | 'run controller' | 'server '* | 'quickstart '* | 'edge quickstart' | 'run quickstart') role=controller ;;
    'router '* | 'run router') role=router ;;
    'tunnel status') role='command' ;;
    'proxy '* | 'host '* | 'tunnel '* | 'up '* | 'exec '* | 'ping '* | 'edge traceroute' | 'ops verify') role=tunneler ;;
    # With an identity, these log in as an application does.
    'explain '* | 'status '*) case " $*" in *' -i'* | *' --identity'*) role=tunneler ;; *) role='command' ;; esac ;;
    *) role='command' ;;
  esac
  # These controllers have a router in their process.
  case "${1:-} ${2:-}" in 'server '* | 'quickstart '* | *' quickstart') has_router=yes ;; *) has_router= ;; esac
  case "$*" in 'exec '*) ;; *' --help' | *' -h') role='command' ;; esac
  # The class QuickCommands runs these.
  case "$#:$*" in
    1:--help | 1:-h | 1:--version | 1:-V | 1:version) role=quick ;;
    '3:connect '*' -'* | '3:connect -'*) ;;
    '3:connect '*) role=quick ;;
    1:status) ! is_for_tunneler_alone || role=quick ;;
  esac
}

# Whether the client's jars are enough. The JVM opens each jar on its class path, which takes time and memory.
needs_only_client() {
  case "$role ${1:-} ${2:-}" in
    'quick '* | 'command edge list' | 'command list '* | 'command api '* | 'command status '* | 'command history '*) ;;
    'tunneler up '*) has_only_identities "$@" ;;
    *) return 1 ;;
  esac
}

# Whether the state directory of 'up' has an identity and no router. 'up' refuses a router's token there. UpFolder.usual has the defaults.
has_only_identities() {
  state=${STATE_DIRECTORY:-} before=
  if [ -n "$state" ]; then state=${state%%:*}; elif [ "$(id -un 2>/dev/null)" = root ]; then state=/var/lib/ziti-pekko-up; fi
  for word; do
    case $word in --service*) return 1 ;; --home=*) state=${word#*=} ;; esac
    [ "$before" != --home ] || state=$word
    before=$word
  done
  set -- "$state"/identities/*.json
  [ -n "$state" ] && [ -f "$1" ] && [ ! -e "$state/router.yml" ]
}

# Whether 'status' needs nothing but the tunneler's answer. It does not with a login or a proxy.
is_for_tunneler_alone() {
  [ -z "${http_proxy:-}${https_proxy:-}${all_proxy:-}${HTTP_PROXY:-}${HTTPS_PROXY:-}${ALL_PROXY:-}" ] && [ -n "${HOME:-}" ] || return
  for login in "${ZITI_CONFIG_DIR:-$HOME/.config/ziti}"/ziti-pekko*; do
    case $login in *.json | *.current) return 1 ;; esac
  done
  [ ! -w /etc/systemd/system/ziti-pekko-server.service ] && [ ! -w /var/lib/ziti-pekko-server ]
}

# Sets 'options', separated by spaces.
jvm_options() { # ROLE
  options='-XX:+ExitOnOutOfMemoryError -Djna.nosys=true -Dfile.encoding=UTF-8 --enable-native-access=ALL-UNNAMED'
  add_compiler_options "$1"
  add_memory_options "$1"
  # Pekko asks Unsafe for field offsets, which the JVM would say at every start.
  add --sun-misc-unsafe-memory-access=allow
  # A start without the archive is slower, and has nothing to report.
  add '-Xlog:aot*=off'
  # Machine code in an archive fits only the CPU that made it, and the JVM does not check that (JDK-8388703).
  add -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTStubCaching
}

add() { options="$options $*"; }

# Sets 'users_options' to all that the JVM gets beside ours.
find_users_options() { users_options=" ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-} ${ZITI_PEKKO_JAVA_OPTS:-}"; }

# The JIT's options. The training run uses them, too.
add_compiler_options() { # ROLE
  case $1 in
    # Only a long transfer is worth the compiler.
    quick) add -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=50 -XX:-UsePerfData ;;
    # It ends before optimized code would pay off.
    command) add -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=5 -XX:-UsePerfData -Djdk.reflect.useNativeAccessorOnly=true ;;
    # With less inlining than its default, the JVM is done with compiling much sooner. A controller runs the most varied code.
    controller) add -XX:MaxInlineLevel=4 -XX:FreqInlineSize=80 -XX:InlineSmallCode=600 ;;
    *) add -XX:MaxInlineLevel=6 -XX:FreqInlineSize=120 -XX:InlineSmallCode=1000 ;;
  esac
  case $1 in
    # The archive says which methods are hot. C1 then gets them sooner than after 128 calls, and C2 waits until the start is over.
    controller) add -XX:Tier0InvokeNotifyFreqLog=6 -XX:Tier2InvokeNotifyFreqLog=15 -XX:Tier2BackedgeNotifyFreqLog=19 ;;
    router) add -XX:Tier0InvokeNotifyFreqLog=4 -XX:Tier2InvokeNotifyFreqLog=15 -XX:Tier2BackedgeNotifyFreqLog=19 ;;
    tunneler) add -XX:Tier0InvokeNotifyFreqLog=4 -XX:Tier2InvokeNotifyFreqLog=14 -XX:Tier2BackedgeNotifyFreqLog=18 ;;
    # Method profiles would take 10 MiB, and these gain little from them.
    command | quick) add -XX:+UnlockDiagnosticVMOptions -XX:-AOTRecordTraining -XX:-AOTReplayTraining ;;
  esac
}

add_memory_options() { # ROLE
  choose_heap "$1"
  add "-Xmx$heap"
  # The JVM refuses to start with two collectors.
  find_users_options
  case $users_options in
    *+UseParallelGC* | *+UseZGC* | *+UseShenandoahGC* | *+UseEpsilonGC*) collector=other ;;
    *+UseSerialGC*) collector=serial ;;
    *+UseG1GC*) collector=g1 ;;
    # The serial collector is the smallest and cheapest, but its pauses grow with the live data.
    *) case $1:$((heap_mib > 1024)) in command:* | quick:* | router:0 | tunneler:0) collector=serial ;; *) collector=g1 ;; esac ;;
  esac
  case $collector:$1 in
    serial:command | serial:quick) add -XX:+UseSerialGC -Xms20m -Xmn4m ;;
    serial:*)
      # The young generation grows with the live data. A router starts with more, because it carries the traffic of many.
      young=12
      [ "$1" != tunneler ] || { young=6; add -XX:NewRatio=4; }
      add -XX:+UseSerialGC "-Xms$((young * 2))m" "-XX:NewSize=${young}m" "-XX:MaxNewSize=$((heap_mib < 96 ? 12 : heap_mib / 8))m" -XX:SurvivorRatio=4
      add -XX:MinHeapFreeRatio=20 -XX:MaxHeapFreeRatio=40 -XX:-ShrinkHeapInSteps -Dziti.heap.trim=true ;;
    # An idle node returns memory only after a periodic collection.
    g1:controller | g1:router | g1:tunneler)
      add -XX:+UseG1GC -Xms32m -XX:G1HeapRegionSize=1m -XX:MinHeapFreeRatio=10 -XX:G1PeriodicGCInterval=300000
      # G1 marks the whole heap whenever the free part has filled three times. A controller's is small: at 30%, some 150 dials fill it.
      if [ "$1" = controller ]; then add -XX:MaxHeapFreeRatio=50; else add -XX:MaxHeapFreeRatio=30; fi ;;
    g1:*) add -XX:+UseG1GC -Xms64m ;;
  esac
  # Bulk traffic would make G1 double the heap again and again, only to collect less often. A small heap is its own limit.
  if [ "$collector:$1:${has_router:-}" = g1:controller:yes ] && [ "$heap_mib" -ge 192 ]; then
    add -Xms96m -XX:MaxNewSize=32m -XX:MinHeapFreeRatio=40 -XX:+UnlockExperimentalVMOptions -XX:G1ExpandByPercentOfAvailable=0
    add -XX:+ExplicitGCInvokesConcurrent -Dziti.heap.trim=concurrent
  fi
  # The C library keeps what the compilers have freed.
  [ "$1" = command ] || [ "$1" = quick ] || add -XX:TrimNativeHeapInterval=2000 -Xlog:trimnative=off
}

# Sets 'heap' as the JVM reads it, and 'heap_mib'.
choose_heap() { # ROLE
  heap=${ZITI_PEKKO_HEAP:-}
  for word in ${ZITI_PEKKO_JAVA_OPTS:-}; do
    case $word in -Xmx*) heap=${word#-Xmx} ;; esac
  done
  if [ -z "$heap" ]; then
    heap_mib=1024
    case $1 in controller | router | tunneler) fit_heap "$1" '' ;; esac
    heap=${heap_mib}m
    return
  fi
  case ${heap%[kKmMgGtT]} in
    # The JVM says what is wrong with it.
    '' | 0* | *[!0-9]*) heap_mib=1024 ;;
    *) case $heap in
      *[kK]) heap_mib=$((${heap%?} >> 10)) ;;
      *[mM]) heap_mib=${heap%?} ;;
      *[gG]) heap_mib=$((${heap%?} << 10)) ;;
      *[tT]) heap_mib=$((${heap%?} << 20)) ;;
      *) heap_mib=$((heap >> 20)) ;;
    esac ;;
  esac
}

# Sets 'heap_mib' from the memory of the container or machine, if Linux tells it.
fit_heap() { # ROLE ROOT-OF-FILE-SYSTEM
  { read -r _ machine _ <"$2/proc/meminfo"; } 2>/dev/null || return 0
  machine=$((machine >> 10))
  memory=$machine
  apply_cgroup_limits "$2"
  # The JVM takes 128 MiB, and TLS connections take as much again as the heap. With 1.5 GiB the model comes first.
  heap_mib=$(((memory - 128) / 2))
  # A tunneler has few of those, but each connection to a slow reader holds data.
  [ "$1" != tunneler ] || [ "$memory" -lt 256 ] || [ $heap_mib -gt 96 ] || heap_mib=96
  # A node refuses a smaller heap. A machine with 512 MiB reports less than that.
  [ "$1" = tunneler ] || [ "$memory" -lt 416 ] || [ $heap_mib -gt 256 ] || heap_mib=256
  [ "$memory" -lt 1536 ] || [ $heap_mib -gt 1024 ] || heap_mib=1024
  if [ "$memory" = "$machine" ]; then
    # Other programs need the machine, too. With few cores, a router moves too little data to need more than 1 GiB.
    share=1024
    if [ "$1" = controller ] || { [ "$1" = router ] && [ -d "$2/sys/devices/system/cpu/cpu7" ]; }; then
      share=$((machine > 4096 ? machine / 4 : 1024))
    fi
    heap_mib=$((heap_mib < share ? heap_mib : share))
  fi
  # From 32 GiB on, references are twice as long, and the archive does not fit.
  heap_mib=$((heap_mib < 64 ? 64 : heap_mib > 30720 ? 30720 : heap_mib))
}

# Lowers 'memory' to the limits of this process's cgroup and its ancestors. A container sees its own cgroup as the root.
apply_cgroup_limits() { # ROOT-OF-FILE-SYSTEM
  [ -r "$1/proc/self/cgroup" ] || return 0
  while IFS=: read -r _ controllers group; do
    case ,$controllers, in
      ,,) mount=$1/sys/fs/cgroup file=memory.max ;;
      *,memory,*) mount=$1/sys/fs/cgroup/memory file=memory.limit_in_bytes ;;
      *) continue ;;
    esac
    while :; do
      if [ -r "$mount$group/$file" ] && read -r limit <"$mount$group/$file"; then
        case $limit in '' | *[!0-9]*) ;; *) memory=$((limit >> 20 < memory ? limit >> 20 : memory)) ;; esac
      fi
      case $group in */*) group=${group%/*} ;; *) break ;; esac
    done
  done <"$1/proc/self/cgroup"
}

# An archive has a role's classes, parsed and verified, and method profiles for the JIT. Sets 'archive_option'.
use_archive() { # FILE
  archive_option=-XX:AOTCache=$1
  # The JVM refuses to start with an archive beside these. A file of options may have one of them.
  find_users_options
  case $users_options in
    *-Xshare* | *-XX:Shared[AC]* | *-XX:AOT[CM]* | *-XX:ArchiveClassesAtExit* | *-XX:DumpLoadedClassList* | *+AutoCreateSharedArchive* \
      | *+RecordDynamicDumpInfo* | *-XX:VMOptionsFile* | *' @'*) archive_option= ;;
  esac
}

# Prints what an archive must have been made for. Java 25 before 25.0.4 would run the archived classes of a jar that has changed (JDK-8377932).
list_jars() ( # FOLDER
  # shellcheck disable=SC2030 # For the order of the names.
  LC_ALL=C
  cd "$1" && { stat -Lc '%s %Y %n' ./*.jar || stat -Lf '%z %m %N' ./*.jar || true; } 2>/dev/null
)

# Where no locale is set (containers, cron, 'su -'), the JVM would lose every letter of an argument or a path that is not ASCII.
# shellcheck disable=SC2031
set_locale() {
  # The JVM of macOS always uses UTF-8, and its shell would warn of a locale that it lacks.
  [ ! -x /usr/libexec/java_home ] || return 0
  case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in
    C.UTF-8) ;;
    C | POSIX) export LC_ALL=C.UTF-8 ;;
    # It may not be installed.
    *) case "$(locale charmap 2>/dev/null || true)" in '' | ANSI_X3.4* | US-ASCII | ASCII | 646) export LC_ALL=C.UTF-8 ;; esac ;;
  esac
}
