# shellcheck shell=bash
# Keycloak with the realm of keycloak-realm.json, whose users have the password NAME-secret. Include it after steps.sh.

# Sets KEYCLOAK_HOME, unless it is set. Needs the package registry, so call it outside a network namespace.
fetch_keycloak() { # FOLDER
  local version=26.4.7
  [ -z "${KEYCLOAK_HOME:-}" ] || return 0
  export KEYCLOAK_HOME=$1/keycloak-$version
  # Maven unpacks nothing if it finds the marker of an earlier run.
  [ -d "$KEYCLOAK_HOME" ] || mvn -B -ntp -q -N dependency:unpack "-Dartifact=org.keycloak:keycloak-quarkus-dist:$version:zip" \
    -DoutputDirectory="$1" -Dmdep.overWriteReleases=true
}

# The issuer is then https://HOST:PORT/realms/company. The administrator is admin, with the password admin-secret.
start_keycloak() { # HOST PORT CERTIFICATE KEY [COMMAND-PREFIX...]
  mkdir -p "$KEYCLOAK_HOME/data/import"
  cp "${root:?}/tests/system/support/keycloak-realm.json" "$KEYCLOAK_HOME/data/import/company-realm.json"
  serve keycloak 'Listening on: ' "${@:5}" env JAVA_OPTS_KC_HEAP='-Xmx768m -XX:TieredStopAtLevel=1' \
    KC_BOOTSTRAP_ADMIN_USERNAME=admin KC_BOOTSTRAP_ADMIN_PASSWORD=admin-secret \
    bash "$KEYCLOAK_HOME/bin/kc.sh" start-dev --import-realm --db=dev-mem --hostname="https://$1:$2" --https-port="$2" \
    --https-certificate-file="$3" --https-certificate-key-file="$4"
}
