#!/usr/bin/env bash
# Builds and installs the libraries for applications, which checks Maven Central's rules. Then checks that this check can fail.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
. tests/system/support/steps.sh
version=$(sed -n 's:^ *<revision>\(.*\)</revision>$:\1:p' pom.xml | head -n 1)

ZITI_PEKKO_URL=https://example.net/ziti-pekko ZITI_PEKKO_PACKAGE_FOLDER=$work ./ziti-pekko package maven
sdk=$work/maven/io/zitipekko/ziti-pekko-sdk/$version/ziti-pekko-sdk-$version
rm -r "$sdk-javadoc.jar" "$work/maven/io/zitipekko/ziti-pekko-transport"
sed -i '/<url>/d' "$sdk.pom"
if "${JAVA_HOME:+$JAVA_HOME/bin/}java" packaging/maven/CentralRules.java "$work/maven" --signed 2>"$work/faults"; then exit 1; fi
for fault in 'javadoc.jar is missing' 'lacks url' 'pom.sha1 is missing or wrong' 'not published' 'has no signature'; do grep -qF "$fault" "$work/faults"; done
echo "the libraries meet the rules of Maven Central"
