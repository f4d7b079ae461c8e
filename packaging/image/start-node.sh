#!/bin/sh
# Makes the files of a node at its first start in a container, then runs it:
#   start-node controller | router
# Enrolls a new router, and ends. So the router itself never sees the token:
#   start-node token
# Restores a stopped controller from a backup, and leaves what it replaces in the folder 'old'. The options are those of 'controller restore':
#   start-node restore BACKUP [OPTION...]
# The folder of work is the node's volume; for 'token' it is the volume of the router.
# Variables:
#   ZITI_PEKKO_ADDRESS      controller, router, token: HOST:PORT, by which all others reach the node. One of several controllers also takes a list with
#                           the address of each, in the order of ZITI_PEKKO_CONTROLLERS
#   ZITI_PEKKO_PORT         controller: the port at which it listens, if its address has another one
#   ZITI_PEKKO_CLUSTER      controller: HOST:PORT for other controllers
#   ZITI_PEKKO_CONTROLLERS  controller: a list with commas, the same for all: HOST:PORT by which the others reach each one. HOST is that of its
#                           ZITI_PEKKO_CLUSTER, PORT the one at which it listens. The first one begins the network
#   ZITI_PEKKO_DOMAIN       controller: trust domain of a new network; without it the host of the first controller
#   ZITI_PEKKO_PASSWORD     controller: file with the first password of the administrator
#   ZITI_PEKKO_TRUSTED      controller: the names of its own routers, which it trusts. A list with commas; a name may end in *
#   ZITI_PEKKO_ROUTER_TOKEN controller, token: file with the token of those routers. Without it the controller makes the file 'router-token'
#   ZITI_PEKKO_AUTHORITY    controller: folder with the network's authority, see share_authority. Without it the first controller makes one
#   ZITI_PEKKO_METRICS      controller: port at which it serves /metrics to everybody
#   ZITI_PEKKO_SETTINGS     controller, router: lines for the end of its config file, which replace those of the last start
#   ZITI_PEKKO_CONTROLLER   router, token: the controller's HOST:PORT
#   ZITI_PEKKO_PUBLIC       router, token: HOST:PORT for applications, if not ZITI_PEKKO_ADDRESS. A list with commas: the number at the end of
#                           ZITI_PEKKO_ROUTER picks one, from 0
#   ZITI_PEKKO_HEALTH       router: port at which it answers health checks
#   ZITI_PEKKO_CA           token: file with the certificate of the root authority
#   ZITI_PEKKO_ROUTER       token: the router's name; a router of this name that lost its volume gets a new certificate
set -eu
umask 077
node=${1:-}
address=${ZITI_PEKKO_ADDRESS:-}
cluster=${ZITI_PEKKO_CLUSTER:-}
controllers=${ZITI_PEKKO_CONTROLLERS:-}
name=ctrl1
root=pki/root-ca
signer=pki/intermediate-ca
# Compose cannot tell whether this folder has files.
given=${ZITI_PEKKO_AUTHORITY:-}
[ -n "$given" ] || [ ! -f /run/authority/tls.crt ] || given=/run/authority

host_of() { echo "${1%:*}"; }

each_of() { echo "$1" | sed 's/,/ /g'; }

several() { case $controllers in *,*) ;; *) return 1 ;; esac; }

# The place in the list decides the name and the address of a controller.
find_place() {
  place=0 rest=$address own=
  for each in $(each_of "$controllers"); do
    place=$((place + 1))
    if [ -z "$own" ] && [ "$(host_of "$each")" = "$(host_of "$cluster")" ]; then
      own=${rest%%,*}
      name=ctrl$place
    fi
    rest=${rest#*,}
  done
  [ -n "$own" ] || { echo "start-node: ZITI_PEKKO_CONTROLLERS=$controllers lacks the host of ZITI_PEKKO_CLUSTER=$cluster" >&2; exit 2; }
  address=$own
}

# The trust domain of a network that began at this address. An IPv6 address is no trust domain.
domain_of() {
  case $(host_of "$1") in *:*) echo @name@ ;; *) host_of "$1" ;; esac
}

