# shellcheck shell=bash disable=SC2154 # packaging/build.sh sets the variables.
# A zip with a Java runtime, for Windows on x64.
folder=$(tree_of windows-x64)
package=$out/$name-$version-windows-x64.zip
# With the module that reads Windows' certificate store.
make_runtime "$windows_jlink" "$(jdk_feature "$ZITI_PEKKO_WINDOWS_JDK")" "$folder/runtime" \
  --module-path "$ZITI_PEKKO_WINDOWS_JDK/jmods" --add-modules jdk.crypto.mscapi
add_windows_launcher "$folder"
rm -r "$folder"/share/{man,completion}
aged "$folder"
# The JDK's tool, which needs no 'zip' on this machine. It writes times in the local zone, and a folder's files in any order.
(cd "${folder%/*}" && find "$name-$version" ! -type d | LC_ALL=C sort | TZ=UTC xargs -d '\n' -x -n 100000 "$jdk/bin/jar" --create --no-manifest --file "$package")
say "built ${package#"$PWD/"}"
