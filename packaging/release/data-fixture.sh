#!/usr/bin/env bash
# Saves a data directory that a release has written, for the test that every later release opens it (ReleasedDataFoldersTest).
#
#   packaging/release/data-fixture.sh [LAUNCHER]      default: the build of this checkout
#
# The folder has every entity type that ReleasedDataFoldersTest does not excuse, a snapshot, log entries after it, a host, an open circuit and a history.
# Its passwords, its tokens and the key of its web app belong to a network that is deleted when this script exits.
# That test also demands a line "# Stores:" for each type that no release has yet. Uses PORT_BASE and the next 7 ports.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
ziti=$(readlink -f "${1:-$root/ziti-pekko}")
base=${PORT_BASE:-25380} patience=${PATIENCE:-90}
# This first command builds the checkout if needed. The later ones must not replace the jars of running nodes.
version=$("$ziti" --version | grep -oE '[0-9]+\.[0-9]+\.[0-9]+' | head -n 1)
fixture=$root/cluster-config/node/src/test/resources/data-folders/$version.zip
# The controller writes a snapshot after this many changes.
snapshot_after=64

work=$(mktemp -d "${TMPDIR:-/tmp}/ziti-pekko-fixture.XXXXXX")
declare -A pid=()
finish() {
  local code=$?
  kill "${pid[@]}" 2>/dev/null || true
  wait
  if [ $code = 0 ]; then rm -rf "$work"; else echo "no fixture was created; config files and logs are in $work" >&2; fi
  exit $code
}
trap finish EXIT
cd "$work"
export ZITI_PEKKO_NO_BUILD=1 ZITI_CONFIG_DIR=$work/login
export ZITI_PEKKO_JAVA_OPTS="-XX:TieredStopAtLevel=1 -Dziti.model-log.snapshot-after=$snapshot_after"

await() { # WHAT COMMAND...
  local deadline=$((SECONDS + patience))
  until "${@:2}" >attempt.out 2>&1; do
    [ $SECONDS -lt $deadline ] || { echo "not within $patience s: $1: $(tail -n 3 attempt.out)" >&2; exit 1; }
    sleep 0.3
  done
}
start() { # NAME COMMAND...
  "${@:2}" >"$1.log" 2>&1 </dev/null &
  pid[$1]=$!
}
call() { # TOKEN METHOD PATH [BODY]
  local answer
  answer=$(curl -sS --fail-with-body --cacert pki/root-ca/certs/root-ca.chain.pem -H "zt-session: $1" -X "$2" \
    "https://localhost:$base/$3" ${4:+-d "$4"}) || { echo "$2 $3: $answer" >&2; return 1; }
  printf '%s\n' "$answer"
}
manage() { call "$admin" "$1" "edge/management/v1/$2" "${3:-}"; }
create() { manage POST "$1" "$2" | jq -er .data.id; }
add() { create "$@" >/dev/null; }
log_in() { call none POST "edge/$1/v1/authenticate?method=password" "{\"username\":\"$2\",\"password\":\"$3\"}" | jq -er .data.token; }
as_text() { jq -Rs . "$1"; }

"$ziti" pki create root --pki-root pki --trust-domain fixture >/dev/null
"$ziti" pki create intermediate --pki-root pki --trust-domain fixture >/dev/null
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=public -days 1 -keyout public.key -out public.pem \
  -addext 'subjectAltName=DNS:net.example.net,DNS:*.net.example.net' -addext basicConstraints=CA:FALSE 2>/dev/null
for n in 1 2; do
  "$ziti" pki create node --pki-root pki --name ctrl$n --dns localhost --spiffe-id spiffe://fixture/controller/ctrl$n >/dev/null
  "$ziti" create config controller --name ctrl$n --address localhost:$((base + 2 * n - 2)) \
    --cluster-address 127.0.0.1:$((base + 2 * n - 1)) -o ctrl$n.yml >/dev/null
  printf '\nhistory:\n  enabled: true\n' >>ctrl$n.yml
  [ $n = 2 ] || echo "public: {address: 'net.example.net:$((base + 7))', cert: public.pem, key: public.key}" >>ctrl$n.yml
  start ctrl$n "$ziti" controller run ctrl$n.yml
