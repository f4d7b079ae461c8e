# shellcheck shell=bash disable=SC2154 # packaging/build.sh sets the variables.
# The client's archive, for this machine's Linux or for macOS.
folder=$work/$kind-archive/$name-client-$version
if [ "$kind" = client ]; then
  make_client_tree "$tree" "$folder"
else
  platform=$kind
  make_foreign_client "$platform" "$folder"
fi
package=$out/${folder##*/}-$platform.tar.gz
archived "${folder%/*}" "${folder##*/}" | gzip -n -6 >"$package"
say "built ${package#"$PWD/"}"
