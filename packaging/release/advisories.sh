#!/usr/bin/env bash
# Fails if a library in this SBOM has an advisory, or if its Java lacks security fixes: packaging/release/advisories.sh SBOM [OPTION...]
# The options are those of osv-scanner.
set -euo pipefail
sbom=${1:?usage: packaging/release/advisories.sh SBOM [OPTION...]}
status=0
osv-scanner scan source --lockfile "$sbom" "${@:2}" || status=$?

# OSV does not list the JDK, which gets security fixes every three months.
released=$(jq -er '.components[] | select(.name == "openjdk") | .properties[] | select(.name == "released") | .value' "$sbom")
if [[ $(date -d "$released + 4 months" +%F) < $(date +%F) ]]; then
  echo "the Java in $sbom is from $released, so it lacks security fixes: release with a newer JDK" >&2
  status=1
fi
exit $status