done
for n in 1 2; do await "ctrl$n starts" grep -E 'waits|waiting' ctrl$n.log; done
"$ziti" agent cluster init admin the-admin-password 'Default Admin' --pid "${pid[ctrl1]}" >/dev/null
await "the administrator logs in" log_in management admin the-admin-password
admin=$(log_in management admin the-admin-password)
"$ziti" agent cluster add tls:localhost:$((base + 2)) --pid "${pid[ctrl1]}" >/dev/null
# Stores: history-losses
"$ziti" agent cluster remove ctrl2 --pid "${pid[ctrl1]}" >/dev/null

for name in partner provider; do
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$name" -days 1 -keyout $name.key -out $name.pem 2>/dev/null
done
add cas '{"name":"partner","certPem":'"$(as_text partner.pem)"',"isAuthEnabled":true,"isAutoCaEnrollmentEnabled":true,
  "isOttCaEnrollmentEnabled":true,"identityRoles":["guests"],"externalIdClaim":{"location":"COMMON_NAME","matcher":"ALL",
  "matcherCriteria":"","parser":"NONE","parserCriteria":"","index":0}}'
signer=$(create external-jwt-signers '{"name":"provider","enabled":true,"issuer":"https://idp.example.net","audience":"ziti","kid":"one",
  "certPem":'"$(as_text provider.pem)"',"claimsProperty":"email","useExternalId":true,"scopes":["email"],"clientId":"ziti"}')
staff=$(create auth-policies '{"name":"staff","primary":{"cert":{"allowed":true,"allowExpiredCerts":false},
  "extJwt":{"allowed":true,"allowedSigners":["'"$signer"'"]},"updb":{"allowed":true,"minPasswordLength":12,"maxAttempts":5,
  "lockoutDurationMinutes":15,"requireSpecialChar":true,"requireNumberChar":false,"requireMixedCase":false}},"secondary":{"requireTotp":false}}')
type=$(create config-types '{"name":"web.v1","schema":{"type":"object","properties":{"port":{"type":"integer"}}}}')
config=$(create configs '{"name":"web-port","configTypeId":"'"$type"'","data":{"port":8080}}')
web=$(create services '{"name":"web","encryptionRequired":true,"roleAttributes":["sites"],"configs":["'"$config"'"],
  "terminatorStrategy":"weighted","maxIdleTimeMillis":3600000,"tags":{"owner":"Zoë"}}')
database=$(create services '{"name":"database","encryptionRequired":false}')
deleted=$(create services '{"name":"deleted","encryptionRequired":true}')
renamed=$(create services '{"name":"before-snapshot","encryptionRequired":true}')

domain=$(create posture-checks '{"name":"domain","typeId":"DOMAIN","domains":["example.net"]}')
add posture-checks '{"name":"os","typeId":"OS","operatingSystems":[{"type":"Linux","versions":[">=6.0.0"]}]}'
add posture-checks '{"name":"mac","typeId":"MAC","macAddresses":["00005e005301"]}'
add posture-checks '{"name":"mfa","typeId":"MFA","timeoutSeconds":600,"promptOnWake":true}'
add posture-checks '{"name":"process","typeId":"PROCESS","process":{"osType":"Linux","path":"/usr/bin/agent","hashes":["ab12"]}}'
add posture-checks '{"name":"processes","typeId":"PROCESS_MULTI","semantic":"AnyOf","processes":[{"osType":"Windows","path":"C:\\agent.exe"}]}'

alice=$(create identities '{"name":"alice","type":"Default","isAdmin":false,"roleAttributes":["clients"],"authPolicyId":"'"$staff"'",
  "externalId":"alice@example.net","appData":{"floor":"3"}}')
add authenticators '{"method":"updb","identityId":"'"$alice"'","username":"alice","password":"alice-password"}'
server=$(create identities '{"name":"server","type":"Default","isAdmin":false,"roleAttributes":["hosts","clients"],"enrollment":{"ott":true},
  "defaultHostingCost":7,"serviceHostingPrecedences":{"'"$web"'":"required"}}')