authority() { # FOLDER FILE
  mkdir -p "$1/certs" "$1/keys"
  [ "$1" = $root ] || cp "$given/$2.key" "$1/keys/${1##*/}.key"
  cp "$given/$2.crt" "$1/certs/${1##*/}.cert"
  cp "$given/$2.crt" "$1/certs/${1##*/}.chain.pem"
}

is_same() { [ -f "$1" ] && [ -f "$2" ] && [ "$(cat "$1")" = "$(cat "$2")" ]; }

# A given root key stays out of the volume. With the link, 'pki rotate' finds it, and 'status' reports it until it is taken offline.
link_root_key() {
  key=$root/keys/root-ca.key
  [ ! -L $key ] || rm $key
  if [ -n "$given" ] && [ -f "$given/tls.key" ] && is_same "$given/tls.crt" $root/certs/root-ca.cert; then
    rm -f $key
    # A backup has neither the key nor its folder.
    mkdir -p $root/keys
    cp -s "$(cd "$given" && pwd)/tls.key" $key
  fi
}

# Each controller derives the same key. This fails for a CA that allows no intermediate below it.
derive_signer() { # PKI TRUST-DOMAIN
  @name@ pki create intermediate --pki-root "$1" --trust-domain "$2" --derive-key
}

is_root() { is_same "$1/certs/intermediate-ca.chain.pem" $root/certs/root-ca.chain.pem; }

# Charts before 0.8.0 signed with the root key. The certificates that it has issued stay valid.
stop_signing_with_root() { # TRUST-DOMAIN
  if is_root $signer.old; then
    # A start was interrupted.
    rm -rf $signer
    mv $signer.old $signer
  fi
  rm -rf pki.new
  is_root $signer || return 0
  mkdir pki.new
  if [ -n "$given" ] && [ -f "$given/signer.key" ]; then
    authority pki.new/intermediate-ca signer
  else
    cp -R $root pki.new
    derive_signer pki.new "$1" || { rm -r pki.new; return 0; }
  fi
  @name@ pki rotate --pki-root pki --from pki.new/intermediate-ca >/dev/null
  rm -rf authority
  mv $signer.old pki.new/former
  rm -r pki.new
  echo "start-node: this controller now signs with an intermediate CA instead of the root CA"
}

# Further controllers need these files. All sign with the same key, because some applications present their certificate without its authority.
share_authority() { # TRUST-DOMAIN
  [ ! -f authority/domain ] && [ -f $signer/keys/intermediate-ca.key ] || return 0
  mkdir -p authority
  cp $root/certs/root-ca.cert authority/tls.crt
  cp $signer/certs/intermediate-ca.chain.pem authority/signer.crt
  cp $signer/keys/intermediate-ca.key authority/signer.key
  echo "$1" >authority/domain
}

# The addresses of the variables in the controller's file. Everything else in it stays.
write_addresses() { # OLD-ADDRESS
  old=$(echo "$1" | sed 's/[].[]/\\&/g')
  old_port=$(sed -n 's/^ *listener: tls:.*:\([0-9]*\)$/\1/p' controller.yml)
  case $address in localhost:*) interface=127.0.0.1 ;; *) interface=0.0.0.0 ;; esac
  sed -i -e "s/^\( *address: \)\"\{0,1\}$old\"\{0,1\}\$/\1\"$address\"/" \
    -e "s/^\( *advertiseAddress: tls:\)$old\$/\1$address/" \
    -e "s/^\( *listener: tls:\| *- interface: \)\(0\.0\.0\.0\|127\.0\.0\.1\):$old_port\$/\1$interface:$port/" \
    -e "s/^\( *listener: tls:.*:\| *- interface: .*:\)$old_port\$/\1$port/" controller.yml
  [ -n "$cluster" ] || return 0
  host=$(host_of "$cluster" | sed 's/[][]//g')
  peers=
  for each in $(each_of "$controllers"); do peers="$peers${peers:+, }\"tls:$each\""; done
  sed -i -e '/^  pekko: {/d' \
    -e "s/^  dataDir: .*/&\n  pekko: {host: \"$host\", port: ${cluster##*:}, peers: [$peers]}/" controller.yml
}

