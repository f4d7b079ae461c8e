#!/usr/bin/env bash
# The server's line for PowerShell, with PowerShell for Linux: tests/system/install/powershell.sh FOLDER PATH-OF-PWSH. Needs root.
# Linux cannot run the script that the line downloads, so a program that prints its arguments takes its place. windows.sh runs the real one.
set -euo pipefail
package=$(readlink -f "${1:?expected: the folder of an unpacked package}")
pwsh=${2:?expected: the path of the program pwsh}
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
[ "${3:-}" = inside ] || exec unshare --net --mount --pid --fork --kill-child --mount-proc tests/system/install/powershell.sh "$package" "$pwsh" inside
. tests/system/support/steps.sh
ip link set lo up
cd "$work"
unset {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY
export HOME=$work TEMP="$work/alice smith" PATH=$work:$PATH POWERSHELL_TELEMETRY_OPTOUT=1
mkdir "$TEMP"
cat >curl.exe <<'END'
#!/bin/bash -e
curl "$@"
grep -q 'goto start' "${!#}"
printf '#!/bin/sh\nprintf "[%%s]" "$@"\n' >"$TEMP/install-ziti-pekko.cmd"
chmod +x "$TEMP/install-ziti-pekko.cmd"
END
chmod +x curl.exe

serve server 'Only this machine' "$package/bin/ziti-pekko" server --address localhost --home net
mkdir net/downloads
echo zip >net/downloads/ziti-pekko-client-0.6.0-windows-x64.zip
"$package/bin/ziti-pekko" invite laptop >/dev/null 2>out
line=$(sed -n 's/^  \(curl\.exe .*\) TOKEN$/\1/p' out)

say "the line passes its arguments on"
[ "$("$pwsh" -NoProfile -Command "$line \"https://localhost:1280#ca=a\"")" = '[up][https://localhost:1280#ca=a]' ]

say "with another server's key, it does not run the file of an earlier download"
if "$pwsh" -NoProfile -Command "$(sed -E "s,sha256//[^ ]*,sha256//$(head -c 32 /dev/zero | base64)," <<<"$line")" >out 2>&1; then
  fail "a failed download passes"
fi
grep -q 'pinned public key' out
if grep -qF '[up]' out; then fail "the earlier file has run"; fi
