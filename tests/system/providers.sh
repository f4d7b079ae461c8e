#!/usr/bin/env bash
# People log in at two real providers that keep their defaults: tests/system/providers.sh FOLDER-OF-PROVIDER ROOT-OF-GLEWLWYD. Needs namespaces.
# The first is an installed copy of tests/system/support/provider. The second has Debian's packages of Glewlwyd, unpacked.
set -euo pipefail
provider=$(readlink -f "${1:?expected: the folder of the provider}")
glewlwyd=$(readlink -f "${2:?expected: the root of Glewlwyd}")
[ $# = 3 ] || exec unshare --map-root-user --net --mount "${BASH_SOURCE[0]}" "$provider" "$glewlwyd" inside
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. tests/system/support/steps.sh
PATH=$PATH:/usr/sbin ip link set lo up
mount -t tmpfs none /run
unset {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY
export HOME=$work ZITI_CONFIG_DIR=$work/login ZITI_PEKKO_NO_BUILD=1 SSL_CERT_FILE=$work/idp.pem
cd "$work"
self_signed idp localhost
serve network '^The server is running' "$program" server --home net --address localhost:1280

say "oidc-provider, which gives the address and the groups only at UserInfo"
export BROWSER=$root/tests/system/support/browser-login.py
serve provider '^listening' node "$provider/provider.js" https://localhost idp.pem idp.key
"$program" sso add company --issuer https://localhost --client-id ziti --domain example.com --admin-group engineering --bound-only </dev/null | tee add.log
grep -qx '  group:engineering' add.log
url=$(grep -o "https://localhost:1280#ca=[^']*" add.log)
"$program" up "$url" --home alice --enroll-only </dev/null | grep 'login of alice@example.com lasts'
ZITI_CONFIG_DIR=$work/admin "$program" login localhost:1280 --ca net/pki/root-ca/certs/root-ca.chain.pem --browser </dev/null
ZITI_CONFIG_DIR=$work/admin "$program" list people | grep 'alice@example.com.*engineering'

say "Glewlwyd, which wants the client secret in a header, and sends no groups"
python3 -c 'import sqlite3, sys; sqlite3.connect("glewlwyd.db").executescript(sys.stdin.read())' \
  <"$glewlwyd/usr/share/dbconfig-common/data/glewlwyd/install/sqlite3"
modules=$glewlwyd/usr/lib/glewlwyd
cat >glewlwyd.conf <<END
port=4593
external_url="https://localhost:4593"
login_url="login.html"
api_prefix="api"
log_mode="console"
log_level="INFO"
admin_scope="g_admin"
profile_scope="g_profile"
user_module_path="$modules/user"
user_middleware_module_path="$modules/user_middleware"
client_module_path="$modules/client"
user_auth_scheme_module_path="$modules/scheme"
plugin_module_path="$modules/plugin"
use_secure_connection=true
secure_connection_key_file="idp.key"
secure_connection_pem_file="idp.pem"
database={type="sqlite3"; path="glewlwyd.db"}
END
mkdir -p "$modules/user_middleware"
serve glewlwyd 'Glewlwyd started' env "LD_LIBRARY_PATH=$(echo "$glewlwyd"/usr/lib/*-linux-gnu)" stdbuf -oL "$glewlwyd/usr/bin/glewlwyd" -c glewlwyd.conf
api() { # COOKIES METHOD PATH BODY
  curl -sS --fail-with-body --cacert idp.pem -b "$1" -c "$1" -X "$2" --json "$4" "https://localhost:4593/api/$3"
}
openssl genrsa -out signing.key 2048
api admin.jar POST auth/ '{"username": "admin", "password": "password"}'
api admin.jar POST mod/plugin/ "$(jq -n --rawfile key signing.key --arg public "$(openssl rsa -in signing.key -pubout)" '{module: "oidc", name: "oidc",
  parameters: {iss: "https://localhost:4593/api/oidc", "jwt-type": "rsa", "jwt-key-size": "256", key: $key, cert: $public, "jwks-show": true,
    "auth-type-code-enabled": true, "auth-type-token-enabled": false, "auth-type-id-token-enabled": true, "auth-type-none-enabled": false,
    "auth-type-password-enabled": false, "auth-type-client-enabled": false, "auth-type-refresh-enabled": true, "pkce-allowed": true,
    "access-token-duration": 3600, "refresh-token-duration": 3600, "code-duration": 600}}')"
api admin.jar POST client/ '{"client_id": "ziti", "confidential": true, "password": "s3cret", "authorization_type": ["code"],
  "token_endpoint_auth_method": ["client_secret_basic"], "redirect_uri": ["http://localhost:20314/auth/callback"], "enabled": true}'
api admin.jar POST user/ '{"username": "bob", "password": "bob-secret", "scope": ["openid", "g_profile"], "enabled": true}'
# Its login page makes these two calls, and then returns with g_continue.
api bob.jar POST auth/ '{"username": "bob", "password": "bob-secret"}'
api bob.jar PUT auth/grant/ziti '{"scope": "openid"}'
export BROWSER=$work/browser
cat >"$BROWSER" <<END
#!/bin/sh
exec curl -fsSL --cacert '$work/idp.pem' -b '$work/bob.jar' "\$1&g_continue"
END
chmod +x "$BROWSER"
echo s3cret >secret
"$program" sso add partner --issuer https://localhost:4593/api/oidc --client-id ziti --client-secret-file secret --anyone </dev/null | tee add.log
grep -q 'shows no group' add.log
"$program" up "$url" --signer partner --home bob --enroll-only </dev/null | grep 'login of .* lasts'
say "people log in at both providers"
