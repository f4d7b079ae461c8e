#!/usr/bin/env bash
# Builds the manual as a site: packaging/site/build.sh FOLDER. Fails at a link to a missing page or heading. Needs Perl, and Python 3 with venv.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
out=${1:?expected: the folder for the site}
work=$(mktemp -d "${TMPDIR:-/tmp}/ziti-pekko-site.XXXXXX")
trap 'rm -rf "$work"' EXIT

python3 -m venv "$work/python"
"$work/python/bin/pip" -q --disable-pip-version-check install -r "$root/packaging/site/requirements.txt"

# Zensical writes its cache and the site beside the config file, so it gets a copy.
mkdir "$work/manual"
cp -R "$root/mkdocs.yml" "$root/docs" "$work/manual"
# In a table's code spans, GitHub needs a backslash before each '|', which Zensical would show.
# shellcheck disable=SC2016 # Markdown's quotes.
find "$work/manual" -name '*.md' -exec perl -pi -e 's/`[^`]*`/$& =~ s{\\\|}{|}gr/ge if /^\|/' {} +
(cd "$work/manual" && "$work/python/bin/zensical" build --strict)

mkdir -p "$out"
cp -R "$work/manual/site/." "$out"
echo "the site is in $out"
