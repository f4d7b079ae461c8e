#!/usr/bin/env bash
# Fails if a jar of an unpacked package uses a module of the JDK that the package's runtime lacks: tests/system/packages/runtime-modules.sh FOLDER
set -euo pipefail
tree=$1
# Libraries that name a module only for features that we do not use: JavaBeans, AWT windows, compiling at run time.
unused='^(config|jackson-databind|jna|micrometer-core|snakeyaml)-[0-9.]*jar java\.desktop$|^agrona-[0-9.]*jar java\.compiler$'

feature=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$tree/runtime/release")
present=$("$tree/runtime/bin/java" --list-modules | sed 's/@.*//')
# On the class path, as the launcher has them. As arguments, jdeps would take some jars for modules.
needed=$("${JAVA_HOME:+$JAVA_HOME/bin/}jdeps" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC --multi-release "$feature" --ignore-missing-deps -summary \
  -cp "$tree/lib/*:$tree/lib/server/*" -include '.*' | sed -nE 's/^(\S+) +-> +((java|jdk)\.\S+)$/\1 \2/p')
grep -q '^ziti-pekko-.* java\.base$' <<<"$needed" || { echo "jdeps found none of our jars in $tree/lib" >&2; exit 1; }

code=0
while read -r jar module; do
  if ! grep -qxF "$module" <<<"$present" && ! [[ "$jar $module" =~ $unused ]]; then
    echo "$jar uses the module $module, which the runtime lacks: add it in packaging/tree.sh" >&2
    code=1
  fi
done <<<"$needed"
exit $code
