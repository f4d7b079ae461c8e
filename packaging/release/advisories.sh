#!/usr/bin/env bash
# Fails if a library in an SBOM has an advisory, or if its Java lacks security fixes: packaging/release/advisories.sh SBOM|FOLDER [OPTION...]
# It checks each SBOM in a folder. The options are those of osv-scanner. accepted-advisories.toml has the exceptions.
set -euo pipefail
sboms=("${1:?usage: packaging/release/advisories.sh SBOM|FOLDER [OPTION...]}")
[ ! -d "$1" ] || sboms=("$1"/*.cdx.json)

# osv-scanner would take an exception without a reason, and keep it forever. It needs Python 3.11.
accepted=$(dirname "${BASH_SOURCE[0]}")/accepted-advisories.toml
python3 - "$accepted" <<'END'
import datetime, sys, tomllib

with open(sys.argv[1], "rb") as file:
    tables = tomllib.load(file)
if others := tables.keys() - {"IgnoredVulns"}:
    sys.exit(f"{sys.argv[1]} has {', '.join(others)} (expected: only IgnoredVulns)")
latest = datetime.date.today() + datetime.timedelta(days=366)
for entry in tables.get("IgnoredVulns", []):
    until = entry.get("ignoreUntil")
    if not entry.get("reason", "").strip() or type(until) is not datetime.date or until > latest:
        sys.exit(f"the exception for {entry.get('id')} in {sys.argv[1]} needs a reason, and ignoreUntil with a date up to {latest}")
END

status=0
for sbom in "${sboms[@]}"; do
  osv-scanner scan source --config "$accepted" --lockfile "$sbom" "${@:2}" || status=$?

  # OSV does not list the JDK, which gets security fixes every three months.
  released=$(jq -r '.components[] | select(.name == "openjdk") | .properties[] | select(.name == "released") | .value' "$sbom")
  if [[ ! $released =~ ^[0-9]{4}-[0-9]{2}-[0-9]{2}$ ]]; then
    echo "$sbom does not say when its Java was released: make it with packaging/release/sbom.sh" >&2
    status=1
  elif [[ $(date -d "$released + 4 months" +%F) < $(date +%F) ]]; then
    echo "the Java in $sbom is from $released, so it lacks security fixes: release with a newer JDK" >&2
    status=1
  fi
done
exit $status
