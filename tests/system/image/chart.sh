#!/usr/bin/env bash
# Checks what the Helm chart renders and what it refuses, without a cluster: tests/system/image/chart.sh dist/ziti-pekko-VERSION.chart.tgz
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
helm lint --strict --quiet --set secret=own "$1"
tar -C "$work" -xzf "$1"
chart=$work/ziti-pekko

fail() { printf 'chart: %s\n' "$1" >&2; exit 1; }
render() { helm template net "$chart" --kube-version 1.34.0 --set secret=own "$@" >"$work/out" 2>&1; }
with() { options=$* && { render "$@" || fail "$options: $(cat "$work/out")"; }; }
has() { grep -qF -- "$1" "$work/out" || fail "$options: lacks '$1'"; }
has_times() { [ "$(grep -cF -- "$2" "$work/out")" = "$1" ] || fail "$options: '$2' is not there $1 times"; }
refuses() { # MESSAGE OPTION...
  options=${*:2}
  if render "${@:2}"; then fail "$options: accepted"; fi
  has "$1"
}

with --set controller.address=ctrl.example.net:443
has 'port: 443, targetPort: apis'
has 'name: apis, containerPort: 1280'
for absent in authorities METRICS PodMonitor LoadBalancer successThreshold SETTINGS /run/public; do has_times 0 $absent; done
has_times 2 'podManagementPolicy: Parallel'
# Only the controller gets the password, and the routers' own containers get no token.
has_times 1 /password
has_times 2 'mountPath: /run/routers,'
has_times 2 'secretName: net-ziti-pekko-routers'
has_times 1 'kind: Secret'
with --set router.tokenSecret=mine
has_times 2 'secretName: mine'
has_times 0 'kind: Secret'
refuses 'at least 15' --set secret=,password=too-short --api-versions authorization.k8s.io/v1/SelfSubjectAccessReview

with --set controller.authorities=kube-root-ca.crt
has 'SSL_CERT_FILE, value: /run/authorities/ca.crt'
has 'mountPath: /run/authorities,'
has 'configMap: { name: kube-root-ca.crt }'

with --set controller.replicas=3
has_times 6 statefulset.kubernetes.io/pod-name
refuses 'expected: 1, 3 or 5' --set controller.replicas=2
# It would make another CA at each call, also with the kinds that Argo CD names.
refuses 'add --set secret=NAME' --set secret= --api-versions apps/v1/StatefulSet

with --set controller.podManagementPolicy=OrderedReady
has 'podManagementPolicy: OrderedReady'
refuses 'cannot start an HA cluster' --set controller.podManagementPolicy=OrderedReady,controller.replicas=3

with --set controller.replicas=3 --kube-version v1.33.5-eks-1
has_times 2 successThreshold

refuses replica --set controller.replica=3
refuses routers --set routers.replicas=3
refuses addresses --set 'router.addresses={r0.example.net}'

with --set controller.metrics.enabled=true,controller.metrics.podMonitor.enabled=true
has 'ZITI_PEKKO_METRICS, value: "9090"'
has 'name: metrics, containerPort: 9090'
has 'kind: PodMonitor'
refuses 'needs controller.metrics.enabled' --set controller.metrics.podMonitor.enabled=true

with --set 'router.addresses={r0.example.net:443,r1.example.net:443}'
has_times 2 'type: LoadBalancer'
has_times 2 'port: 443, targetPort: edge }'
has_times 2 'ZITI_PEKKO_PUBLIC, value: "r0.example.net:443,r1.example.net:443"'
refuses 'at most one address' --set 'router.addresses={a:1,b:1},router.replicas=1'

public=controller.public
with --set $public.address=net.example.com,$public.acme.enabled=true,$public.acme.email=ops@example.com --set 'loadBalancers={10.0.1.0/28}'
has 'name: net-ziti-pekko-public'
has 'name: https, port: 443, targetPort: apis }'
has 'public: {\"acme\":{\"email\":\"ops@example.com\"},\"address\":\"net.example.com\",\"interface\":\"0.0.0.0:1280\"}'
has_times 2 'ZITI_PEKKO_SETTINGS, value: "loadBalancers: [\"10.0.1.0/28\"]'
has 'port: 80, targetPort: 8080'
has '\"httpPort\":8080'
has_times 0 /run/public
with --set $public.address=net.example.com:30443,$public.tlsSecret=wild,$public.webDomain=apps.example \
  --set $public.service.type=NodePort,$public.service.externalTrafficPolicy=Local
for line in 'port: 30443, targetPort: apis, nodePort: 30443' 'externalTrafficPolicy: Local' 'secretName: "wild"' 'mountPath: /run/public,' \
  '\"cert\":\"/run/public/tls.crt\"' '\ngateway: {\"domain\":\"apps.example\",\"httpPort\":0}' ZITI_PEKKO_SETTINGS; do has_times 1 "$line"; done
with --set controller.service.type=LoadBalancer,controller.service.externalTrafficPolicy=Local,router.service.externalTrafficPolicy=Local \
  --set 'router.addresses={r.example.com:3022}'
has_times 2 'externalTrafficPolicy: Local'
refuses 'needs either' --set $public.address=net.example.com
refuses 'needs either' --set $public.address=net.example.com,$public.acme.enabled=true,$public.tlsSecret=wild
refuses 'needs an address' --set $public.tlsSecret=wild
refuses 'choose another name' --set $public.address=net.example.com,$public.tlsSecret=wild,controller.address=Net.example.com:1280
refuses loadBalancers --set 'loadBalancers={0.0.0.0/0}'

