# shellcheck shell=bash disable=SC2154 # packaging/build.sh sets the variables.
# A Maven repository in a folder, with what is published for applications: libraries, sources, documentation, and the list of versions.
# shellcheck source=program.sh
. "$packaging/maven/program.sh"
# shellcheck source=address.sh
. "$packaging/maven/address.sh"

make_maven() {
  local repository=$out/maven address log=$work/maven.log key=${ZITI_PEKKO_SIGNING_KEY:-}
  address=$(project_address "$root")
  rm -rf "$repository"
  say "building the libraries for applications …"
  (cd "$root" && JAVA_HOME=$java_home "$(maven)" -B -ntp -Dmaven.test.skip=true -Ppublished ${address:+"-Drepository.url=$address"} \
    ${commit:+"-Drepository.commit=${commit%-dirty}"} ${key:+"-Dgpg.keyname=$key"} \
    -pl bom,sdk/pekko-http,sdk/junit,spring-boot-starter -am deploy "-DaltDeploymentRepository=folder::file://$repository") >"$log" 2>&1 \
    || { grep -E '^\[ERROR\]' "$log" | head -n 25 >&2; die "the libraries cannot be built"; }
  # Fixtures are for this project's own tests.
  find "$repository" -name '*-tests.jar*' -delete
  if [ -n "$address" ]; then
    "$java_home/bin/java" "$packaging/maven/CentralRules.java" "$repository" ${key:+--signed} || die "the libraries violate Maven Central's requirements"
  else
    say "the POMs have no project URL, which only Maven Central needs: set it with ZITI_PEKKO_URL"
  fi
  say "made ${repository#"$PWD/"}"
}

make_maven
