#!/usr/bin/env bash
# The SDK beside an application's own libraries, as Maven resolves them, and in a Tomcat that redeploys: tests/system/libraries.sh
# It uses the artifacts that './ziti-pekko package sdk' has installed, PORT_BASE and the next 3 ports, and ZITI_PEKKO_PROGRAM if it is set.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. tests/system/support/steps.sh
port=${PORT_BASE:-27380} sources=$root/tests/system/libraries bin=${JAVA_HOME:+$JAVA_HOME/bin/}
export ZITI_CONFIG_DIR=$work/login ZITI_PEKKO_JAVA_OPTS=-XX:TieredStopAtLevel=1 MAVEN_OPTS=-XX:TieredStopAtLevel=1
sdk=io.zitipekko:ziti-pekko-sdk:$(sed -n 's:^ *<revision>\(.*\)</revision>$:\1:p' pom.xml | head -n 1)
cd "$work"

oldest() { sed -n "s/^| $1 | \([0-9.]*\) |.*/\1/p" "$root/docs/guides/java-sdk.md"; } # LIBRARY
resolve() { # GROUP:ARTIFACT:VERSION...: prints the class path
  printf '%s\n' "$@" | sed -E 's#(.*):(.*):(.*)#<dependency><groupId>\1</groupId><artifactId>\2</artifactId><version>\3</version></dependency>#' \
    | { echo '<project><modelVersion>4.0.0</modelVersion><groupId>a</groupId><artifactId>a</artifactId><version>1</version><dependencies>'; cat
      echo '</dependencies></project>'; } >pom.xml
  mvn -B -ntp -q org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath -Dmdep.outputFile=path >&2
  cat path
}
read -ra guides_options < <(sed -n 's/^java \(--enable-native-access.*\) -jar app.jar$/\1/p' "$root/docs/guides/java-sdk.md")
runs=0
run() { # GROUP:ARTIFACT:VERSION...: each run has an identity and a service of its own, whose connections must be verified
  local name=app$((++runs)) path
  path=$(resolve "$@" | tr : '\n' | grep -v "${lacking:-^$}" | paste -sd:)
  "$program" invite $name -o $name.jwt >/dev/null 2>&1
  "$program" expose $name --on $name --allow $name --verified >/dev/null 2>&1
  timeout 120 "${bin}java" -XX:TieredStopAtLevel=1 "${guides_options[@]}" -cp "$path:classes" Application $name.jwt $name >run.log 2>&1 || true
}
works() { run "$@"; grep -x 'it works' run.log || fail "it does not work with $*: $(grep -m 3 -E 'Error|Exception' run.log)"; }
is_named() { run "${@:2}"; grep -m 1 -F "$1" run.log || fail "the failure does not say '$1': $(head -n 5 run.log)"; } # TEXT ARTIFACT...

serve server '^The server is running' "$program" server --home net --address "localhost:$port" --router-port $((port + 1))
tomcat=$(resolve org.apache.tomcat.embed:tomcat-embed-core:11.0.14)
plain=$(resolve "$sdk")
asm=$(resolve org.ow2.asm:asm:9.9.1)
"${bin}javac" -d classes -cp "$plain:$tomcat:$asm" "$sources"/*.java

say "ten redeployments"
"$program" invite shop -o shop.jwt >/dev/null 2>&1
"$program" enroll shop.jwt >/dev/null
"$program" expose database --on router1 --to "$port" --allow shop >/dev/null 2>&1
mkdir -p shop/WEB-INF/{lib,classes}
tr : '\n' <<<"$plain" | xargs -d '\n' cp -t shop/WEB-INF/lib
mv classes/Shop.class shop/WEB-INF/classes
echo '<web-app metadata-complete="true"><absolute-ordering/><listener><listener-class>Shop</listener-class></listener></web-app>' >shop/WEB-INF/web.xml
# The options are those of Tomcat's own scripts.
beside tomcat "${bin}java" -XX:TieredStopAtLevel=1 -XX:SoftRefLRUPolicyMSPerMB=0 -Dziti.id=shop.json -cp "$tomcat:classes" \
  --add-opens={java.base/java.{lang,io,util,util.concurrent},java.rmi/sun.rmi.transport}=ALL-UNNAMED Redeployments "$work/shop"

say "no warning of the JVM with the guide's options"
works "$sdk"
! grep '^WARNING' run.log || fail "the JVM has printed these warnings"

say "the oldest versions, before and after the SDK"
old=(
  "org.bouncycastle:bcprov-jdk15on:$(oldest 'Bouncy Castle')"
  "org.conscrypt:conscrypt-openjdk-uber:$(oldest Conscrypt)"
  com.fasterxml.jackson.core:jackson-{core,annotations,databind}:"$(oldest Jackson)"
  "net.java.dev.jna:jna:$(oldest JNA)"
  "org.jetbrains.kotlin:kotlin-stdlib:$(oldest Kotlin)"
  "com.nimbusds:nimbus-jose-jwt:$(oldest 'Nimbus JOSE')"
  com.squareup.okio:okio{,-jvm}:"$(oldest Okio)"
  "com.squareup.okhttp3:okhttp:$(oldest OkHttp)"
  io.opentelemetry:opentelemetry-{api,context}:"$(oldest OpenTelemetry)"
  org.apache.pekko:pekko-{actor,actor-typed,stream,slf4j,protobuf-v3}_2.13:"$(oldest Pekko)"
  "org.slf4j:slf4j-api:$(oldest SLF4J)"
)
works "${old[@]}" "$sdk"
"${bin}java" -cp "$asm:classes" Linkage "$plain" "$(<path)"
works "$sdk" "${old[@]}"

say "OkHttp 4 with its own Okio, and Spring Cloud"
works com.squareup.okhttp3:okhttp:4.12.0 "$sdk"
for version in 4.3.0 5.1.0; do works "org.springframework.cloud:spring-cloud-starter:$version" "$sdk"; done

say "a conflict is named"
is_named "Okio 1.17.2 (okio-1.17.2.jar), and the SDK needs $(oldest Okio)" com.squareup.okio:okio:1.17.2 "$sdk"
is_named "Jackson 2.9.10 (jackson-databind-2.9.10.jar)" com.fasterxml.jackson.core:jackson-databind:2.9.10 "$sdk"
is_named "Conscrypt 2.5.2 (conscrypt-openjdk-uber-2.5.2.jar), and the SDK needs $(oldest Conscrypt)" org.conscrypt:conscrypt-openjdk-uber:2.5.2 "$sdk"
lacking=pekko-actor-typed is_named "do not fit together (java.lang.NoClassDefFoundError: org/apache/pekko/actor/typed" "$sdk"

collect tomcat
say "the SDK fits into applications"
