# shellcheck shell=bash disable=SC2154 # packaging/build.sh sets the variables.
# An image for Docker, Podman and Kubernetes, made without any of them: the program and what it needs of this machine's C library. The archive has
# both forms that tools read, the layout of the Open Container Initiative and the list 'manifest.json' of 'docker load'.
user=10001
# The program, Java, the shell's commands, the C library. THIRD-PARTY.txt and /usr/share/doc in the image have the others.
licenses='Apache-2.0 AND GPL-2.0-only WITH Classpath-exception-2.0 AND GPL-3.0-or-later AND LGPL-2.1-or-later AND LicenseRef-others'
# shellcheck source=notices.sh
. "$packaging/image/notices.sh"

make_image() {
  local files=$work/image layout=$work/layout program=/usr/lib/$name package=$out/$name-$version-$platform.image.tar layer script home
  mkdir -p "$files"/{system,program/usr/lib,data/tmp,"data/var/lib/$name"} "$layout/blobs/sha256"
  make_system "$files/system"
  cp -a "$tree/runtime" "$files/system$program/"
  mkdir -p "$files/program$program"
  cp -a "$tree"/{bin,lib,LICENSE,NOTICE,THIRD-PARTY.txt} "$files/program$program"
  for script in health start-node; do
    filled "$packaging/image/$script.sh" >"$files/program$program/bin/$script"
    chmod 755 "$files/program$program/bin/$script"
  done
  # The handbook's paths of the server's home and of its former home lead to those of compose.server.yaml.
  mkdir -p "$files/program/var/lib"
  for home in "$name-server"{,.old}; do ln -s "$name/$home" "$files/program/var/lib/$home"; done
  chmod 1777 "$files/data/tmp"
  # Some clusters run each container as another user, of group 0.
  chmod 775 "$files/data/var/lib/$name"

  local layers='' digests='' blobs=''
  for layer in system program data; do
    add_layer "$layer"
  done
  local created config manifest
  created=$(date -u -d "@$epoch" +%FT%TZ)
  config=$(blob <<JSON
{"architecture":"$architecture","os":"linux","created":"$created",
 "config":{"User":"$user:0","WorkingDir":"/var/lib/$name","Volumes":{"/var/lib/$name":{}},"ExposedPorts":{"1280/tcp":{},"3022/tcp":{}},
  "Env":["PATH=$program/bin:/bin","HOME=/var/lib/$name","LC_ALL=C.UTF-8"],
  "Entrypoint":["$program/bin/$name"],"Cmd":["quickstart"],
  "Healthcheck":{"Test":["CMD","$program/bin/health"],"Interval":15000000000,"Timeout":5000000000,"StartPeriod":300000000000,"Retries":3},
  "Labels":{"org.opencontainers.image.title":"$name","org.opencontainers.image.version":"$version","org.opencontainers.image.description":"$about",
   "org.opencontainers.image.revision":"${commit:-unknown}","org.opencontainers.image.licenses":"$licenses"}},
 "rootfs":{"type":"layers","diff_ids":[${digests#,}]}}
JSON
  )
  manifest=$(blob <<JSON
{"schemaVersion":2,"mediaType":"application/vnd.oci.image.manifest.v1+json",
 "config":{"mediaType":"application/vnd.oci.image.config.v1+json","digest":"sha256:$config","size":$(size "$config")},"layers":[${layers#,}]}
JSON
  )
  printf '{"imageLayoutVersion":"1.0.0"}' >"$layout/oci-layout"
  cat >"$layout/index.json" <<JSON
{"schemaVersion":2,"mediaType":"application/vnd.oci.image.index.v1+json","manifests":[{"mediaType":"application/vnd.oci.image.manifest.v1+json",
 "digest":"sha256:$manifest","size":$(size "$manifest"),"platform":{"architecture":"$architecture","os":"linux"},
 "annotations":{"org.opencontainers.image.ref.name":"$version","io.containerd.image.name":"docker.io/library/$name:$version"}}]}
JSON
  printf '[{"Config":"blobs/sha256/%s","RepoTags":["%s"],"Layers":[%s]}]' "$config" "$name:$version" "${blobs#,}" >"$layout/manifest.json"
  (cd "$layout" && archived . blobs index.json manifest.json oci-layout) >"$package"
  say "made ${package#"$PWD/"}"
}

# Standard input becomes a file that has its hash as name, which is printed.
blob() {
  local hash
  cat >"$work/blob"
  hash=$(sha256sum "$work/blob" | cut -d ' ' -f 1)
  mv "$work/blob" "$layout/blobs/sha256/$hash"
  printf %s "$hash"
}

size() { stat -c %s "$layout/blobs/sha256/$1"; }

add_layer() {
  local hash plain
  if [ "$1" = data ]; then
    archived "$files/data" --owner="$user" tmp "var/lib/$name"
  else
    (cd "$files/$1" && archived . -- *)
  fi >"$work/layer.tar"
  plain=$(sha256sum "$work/layer.tar" | cut -d ' ' -f 1)
  hash=$(gzip -n -3 <"$work/layer.tar" | blob)
  digests+=",\"sha256:$plain\""
  blobs+=",\"blobs/sha256/$hash\""
  layers+=",{\"mediaType\":\"application/vnd.oci.image.layer.v1.tar+gzip\",\"digest\":\"sha256:$hash\",\"size\":$(size "$hash")}"
}

# A shell with the commands that its users look for first, the C library and the few files that it reads.
make_system() {
  local system=$1 shell library command
  shell=$(readlink -f /bin/sh)
  mkdir -p "$system"/{bin,etc/ssl/certs,usr/lib/locale,proc,dev,sys} "$system$program"
  cp "$shell" "$system/bin/sh"
  for command in cat cp gzip ls mkdir mv rm sed sleep stat tar; do cp -L "$(command -v "$command")" "$system/bin"; done
  # For a tunneler that intercepts. nft reads the names of protocols from a file.
  for command in nft ip setsid; do
    if library=$(PATH=$PATH:/usr/sbin:/sbin command -v "$command"); then
      cp -L "$library" "$system/bin"
    else
      say "warning: this machine lacks $command, so the image cannot intercept: install nftables, iproute2 and util-linux"
    fi
  done
  [ ! -f /etc/protocols ] || cp -L /etc/protocols "$system/etc"
  { libraries "$system"/bin/* "$tree/runtime/bin/java" "$tree"/runtime/lib/{server/libjvm,libzip,libnet,libnio}.so
    ldd "$shell" | sed -n 's/^[[:space:]]*\(\/[^ ]*\) (.*/\1/p'
    for library in libm.so.6 libpthread.so.0 libdl.so.2 librt.so.1 libresolv.so.2 libnss_files.so.2 libnss_dns.so.2; do
      ls "$(dirname "$(libraries "$shell" | grep '/libc\.so')")/$library" 2>/dev/null || true
    done; } | grep -vF "$tree/" | sort -u | while read -r library; do
    mkdir -p "$system${library%/*}"
    cp -L "$library" "$system$library"
  done
  # Without it the JVM could not read names of files beyond ASCII.
  for library in /usr/lib/locale/C.utf8 /usr/lib/locale/C.UTF-8; do [ ! -d "$library" ] || cp -RL "$library" "$system/usr/lib/locale"; done
  [ ! -f /etc/ssl/certs/ca-certificates.crt ] || cp -L /etc/ssl/certs/ca-certificates.crt "$system/etc/ssl/certs"
  add_notices "$system" "$shell"
  printf 'root:x:0:0::/:/bin/sh\n%s:x:%s:0::/var/lib/%s:/bin/sh\n' "$name" "$user" "$name" >"$system/etc/passwd"
  printf 'root:x:0:\n' >"$system/etc/group"
  printf 'hosts: files dns\n' >"$system/etc/nsswitch.conf"
}

make_image
