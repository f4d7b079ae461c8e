# shellcheck shell=bash
# Makes two releases of the one package in 'package', which differ in their commit.
next_commit=0123abcd

copy_package() {
  cp -al "${package:?}" "${work:?}/package" 2>/dev/null || cp -a "$package" "$work/package"
  package=$work/package
}

next_release() {
  rm "$package/lib/commit"
  echo "$next_commit $(($(date +%s) + 86400))" >"$package/lib/commit"
}
