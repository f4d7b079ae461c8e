#!/bin/sh
# Written by 'ziti-pekko up --service --allow-ssh'. systemd runs it as root for each connection of the tunneler, whose first line is one of:
#
#   login TAG USER PERSON DEVICE CIRCUIT   Lines with 'key TYPE BASE64' and 'note TEXT' follow, an empty line, and then SSH.
#   stop TAG                               Stops the commands of all logins with this tag.
#
# It trusts no word of the tunneler. Each login has files in $run. ID.login has the tag and the cgroups, and lasts while the login has
# processes. sshd's verdict is in $verdicts/CIRCUIT for a few minutes.
set -eu
export LC_ALL=C PATH=/usr/sbin:/usr/bin:/sbin:/bin
umask 022
own=/etc/ziti-pekko-ssh
policy=/etc/crypto-policies/back-ends/opensshserver.config
run=/run/ziti-pekko-sshd
verdicts=$run/verdicts
# By its own name, which selects the PAM service before OpenSSH 9.8.
sshd=$(readlink $own/ziti-pekko-sshd || echo $own/ziti-pekko-sshd)

# A user's name may have a backslash, which echo would interpret.
lines() { printf '%s\n' "$@"; }

refuse() {
  lines "ziti-pekko refused a login: $1" >&2
  exit 1
}

is_allowed() { # USER
  [ -f $own/users ] || return 1
  while read -r allowed; do [ "$allowed" != "$1" ] || return 0; done <$own/users
  return 1
}

user_of() { # FILE
  user=${1##*/}
  user=${user%.login}
  user=${user#*+}
}

# A cgroup that belongs to one login alone is noted with its cgroup.procs. Any other is noted with its list of threads, which only tells
# the tunneler that the login goes on.
note_cgroup() { # FILE PID
  while IFS=: read -r _ kind path; do
    case $kind in
      '') roots='/sys/fs/cgroup /sys/fs/cgroup/unified' list=cgroup.threads ;;
      name=systemd) roots=/sys/fs/cgroup/systemd list=tasks ;;
      *) continue ;;
    esac
    case $path in /user.slice/user-*.slice/*/*) ;; /user.slice/*/session-*.scope | /system.slice/*/ziti-pekko-sshd@*.service) list=cgroup.procs ;; esac
    for root in $roots; do
      if [ -f "$root$path/$list" ]; then
        grep -qxF "$root$path/$list" "$1" || lines "$root$path/$list" >>"$1"
        return
      fi
    done
  done 2>/dev/null </proc/"$2"/cgroup || true
}

# Prints the processes that descend from a login, wherever they have moved. None can change its audit session. A container may have no such
# sessions, and then a variable marks them.
marked() { # FILE
  id=${1##*/}
  if read -r session 2>/dev/null <"${1%.login}.audit"; then
    lines /proc/[0-9]*/sessionid | xargs grep -lsx "$session"
  else
    lines /proc/[0-9]*/environ | xargs grep -lszxF "ZITI_LOGIN=${id%%+*}"
  fi | cut -d / -f 3
}

# Sets $pids to the processes in a login's own cgroups, without this script. A cgroup may vanish at any time.
find_in_cgroups() { # FILE
  pids=
  {
    read -r _
    while read -r cgroup; do
      case $cgroup in */cgroup.threads | */tasks) continue ;; esac
      while read -r pid; do [ "$pid" = $$ ] || pids="$pids $pid"; done <"$cgroup" || true
    done
  } 2>/dev/null <"$1" || true
}

find_processes() { # FILE
  find_in_cgroups "$1"
  for pid in $(marked "$1"); do pids="$pids $pid"; done
}

# shellcheck disable=SC2086 # $pids is a list, and each of them may just have ended.
stop_login() { # FILE
  for signal in TERM 0 0 KILL KILL KILL KILL KILL; do
    find_processes "$1"
    [ -n "$pids" ] || return 0
    # Only this keeps up with a program that forks. Linux has it since 5.14.
    [ $signal != KILL ] || sed -n 's/procs$/kill/p' "$1" | while read -r file; do [ ! -f "$file" ] || echo 1 >"$file" || true; done
    kill -s $signal $pids 2>/dev/null || true
    sleep 0.1
  done
}

forget_if_ended() { # FILE
  find_in_cgroups "$1"
  [ -z "$pids" ] || return 0
  [ ! -f "$1" ] || pids=$(marked "$1")
  for pid in $pids; do note_cgroup "$1" "$pid"; done
  [ -n "$pids" ] || rm -f "${1%.login}".* "${1%%+*}".*
}