bob=$(create identities '{"name":"bob","type":"Default","isAdmin":false,"enrollment":{"ott":true}}')
manage POST "identities/$bob/disable" '{"durationMinutes":0}' >/dev/null
add service-policies '{"name":"dial","type":"Dial","semantic":"AnyOf","identityRoles":["#clients"],"serviceRoles":["#sites"]}'
add service-policies '{"name":"bind","type":"Bind","semantic":"AllOf","identityRoles":["#hosts"],"serviceRoles":["@'"$web"'"]}'
add service-policies '{"name":"checked","type":"Dial","semantic":"AnyOf","identityRoles":["@'"$alice"'"],"serviceRoles":["@'"$database"'"],
  "postureCheckRoles":["@'"$domain"'"]}'
add edge-router-policies '{"name":"all","semantic":"AnyOf","identityRoles":["#all"],"edgeRouterRoles":["#public"]}'
add service-edge-router-policies '{"name":"all","semantic":"AnyOf","serviceRoles":["#all"],"edgeRouterRoles":["#all"]}'
call "$admin" POST fabric/v1/fleets \
  '{"name":"west","limit":5,"roleAttributes":["west"],"expiresAt":"'"$(jq -nr 'now + 86400 | todate')"'"}' >/dev/null
"$ziti" login "localhost:$base" -u admin -p the-admin-password --ca pki/root-ca/certs/root-ca.chain.pem >/dev/null
"$ziti" invite runners --uses 5 >/dev/null 2>&1
add revocations '{"type":"JTI","id":"3f0c2a52-6f0e-4a5b-9d1e-0c6f5b7a8e91"}'

router=$(create edge-routers '{"name":"r1","roleAttributes":["public"],"cost":10,"isTunnelerEnabled":true}')
manage GET "edge-routers/$router" | jq -er .data.enrollmentJwt >r1.jwt
"$ziti" create config router r1 --address localhost:$((base + 4)) --controller "localhost:$base" -o r1.yml >/dev/null
"$ziti" router enroll r1.yml --jwt r1.jwt >r1.enroll 2>&1
start r1 "$ziti" router run r1.yml
add terminators '{"service":"'"$database"'","router":"'"$router"'","binding":"transport","address":"tcp:127.0.0.1:5432","cost":3}'
manage GET "identities/$server" | jq -er .data.enrollment.ott.jwt >server.jwt
"$ziti" enroll server.jwt >server.enroll 2>&1

# The types since 0.3.0. The web server stands in for an identity provider, too.
start listener python3 -m http.server --bind 127.0.0.1 $((base + 5))
issuer=http://localhost:$((base + 5))
mkdir .well-known
jq -n --arg at "$issuer" '{issuer: $at, jwks_uri: "\($at)/keys", authorization_endpoint: "\($at)/auth", token_endpoint: "\($at)/token"}' \
  >.well-known/openid-configuration
await "the provider answers" curl -sSf "$issuer/.well-known/openid-configuration"
# Stores: sso-providers scim-tokens groups
company=$(create sso-providers '{"name":"company","issuer":"'"$issuer"'","clientId":"ziti","boundOnly":false,"allowsApps":true,"domains":["example.net"]}')
manage PUT "sso-providers/$company/scim" '{}' >scim.json
curl -sS --fail -o /dev/null --cacert public.pem --connect-to ::127.0.0.1 "$(jq -er .data.url scim.json)/Groups" \
  -H "Authorization: Bearer $(jq -er .data.token scim.json)" -H 'Content-Type: application/scim+json' \
  -d '{"schemas":["urn:ietf:params:scim:schemas:core:2.0:Group"],"displayName":"oncall"}'
# Stores: revoked-accounts
curl -sS --fail -o /dev/null --cacert public.pem --connect-to ::127.0.0.1 "$(jq -er .data.url scim.json)/Users" \
  -H "Authorization: Bearer $(jq -er .data.token scim.json)" -H 'Content-Type: application/scim+json' \
  -d '{"schemas":["urn:ietf:params:scim:schemas:core:2.0:User"],"userName":"erin@example.net","externalId":"erin"}'
