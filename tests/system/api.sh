#!/usr/bin/env bash
# Starts a server, validates its OpenAPI documents, runs the examples of the guide to automation as they are printed, calls the server with a generated
# Java client, and lets Schemathesis compare the server with the documents. SEED chooses its requests.
# --long lets it try much more, and replaces the native Java client with the guide's, which takes longer to compile.
# The server dials addresses that requests name, so all this runs in a network namespace without a way out. Needs root or user namespaces.
# usage: tests/system/api.sh TOOLS [--long]     with the folder that 'install_api_tools' of support/steps.sh has filled
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

if [ "${1:-}" != inside ]; then
  [ -f "${1:-}/openapi-generator-cli.jar" ] || { echo "usage: tests/system/api.sh TOOLS [--long] (see design/api-descriptions.md)" >&2; exit 2; }
  # A build may need the network.
  "${ZITI_PEKKO_PROGRAM:-./ziti-pekko}" --version
  unshare=(unshare --net)
  [ "$(id -u)" = 0 ] || unshare+=(--map-current-user --keep-caps)
  PATH=$PATH:/usr/sbin:/sbin exec "${unshare[@]}" sh -ec 'ip link set lo up; exec "$@"' - tests/system/api.sh inside "$@"
fi

. tests/system/support/steps.sh
tools=$2 long=${3:-} page=$root/docs/guides/automation.md
unset {http,https,all,no}_proxy {HTTPS,HTTP,ALL,NO}_PROXY
export PATH=${program%/*}:$tools/bin:$PATH ZITI_CONFIG_DIR=$work/login ZITI_PEKKO_NO_BUILD=1 PIP_DISABLE_PIP_VERSION_CHECK=1 PIP_QUIET=1
# The short run is over before the second compiler pays.
[ -n "$long" ] || export ZITI_PEKKO_JAVA_OPTS=-XX:TieredStopAtLevel=1
cd "$work"

jvm=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC)
openapi-generator-cli() { java "${jvm[@]}" -jar "$tools/openapi-generator-cli.jar" "$@" --global-property apiDocs=false,modelDocs=false,apiTests=false,modelTests=false; }

start server ziti-pekko server --home "$work/server" --address localhost
patience=240 await "the server is ready" grep 'The server is running' server.log

say "the guide to automation"
# Each Python or Java block is the file that its first line names.
awk '/^## Webhooks/ {exit} /^```/ {block = /^```(python|java)$/; file = ""; next} block {if (!file) file = $2; print > file}' "$page"
while IFS= read -r line; do
  printf '$ %s\n' "$line"
  case $line in
    *'# keeps running')
      start events eval "exec $line"
      await "the subscription" grep 'subscription: success' events.log ;;
    *'# fails')
      ! eval "$line" >output </dev/null || fail "this command should have failed"
      grep -q UNAUTHORIZED output || fail "it failed for another reason" ;;
    openapi-python-client*)
      eval "$line" >output 2>&1 </dev/null || fail "this command has failed: $(head -c 2000 output)"
      ! grep WARNING output | grep -vE '/qr-code|/cas/\{id\}/(jwt|verify)' || fail "the generator has left something out" ;;
    openapi-generator-cli*)
      [ -n "$long" ] || line+=' --library native'
      eval "$line" >output 2>&1 </dev/null || fail "this command has failed: $(tail -c 2000 output)"
      ! grep -F '] ERROR ' output || fail "the generator has left something out" ;;
    *)
      eval "$line" >output </dev/null || fail "this command has failed: $(head -c 2000 output)"
      [[ $line != *'# prints '* ]] || grep -qxF "${line##*# prints }" output || fail "it printed: $(head -c 2000 output)" ;;
  esac
done < <(awk '/^## Webhooks/ {exit} /^```/ {block = $0 == "```sh"; next} block && NF' "$page")
await "the grant's event" grep '"grant".*rollback' events.log
stop events

say "the generated Java client"
if [ -n "$long" ]; then programs=(Services.java "$root/tests/system/api/java/DefaultClient.java"); else programs=("$root/tests/system/api/java/NativeClient.java"); fi
mapfile -t generated < <(find ziti-java/src/main -name '*.java')
javac "${jvm[@]/#/-J}" -nowarn -g:none -d classes -cp "$tools/jars/*" "${generated[@]}" "${programs[@]}" "$root/tests/system/api/java/Calls.java"
for each in "${programs[@]}"; do java "${jvm[@]}" -cp "classes:$tools/jars/*" "$(basename "$each" .java)" || fail "${each##*/} has failed"; done

# The guide has set URL and the administrator's TOKEN. The client API gets a caller with services, and with a session that is bound to its certificate.
call() { curl -fsS --cacert ca.pem --cert deploy.pem -H "Authorization: Bearer $TOKEN" "$URL/edge/$1" "${@:2}"; }
call management/v1/network/apply -o /dev/null -d '{"file": {"expose": {"wiki": {"on": "router1", "to": 1, "allow": "deploy"},
  "vault": {"on": "router1", "to": 2, "requesters": "deploy"}}}}'
CALLER=$(call 'client/v1/authenticate?method=cert' -d '{"sdkInfo": {"type": "test"}}' | jq -r .data.token)
export CALLER
# An unknown method gets 501, as RFC 9110 asks.
printf '[phases.coverage]\nunexpected-methods = ["GET", "POST", "PUT", "PATCH", "DELETE"]\n' >schemathesis.toml

fuzz() { # BASE-PATH
  local name=${1//\//-} options=(--phases fuzzing --max-examples 2)
  [ -z "$long" ] || options=(--phases 'coverage,fuzzing' --max-examples "${EXAMPLES:-50}")
  curl -fsS --cacert ca.pem "$URL$1/openapi.json" >"api$name.json"
  openapi-spec-validator "api$name.json"
  # The documents allow further fields, for the sake of later releases. Here such a field is one that lacks its description.
  jq 'walk(if type == "object" and .type == "object" and (has("properties") or (has("additionalProperties") | not))
    then .additionalProperties = false else . end)' "api$name.json" >"closed$name.json"
  API=$URL$1 SCHEMATHESIS_HOOKS=$root/tests/system/api/api_hooks.py schemathesis --no-color run "closed$name.json" --url "$URL$1" --tls-verify ca.pem \
    --seed "${SEED:-1}" --generation-database none --mode all "${options[@]}" --continue-on-failure --suppress-health-check all --warnings off \
    --checks not_a_server_error,status_code_conformance,content_type_conformance,response_schema_conformance \
    --request-cert deploy.pem --request-timeout 60 --exclude-operation-id logOut --exclude-operation-id createWebhook
}

say "Schemathesis, with seed ${SEED:-1}"
beside management fuzz /edge/management/v1
fuzz /edge/client/v1
fuzz /fabric/v1
collect management

# Refusals alone would prove little.
reached=$(awk '/^2/ {print $2, $3}' responses | sort -u | wc -l)
echo "$(wc -l <responses) requests; $reached operations have succeeded"
[ "$reached" -ge 120 ] || fail "too few operations have succeeded"
call management/v1/summary -o /dev/null || fail "the administrator's token has stopped working"
TOKEN=$CALLER call client/v1/current-identity -o /dev/null || fail "the client's token has stopped working"
! grep -A 12 ' ERROR .*request .* failed' server.log || fail "a request has failed in the server"
stop server
say "the guide works, and the server keeps to its documents"
