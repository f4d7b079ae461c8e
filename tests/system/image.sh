#!/usr/bin/env bash
# Checks the container image and the Helm chart, first without a container engine: tests/system/image.sh FOLDER-OF-PACKAGES
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. tests/system/support/steps.sh
dist=$(realpath "${1:?usage: tests/system/image.sh FOLDER-OF-PACKAGES}")
version=$(sed -n 's:^ *<revision>\(.*\)</revision>$:\1:p' pom.xml | head -n 1)
read -r commit _ <<<"$(packaging/commit.sh)"
packages=$dist/ziti-pekko-$version

say "image: its layers unpacked"
mkdir "$work/image" "$work/root"
tar -C "$work/image" -xf "$packages"-linux-*.image.tar
sed 's/.*"Layers"//' "$work/image/manifest.json" | grep -o 'blobs/sha256/[0-9a-f]*' | while read -r layer; do tar -C "$work/root" -xzf "$work/image/$layer"; done
grep -q "image.revision\":\"${commit:-unknown}\"" "$work/image/$(sed 's/.*"Config":"\([^"]*\)".*/\1/' "$work/image/manifest.json")"
if command -v dpkg-query >/dev/null; then
  for package in libc6 gzip sed tar nftables iproute2; do
    [ -s "$work/root/usr/share/doc/$package/copyright" ]
    grep -q '^Version: ' "$work/root/var/lib/dpkg/status.d/$package"
  done
else
  without "the check of the image's licenses: dpkg-query is missing"
fi
size=$(du -sm --apparent-size --exclude='*.jsa' "$work/root" | cut -f 1)
[ "$size" -le 240 ] || fail "the image has jumped to $size MiB beside the class archives. If that is meant, as for a new library, raise this bound"
# As the image's user, with its variables. Leaves no mount behind. No process runs long enough for the second compiler to pay.
inside() {
  # shellcheck disable=SC2016 # The inner shell expands them.
  env -i PATH=/usr/lib/ziti-pekko/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/var/lib/ziti-pekko LC_ALL=C.UTF-8 ZITI_PEKKO_JAVA_OPTS=-XX:TieredStopAtLevel=1 \
    unshare --mount sh -ec 'root=$1; shift; mount --bind "$root" "$root"; mount -t proc proc "$root/proc"; mount --bind /dev "$root/dev"
    exec chroot --userspec=10001:0 "$root" /bin/sh -c "cd /var/lib/ziti-pekko && exec \"\$@\"" - "$@"' - "$work/root" "$@"
}
# Controller NUMBER of three, as a container starts it. The first one makes the authority of the others.
one_of_three() {
  local number=$1 authority=
  [ "$number" = 1 ] || authority=../c1/authority
  inside sh -ec "mkdir c$number; cd c$number; echo \$\$ >pid; echo a-long-password >password
    export ZITI_PEKKO_HEAP=256m ZITI_PEKKO_METRICS=$((port + 20 + number)) ZITI_PEKKO_PASSWORD=password ZITI_PEKKO_AUTHORITY=$authority ZITI_PEKKO_CLUSTER=127.0.0.$number:$((port + 10 + number))
    export ZITI_PEKKO_ADDRESS=127.0.0.$number:$((port + number)) ZITI_PEKKO_CONTROLLERS=127.0.0.1:$((port + 1)),127.0.0.2:$((port + 2)),127.0.0.3:$((port + 3))
    export ZITI_PEKKO_SETTINGS='loadBalancers: [127.0.0.1]'
    exec start-node controller" >"$work/log.controller$number" 2>&1 &
  controllers+=($!)
}
if unshare --mount true 2>/dev/null; then
  inside ziti-pekko quickstart --once --port-base 0 >"$work/log.image" 2>&1
  grep -q 'SHA-256 equal' "$work/log.image"
  say "image: a network ran"
  # The launcher needs some commands to find that the class archives fit.
  inside sh -c 'ZITI_PEKKO_JAVA_OPTS=-Xlog:class+load ziti-pekko --version' >"$work/classes"
  grep -q 'zitipekko.* source: shared objects file' "$work/classes"
  # As a sidecar: root with few capabilities, in a network of its own.
  # shellcheck disable=SC2016 # The inner shell expands them.
  env -i PATH=/usr/lib/ziti-pekko/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/tmp/sidecar unshare --mount --net sh -ec 'ip link set lo up
    mount -t proc proc "$1/proc"; mount --bind /dev "$1/dev"; mkdir "$1/tmp/sidecar";
    exec setpriv --bounding-set=-all,+net_admin,+net_raw,+net_bind_service,+sys_chroot chroot "$1" ziti-pekko tunnel run --identity-dir /tmp/sidecar' - "$work/root" >"$work/log.sidecar" 2>&1 &
  sidecar=$!
  await "the sidecar is ready" grep -q 'ready: intercepting' "$work/log.sidecar"
  nsenter --target "$sidecar" --net env PATH="$PATH:/usr/sbin" nft list table inet ziti_pekko >"$work/log.rules-of-sidecar"
  grep -q tproxy "$work/log.rules-of-sidecar"
  kill "$sidecar"
  wait "$sidecar" || true
  say "image: the tunneler applied its rules"
  port=${PORT_BASE:-$((20000 + RANDOM % 10000))} volume=$work/root/var/lib/ziti-pekko patience=300
  one_of_three 1
  await "the authority" test -f "$volume/c1/authority/domain"
  one_of_three 2
  one_of_three 3
  await "ctrl3 is ready" grep -q 'ctrl3 is ready' "$work/log.controller3"
  await "ctrl2 is ready" grep -q 'ctrl2 is ready' "$work/log.controller2"
  # As the chart's PodMonitor asks for them.
  curl -fsS --noproxy '*' --cacert "$volume/c1/authority/tls.crt" -o "$work/metrics" "https://localhost:$((port + 22))/metrics"
  grep -q '^ziti_log_' "$work/metrics"
  # The chart's settings reach the node, which would otherwise refuse the header.
  curl -fsS --noproxy '*' --haproxy-protocol --cacert "$volume/c1/authority/tls.crt" -o /dev/null "https://127.0.0.1:$((port + 1))/version"
  cat "$volume"/c?/pid | xargs kill
  # Their exit code is that of the signal.
  wait "${controllers[@]}" || true
  rm "$volume"/c?/pid
  inside tar cz c1 | tar tz >"$work/log.copied"
  grep -q c1/ctrl1-data/network "$work/log.copied"
  say "image: three controllers found each other, and their data can be copied"
  . tests/system/image/nodes.sh
else
  without "a start from the image: no mount namespace can be made here"
fi

# The nodes of Compose get the heap that their user chose.
[ "$(grep -c 'ZITI_PEKKO_HEAP: ' "$dist/compose.yaml")" = 2 ]

if command -v helm >/dev/null; then
  tests/system/image/chart.sh "$packages.chart.tgz"
else
  without "the checks of the chart: helm is not on the PATH"
fi

if [ "$(id -u)" = 0 ] && command -v micromamba >/dev/null; then
  for tool in runc:runc containerd:containerd dockerd:docker.io; do
    PATH=$PATH:/usr/sbin from_debian "${tool%:*}" "${tool#*:}"
    PATH=$PATH:$work/${tool#*:}/usr/bin:$work/${tool#*:}/usr/sbin
  done
  micromamba create -y -q -p "$work/engines" -c conda-forge kubernetes-{server,node,client}=1.34 etcd coredns cni-plugins docker-compose >"$work/conda.log" 2>&1
  export PATH=$work/engines/bin:$PATH CNI_PATH=$work/engines/lib/cni
fi
lacking=$(for tool in docker{,d,-compose} containerd iptables age-keygen pebble coredns helm etcd kube{ctl,let,-{apiserver,controller-manager,scheduler,proxy}}; do
  PATH=$PATH:/usr/sbin command -v "$tool" >/dev/null || printf ' %s' "$tool"
done)
if [ -n "$lacking" ]; then
  without "a run with Docker and Kubernetes: the PATH lacks$lacking"
elif ! unshare --net --mount --pid --fork true 2>/dev/null; then
  without "a run with Docker and Kubernetes: it needs root"
else
  tests/system/image/containers.sh "$dist"
fi

say "the image and the chart work"