with
has_times 0 tunneler
with --set tunneler.replicas=2,tunneler.tokenSecret=key
has 'args: ["up","--home","/var/lib/ziti-pekko/up",'
has 'secretName: "key"'
has_times 1 'mountPath: /run/token'
has_times 0 NET_ADMIN
has 'ZITI_PEKKO_READY_PORT, value: "1281"'
has 'readinessProbe: { exec: { command: [ health, "1281" ] }'
grep -A 2 'kind: PodDisruptionBudget' "$work/out" | grep 'name: net-.*tunneler$' >/dev/null || fail "$options: the tunnelers have no disruption budget"
has_times 2 'unhealthyPodEvictionPolicy: AlwaysAllow'
with --set tunneler.replicas=2,tunneler.tokenSecret=key --kube-version v1.26.5
has_times 0 unhealthyPodEvictionPolicy
with --set tunneler.replicas=2,tunneler.tokenSecret=key --kube-version v1.33.5
has 'successThreshold: 3'
refuses 'needs tunneler.tokenSecret' --set tunneler.replicas=1

token=eyJ.secret.token
with --set secret=,join.url=https://net.example.com/,join.token=$token,tunneler.authorities=own --set 'tunneler.allowTargets={*.shop.svc.cluster.local}'
for absent in -controller -router tls.key $token; do has_times 0 "$absent"; done
has 'replicas: 1'
has 'args: ["https://net.example.com","/run/token/token",'
has 'secretName: "net-ziti-pekko-token"'
for line in '"--allow-target=*.shop.svc.cluster.local"' 'value: /run/authorities/ca.crt'; do has_times 2 "$line"; done
with --set secret=,join.tokenSecret=key,tunneler.replicas=0
has 'replicas: 0'
has_times 0 'kind: Secret'
with --set 'join.url=https://ziti.example.com:443/#ca=PIN,join.rule=pods'
has 'audience: "https://ziti.example.com#ca=PIN"'
has 'serviceAccountName: net-ziti-pekko-tunneler'
has_times 0 volumeClaimTemplates
refuses 'needs a token' --set join.url=https://net.example.com
: >"$work/empty"
refuses 'missing or empty' --set-file join.token="$work/empty"
for key in url tokenSecret rule; do refuses 'missing or empty' --set join.$key=; done
with --set join.token=,join.tokenSecret=key
refuses 'needs join.url' --set join.rule=pods
refuses 'only one of' --set join.token=$token,join.tokenSecret=key
refuses 'use --set-file' --set join.token=token.txt
refuses 'set tunneler.allowTargets' --set "join.token=ziti-pekko up $token --allow-target 10.0.0.1"
refuses url --set join.url=net.example.com,join.token=$token

for node in controller router tunneler; do
  with --set tunneler.replicas=1,tunneler.tokenSecret=key --set "$node.nodeSelector.disk=ssd,$node.tolerations[0].key=edge,$node.storageClass=fast,$node.podLabels.team=net,$node.podAnnotations.note=own" \
    --set "$node.env[0].name=ZITI_PEKKO_LOG,$node.env[0].value=DEBUG,$node.priorityClassName=high"
  for line in 'nodeSelector: {"disk":"ssd"}' 'tolerations: [{"key":"edge"}]' 'storageClassName: "fast"' 'team: net' 'annotations: {"note":"own"}' \
    'priorityClassName: "high"'; do has_times 1 "$line"; done
  # The tunneler's enrollment gets the variables too, because it may need a proxy.
  has_times "$([ $node = tunneler ] && echo 2 || echo 1)" 'value: DEBUG'
done

# 'helm upgrade --reuse-values' renders without the keys that a later chart added.
with --set controller.metrics=null,controller.public=null,loadBalancers=null,controller.podManagementPolicy=null,router.addresses=null,router.service=null,tunneler=null,join=null
has_times 2 'podManagementPolicy: Parallel'

# From here on, a value stands in for what 'lookup' finds in the cluster.
rm "$chart/values.schema.json"
sed -i -E 's/lookup "apps\/v1" "StatefulSet" [^(]*\(printf "%s-([a-z]+)"[^)]*\)/(.Values.found).\1 | default dict/' "$chart"/templates/*.yaml
found() { # NODE REPLICAS READY [POLICY]
  printf 'found.%s={"metadata":{"name":"%s"},"spec":{"replicas":%s,"podManagementPolicy":"%s"},"status":{"readyReplicas":%s}}' "$1" "$1" "$2" "${4:-Parallel}" "$3"
}
with --set controller.replicas=3 --set-json "$(found controller 3 3)" --set-json "$(found router 2 2)"
refuses 'only 2 of 3 pods of controller' --set controller.replicas=3 --set-json "$(found controller 3 2)"
refuses 'only 1 of 2 pods of router' --set-json "$(found router 2 1)"
with --set controller.replicas=3,upgradeWhileDegraded=true --set-json "$(found controller 3 2)"
# A single controller that is down has no quorum to lose. Its policy stays what it is.
with --set-json "$(found controller 1 0 OrderedReady)"
has 'podManagementPolicy: OrderedReady'
refuses 'would lose quorum' --set-json "$(found controller 3 3)"
refuses 'runs a network of its own' --set join.token=$token --set-json "$(found controller 1 1)"
echo "the chart works"
