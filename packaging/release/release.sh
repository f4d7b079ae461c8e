# shellcheck shell=bash disable=SC2034 # The scripts that include this file use its variables.
# What the scripts of a release share. They include this file from the project's root.
say() { printf 'release: %s\n' "$1" >&2; }
die() { say "$1"; exit 1; }

version=$(sed -n 's:^ *<revision>\(.*\)</revision>$:\1:p' pom.xml | head -n 1)
name=ziti-pekko-$version client=ziti-pekko-client-$version tag=v$version

# The changelog's first section, without its heading.
notes() { awk '/^## / { section++; next } section == 1' CHANGELOG.md; }

write_checksums() { # FOLDER
  local sums
  rm -f "$1"/SHA256SUMS*
  sums=$(cd "$1" && sha256sum -- *)
  echo "$sums" >"$1/SHA256SUMS"
}
