#!/usr/bin/env bash
# Runs each role of an unpacked package on an emulated Nehalem, with its class archive: tests/system/cpu.sh FOLDER. Needs qemu-user.
set -euo pipefail
original=$(readlink -f "${1:?expected: the folder of an unpacked package}")
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. tests/system/support/steps.sh
port=${PORT_BASE:-28280}
# A copy, because later checks use the same package, and the emulator lacks the socket options of interception.
package=$work/package
cp -a "$original" "$package"
program=$package/bin/ziti-pekko
mv "$package/runtime/bin/java" "$package/runtime/bin/emulated"
# shellcheck disable=SC2016 # That script expands them.
printf '#!/bin/sh\nexec qemu-x86_64 -cpu Nehalem "${0%%/*}/emulated" "$@"\n' >"$package/runtime/bin/java"
chmod +x "$package/runtime/bin/java"
export HOME=$work ZITI_CONFIG_DIR=$work/login ZITI_PEKKO_JAVA_OPTS="-Xlog:class+load:file=$work/classes.%p"
cd "$work"

serve server 'is running' "$program" server --address "localhost:$port" --router-port $((port + 1)) --home net
"$program" invite alice >token
"$program" expose api --on router1 --to "127.0.0.1:$port" --allow alice
"$program" up token --home up --enroll-only
serve proxy 'is offered' "$program" proxy api:$((port + 2)) -i up/identities/*.json
curl -fsSk --noproxy '*' --retry 5 --retry-all-errors -o /dev/null "https://localhost:$((port + 2))/version"
"$program" edge create edge-router r2 -o r2.jwt
"$program" create config router r2 --address localhost:$((port + 3)) --controller "localhost:$port" -o r2.yml
serve router 'control channel .* is up' "$program" router run r2.yml --jwt r2.jwt

for classes in classes.*; do grep -q 'zitipekko.* source: shared objects file' "$classes" || { say "a process used no class archive"; exit 1; }; done
say "the package runs on an older CPU"
