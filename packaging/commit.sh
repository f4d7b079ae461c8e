#!/bin/sh
# Prints the commit of this source tree and its time in seconds, e.g. "606bd321 1798276179". "-dirty" follows the commit if tracked files were changed.
# Prints nothing if neither git nor a source archive tells it.
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
# 'git archive' replaces this mark: see .gitattributes.
# shellcheck disable=SC2016
commit='$Format:%H %ct$'
dirty=
case $commit in
  *Format*)
    # A tree without its own repository may lie inside another project's.
    [ -e "$root/.git" ] && commit=$(git -C "$root" log -1 --no-show-signature --format='%H %ct' 2>/dev/null) || exit 0
    [ -z "$(git -C "$root" --no-optional-locks status --porcelain --untracked-files=no)" ] || dirty=-dirty ;;
esac
printf '%.8s%s %s\n' "${commit% *}" "$dirty" "${commit#* }"
