#!/usr/bin/env bash
# Fails if a package has jumped by a fifth over the size that docs/install.md states: tests/system/packages/size.sh ROW ARCHIVE TREE
set -euo pipefail
page=$(dirname "${BASH_SOURCE[0]}")/../../../docs/install.md
read -r stated_archive stated_tree < <(sed -n "s/^| $1 | \([0-9]*\) MiB | \([0-9]*\) MiB |$/\1 \2/p" "$page") \
  || { echo "docs/install.md states no size of the $1" >&2; exit 1; }
archive=$(du -m --apparent-size "$2" | cut -f 1)
tree=$(du -sm --apparent-size "$3" | cut -f 1)
echo "$1: $archive MiB, unpacked $tree MiB"
if ((archive * 5 > stated_archive * 6 || tree * 5 > stated_tree * 6)); then
  echo "docs/install.md states $stated_archive and $stated_tree MiB. If this jump is meant, as for a new library, state the new sizes there" >&2
  exit 1
fi
