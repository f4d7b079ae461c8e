# shellcheck shell=bash disable=SC2154 # packaging/build.sh sets the variables.
# The files that all packages have, below $tree: launcher, libraries, Java runtime, class archives, manual, completion, docs.

make_tree() {
  say "copying libraries and creating a Java runtime …"
  mkdir -p "$tree/bin" "$tree/lib"
  filled "$packaging/launcher.sh" >"$tree/bin/$name"
  chmod 755 "$tree/bin/$name"
  cp "$packaging"/{jvm-options,caller}.sh "$tree/lib"
  make_runtime &
  local runtime=$! asm=("$distribution"/lib/asm-[0-9]*.jar)
  "$jdk/bin/java" -XX:TieredStopAtLevel=1 -cp "${asm[0]}" "$packaging/PackagedJars.java" "$platform" "$distribution/lib" "$tree/lib"
  (cd "$tree/lib" && printf '%s\n' *.jar | LC_ALL=C sort) >"$tree/lib/classpath"
  # Not the distribution's file: a commit that changes only docs or scripts causes no new build.
  "$packaging/commit.sh" >"$tree/lib/commit"
  cp -R "$root"/{LICENSE,NOTICE,{README,CHANGELOG,SECURITY,CONTRIBUTING}.md,docs} "$distribution/THIRD-PARTY.txt" "$tree"
  make_manual
  wait $runtime
  cp -R "$packaging/grafana" "$packaging/prometheus" "$tree/share"
  aged "$tree"
  make_class_archives
}

make_runtime() {
  # .ci/runtime-modules compares this list with what the jars use.
  # Nobody names the last ones in code: they bring elliptic curves, sockets' options, more character sets, and the means to look into a running node.
  "$jdk/bin/jlink" --add-modules java.base,java.instrument,java.logging,java.management,java.naming,java.net.http,java.sql,java.xml,jdk.httpserver \
    --add-modules jdk.unsupported,jdk.crypto.ec,jdk.net,jdk.management,jdk.charsets,jdk.zipfs,jdk.jfr,jdk.jcmd \
    --strip-java-debug-attributes --no-header-files --no-man-pages --output "$tree/runtime"
  # From Java 25 on each archive has the classes of the JDK and of the program.
  [ "$java_version" -ge 25 ] || "$tree/runtime/bin/java" -Xshare:dump -Xlog:disable -Xlog:all=error:stderr >/dev/null
}

make_manual() {
  "$jdk/bin/java" "-Dziti.launcher=$tree/bin/$name" -cp "$tree/lib/*" "$packaging/CommandLineManual.java" "$main" "$version" "$(date -u -d "@$epoch" +%F)" "$tree/share"
}

# These files alone differ from one build to the next.
make_class_archives() {
  say "creating the class archives for faster startup …"
  local try lib=$tree/lib classpath
  # The same class path as the launcher's.
  [ "$java_version" -ge 25 ] || [ ! -d /proc/self/fd ] || lib=/proc/self/fd/9
  classpath=$(sed "s:^:$lib/:" "$tree/lib/classpath" | paste -sd :)
  for try in 1 2; do
    # shellcheck disable=SC2094 # A folder.
    if TMPDIR=$work train "$tree/runtime/bin/java" "$java_version" "$classpath" "$tree/lib" 9<"$tree/lib"; then
      list_jars "$tree/lib" >"$tree/lib/archived-jars"
      chmod 644 "$tree"/lib/*.jsa
      touch -d "@$epoch" "$tree"/lib/{*.jsa,archived-jars} "$tree/lib"
      return
    fi
    say "try $try failed"
  done
  "$tree/bin/$name" --version >"$work/log" 2>&1 || die "the packaged program does not start: $(tail -n 1 "$work/log")"
  say "warning: these packages have no class archives, so their commands start slower. Build them again when the machine is less busy"
}