# Each step that an earlier start has done is left out. The chain of a certificate is written last.
first_controller() {
  first=${controllers:-$address}
  domain=${ZITI_PEKKO_DOMAIN:-$(domain_of "${first%%,*}")}
  if [ -n "$given" ]; then
    [ ! -f "$given/domain" ] || domain=$(cat "$given/domain")
    authority $root tls
    link_root_key
    if [ -f "$given/signer.key" ]; then
      authority $signer signer
    elif [ ! -f $signer/certs/intermediate-ca.chain.pem ]; then
      derive_signer pki "$domain" || authority $signer tls
    fi
  elif [ $name != ctrl1 ]; then
    echo "start-node: $name needs the network's CA: copy the 'authority' folder from the volume of the first controller" >&2
    exit 1
  elif [ ! -f $root/certs/root-ca.chain.pem ]; then
    @name@ pki create root --pki-root pki --trust-domain "$domain"
  fi
  [ -f $signer/certs/intermediate-ca.chain.pem ] || @name@ pki create intermediate --pki-root pki --trust-domain "$domain"
  [ -f $signer/certs/$name.chain.pem ] || @name@ pki create node --pki-root pki --name $name --dns "$names" --spiffe-id "spiffe://$domain/controller/$name"
  [ -f controller.yml ] || @name@ create config controller --name $name --address "$address" -o controller.yml
  write_addresses "$address"
  share_authority "$domain"
}

# One of several controllers must run meanwhile, because it asks the others whether they have a network.
begin_network() {
  heard='' serves=
  while
    ! several || until health "$port"; do sleep 1; done
    ! said=$(@name@ controller edge init controller.yml -u admin <"$ZITI_PEKKO_PASSWORD" 2>&1)
  do
    case $said in
      *'already initialized'*) said='an earlier start created the administrator'; break ;;
    esac
    several || { printf '%s\n' "$said" >&2; exit 1; }
    case $said in
      *'has a network already'* | *'cannot initialize a new cluster now'*) break ;;
      # It serves, and waits for no administrator. The first time, it may still be starting.
      *'in use by another running controller'*)
        [ -z "$serves" ] || { said='an earlier start created the administrator'; break; }
        serves=yes ;;
    esac
    [ "$said" = "$heard" ] || printf '%s\n' "$said" >&2
    heard=$said
    sleep 5
  done
  printf '%s\n' "$said"
  echo "$made" >controller.made
}

# Nodes and applications use the old name until they have learned the new one.
move_controller() { # OLD-ADDRESS
  @name@ pki renew --add-dns "$names" $signer/certs/$name.chain.pem
  write_addresses "$1"
  echo "$made" >controller.made
}

# A port of its own keeps the metrics off the public one.
serve_metrics() {
  metrics=${ZITI_PEKKO_METRICS:-}
  sed -i '/ # ZITI_PEKKO_METRICS$/d' controller.yml
  [ -z "$metrics" ] || sed -i "s/^web:.*/&\n  - { name: container-metrics, bindPoints: [ { interface: \"0.0.0.0:$metrics\", address: \"localhost:$metrics\" } ], apis: [ { binding: metrics, options: { allowAnyone: true } } ] } # ZITI_PEKKO_METRICS/" controller.yml
}

