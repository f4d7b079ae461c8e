#!/usr/bin/env bash
# Starts the package for this system, which may be Linux, macOS or Windows with Git's bash: packaging/release/start.sh FOLDER
set -euo pipefail
files=$(cd "${1:?usage: packaging/release/start.sh FOLDER}" && pwd)
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
# shellcheck source=release.sh
. packaging/release/release.sh
work=$(mktemp -d)
trap 'cd /; rm -rf "$work"' EXIT
cd "$work"

program=$name/bin/ziti-pekko
case "$(uname -s) $(uname -m)" in
  'Linux x86_64') tar -xzf "$files/$name-linux-x64.tar.gz" ;;
  'Linux aarch64') tar -xzf "$files/$name-linux-arm64.tar.gz" ;;
  Darwin*) tar -xzf "$files/$name-portable.tar.gz" ;;
  MINGW* | MSYS*) unzip -q "$files/$name-windows-x64.zip"; program+=.cmd ;;
  *) die "there is no package for $(uname -sm)" ;;
esac

told=$("$program" --version)
[[ $told == "ziti-pekko $version "* ]] || die "the package says '$told' (expected: version $version)"
"$program" pki create root --pki-root pki --trust-domain example.com
# Only the packages for Linux promise to run a network.
if [ "$(uname -s)" = Linux ]; then
  "$program" quickstart --once --port-base 0 | tee quickstart.log
  grep -q 'SHA-256 equal' quickstart.log || die "the quickstart has carried no data"
fi
say "$told starts on $(uname -sm)"
