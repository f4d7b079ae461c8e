#!/usr/bin/env bash
# Runs every command of docs/tutorial.md as it is printed there, and checks what curl gets.
# PORT_BASE=N uses N and the three ports behind it, for machines where the printed ones are taken.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
work=$(mktemp -d "${TMPDIR:-/tmp}/ziti-pekko-tutorial.XXXXXX")
started=()
finish() {
  code=$?
  [ ${#started[@]} -eq 0 ] || kill "${started[@]}" 2>/dev/null || true
  wait
  [ "$code" = 0 ] || tail -n 5 "$work"/log.*
  rm -rf "$work"
  exit "$code"
}
trap finish EXIT
export ZITI_CONFIG_DIR=$work/login PYTHONUNBUFFERED=1
ln -s "$root/ziti-pekko" "$work/ziti-pekko"
cd "$work"

# The lines of the shell blocks; a line that ends in '\' goes on in the next one.
commands() {
  awk '/^```/{block = $0 == "```sh"; next} block && NF' "$root/docs/tutorial.md" \
    | sed -e ':a' -e '/\\$/{N;s/\\\n *//;ba' -e '}' \
    | if [ -z "${PORT_BASE:-}" ]; then cat; else sed -E \
      "s/([: ])1280\\b/\\1$PORT_BASE/g; s/([: ])3022\\b/\\1$((PORT_BASE + 1))/g; s/([: ])8000\\b/\\1$((PORT_BASE + 2))/g; s/([: ])8080\\b/\\1$((PORT_BASE + 3))/g"; fi
}

# Commands that stay until they are stopped are marked so for the reader; each says when it is ready.
ready='is ready|listens at|is listening|is hosted|is offered|Serving HTTP'
count=0
answer=
while IFS= read -r line; do
  count=$((count + 1))
  printf '$ %s\n' "$line"
  case $line in
    *'# keeps running'*)
      # exec: a signal reaches the command itself, not a shell that waits for it.
      eval "exec ${line%%#*}" </dev/null >"$work/log.$count" 2>&1 &
      started+=("$!")
      for _ in $(seq 1 "${PATIENCE:-120}"); do
        ! grep -qE "$ready" "$work/log.$count" || continue 2
        kill -0 "${started[-1]}" 2>/dev/null || break
        sleep 1
      done
      echo "this command was not ready in time"
      exit 1 ;;
    curl*)
      page=${line##* }
      answer=$(eval "$line" </dev/null)
      printf '%s\n' "$answer" ;;
    *) eval "$line" </dev/null ;;
  esac
done < <(commands)
[ "$count" -gt 10 ] && [ "$answer" = 'hello from my own server' ] || { echo "curl did not get the page (after $count commands)"; exit 1; }
! curl -sf -o /dev/null "${page%/*}/pki/root-ca/keys/root-ca.key" || { echo "the web server shows the keys of the network"; exit 1; }
echo "the tutorial works"
