# shellcheck shell=bash disable=SC2154 # packaging/build.sh sets the variables.
# An archive to unpack anywhere.
package=$out/$name-$version-$platform.tar.gz
archived "${tree%/*}" "$name-$version" | gzip -n -6 >"$package"
say "built ${package#"$PWD/"}, for machines with glibc $glibc or newer"
