# shellcheck shell=bash disable=SC2154 # steps.sh sets 'work'.
# A machine with Docker, a Kubernetes node and an ACME server. The caller runs in network, mount and PID namespaces of its own.
machine=198.51.100.1 laptop=198.51.100.2 cgroup=ziti-pekko-test-${work##*.}

prepare_machine() {
  local folder setting
  for folder in /run /var/lib /var/log /etc/docker; do [ ! -d $folder ] || mount -t tmpfs tmpfs $folder; done
  mount --make-rshared /
  # The kubelet would tune the whole machine's kernel. Here it finds its values in plain files.
  for folder in /proc/sys/{kernel,vm}; do mount --bind -o ro "$folder" "$folder"; done
  for setting in vm/{overcommit_memory=1,panic_on_oom=0} kernel/{panic=10,panic_on_oops=1,keys/root_maxkeys=1000000,keys/root_maxbytes=25000000}; do
    echo "${setting#*=}" >"$work/${setting##*/}"
    mount --bind "$work/${setting##*/}" "/proc/sys/${setting%=*}"
  done
  ip link set lo up
  ip netns add laptop
  ip link add outside type veth peer name eth0 netns laptop
  ip address add $machine/24 dev outside
  ip link set outside up
  ip route add default via $laptop
  ip -n laptop address add $laptop/24 dev eth0
  ip -n laptop link set eth0 up
  ip -n laptop link set lo up
  echo "nameserver $machine" >"$work/resolv.conf"
  mount --bind "$work/resolv.conf" "$(readlink -f /etc/resolv.conf)"
  unset {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY SSL_CERT_FILE CURL_CA_BUNDLE
  export HOME=$work DOCKER_HOST=unix:///run/docker.sock KUBECONFIG=$work/kubeconfig
  start_dns
}

# Containers outlive their engines, and their mounts and cgroups outlive them.
stop_engines() {
  set +e
  # shellcheck disable=SC2046 # One word for each process.
  end_processes $(descendants $$)
  findmnt -rno TARGET | grep "^$work/" | sort -r | xargs -r umount -l
  find /sys/fs/cgroup -depth -type d -path "*/$cgroup*" -delete
}

start_dns() { # [PLUGIN]
  [ -z "${pid[dns]:-}" ] || stop dns
  cat >"$work/Corefile" <<END
example.com {
  bind $machine
  template IN A {
    answer "{{ .Name }} 60 IN A $machine"
  }
  template ANY ANY {
    rcode NOERROR
  }
}
${1:-}
END
  start dns coredns -conf "$work/Corefile"
  await "DNS answers" getent hosts ziti.example.com
}

# Its own certificate is pebble.pem, and the root of those that it issues is public-root.pem.
start_pebble() {
  self_signed pebble ca.example.com
  pebble_config 7776000 >pebble.json
  start pebble env PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 pebble -config pebble.json
  await Pebble curl -fsS --cacert pebble.pem -o public-root.pem https://ca.example.com:15000/roots/0
}

start_docker() { # IMAGE-ARCHIVE
  mkdir "$work/cni"
  cat >"$work/cni/pods.conflist" <<END
{"cniVersion": "1.0.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "pods", "isDefaultGateway": true, "hairpinMode": true,
  "ipam": {"type": "host-local", "subnet": "10.244.0.0/24"}}]}
END
  cat >"$work/containerd.toml" <<END
version = 2
root = "$work/containerd"
[plugins."io.containerd.internal.v1.opt"]
path = "$work/opt"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "pause:1"
restrict_oom_score_adj = true
disable_hugetlb_controller = true
cni = { bin_dir = "${CNI_PATH:-/usr/lib/cni}", conf_dir = "$work/cni" }
END
  start containerd containerd --config "$work/containerd.toml"
  await containerd ctr version
  start docker dockerd --containerd /run/containerd/containerd.sock --data-root "$work/docker" --cgroup-parent "/$cgroup" \
    --exec-opt native.cgroupdriver=cgroupfs
  await Docker docker info
  docker load -q -i "$1"
}

# One node, whose pods use the images that Docker has.
start_kubernetes() { # IMAGE
  local api=https://127.0.0.1:6443 admin
  admin=$(openssl rand -hex 16)
  printf 'FROM %s\nENTRYPOINT ["sleep", "infinity"]\n' "$1" | DOCKER_BUILDKIT=0 docker build -q -t pause:1 -
  docker save "$1" pause:1 | ctr -n k8s.io images import -
  # Docker has closed it for other bridges than its own.
  iptables -P FORWARD ACCEPT
  openssl genrsa -out "$work/accounts.key" 2048
  echo "$admin,admin,admin,system:masters" >"$work/users.csv"
  start etcd etcd --data-dir /var/lib/etcd --unsafe-no-fsync
  start api kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir "$work/api" --token-auth-file "$work/users.csv" \
    --service-cluster-ip-range 10.96.0.0/24 --advertise-address $machine --authorization-mode RBAC --kubelet-preferred-address-types InternalIP \
    --service-account-issuer https://kubernetes.default.svc.cluster.local --service-account-{signing-,}key-file="$work/accounts.key"
  kubectl config set-cluster own --server $api --insecure-skip-tls-verify
  kubectl config set-credentials admin --token "$admin"
  kubectl config set-context own --cluster own --user admin
  kubectl config use-context own
  await "the API server" kubectl get --raw /readyz
  start controllers kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0 --root-ca-file "$work/api/apiserver.crt"
  start scheduler kube-scheduler --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0
  start proxy kube-proxy --kubeconfig "$KUBECONFIG" --hostname-override node --conntrack-max-per-core 0 --oom-score-adj 0 --cluster-cidr 10.244.0.0/24
  for each in /sys/fs/cgroup/*/cgroup.procs /sys/fs/cgroup/cgroup.procs; do [ ! -f "$each" ] || mkdir -p "${each%/*}/$cgroup"; done
  cat >"$work/kubelet.yaml" <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: { anonymous: { enabled: true }, webhook: { enabled: false } }
authorization: { mode: AlwaysAllow }
cgroupRoot: /$cgroup
oomScoreAdj: 0
failSwapOn: false
evictionHard: { nodefs.available: 1Mi }
imageGCHighThresholdPercent: 100
volumePluginDir: /var/lib/volume-plugins
clusterDNS: [ $machine ]
clusterDomain: cluster.local
END
  start kubelet kubelet --config "$work/kubelet.yaml" --kubeconfig "$KUBECONFIG" --hostname-override node --node-ip $machine
  start_dns "cluster.local {
  bind $machine
  kubernetes {
    kubeconfig $KUBECONFIG own
  }
}"
  await "the node" kubectl wait --for=condition=Ready node/node --timeout=1s
  await "the default account" kubectl get serviceaccount default
  kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
}

# As most clusters' volumes, these belong to root until the kubelet gives them to the pod's group.
add_volumes() { # NAME...
  for each; do
    mkdir "$work/$each"
    kubectl apply -f - <<END
apiVersion: v1
kind: PersistentVolume
metadata: { name: $each }
spec:
  capacity: { storage: 2Gi }
  accessModes: [ ReadWriteOnce ]
  local: { path: "$work/$each" }
  nodeAffinity: { required: { nodeSelectorTerms: [ { matchExpressions: [ { key: kubernetes.io/hostname, operator: Exists } ] } ] } }
END
  done
}
