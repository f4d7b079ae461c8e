#!/bin/sh
# Runs the program with the Java runtime of this package. Needs nothing but a shell.
set -eu
java=@java@
typed=$0
[ "$(command -v @name@ || true)" != "$0" ] || typed=@name@
# Messages tell users to type it again.
case $typed in *' '*) typed="'$typed'" ;; esac
program=$0
while [ -L "$program" ]; do
  next=$(readlink "$program")
  case $next in /*) program=$next ;; *) program=${program%/*}/$next ;; esac
done
home=$(cd "${program%/*}/.." && pwd -P)
# shellcheck source=jvm-options.sh
. "$home/lib/jvm-options.sh"
set_locale

# Before Java 25 a class archive is valid for jars with the paths that they had when it was made. By this descriptor they have the same paths
# wherever the package lies.
lib=$home/lib
if [ $java -lt 25 ] && [ -d /proc/self/fd ]; then
  exec 9<"$lib"
  lib=/proc/self/fd/9
fi
classpath=
while read -r jar; do
  classpath=$classpath${classpath:+:}$lib/$jar
done <"$home/lib/classpath"
choose_role "$@"
jvm_options $java "$role"
archive_option=
[ ! -f "$home/lib/$role.jsa" ] || choose_archive_option use $java "$home/lib/$role.jsa"
# shellcheck disable=SC2086
exec "$home/runtime/bin/java" $options "-Dziti.program=$typed" "-Dziti.launcher=$home/bin/@name@" ${archive_option:+"$archive_option"} \
  ${ZITI_PEKKO_JAVA_OPTS:-} -cp "$classpath" @main@ "$@"