# The receipt fails while a router is offline.
r1_is_online() { manage GET "edge-routers/$router" | jq -e .data.isOnline; }
await "r1 is online" r1_is_online
"$ziti" revoke person:erin@example.net >/dev/null
"$ziti" delete person erin@example.net >/dev/null
# Stores: people devices own-ends
"$ziti" invite --person carol --group engineering 2>&1 | grep -oE 'ey[[:alnum:]_.-]{100,}' | head -n 1 >carol.jwt
"$ziti" up carol.jwt --home "$work/carol" --enroll-only >carol.enroll 2>&1
# Stores: ssh-keys
add "people/$(manage GET 'named-people?name=carol' | jq -er '.data[0].id')/ssh-keys" \
  '{"key":"ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA carol@phone"}'
# Stores: web-keys web-secrets
echo 'Bearer fixture' | "$ziti" expose wiki --on server --to 8080 --web --web-header Authorization=- --verified=false >/dev/null
await "the web app has its key" curl -sSf --cacert public.pem --connect-to ::127.0.0.1 "https://wiki.net.example.net:$((base + 7))/.ziti/jwks.json"
# Stores: ssh-hosts
jq -r '.id.cert, .id.key | ltrimstr("pem:")' server.json >server.pem
as_server() { # PATH CURL_OPTION...
  curl -sS --fail --cacert pki/root-ca/certs/root-ca.chain.pem --cert server.pem "https://localhost:$base/edge/client/v1/$1" "${@:2}"
}
as_server ssh/host -o /dev/null -H "zt-session: $(as_server 'authenticate?method=cert' -d '{}' | jq -er .data.token)" \
  -d '{"users":["deploy"],"key":"ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHIo/SpnkznGvRK/8EyE5BcM00BOJTbg5m1ctdWayTGy"}'
# Stores: ssh-commands
as_server ssh/commands -o /dev/null -H "zt-session: $(as_server 'authenticate?method=cert' -d '{}' | jq -er .data.token)" -d '{"identityIds":[]}'
# Stores: logouts
"$ziti" invite logged-out >/dev/null 2>&1
"$ziti" revoke --logins logged-out >/dev/null
# Stores: former-names
"$ziti" invite --person dave >/dev/null 2>&1
"$ziti" delete person dave >/dev/null
# Stores: grants
"$ziti" grant person:carol database --for 90d --reason "data fixture" >/dev/null
# Stores: request-policies access-requests
add request-policies '{"name":"database","serviceRoles":["@'"$database"'"],"requesterRoles":["#group:engineering"],
  "approverRoles":["@'"$alice"'"],"maxDuration":"4h"}'
