# shellcheck shell=bash
# What the scripts share. They include this file from the project's root, and each gets its own folder 'work'.
root=$PWD
work=$(mktemp -d "${TMPDIR:-/tmp}/ziti-pekko-ci.XXXXXX")
# The independent SDK and router are no part of this repository.
peers=${ZITI_PEKKO_PEERS:-$root/../shared}
program=${ZITI_PEKKO_PROGRAM:-$root/ziti-pekko}
declare -A pid=() probes=()
networks=()

say() {
  last_said=$1
  printf '\n=== %s (%s, minute %d)\n' "$1" "$(date +%T)" $((SECONDS / 60))
}

fail() { say "$1"; exit 1; }

# Says that this machine cannot run a check. .ci/run and .ci/nightly repeat at their end what is in the file CI_WITHOUT.
without() { # WHAT: WHY
  say "WITHOUT $1"
  [ -z "${CI_WITHOUT:-}" ] || printf '%s\n' "$1" >>"$CI_WITHOUT"
}

descendants() { # PROCESS
  local child
  for child in $(pgrep -P "$1"); do
    echo "$child"
    descendants "$child"
  done
}

have_exited() { ! ps -o stat= -p "$*" | grep -qv Z; } # PROCESS...

end_processes() { # PROCESS...
  [ $# -gt 0 ] || return 0
  kill "$@" 2>/dev/null || true
  for _ in $(seq 150); do
    ! have_exited "$@" || return 0
    sleep 0.2
  done
  kill -9 "$@" 2>/dev/null || true
}

# Ends all that the script has started. It calls no 'exit', which would turn the death by a signal into a success.
finish() { # STATUS LAST-COMMAND
  local shell=$BASHPID
  set +e
  [ "$1" = 0 ] || find "$work" -maxdepth 1 -type f -size +0 \( -name '*.log' -o -name 'log.*' \) -exec tail -v -n 30 {} +
  # shellcheck disable=SC2046 # One word for each process.
  end_processes $(descendants "$shell")
  # The logs have buried the step or the reason, and a CI service may show only the last lines.
  if [ "$1" = 0 ]; then rm -rf "$work"; else say "${last_said:-the start}"$'\n'"${0##*/} FAILED at: $2; the logs are in $work"; fi
}
trap 'finish $? "$BASH_COMMAND"' EXIT

# Runs another of these scripts, and keeps its output in NAME.out. If it fails, the reason is what it printed before and after its logs.
run_script() { # NAME COMMAND...
  local output=$work/$1.out
  "${@:2}" 2>&1 | tee "$output" || fail "$1 has failed:"$'\n'"$({ sed '/^==> .* <==$/Q' "$output" | tail -n 15; tail -n 2 "$output"; } | cut -c -300)"
}

# Repeats a command until it succeeds, for 'patience' seconds. Fails at once if a process in 'pid' exits. The last output is in await.out.
await() { # WHAT COMMAND...
  local each limit=${patience:-120} began=$SECONDS
  until "${@:2}" >"$work/await.out" 2>&1; do
    for each in "${!pid[@]}"; do kill -0 "${pid[$each]}" 2>/dev/null || fail "$each has exited, while waiting for: $1"; done
    [ $((SECONDS - began)) -lt "$limit" ] || fail "not within $limit s: $1: $(tail -n 3 "$work/await.out")"
    sleep 0.2
  done
}

# Starts a process that must run until 'stop'.
start() { # NAME COMMAND...
  # Or a reader could still find the lines of an earlier process.
  : >"$work/$1.log"
  "${@:2}" >"$work/$1.log" 2>&1 </dev/null &
  pid[$1]=$!
}

stop() { # NAME
  kill "${pid[$1]}" || fail "$1 had exited"
  wait "${pid[$1]}" || true
  unset "pid[$1]"
}

# Starts a process, and waits until it is ready. Afterwards it may exit.
serve() { # NAME READY-PATTERN COMMAND...
  start "$1" "${@:3}"
  patience=${patience:-600} await "$1 is ready" grep -E "$2" "$work/$1.log"
  unset "pid[$1]"
}

# Runs a command beside the next ones. 'collect' waits for it, prints its output, and fails if it has failed.
declare -A background=()
beside() { # NAME COMMAND...
  rm -f "$work/$1.status"
  # PIDs wrap around in a long run, and bash forgets the status of a job whose PID is used again. So a file keeps it.
  {
    local status=0
    "${@:2}" &
    wait $! || status=$?
    echo $status >"$work/$1.status"
  } >"$work/$1.log" 2>&1 </dev/null &
  background[$1]=$!
}

collect() { # NAME
  [ -s "$work/$1.status" ] || wait "${background[$1]}" || true
  cat "$work/$1.log"
  rm "$work/$1.log"
  [ "$(cat "$work/$1.status")" = 0 ] || fail "$1 has failed"
}

as_root() { if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi; }

install_packages() {
  as_root apt-get update -qq
  as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@" >"$work/apt.log" 2>&1 \
    || { tail -n 20 "$work/apt.log"; return 1; }
}

# Debian has none of these versions, so they are not installed here.
require_toolchain() {
  # shellcheck source=packaging/find-java.sh
  (. "$root/packaging/find-java.sh" && find_java) || fail "the JDK is missing or too old"
  mvn -v 2>/dev/null | grep -E 'Apache Maven (3\.[1-9][0-9]|[4-9])' >/dev/null || fail "Maven 3.10 or newer is needed on the PATH"
  python3 -c 'import sys, ensurepip; sys.exit(sys.version_info < (3, 15))' || fail "Python 3.15 or newer is needed on the PATH, with its module venv"
  node -e 'process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)' || fail "Node.js 26 or newer is needed on the PATH"
}

install_tools() {
  local missing=() tool
  require_toolchain
  for tool in git:git curl:curl jq:jq age:age pgrep:procps openssl:openssl pebble:pebble; do command -v "${tool%:*}" >/dev/null || missing+=("${tool#*:}"); done
  # For the tests in network namespaces.
  for tool in nft:nftables ip:iproute2 ssh:openssh-client sshd:openssh-server dig:bind9-dnsutils psql:postgresql-client iperf3:iperf3 \
    dnsmasq:dnsmasq-base conntrack:conntrack; do
    PATH=$PATH:/usr/sbin command -v "${tool%:*}" >/dev/null || missing+=("${tool#*:}")
  done
  # For the tests of keys in PKCS #11 tokens.
  for tool in softhsm2-util:softhsm2 swtpm:swtpm pkcs11-tool:opensc tpm2_getcap:tpm2-tools; do
    command -v "${tool%:*}" >/dev/null || missing+=("${tool#*:}")
  done
  compgen -G '/usr/lib/*/pkcs11/libtpm2_pkcs11.so' >/dev/null || missing+=(libtpm2-pkcs11-1)
  command -v redis-server >/dev/null || missing+=(redis-server)
  compgen -G '/usr/lib/postgresql/*/bin/postgres' >/dev/null || missing+=(postgresql)
  [ -x /usr/bin/time ] || missing+=(time)
  command -v chromedriver >/dev/null || missing+=(chromium chromium-driver)
  command -v zbarimg >/dev/null || missing+=(zbar-tools)
  [ ${#missing[@]} -eq 0 ] || install_packages "${missing[@]}"
}

# Runs a command as on a desktop in another language and time zone. Turkish has translated errors, a decimal comma and a dotless i.
# The Chatham Islands are 12:45 hours ahead of UTC, or 13:45.
in_another_language() { # COMMAND...
  local desktop=(env -u LANGUAGE -u LC_ALL -u LC_MESSAGES LANG=tr_TR.UTF-8 TZ=Pacific/Chatham)
  [ -f /usr/share/i18n/locales/tr_TR ] && [ -f /usr/share/zoneinfo/Pacific/Chatham ] || install_packages locales tzdata
  # Ubuntu keeps the C library's texts in a package of their own.
  ! grep -qx ID=ubuntu /etc/os-release || install_packages language-pack-tr-base
  locale -a | grep -x tr_TR.utf8 >/dev/null || as_root localedef -i tr_TR -f UTF-8 tr_TR.UTF-8
  [[ $("${desktop[@]}" cat "$work/missing" 2>&1) != *'No such file'* ]] || without "translated errors in the tests: the C library has no Turkish texts"
  "${desktop[@]}" "$@"
}

# Whether the output of a passing 'mvn verify' is short, ends with the tests' report, and has no stack trace and no logged error.
is_readable() { # OUTPUT MOST-LINES
  local lines
  lines=$(wc -l <"$1")
  [ "$lines" -le "$2" ] || { echo "Maven has printed $lines lines (expected: at most $2)"; return 1; }
  grep -q '^Tests: [1-9]' "$1" || { echo "Maven's output has no report of the tests (expected: a line 'Tests: N passed')"; return 1; }
  ! grep -m 5 -E '^\s+at [[:alpha:]]|\[ERROR\]|[0-9] ERROR ' "$1" || { echo "Maven has printed these lines (expected: only in target/test-logs)"; return 1; }
}


# Puts a program of conda-forge on the PATH unless it is there. Fails where there is no micromamba.
from_conda() { # PROGRAM PACKAGE
  command -v "$1" >/dev/null && return
  command -v micromamba >/dev/null && micromamba create -y -q -p "$work/$1" -c conda-forge "$2" >"$work/conda.log" 2>&1 || return
  mkdir -p "$work/bin"
  # No link, because a script there may look for its files beside the path by which it was called.
  printf '#!/bin/sh\nexec "%s" "$@"\n' "$work/$1/bin/$1" >"$work/bin/$1"
  chmod +x "$work/bin/$1"
  export PATH=$work/bin:$PATH
}

# Puts the programs of a Debian package on the PATH unless this one is there. Does not install it, which could start a service.
from_debian() { # PROGRAM PACKAGE
  command -v "$1" >/dev/null && return
  mkdir -p "$work/$2"
  (cd "$work/$2" && apt-get download -qq -o APT::Sandbox::User=root "$2" && dpkg -x ./*.deb .) >"$work/apt.log" 2>&1 || return
  export PATH=$work/$2/usr/bin:$PATH
}

# A copy of the sources as they are now, without anything that was built.
copy_sources() { # FOLDER
  mkdir "$1"
  git ls-files -z --cached --others --exclude-standard | tar -c --null --ignore-failed-read -T - | tar -x -C "$1"
}

# Prints the commit of the last release before this one. On a release's own commit, that is the previous one.
last_release() { # [HOW-MANY-BACK]
  # By its subject, because a clone may lack the tags.
  git -C "$root" log --format='%h %s' 'HEAD^@' | awk -v back="${1:-1}" '/^[0-9a-f]+ release: make [0-9]/ && ++found == back { print $1 }'
}

build_last_release() { # FOLDER [HOW-MANY-BACK]
  local commit
  commit=$(last_release "${2:-1}")
  [ -n "$commit" ] || fail "the history has no commit 'release: make VERSION': in a shallow clone, run 'git fetch --unshallow'"
  mkdir "$1"
  git archive "$commit" | tar -x -C "$1"
  ZITI_PEKKO_NO_BUILD='' "$1/ziti-pekko" --version
}

install_provider() { # FOLDER NPM-OPTION...
  cp -R "$root/tests/system/support/provider" "$1"
  (cd "$1" && npm ci --loglevel=error --ignore-scripts --no-audit --no-fund "${@:2}")
}

install_api_tools() { # FOLDER
  python3 -m venv "$1"
  "$1/bin/pip" -q --disable-pip-version-check install -r "$root/tests/system/api/requirements.txt"
  (cd "$1" && cp "$root/tests/system/api/java/pom.xml" . && MAVEN_OPTS=-XX:TieredStopAtLevel=1 mvn -B -ntp -q \
    org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DoutputDirectory=jars -Dmdep.stripVersion)
  mv "$1/jars/openapi-generator-cli.jar" "$1"
  # Under sudo, the PATH may lack the JDK.
  ln -s "$(command -v "${JAVA_HOME:+$JAVA_HOME/bin/}java")" "$(command -v "${JAVA_HOME:+$JAVA_HOME/bin/}javac")" "$1/bin"
}

# The scripts that check packages only read this folder, so one build serves them all.
make_packages() { # FOLDER KIND...
  # A space in the folder for temporary files is no reason to fail.
  mkdir -p "$1" "$work/temporary files"
  TMPDIR="$work/temporary files" ZITI_PEKKO_PACKAGE_FOLDER=$1 nice -n 5 ./ziti-pekko package "${@:2}" 2>&1 | tee -a "$1/build.txt"
}

# Sets 'package' to the unpacked archive. Any user can run it there, and its path has a space.
unpack() { # FOLDER-OF-PACKAGES
  chmod o+x "$work"
  mkdir -m 755 "$work/other place"
  tar -C "$work/other place" -xzf "$1"/ziti-pekko-[0-9]*-linux-*.tar.gz
  # shellcheck disable=SC2034 # The callers use it.
  package=$(echo "$work/other place"/*)
}

quickstart() { # LOG
  ./ziti-pekko quickstart --once --port-base 0 2>&1 | tee "$1" && grep -q 'SHA-256 equal' "$1"
}

self_signed() { # NAME HOST: writes NAME.pem and NAME.key
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj "/CN=$2" -addext "subjectAltName=DNS:$2" \
    -addext basicConstraints=CA:FALSE -out "$1.pem" -keyout "$1.key" 2>"$1.err"
}

# Pebble validates at port 443, as a public CA does. Its own certificate is pebble.pem.
pebble_config() { # LIFETIME-IN-SECONDS
  jq -n --argjson lifetime "$1" '{pebble: {listenAddress: ":14000", managementListenAddress: ":15000", certificate: "pebble.pem",
    privateKey: "pebble.key", tlsPort: 443, keyAlgorithm: "ecdsa", retryAfter: {authz: 1, order: 1}, profiles: {default: {validityPeriod: $lifetime}}}}'
}

start_network() { # NAME PORT-BASE
  ZITI_PEKKO_LOG=TRACE ZITI_PEKKO_JAVA_OPTS=-XX:TieredStopAtLevel=1 "$program" quickstart --home "$work/$1" --port-base "$2" -p ci-admin >"$work/$1.out" 2>"$work/$1.log" &
  pid[$1]=$!
  networks+=("$1")
  patience=240 await "network $1 is ready" grep '^ready in' "$work/$1.out"
}

# Starts an independent peer in the background. Each has its own network, because the router's probe counts changes of the model.
start_probe() { # probe|rprobe OPTION...
  local name=$1 folder=$peers/probe from=$peers port=22280 login
  shift
  login=(--ctrl "https://localhost:$port" --admin admin --admin-password ci-admin)
  if [ "$name" = rprobe ]; then
    folder=$peers/router_probe from=$peers/router_probe port=23280
    login=(--api "https://localhost:$port" --user admin --password ci-admin)
  fi
  start_network "$name" "$port"
  [ -d "$folder" ] || { without "the independent peer: $folder is not there"; return 0; }
  python3 -m venv "$work/$name.python"
  "$work/$name.python/bin/pip" -q --disable-pip-version-check install -r "$folder/requirements.txt"
  (cd "$from" && exec timeout 1500 "$work/$name.python/bin/python" -m "$name" all "$@" "${login[@]}") >"$work/$name.jsonl" 2>"$work/$name.err" &
  probes[$name]=$!
}

# Waits for the peers. All their checks must hold, their input must have stopped no network, and no log of a network may have a secret.
judge_probes() {
  local name
  for name in "${!probes[@]}"; do
    # The judge tells why a probe has failed.
    wait "${probes[$name]}" || true
    python3 tests/system/probe/judge-probe.py "$name" "$work/$name.jsonl" tests/system/probe/left-out-checks.txt || { tail -n 20 "$work/$name.err"; return 1; }
  done
  for name in "${networks[@]}"; do
    stop "$name"
    python3 tests/system/support/find-secrets.py --store "$work/$name/controller" --keys "$work/$name" --secret ci-admin "$work/$name.log"
  done
}