# What the variables say of the controller's own routers, and what suits its volume.
controller_settings() {
  if [ -n "${ZITI_PEKKO_TRUSTED:-}" ]; then
    [ -n "${ZITI_PEKKO_ROUTER_TOKEN:-}" ] || [ -s router-token ] || cat /proc/sys/kernel/random/uuid /proc/sys/kernel/random/uuid | sed 'N;s/[\n-]//g' >router-token
    echo "ownRouters: {tokenFile: \"${ZITI_PEKKO_ROUTER_TOKEN:-router-token}\", names: [\"$(echo "$ZITI_PEKKO_TRUSTED" | sed 's/,/", "/g')\"]}"
  fi
  # Seven backups hold the history too, and the next one needs room for two more copies.
  mebibytes=$(($(stat -f -c '%b * %S' .) / 8 / 1048576))
  if [ $mebibytes -ge 16 ] && [ $mebibytes -lt 1024 ] \
    && [ -z "$({ sed "/^# ZITI_PEKKO_SETTINGS begin\$/,/^# ZITI_PEKKO_SETTINGS end\$/d" controller.yml; echo "${ZITI_PEKKO_SETTINGS:-}"; } | sed -n '/^history:/p')" ]; then
    echo "history: {maxSize: ${mebibytes}MiB}"
  fi
}

add_settings() { # FILE [LINES]
  lines=$(printf '%s\n' ${2:+"$2"} ${ZITI_PEKKO_SETTINGS:+"$ZITI_PEKKO_SETTINGS"})
  # Releases before 0.7.0 marked each line, which changed a value of several lines.
  sed -i -e '/^# ZITI_PEKKO_SETTINGS begin$/,/^# ZITI_PEKKO_SETTINGS end$/d' -e '/ # ZITI_PEKKO_SETTINGS$/d' "$1"
  # A pasted file may begin with ---, after which the node would read nothing.
  [ -z "$lines" ] || printf '# ZITI_PEKKO_SETTINGS begin\n%s\n# ZITI_PEKKO_SETTINGS end\n' "$lines" \
    | sed -E '/^(---|\.\.\.)[[:space:]]*$/d' >>"$1"
}

controller() {
  [ -z "$cluster" ] || find_place
  port=${ZITI_PEKKO_PORT:-${address##*:}}
  names=$(host_of "$address"),localhost${cluster:+,$(host_of "$cluster")}
  made=$address${cluster:+ $cluster}
  if [ ! -f controller.made ]; then
    first_controller
    if [ $name != ctrl1 ]; then
      echo "$made" >controller.made
    elif several; then
      begin_network &
    else
      begin_network
    fi
  else
    old=$(sed 's/ .*//' controller.made)
    # The first images wrote no address, nor does a restore.
    [ -n "$old" ] || old=$(sed -n 's/^ *advertiseAddress: tls://p' controller.yml)
    domain=
    [ ! -f $name-data/network ] || domain=$(sed -n 's/^trust-domain=//p' $name-data/network)
    domain=${domain:-${ZITI_PEKKO_DOMAIN:-$(domain_of "$old")}}
    link_root_key
    stop_signing_with_root "$domain"
    share_authority "$domain"
    # Images before 0.8.0 wrote another name for this key.
    sed -i '/^  pekko: {/s/, others: /, peers: /' controller.yml
    [ "$(cat controller.made)" = "$made" ] || move_controller "$old"
  fi
  serve_metrics
  add_settings controller.yml "$(controller_settings)"
  exec @name@ controller run controller.yml
}

# What a restore replaces.
move_network() { # FROM TO
  for each in "$1"/ctrl*-data "$1/pki" "$1/authority" "$1/external" "$1/controller.made" "$1/controller.yml"; do
    [ ! -e "$each" ] || mv "$each" "$2"
  done
}

restore() { # BACKUP [OPTION...]
  [ ! -e old ] || { echo "start-node: the folder 'old' is left from an earlier restore: rename or delete it" >&2; exit 1; }
  former=
  if [ -f controller.yml ]; then
    mkdir old
    move_network . old
    former=--former=old
  fi
  case " $* " in *' --former'* | *' --without-former '*) former= ;; esac
  rm -rf restored
  if ! @name@ controller restore "$@" restored $former; then
    [ ! -d old ] || { move_network old .; rm -r old; }
    rm -rf restored
    exit 1
  fi
  sed -i "s#$(pwd -P)/restored/##g" restored/controller.yml
  : >restored/controller.made
  move_network restored .
  rm -r restored
  echo "start-node: moved the restored files to $(pwd), so leave 'restored/' out of the paths above, and start the container as usual"
}

# Enrolling writes this file last.
is_enrolled() { [ -f router/ca ]; }

# Nothing for a router beyond the end of the list.
public_address() {
  [ -z "${ZITI_PEKKO_PUBLIC:-}" ] || echo "$ZITI_PEKKO_PUBLIC" | sed 's/,/\n/g' | sed -n "$((${ZITI_PEKKO_ROUTER##*-} + 1))p"
}

public_host() { host_of "$(public_address)" | sed 's/[][]//g'; }

lacks_public_name() {
  [ -n "$(public_address)" ] || return 1
  case $(sed -n '/^ *\(dns\|ip\): \[/p' router.yml) in *"\"$(public_host)\""*) return 1 ;; esac
}

first_router() {
  @name@ create config router router --address "$address" --controller "$ZITI_PEKKO_CONTROLLER" -o router.yml
  echo "$address" >router.made
}

# Kubernetes restarts the next router when this one can serve.
answer_health_checks() {
  case $(cat router.yml) in *'name: health'*) return 0 ;; esac
  [ -n "$(sed -n '/^web:/p' router.yml)" ] || echo 'web:' >>router.yml
  sed -i "s/^web:.*/&\n  - name: health\n    bindPoints: [ { interface: \"0.0.0.0:$ZITI_PEKKO_HEALTH\", address: \"$(host_of "$address"):$ZITI_PEKKO_HEALTH\" } ]\n    apis: [ { binding: health-checks } ]/" router.yml
}

