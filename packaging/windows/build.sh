# shellcheck shell=bash disable=SC2154 # packaging/build.sh sets the variables.
# The client's zip, for Windows on x64.
folder=$work/zip/$name-client-$version
package=$out/${folder##*/}-windows-x64.zip
# With the module that reads Windows' certificate store.
make_foreign_client windows-x64 "$folder" --add-modules jdk.crypto.mscapi
# The JDK's tool, which needs no 'zip' on this machine. It writes times in the local zone, and a folder's files in any order.
(cd "${folder%/*}" && find "${folder##*/}" ! -type d | LC_ALL=C sort | TZ=UTC xargs -d '\n' -x -n 100000 "$jdk/bin/jar" --create --no-manifest --file "$package")
say "built ${package#"$PWD/"}"
