#!/usr/bin/env bash
# Follows the guide to Kubernetes and Docker with real engines: tests/system/image/containers.sh FOLDER-OF-PACKAGES
# Needs root. Runs in namespaces of its own, so it reaches no registry and no public CA, and leaves no container behind.
set -euo pipefail
dist=$(realpath "${1:?usage: tests/system/image/containers.sh FOLDER-OF-PACKAGES}")
[ "${2:-}" = inside ] || exec unshare --net --mount --pid --fork --mount-proc --kill-child "${BASH_SOURCE[0]}" "$dist" inside
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
. tests/system/support/steps.sh
. tests/system/image/engines.sh
finish_all() { stop_engines; finish "$@"; }
trap 'finish_all $? "$BASH_COMMAND"' EXIT
version=$(sed -n 's:^ *<revision>\(.*\)</revision>$:\1:p' pom.xml | head -n 1)
PATH=$PATH:/usr/sbin patience=240
chmod 755 "$work"
cd "$work"

quick_start=-XX:TieredStopAtLevel=1
compose() { (cd "$work/ziti" && docker-compose --progress quiet "$@"); }
ziti() { docker-compose -p ziti-pekko-server exec server ziti-pekko "$@" </dev/null; }
public() { ip netns exec laptop curl -fsS --cacert "$public_ca" "https://$1"; }
on_laptop() { ip netns exec laptop setpriv --reuid nobody --regid nogroup --clear-groups env HOME="$work/laptop" CURL_CA_BUNDLE="$public_ca" "$@"; }
reaches_shop() { [ "$(on_laptop curl -fsS -m 10 --socks5-hostname 127.0.0.1:1080 http://web.shop.svc.cluster.local/)" = hello ]; }
says() { # PATTERN COMMAND...
  "${@:2}" >"$work/said" 2>&1 || true
  grep -E -- "$1" "$work/said" || { cat "$work/said"; return 1; }
}
override() { # LINE...
  printf '%s\n' 'services:' '  server:' "    environment: { ZITI_PEKKO_JAVA_OPTS: '$quick_start' }" "${@/#/    }" >ziti/compose.override.yaml
}

say "Compose: the server, with a certificate by ACME"
prepare_machine
start_pebble
start_docker "$dist/ziti-pekko-$version"-linux-*.image.tar
# As behind a NAT, the container cannot reach the machine's public address.
iptables -I INPUT -i 'br-+' -p tcp --dport 443 -j REJECT
mkdir ziti
cp "$dist/compose.server.yaml" ziti/compose.yaml
acme='--acme-directory https://ca.example.com:14000/dir --acme-ca /pebble.pem'
printf '%s\n' ZITI_PEKKO_{HOST=ziti.example.com,PUBLIC_NAME=net.example.com,"OPTIONS=$acme"} >ziti/.env
install -d -o 10001 -m 700 backups
volumes='"../pebble.pem:/pebble.pem:ro", "../backups:/backups"'
override "volumes: [ $volumes ]"
compose up --wait
says 'https://net.example.com/accounts/setup' ziti sso add team --built-in --admin alice
public_ca=$work/public-root.pem
await "the public certificate" public net.example.com/dashboard/

say "Compose: a laptop installs the client from it, and the history has the laptop's address"
ziti invite laptop --person erin --group engineering >laptop.token
install -d -o nobody laptop
on_laptop sh -c "$(public net.example.com/install.sh)" ziti-pekko up laptop.token --enroll-only
says "new certificate .* from $laptop" ziti history --person erin
start laptop on_laptop env ZITI_PEKKO_JAVA_OPTS=$quick_start laptop/.local/bin/ziti-pekko up

say "Helm: two replicas join with a key, under the restricted Pod Security level"
start_kubernetes "ziti-pekko:$version"
add_volumes volume{1..6}
mkdir shop
echo hello >shop/index.html
start shop python3 -m http.server -b $machine -d shop 8000
kubectl create namespace shop
kubectl apply -f - <<END
{ "apiVersion": "v1", "kind": "Service", "metadata": { "name": "web", "namespace": "shop" }, "spec": { "ports": [ { "port": 80 } ] } }
{ "apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "addressType": "IPv4", "ports": [ { "port": 8000 } ],
  "metadata": { "name": "web", "namespace": "shop", "labels": { "kubernetes.io/service-name": "web" } }, "endpoints": [ { "addresses": [ "$machine" ] } ] }