# Links keep the router's own address.
advertise_public_address() {
  public=$(public_address)
  [ "$public" != "$(cat router.public 2>/dev/null || true)" ] || return 0
  if lacks_public_name; then
    case $(public_host) in *:*) kind=ip ;; *[!0-9.]*) kind=dns ;; *) kind=ip ;; esac
    [ -n "$(sed -n "/^      $kind: \[/p" router.yml)" ] || sed -i "s/^    sans:\$/&\n      $kind: []/" router.yml
    sed -i -e "s/^      $kind: \[/&\"$(public_host)\", /" -e "/^      $kind: /s/, ]/]/" router.yml
  fi
  sed -i "/advertise: tls:/!s/^\(      advertise: \).*/\1\"${public:-$address}\"/" router.yml
  echo "$public" >router.public
}

# Only an enrollment puts a new name into the certificate, and marks the router as trusted. It keeps its id and its attributes.
enroll() {
  if [ -z "${ZITI_PEKKO_ROUTER_TOKEN:-}" ]; then
    if is_enrolled && ! lacks_public_name; then return 0; fi
    echo "start-node: ZITI_PEKKO_ROUTER_TOKEN is not set: use the chart or the Compose file of this release" >&2
    exit 2
  fi
  [ -f router.yml ] || first_router
  ! lacks_public_name || rm -f router.own
  [ ! -f router.own ] || ! is_enrolled || return 0
  advertise_public_address
  rm -f router.own router.jwt router/ca router/key
  # The controller is near, but Docker may have handed a proxy to this container.
  unset HTTPS_PROXY https_proxy
  until @name@ router enroll router.yml --own "$ZITI_PEKKO_ROUTER" --jwt "$ZITI_PEKKO_ROUTER_TOKEN" --ca "$ZITI_PEKKO_CA" >/dev/null; do sleep 5; done
  echo "$ZITI_PEKKO_ROUTER" >router.own
}

router() {
  if [ ! -f router.yml ]; then
    first_router
  elif [ -f router.made ]; then
    old=$(cat router.made)
    [ -z "$old" ] || [ "$old" = "$address" ] \
      || echo "start-node: this router was created for $old, so ZITI_PEKKO_ADDRESS=$address has no effect: docs/guides/networking.md explains how to change the name or port of a node" >&2
  fi
  advertise_public_address
  [ -z "${ZITI_PEKKO_HEALTH:-}" ] || answer_health_checks
  add_settings router.yml
  exec @name@ router run router.yml --jwt router.jwt
}

case $node in
  controller) controller ;;
  router) router ;;
  token) enroll ;;
  restore) shift; restore "$@" ;;
  *) echo "start-node: unknown node '$node' (there are: controller, router, token, restore)" >&2; exit 2 ;;
esac
