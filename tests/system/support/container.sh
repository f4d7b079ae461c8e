# shellcheck shell=bash disable=SC2154 # It follows steps.sh, in a mount namespace of the script's own.
# Containers with real systemd. Each has this machine's /usr below an overlay, and an /etc, a /var and a network of its own.
# The functions act on the one whose folder is in 'machine'.
declare -A init=()
containers=()

make_machine() { # [FOLDER-OF-PACKAGES]
  local file
  mkdir -p "$machine"/{usr,etc/{apt,default,systemd/system},var/{lib/dpkg/{info,updates},log/journal,tmp},home,opt,srv,root} "$machine".{changes,overlay}
  chmod 700 "$machine/root"
  chmod 1777 "$machine/var/tmp"
  mount -t overlay overlay -o "lowerdir=/usr,upperdir=$machine.changes,workdir=$machine.overlay" "$machine/usr"
  containers+=("$machine")
  # Images for containers forbid the start of services.
  rm -f "$machine/usr/sbin/policy-rc.d"
  for file in bin sbin lib lib64; do [ ! -L /$file ] || cp -P /$file "$machine"; done
  for file in os-release alternatives ld.so.cache adduser.conf login.defs pam.d security protocols services; do cp -a "/etc/$file" "$machine/etc"; done
  cp /usr/share/base-passwd/passwd.master "$machine/etc/passwd"
  cp /usr/share/base-passwd/group.master "$machine/etc/group"
  # So dpkg checks the package's dependencies.
  cp /var/lib/dpkg/status "$machine/var/lib/dpkg"
  cp /var/lib/dpkg/info/format "$machine/var/lib/dpkg/info"
  printf '127.0.0.1 localhost\n127.0.0.2 net.example.test\n' >"$machine/etc/hosts"
  printf 'hosts: files dns\n' >"$machine/etc/nsswitch.conf"
  printf 'nameserver 127.0.0.1\n' >"$machine/etc/resolv.conf"
  systemd-machine-id-setup --root="$machine"
  [ $# -gt 0 ] || return 0
  cp "$1"/ziti-pekko_*.deb "$machine/root/package.deb"
  cp "$1"/ziti-pekko-client_*.deb "$machine/root/client.deb"
}

# A machine with another system than this one's.
copy_machine() { # FOLDER-OF-SYSTEM
  mkdir -p "$machine"{,.changes,.overlay}
  mount -t overlay overlay -o "lowerdir=$1,upperdir=$machine.changes,workdir=$machine.overlay" "$machine"
  containers+=("$machine")
  printf '127.0.0.1 localhost %s\n' "$(<"$machine/etc/hostname")" >"$machine/etc/hosts"
  printf 'nameserver 127.0.0.9\n' >"$machine/etc/resolv.conf"
}

inside() { nsenter --all --target "${init[$machine]}" env -i -C /root HOME=/root PATH=/usr/sbin:/usr/bin "$@"; }

has_booted() {
  init[$machine]=$(pgrep -P "${pid[${machine##*/}]}" -x systemd)
  [[ $(inside systemctl is-system-running || true) =~ ^(running|degraded)$ ]]
}

boot() {
  # With --keep-unit, each container takes the cgroup of its systemd-nspawn.
  # shellcheck disable=SC2016 # The inner shell expands them.
  local enter='for cgroup in $CGROUPS; do mkdir -p "$cgroup" && echo $$ >"$cgroup/cgroup.procs" || exit; done; exec "$@"'
  CGROUPS=$(cgroups) start "${machine##*/}" sh -c "$enter" - systemd-nspawn --quiet --boot --directory="$machine" --machine="${machine##*/}-${work##*.}" \
    --register=no --keep-unit --private-network --resolv-conf=off --timezone=off --link-journal=no --console=read-only
  patience=600 await 'the container has booted' has_booted
}

# The container's own cgroups, below those of this script. A PID would not make them unique, because scripts have PID namespaces.
cgroups() {
  local root
  for root in /sys/fs/cgroup /sys/fs/cgroup/unified; do
    [ ! -f $root/cgroup.controllers ] || echo "$root$(sed -n 's/^0:://p' /proc/$$/cgroup)/${machine##*/}-${work##*.}"
  done
  sed -n "s|^[0-9]*:name=systemd:\(.*\)|/sys/fs/cgroup/systemd\1/${machine##*/}-${work##*.}|p" /proc/$$/cgroup
}

halt() { # reboot|poweroff
  inside systemctl --no-block "$1" || true
  # After a reboot it exits too, for its caller to start it again.
  wait "${pid[${machine##*/}]}" || [ $? = 133 ]
  unset "pid[${machine##*/}]"
  cgroups | xargs -I {} find {} -depth -type d -delete
}

clean_up() { # STATUS LAST-COMMAND
  set +e
  for machine in "${containers[@]}"; do
    if [ -n "${pid[${machine##*/}]:-}" ]; then
      inside journalctl --no-pager >"$machine.journal.log"
      halt poweroff
    fi
    findmnt --list --noheadings --output TARGET | grep -E "^$machine(/|$)" | tac | xargs umount
  done
  finish "$@"
}
trap 'clean_up $? "$BASH_COMMAND"' EXIT

says() { # TEXT COMMAND...
  inside "${@:2}" 2>&1 | tee "$work/said"
  grep -qF -- "$1" "$work/said" || fail "'${*:2}' does not say '$1'"
}

refused() { # TEXT COMMAND...
  ! inside "${@:2}" >"$work/said" 2>&1 || fail "'${*:2}' has succeeded"
  grep -F -- "$1" "$work/said" || fail "'${*:2}' does not say '$1': $(cat "$work/said")"
}
