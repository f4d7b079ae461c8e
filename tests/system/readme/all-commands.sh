#!/usr/bin/env bash
# Fails if the README has a command that no script has run: tests/system/readme/all-commands.sh FOLDER-OF-PACKAGE OUTPUT...
# Each OUTPUT is that of a script that has passed, with a line 'MACHINE$ COMMAND' for each of its commands.
set -euo pipefail
package=${1:?expected: the folder of an unpacked package}
prompted() { sed -nE 's/^[a-z0-9]+\$ +//p' "$@" | sed 's/  *# .*//'; } # FILE...
ran=$(prompted "${2:?expected: the output of a script}" "${@:3}")
# tests/system/uses.sh runs that section as it is printed.
text=$(awk '/^## / { skipped = $0 == "## Four uses" } !skipped' "$package/README.md")
examples=$(prompted <<<"$text")
[ -n "$examples" ] || { echo "the README has no line 'MACHINE\$ COMMAND'"; exit 1; }

code=0
# The examples, and the whole commands in the text. A script may add options at the end.
# shellcheck disable=SC2016 # Markdown's quotes.
while IFS= read -r line; do
  grep -qF "$line " <<<"${ran//$'\n'/ $'\n'} " || { echo "the README's '$line' has not run"; code=1; }
done < <(echo "$examples"; grep -oE '`ziti-pekko [^`]+`' <<<"$text" | tr -d '`')
# The text also names a command after the program, or at the start of a code span. Each command of a package has a manual page.
# shellcheck disable=SC2016 # Markdown's quotes.
for command in $(grep -oE '(ziti-pekko |`)[a-z]+[ `]|ziti-pekko [a-z]+$' <<<"$text" | sed 's/ziti-pekko//' | tr -d '` ' | sort -u); do
  if [ -f "$package/share/man/man1/ziti-pekko-$command.1" ] && ! grep -qE "ziti-pekko $command( |$)" <<<"$ran"; then
    echo "the README names '$command', which has not run: add it to tests/system/readme.sh"
    code=1
  fi
done
[ $code != 0 ] || echo "each command of the README has run"
exit $code
