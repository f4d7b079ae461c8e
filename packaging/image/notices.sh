# shellcheck shell=bash
# The image has files of this machine's system packages. So it needs their license texts, and their names and versions for scanners.

add_notices() { # IMAGE-FOLDER SHELL
  local system=$1 origins file
  # A package may have registered its file with or without /usr, and by a link or by its target.
  mapfile -t origins < <({ find "$system" -type f -printf '/%P\n' && echo "$2"; } | while read -r file; do
    printf '%s\n' "$file" "$(readlink -m "$file")" "${file/#\/bin\//\/sbin\/}"
  done | sed 's:^/usr/:/:; p; s:^:/usr:' | sort -u)
  [ ! -f /etc/os-release ] || cp -L /etc/os-release "$system/etc"
  if dpkg-query -S "$2" >/dev/null 2>&1 || dpkg-query -S "${2#/usr}" >/dev/null 2>&1; then
    debian_notices "$system" "${origins[@]}"
  elif rpm -qf "$2" >/dev/null 2>&1; then
    rpm_notices "$system" "${origins[@]}"
  else
    say "warning: neither dpkg nor rpm knows $2, so the image lacks the licenses of its system files. Add them before you ship it"
  fi
}

# Scanners read 'status.d' in images without a package manager.
debian_notices() { # IMAGE-FOLDER FILE...
  local system=$1 package bare
  shift
  mkdir -p "$system"/{var/lib/dpkg/status.d,usr/share}
  cp -RL /usr/share/common-licenses "$system/usr/share"
  [ ! -f /etc/debian_version ] || cp /etc/debian_version "$system/etc"
  # No package owns the bundle of CAs: this program makes it.
  { dpkg-query -S "$@" /usr/sbin/update-ca-certificates 2>/dev/null || true; } | sed -n 's/^\([^ ]*\): .*/\1/p' | sort -u | while read -r package; do
    bare=${package%:*}
    dpkg-query -s "$package" >"$system/var/lib/dpkg/status.d/$bare"
    install -D -m 644 "/usr/share/doc/$bare/copyright" "$system/usr/share/doc/$bare/copyright" || say "warning: the image lacks the license of $bare"
  done
}

rpm_notices() { # IMAGE-FOLDER FILE...
  local system=$1 list=$1/usr/share/doc/packages.txt file
  shift
  mkdir -p "${list%/*}"
  { rpm -qf --qf 'package %{NVRA} %{LICENSE}\n' "$@" 2>/dev/null || true; } | sed -n 's/^package //p' | sort -u >"$list"
  cut -d ' ' -f 1 "$list" | xargs rpm -q --licensefiles | while read -r file; do
    [ ! -f "$file" ] || install -D -m 644 "$file" "$system$file"
  done
}
