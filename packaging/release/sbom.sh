#!/usr/bin/env bash
# Prints the SBOM of a package in CycloneDX: its libraries, and the Java runtime in this folder. packaging/release/sbom.sh RUNTIME
set -euo pipefail
runtime=$(realpath "${1:?usage: packaging/release/sbom.sh RUNTIME}")
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
root=$PWD
# shellcheck source=release.sh
. packaging/release/release.sh
# shellcheck source=../maven/program.sh
. packaging/maven/program.sh

# The plugin resolves the project's own modules only in a build that has compiled them.
"$(maven)" -B -ntp -q -pl cli -am -Dmaven.test.skip=true compile cyclonedx:makeBom >&2
# The runtime's own file 'release' lacks the vendor and the date.
read -r java released vendor < <("$runtime/bin/java" -XshowSettings:properties -version 2>&1 \
  | awk -F ' = ' '{ sub(/^ +/, "", $1); fact[$1] = $2 } END { print fact["java.version"], fact["java.version.date"], fact["java.vendor"] }')
jq --arg version "$java" --arg released "$released" --arg vendor "$vendor" '.components += [{type: "platform", "bom-ref": "openjdk",
  name: "openjdk", version: $version, publisher: $vendor, cpe: "cpe:2.3:a:oracle:openjdk:\($version):*:*:*:*:*:*:*",
  properties: [{name: "released", value: $released}]}]' cli/target/bom.json
