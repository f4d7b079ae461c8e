#!/usr/bin/env bash
# Writes sdk/src/api/released.jar, the API that the build keeps compatible: the SDK's public types without @Internal,
# and the types of transport that their signatures or the manual name. The same jars give the same bytes.
#
# Usage: packaging/release/sdk-baseline.sh [CHECKOUT]    CHECKOUT has been built with 'mvn package'; default: this one
set -euo pipefail
export LC_ALL=C

root=$(cd "$(dirname "$0")/../.." && pwd)
checkout=$(cd "${1:-$root}" && pwd)
jdk=${JAVA_HOME:+$JAVA_HOME/bin/}
# docs/guides/java-sdk.md tells applications to call these.
documented=(io/zitipekko/transport/dial/HttpProxy io/zitipekko/transport/provider/NativeCryptography)

die() {
  echo "sdk-baseline: $*" >&2
  exit 1
}

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

for module in transport sdk; do
  # Jars of earlier versions may lie beside the last one.
  version=$(sed -n 's/^version=//p' "$checkout/$module/target/maven-archiver/pom.properties" 2>/dev/null) || true
  built=$checkout/$module/target/ziti-pekko-$module-$version.jar
  [ -f "$built" ] || die "$checkout/$module/target has no jar: run 'mvn package' first"
  "${jdk}jar" --extract --file "$built" io
done

# Reads top-level types, and prints their class files with those of the named types inside.
classes_of() {
  local type
  while read -r type; do
    find "$(dirname "$type")" -maxdepth 1 \( -path "$type.class" -o -path "$type\$*.class" \) ! -name '*$[0-9]*'
  done | sort
}

# Reads class files, and prints the top-level types in the signatures of the public ones.
named_by() {
  xargs "${jdk}javap" -protected |
    awk '/^[^ }].*\{$/ { visible = /^(public|protected) / } visible' |
    grep -oE 'io\.zitipekko\.[A-Za-z0-9_.]+' | tr . / | sort -u
}

without_internal() {
  local type
  while read -r type; do
    grep -qF 'Lio/zitipekko/sdk/Internal;' "$type.class" || echo "$type"
  done
}

found=$({
  find io/zitipekko/sdk -name '*.class' ! -name '*$*' | sed 's/\.class$//' | without_internal
  printf '%s\n' "${documented[@]}"
} | sed 's/$/.class/' | named_by | without_internal)
types=
while [ "$found" != "$types" ]; do
  types=$found
  found=$({
    echo "$types"
    classes_of <<<"$types" | named_by | without_internal
  } | sort -u)
done

classes_of <<<"$types" >classes
"${jdk}jar" --create --no-manifest --no-compress --date 2000-01-01T00:00:00Z --file released.jar @classes
mv released.jar "$root/sdk/src/api/released.jar"
echo "sdk/src/api/released.jar has the $(wc -l <<<"$types" | tr -d ' ') types of $version"