request=$("$ziti" request database --for 2h --reason 'incident 412' -i carol/identities/*.json -j | jq -er .data.id)
"$ziti" deny "$request" --comment 'not now' >/dev/null
# Stores: retired-keys
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=stolen -days 1 -keyout stolen.key -out stolen.pem 2>/dev/null
"$ziti" pki retire stolen.pem >/dev/null
# Stores: direct-modes
"$ziti" direct on >/dev/null
# Stores: trusted-routers
"$ziti" trusted-routers --add r1 >/dev/null
# Stores: accounts
"$ziti" sso add team --built-in --admin contractor >/dev/null
# Stores: companies
manage PUT company '{"name":"Example Ltd"}' >/dev/null
# Stores: history-periods
manage PUT history/period '{"days":90}' >/dev/null
# Stores: webhooks outages
manage POST webhooks '{"name":"alerts","format":"slack","url":"https://hooks.invalid/fixture","events":["outage"]}' >/dev/null
"$ziti" invite absent 2>&1 | grep -oE 'ey[[:alnum:]_.-]{100,}' | head -n 1 >absent.jwt
"$ziti" up absent.jwt --home "$work/absent" --enroll-only >absent.enroll 2>&1
"$ziti" expose unhosted --on absent --to 9 >/dev/null
patience=240 await "an outage is announced" grep "an outage: 'absent'" ctrl1.log
# Stores: key-replacements
"$ziti" pki replace assertion-keys >/dev/null
# Stores: retired-routers router-exclusions
lost=$(create edge-routers '{"name":"r2"}')
manage GET "edge-routers/$lost" | jq -er .data.enrollmentJwt >r2.jwt
"$ziti" create config router r2 --dial-only --controller "localhost:$base" -o r2.yml >/dev/null
"$ziti" router enroll r2.yml --jwt r2.jwt >r2.enroll 2>&1
manage DELETE "edge-routers/$lost" >/dev/null
# Stores: join-rules job-identities spent-tokens
base64url() { base64 -w0 | tr '+/' '-_' | tr -d =; }
openssl genrsa -out ci.key 2048 2>/dev/null
modulus=$(openssl rsa -in ci.key -noout -modulus | cut -d= -f2 | basenc -d --base16 | base64url)
add join-rules "$(jq -n --arg n "$modulus" '{name: "deploy", issuer: "https://ci.example.net", audience: "https://net.example.net",
  claims: {sub: ["deploy"]}, jwks: ({keys: [{kty: "RSA", kid: "ci", n: $n, e: "AQAB"}]} | tojson)}')"
signed=$(printf '{"alg":"RS256","kid":"ci"}' | base64url).$(jq -ncj '{iss: "https://ci.example.net", aud: "https://net.example.net",
  sub: "deploy", jti: "one", iat: (now | floor), exp: (now + 300 | floor)}' | base64url)
openssl req -new -key provider.key -subj /CN=job -out job.csr
curl -sS --fail -o /dev/null --cacert pki/root-ca/certs/root-ca.chain.pem "https://localhost:$base/edge/client/v1/enroll/job" \
  -H "Authorization: Bearer $signed.$(printf %s "$signed" | openssl dgst -sha256 -sign ci.key | base64url)" \
  -d '{"rule":"deploy","clientCsr":'"$(as_text job.csr)"'}'

session=$(log_in client alice alice-password)
as_alice() { call "$session" POST "edge/client/v1/$1" "$2" >/dev/null; }
as_alice posture-response '{"id":"'"$domain"'","typeId":"DOMAIN","domain":"example.net"}'
as_alice sessions '{"serviceId":"'"$web"'","type":"Dial"}'
openssl req -new -key partner.key -subj /CN=alice -out alice.csr
as_alice current-api-session/certificates '{"csr":'"$(as_text alice.csr)"'}'
as_alice current-identity/mfa '{}'

start host "$ziti" host web 127.0.0.1:$((base + 5)) -i server.json
start proxy "$ziti" proxy web:$((base + 6)) -i server.json
await "web is reached through the network" curl -sSf http://127.0.0.1:$((base + 6))/r1.yml
exec 3<>/dev/tcp/127.0.0.1/$((base + 6))
one_circuit() { call "$admin" GET fabric/v1/circuits | jq -e '.data | length == 1'; }
await "one circuit is open" one_circuit

# Changes until the next snapshot has all of the above. The two after it are in the log only.
data=$(sed -n 's/^ *dataDir: *"\{0,1\}\([^"]*\)"\{0,1\}$/\1/p' ctrl1.yml)
snapshots() { find "$data" -name 'snapshot.*[0-9]' | sort; }
before=$(snapshots)
for ((n = 0; ; n++)); do
  [ "$(snapshots)" = "$before" ] || break
  [ $n -lt $((4 * snapshot_after)) ] || { echo "the controller wrote no snapshot" >&2; exit 1; }
  manage PATCH "services/$deleted" "{\"tags\":{\"change\":$n}}" >/dev/null
done
manage DELETE "services/$deleted" >/dev/null
manage PATCH "services/$renamed" '{"name":"after-snapshot"}' >/dev/null

kill "${pid[ctrl1]}"
wait "${pid[ctrl1]}" || true
unset 'pid[ctrl1]'
mkdir -p "$(dirname "$fixture")"
(cd "$data" && python3 -m zipfile -c "$fixture" ./*)
echo "${fixture#"$root"/}"
