# shellcheck shell=bash

# Prints the web address of the project: ZITI_PEKKO_URL, or that of the git remote 'origin' without a user's name and password.
# Prints nothing for a remote on this machine, which would tell others nothing.
project_address() { # SOURCE-TREE
  if [ -n "${ZITI_PEKKO_URL:-}" ]; then
    [[ $ZITI_PEKKO_URL =~ ^https?://[[:alnum:].:-]+(/[[:alnum:]._~/-]*)?$ ]] || die "the project's URL is not a plain URL (expected: https://HOST/PATH, without a user)"
    printf %s "$ZITI_PEKKO_URL"
  else
    { git -C "$1" remote get-url origin 2>/dev/null || true; } | sed -E 's#(\.git)?/?$##' | sed -nE \
      -e 's#^(https?)://([^/]*@)?#\1://#p' -e t \
      -e 's#^(ssh|git)://([^/]*@)?([^/:]+)(:[0-9]+)?/#https://\3/#p' -e t \
      -e 's#^[^/@]+@([^/:]+):/?#https://\1/#p'
  fi
}
