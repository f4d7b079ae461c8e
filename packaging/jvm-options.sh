# shellcheck shell=sh
# Options of the Java virtual machine for each start of the program. The scripts of the source tree and of the packages include this file.

# $1: version of Java, $2: the program's command. Prints the options, separated by spaces.
jvm_options() {
  printf '%s ' -XX:+UseG1GC -Xms64m "-Xmx${ZITI_PEKKO_HEAP:-1g}" -XX:+ExitOnOutOfMemoryError -Djna.nosys=true -Dfile.encoding=UTF-8
  # An idle node gives memory back to the system only after such a collection.
  printf '%s ' -XX:G1PeriodicGCInterval=300000
  # With less inlining than its default the JVM is done with compiling much sooner (docs/internals/decisions/0007-jvm-options.md). A controller does many different things.
  case "$2" in
    controller) printf '%s ' -XX:MaxInlineLevel=4 -XX:FreqInlineSize=80 -XX:InlineSmallCode=600 ;;
    *) printf '%s ' -XX:MaxInlineLevel=6 -XX:FreqInlineSize=120 -XX:InlineSmallCode=1000 ;;
  esac
  # Newer JVMs would have a console where there is no terminal, and passwords be asked for that stand in standard input.
  [ "$1" -lt 22 ] || printf '%s ' --enable-native-access=ALL-UNNAMED -Djdk.console=java.base
  # Pekko still asks Unsafe for field offsets; newer JDKs would say so at every start.
  [ "$1" -lt 23 ] || printf '%s ' --sun-misc-unsafe-memory-access=allow
  # A start without the archive is slower, and has nothing to report.
  if [ "$1" -lt 25 ]; then printf '%s ' -Xlog:cds=off -Xlog:cds+dynamic=off; else printf '%s ' '-Xlog:aot*=off'; fi
}

# The archive has classes, parsed and verified. From Java 25 on it also tells the compilers how their methods were used, so that nodes do more in their
# first minute. Prints one option.
# $1: 'make' or 'use', $2: version of Java, $3: the archive
archive_option() {
  case "$1$(($2 >= 25))" in
    make0) printf %s "-XX:ArchiveClassesAtExit=$3" ;;
    make1) printf %s "-XX:AOTCacheOutput=$3" ;;
    use0) printf %s "-XX:SharedArchiveFile=$3" ;;
    use1) printf %s "-XX:AOTCache=$3" ;;
  esac
}

# Where no locale is set (containers, cron, 'su -'), the JVM would lose every letter of an argument or a path that is not ASCII.
set_locale() {
  case "$(locale charmap 2>/dev/null || true)" in
    '' | ANSI_X3.4* | US-ASCII | ASCII | 646) export LC_ALL=C.UTF-8 ;;
  esac
}
