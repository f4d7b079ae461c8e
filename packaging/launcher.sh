#!/bin/sh
# Runs the program with the Java runtime of this package, or else with the system's. Needs only a POSIX shell and its usual commands.
set -eu
# The version of the package's runtime, if it has one.
version=@java@
typed=$0
[ "$(command -v @name@ || true)" != "$0" ] || typed=@name@
# Messages tell users to type it again.
case $typed in *' '*) typed="'$typed'" ;; esac
program=$0
while [ -L "$program" ]; do
  next=$(readlink "$program")
  case $next in /*) program=$next ;; *) program=${program%/*}/$next ;; esac
done
home=$(CDPATH='' cd "${program%/*}/.." && pwd -P)
# shellcheck source=jvm-options.sh
. "$home/lib/jvm-options.sh"
java_bin=$home/runtime/bin/java
if [ -z "$version" ]; then
  # shellcheck source=find-java.sh
  . "$home/lib/find-java.sh"
  find_java
fi
starter=
if [ "${1:-}" = exec ]; then
  # shellcheck source=caller.sh
  . "$home/lib/caller.sh"
  remember_caller "$java_bin"
fi
set_locale

# Before Java 25 a class archive is valid for jars with the paths that they had when it was made. By this descriptor they have the same paths
# wherever the package lies, unless the caller uses it.
lib=$home/lib
if [ "$version" -lt 25 ] && [ -f "$home/lib/archived-jars" ] && [ -d /proc/self/fd ] && [ ! -e /proc/self/fd/9 ]; then
  exec 9<"$lib"
  lib=/proc/self/fd/9
fi
classpath=
while read -r jar; do
  classpath=$classpath${classpath:+:}$lib/$jar
done <"$home/lib/classpath"
choose_role "$@"
# The client's jars come first, because a class archive stays valid with more jars at the end.
[ ! -d "$home/lib/server" ] || needs_only_client "$@" || while read -r jar; do
  classpath=$classpath:$lib/server/$jar
done <"$home/lib/server/classpath"
jvm_options "$version" "$role"
is_unchanged() { [ "$(list_jars "$1")" = "$(cat "$1/archived-jars" 2>/dev/null || echo none)" ]; } # FOLDER
archive_option=
if [ -f "$home/lib/$role.jsa" ]; then
  ! is_unchanged "$home/lib" || choose_archive_option use "$version" "$home/lib/$role.jsa"
elif [ -f "$home/lib/server/$role.jsa" ] && is_unchanged "$home/lib" && is_unchanged "$home/lib/server"; then
  choose_archive_option use "$version" "$home/lib/server/$role.jsa"
fi
# shellcheck disable=SC2086
exec $starter "$java_bin" $options ${starter:+-Xrs} "-Dziti.program=$typed" "-Dziti.launcher=$home/bin/@name@" "-Dziti.package=$home" \
  ${archive_option:+"$archive_option"} ${ZITI_PEKKO_JAVA_OPTS:-} -cp "$classpath" @main@ "$@"