END
kubectl create configmap public --from-file=ca.crt="$public_ca"
cat >values.yaml <<END
join: { url: https://net.example.com }
tunneler: { authorities: public, allowTargets: [ "*.shop.svc.cluster.local" ], env: [ { name: ZITI_PEKKO_JAVA_OPTS, value: "$quick_start" } ] }
END
chart=$dist/ziti-pekko-$version.chart.tgz pod=k8s-ziti-pekko-tunneler-0
in_pod() { kubectl exec $pod -c tunneler -- ziti-pekko "$@"; }
ziti invite k8s --uses 2 --role k8s >token
helm install k8s "$chart" -f values.yaml --set-file join.token=token --set tunneler.replicas=2 --wait
[ "$(kubectl get pods --no-headers | wc -l)" = 2 ] || fail "the chart runs more than its tunnelers"
ziti expose shop --on '#k8s' --to '*.shop.svc.cluster.local' --allow group:engineering
await "the laptop reaches the shop" reaches_shop
says '^shop ' in_pod status
{ kubectl get pods,statefulsets -o yaml && kubectl logs -l app.kubernetes.io/instance=k8s --all-containers --tail=-1; } >seen
if grep -E "$(sed 's/.*\.//' token)|sudo" seen; then fail "a pod shows the token, or advises sudo"; fi

say "Helm: the limit holds, and the server's commands reach the pods"
ziti expose api --on '#k8s' --to kubernetes.default.svc.cluster.local:443 --allow group:engineering
await "explain names the limit" says 'needs --allow-target kubernetes' ziti explain person:erin api
grep -F tunneler.allowTargets "$work/said"
ziti unexpose api
ziti expose web --on '#k8s' --to web.shop.svc.cluster.local:80 --allow group:engineering --web
await "explain reaches the target" says '^ok +target' ziti explain person:erin web
await "the web app has its certificate" on_laptop curl -sS https://web.net.example.com/

say "Helm: an upgrade, a refused token and a new install keep the identities"
identities() { ziti edge list identities 'anyOf(roleAttributes)="k8s"' -j | jq -r '.data[].id' | sort; }
before=$(identities)
says 'add --reuse-values' helm upgrade k8s "$chart" --set tunneler.replicas=2
ziti invite revoked --role other >revoked.token
ziti invite --revoke revoked
helm upgrade k8s "$chart" --reuse-values --set-file join.token=revoked.token --set tunneler.replicas=1 --set-json 'tunneler.allowTargets=[]' --wait
says 'keeps its identity' kubectl logs $pod -c enroll
says '^limits +targets open' in_pod status
helm upgrade k8s "$chart" --reuse-values --set 'tunneler.allowTargets={http://web.shop:80/}'
await "a wrong limit stops the enrollment" says '--allow-target: ' kubectl logs $pod -c enroll
await "the enrollment has failed" says 'Init:(Error|CrashLoopBackOff)' kubectl get pod $pod
helm uninstall k8s --wait
helm install k8s "$chart" -f values.yaml --set-file join.token=token --wait
[ "$(identities)" = "$before" ] || fail "a pod has enrolled again"
await "the laptop reaches the shop" reaches_shop

say "Helm: a new token replaces an identity that was revoked, and is not ready"
ziti revoke "$(in_pod status | grep -o 'k8s-k8s-[[:alnum:]-]*' | sed -n 1p)"
kubectl wait --for=condition=Ready=false pod/$pod --timeout=2m
ziti invite second --role k8s >token
helm upgrade k8s "$chart" --reuse-values --set-file join.token=token --wait
await "the laptop reaches the shop" reaches_shop

say "Helm: the last release's chart runs a network of its own, whose token is refused for this URL"
mkdir former
git -C "$root" archive "$(last_release):packaging/chart" | tar -x -C former
sed -i "s/@name@/ziti-pekko/; s/@image@/ziti-pekko/; s/@about@/former/; s/@version@/$version/" former/{Chart,values}.yaml
helm install own ./former --set router.replicas=0 --set-json "controller.env=[{\"name\": \"ZITI_PEKKO_JAVA_OPTS\", \"value\": \"$quick_start\"}]" --wait
# shellcheck disable=SC2016 # The pod's shell expands it.
kubectl exec own-ziti-pekko-controller-0 -- sh -ec 'ziti-pekko edge login localhost:1280 --ca /run/authority/tls.crt -u admin -p "$(cat /run/authority/password)" >&2
  ziti-pekko invite inside' >inside.token
helm install wrong "$chart" -f values.yaml --set-file join.token=inside.token
await "the token is refused" says 'net.example.com is another one' kubectl logs wrong-ziti-pekko-tunneler-0 -c enroll
helm uninstall wrong

say "Helm: this chart upgrades that release, and adds a router and a tunneler"
says 'runs a network of its own' helm upgrade own "$chart" --reuse-values --set-file join.token=token
kubectl create secret generic inside --from-file=token=inside.token
helm upgrade own "$chart" --reuse-values --set router.replicas=1,tunneler.replicas=1,tunneler.tokenSecret=inside --wait
says own-ziti-pekko-router-0 kubectl exec own-ziti-pekko-controller-0 -- ziti-pekko trusted-routers
helm uninstall own k8s --wait

say "Helm: a pod joins by a rule, without a token or a volume"
kubectl get --raw /openid/v1/jwks | compose exec -T server ziti-pekko ci add pods --preset kubernetes --jwks-file /dev/stdin --role k8s --lifetime 7d \
  --issuer https://kubernetes.default.svc.cluster.local --claim sub=system:serviceaccount:default:k8s-ziti-pekko-tunneler
helm install k8s "$chart" -f values.yaml --set join.rule=pods --wait
await "the laptop reaches the shop" reaches_shop

say "Compose: files move in and out, and the root key goes offline"
ziti export >network.yaml
compose exec -T server sh -c 'umask 077; cat >network.yaml' <network.yaml
ziti plan network.yaml
compose exec -T server ziti-pekko plan /dev/stdin <network.yaml
keys=ziti-pekko-server/pki/root-ca
compose exec -T server tar c -C $keys keys >root-key.tar </dev/null
compose exec -T server rm -r $keys/keys </dev/null
compose exec -T server tar x -C $keys <root-key.tar
compose exec -T server cat $keys/keys/root-ca.key </dev/null | grep -c 'BEGIN .*PRIVATE KEY'
compose exec -T server rm -r $keys/keys </dev/null

say "Compose: daily backups go to a folder outside"
printf 'backup:\n  directory: /backups\n' | compose exec -T server sh -c 'cat >>ziti-pekko-server/controller.yml'
compose restart
await "a daily backup" compgen -G 'backups/*.zip'

say "Compose: a backup by hand restores the network, also into a new volume"
ziti controller backup /var/lib/ziti-pekko-server /backups/backup.zip
age-keygen -o backup.key
ziti controller backup /var/lib/ziti-pekko-server /backups/backup.age --encrypt-to "$(age-keygen -y backup.key)"
ziti unexpose shop
says 'docker compose stop' ziti server --no-service
compose stop
move_home() { compose run --rm -T --entrypoint mv server -T ziti-pekko-server ziti-pekko-server.old </dev/null; }
move_home
says 'docker compose up --wait' compose run --rm -T server controller restore /backups/backup.zip ziti-pekko-server </dev/null
says shop compose run --rm -T server controller compare /backups/backup.zip /var/lib/ziti-pekko-server.old </dev/null
if grep warning: "$work/said"; then fail "compare doubts the former home"; fi
says 'not empty|exists' move_home
compose down --volumes
compose run --rm -T server controller restore /backups/backup.age ziti-pekko-server --decrypt-with /dev/stdin <backup.key
compose up --wait
says 'serves everybody again' ziti ops confirm-restore --yes
says shop ziti list services
await "the laptop reaches the shop" reaches_shop

say "Compose: another image, an own certificate and a new name"
docker tag "ziti-pekko:$version" ziti-pekko:next
sed -i "s/ziti-pekko:$version/ziti-pekko:next/" ziti/compose.yaml
mkdir certs
self_signed certs/own net.example.com
chown -R 10001 certs
sed -i 's/HOST=ziti/HOST=new/' ziti/.env
override "volumes: [ $volumes, \"../certs:/certs:ro\" ]" 'command: >-' '  server --address new.example.com:443 --router-port 443' \
  '  --new-name new.example.com --public-name net.example.com --public-cert /certs/own.pem --public-key /certs/own.key'
compose up --wait
public_ca=$work/certs/own.pem
public net.example.com/dashboard/ >/dev/null
compose restart
compose up --wait
says 'controller +new.example.com:443' compose logs
await "the laptop reaches the shop" reaches_shop

say "Compose: the file with a controller and a router still runs"
compose down
ZITI_PEKKO_ADMIN_PASSWORD=a-long-password docker-compose --progress quiet -f "$dist/compose.yaml" up --wait router
say "the containers work"