# Stops the logins with this tag, and those of users that are no longer allowed. Without a tag it stops all.
stop() { # TAG
  for login in "$run"/*.login; do
    { read -r noted <"$login"; } 2>/dev/null || continue
    user_of "$login"
    if [ -z "$1" ] || [ "$noted" = "$1" ] || ! is_allowed "$user"; then stop_login "$login" & fi
  done
  wait
  for login in "$run"/*.login; do forget_if_ended "$login"; done
}

prepare() {
  [ -d $verdicts ] || mkdir -p $verdicts
  # Debian's sshd needs it, and only its own unit creates it.
  [ -d /run/sshd ] || mkdir -p /run/sshd
}

owners() { # SED-COMMAND: for the part of the owner's file from its first Match on
  [ ! -f "$options" ] || { sed -e '1s/^\xef\xbb\xbf//' -e "/^[[:blank:]]*match[[:blank:]=]/I,\$$1" "$options" && echo; }
}

# A typo must not lock the owner out. So logins use the last version of their file that sshd has taken, as a running sshd does.
check_options() { # USER FILES
  checked=$own/sshd_config.checked
  if [ ! -f $own/sshd_config ]; then
    [ ! -f $checked ] || rm -f $checked
  elif [ ! -f $checked ] || [ "$(cksum <$own/sshd_config)" != "$(cksum <$checked)" ]; then
    options=$checked.$$
    cp $own/sshd_config "$options"
    config "$1" "$2" ZITI_PERSON=none >"$2.config"
    if "$sshd" -t -f "$2.config" >&2 </dev/null; then mv "$options" $checked; else
      rm "$options"
      lines "$own/sshd_config is faulty, so its last version still counts" >&2
    fi
  fi
  options=$checked
}

# sshd takes the first value of each option. So each part of the owner's file comes after what the network relies on, and before the defaults.
config() { # USER FILES VARIABLES
  lines "HostKey $own/host_key" 'UsePAM yes' 'LogLevel VERBOSE'
  owners d
  # RHEL 8 has the options as arguments in a variable.
  [ ! -f $policy ] || sed -E "/^CRYPTO_POLICY=/{s/^[^']*'-o//; s/'//; s/ -o/\n/g}" $policy
  echo 'AuthenticationMethods publickey
PasswordAuthentication no
ChallengeResponseAuthentication no
PermitRootLogin prohibit-password
LoginGraceTime 30
MaxAuthTries 30
PrintMotd no
X11Forwarding yes
AcceptEnv LANG LC_* COLORTERM NO_COLOR GIT_PROTOCOL'
  # Unlike internal-sftp, this program starts through the account's shell, which may refuse it.
  for sftp in /usr/lib/openssh /usr/libexec/openssh /usr/libexec/ssh /usr/lib/ssh /usr/libexec "${sshd%/*}/../libexec"; do
    [ -x "$sftp/sftp-server" ] || continue
    owners d | grep -qiE '^\s*subsystem\s+sftp\s' || lines "Subsystem sftp $sftp/sftp-server"
    break
  done
  lines 'Match all' "AuthorizedKeysFile $2.keys" 'LogLevel VERBOSE' "SetEnv $3"
  owners '!d'
  lines "Match User *,!$1" 'DenyUsers *'
}

# Passes sshd's log on with the person's name, and notes its verdict.
follow() { # PERSON DEVICE CIRCUIT
  verdict='' key=- asked=''
  while IFS= read -r line; do
    lines "$1 on $2, circuit $3: $line" >&2
    case $verdict:$line in
      accepted:'Starting session: '*) [ ! -f "$files.login" ] || ! read -r pid <"$files.pid" || note_cgroup "$files.login" "$pid" ;;
      accepted:*) ;;
      # PAM may still refuse the session.
      authenticated:*'PAM: pam_open_session()'*) verdict=refused ;;
      authenticated:'User child is on pid '*) verdict=accepted && lines "$verdict $key" >"$verdicts/$3" ;;
      authenticated:*) ;;
      *:'Accepted key '*) ;;
      *:'Accepted '* | *:'Partial '* | *:'Failed '*)
        verdict=refused
        case $line in *' SHA256:'*) key=${line##* SHA256:} && key=SHA256:${key%%[!A-Za-z0-9+/]*} ;; esac
        case $line in Accepted*) verdict=authenticated ;; esac
        ;;
      *authenticating\ user\ * | *[Ii]nvalid\ user\ *) verdict=refused asked=${line#* user } && asked=${asked% UNKNOWN port *} && asked=${asked% from} ;;
      *'Access denied for user'* | *'administratively prohibited connection'*) verdict=refused ;;
    esac
  done
  case $verdict in
    authenticated) lines "accepted $key" >"$verdicts/$3" ;;
    refused) lines "refused $key $asked" >"$verdicts/$3" ;;
  esac
  find $verdicts -type f -mmin +5 -delete 2>/dev/null || true
}

login() { # TAG USER PERSON DEVICE CIRCUIT
  for word in "$1" "$3" "$4" "$5"; do
    case $word in '' | [-.]* | *[!A-Za-z0-9@._+%-]*) refuse 'a word of the request is malformed' ;; esac
  done
  case $2 in '' | -* | *[!A-Za-z0-9@._+\\-]*) refuse 'the user is malformed' ;; esac
  is_allowed "$2" || refuse "--allow-ssh does not list the user $2"
  prepare
  read -r uptime _ </proc/uptime
  # sshd takes a backslash in a path for an escape, so its files lack the user's name.
  plain=$run/$$-$uptime files=$run/$$-$uptime+$2
  trap 'rm -f "$plain.keys" "$plain.banner" "$plain.config" "$files.pid"; forget_if_ended "$files.login"' EXIT
  lines "$1" >"$files.login"
  note_cgroup "$files.login" $$

  # The shell reads a socket byte by byte, so sshd gets all that follows the empty line.
  while read -r kind rest || refuse 'the request is incomplete'; [ -n "$kind" ]; do
    case $kind:$rest in
      key:*[!A-Za-z0-9+/=@.\ -]* | key:*\ *\ * | note:*[!A-Za-z0-9_.,:@+\\\ -]*) refuse 'a line of the request is malformed' ;;
      key:ssh-*\ AAAA* | key:ecdsa-*\ AAAA* | key:sk-*\ AAAA*) lines "$rest" >&4 ;;
      note:*) lines "$rest" >&5 ;;
      *) refuse 'a line of the request is unknown' ;;
    esac
  done 4>"$plain.keys" 5>"$plain.banner"
  check_options "$2" "$plain"
  {
    config "$2" "$plain" "ZITI_PERSON=$3 ZITI_DEVICE=$4 ZITI_LOGIN=$$-$uptime"
    [ -s "$plain.keys" ] || echo 'Match all'
    lines "Banner $plain.banner"
  } >"$plain.config"

  exec 3>&1
  (
    read -r pid _ </proc/self/stat
    lines "$pid" >"$files.pid"
    # This begins an audit session. pam_loginuid then finds the right user, and begins no other.
    if { uid=$(id -u -- "$2") && printf %s "$uid" >/proc/self/loginuid; } 2>/dev/null; then
      read -r session </proc/self/sessionid || true
      [ "${session:-4294967295}" = 4294967295 ] || lines "$session" >"$files.audit"
    fi
    # On a Unix socket, sshd calls the peer UNKNOWN. Before 10.2, PAM looks that name up, and would wait for a silent name server.
    unset LC_ALL
    RES_OPTIONS=attempts:0 SYSTEMD_NSS_RESOLVE_NETWORK=0 exec "$sshd" -i -e -f "$plain.config" 2>&1 >&3 3>&-
  ) | follow "$3" "$4" "$5" >&2 3>&-
}

case ${1:-} in
  '')
    read -r request tag user person device circuit
    case $request in
      login) login "$tag" "$user" "$person" "$device" "$circuit" ;;
      stop) stop "${tag:--}" && echo ok ;;
      *) refuse 'the request is unknown' ;;
    esac
    ;;
  # Prints the user of the login in which the caller runs.
  own)
    for login in "$run"/*.login; do
      [ -f "$login" ] || continue
      find_processes "$login"
      case "$pids " in *" $PPID "*) user_of "$login" && lines "$user" ;; esac
    done
    ;;
  # Prints the users of the logins that are connected.
  connected) for pid in "$run"/*.pid; do [ ! -f "$pid" ] || { user_of "${pid%.pid}" && lines "$user"; }; done ;;
  # Prints all options of this user's logins, or sshd's complaint.
  settings)
    prepare
    trap 'rm -f $run/check' EXIT
    options=$own/sshd_config
    config "$2" $run/none ZITI_PERSON=none >$run/check
    "$sshd" -T -f $run/check -C "user=$2,host=UNKNOWN,addr=UNKNOWN"
    ;;
  tidy) stop - ;;
  stop) stop '' ;;
  remove) stop '' && rm -rf $run ;;
esac
