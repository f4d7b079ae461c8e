#!/usr/bin/env bash
# Makes the release whose number stands in the root pom.xml. It pushes nothing. design/releasing.md describes it.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
cd "$root"

# shellcheck source=release.sh
. packaging/release/release.sh
# shellcheck source=../maven/address.sh
. packaging/maven/address.sh
# shellcheck source=../maven/program.sh
. packaging/maven/program.sh

usage="usage: packaging/release/make.sh [--url https://HOST/PATH] [--key GPG-KEY] [--skip-tests]"
verify=(verify -Pfull)
while [ $# -gt 0 ]; do
  case $1 in
    --url) export ZITI_PEKKO_URL=${2:?$usage}; shift ;;
    --key) export ZITI_PEKKO_SIGNING_KEY=${2:?$usage}; shift ;;
    --skip-tests) verify+=(-DskipTests) ;;
    -h | --help) echo "$usage"; exit 0 ;;
    *) die "unknown option '$1'; $usage" ;;
  esac
  shift
done
key=${ZITI_PEKKO_SIGNING_KEY:-}
heading="## $version (unreleased)"
target=$root/dist/release-$version

check_tree() {
  local outdated
  [[ $version =~ ^[0-9]+\.[0-9]+\.[0-9]+$ ]] || die "<revision> in pom.xml is '$version' (expected: three numbers, like 0.2.0)"
  [ -e .git ] || die "$root is not a git clone"
  [ -z "$(git status --porcelain)" ] || die "the tree has uncommitted changes: commit or remove what 'git status' shows"
  git symbolic-ref -q HEAD >/dev/null || die "no branch is checked out: switch to the branch that gets the release"
  git var GIT_COMMITTER_IDENT >/dev/null || die "git cannot commit: set user.name and user.email"
  [ -z "$(git tag --list "$tag")" ] || die "$version is already released: raise <revision> in pom.xml"
  [ "$(grep -m 1 '^## ' CHANGELOG.md)" = "$heading" ] || die "the first section of CHANGELOG.md must have the heading '$heading'"
  grep -q '^- ' <<<"$(notes)" || die "CHANGELOG.md lists no change for $version"
  outdated=$(grep -nE '(ziti-pekko(-sdk)?[-_:]|<version>)[0-9]+\.[0-9]+\.[0-9]+' README.md docs/*.md docs/guides/*.md | grep -vF "$version" || true)
  [ -z "$outdated" ] || die "these examples use a version other than $version:"$'\n'"$outdated"
  ZITI_PEKKO_URL=$(project_address "$root")
  [ -n "$ZITI_PEKKO_URL" ] || die "the POMs need the project's URL, and the git remote 'origin' does not provide one: add --url https://HOST/PATH"
  export ZITI_PEKKO_URL
  [ -z "$key" ] || gpg --list-secret-keys "$key" >/dev/null || die "gpg has no secret key '$key'"
  [ ! -e "$target" ] || die "$target exists: remove it"
}

commit_release() {
  # This build still has the guards of the last release, so a broken promise stops it.
  say "building and checking $version …"
  "$(root=$PWD maven)" -B -ntp "${verify[@]}"
  ./ziti-pekko --version
  packaging/release/sdk-baseline.sh
  packaging/release/data-fixture.sh
  # The build above has not seen the new fixture, which every later release must open.
  "$(root=$PWD maven)" -B -ntp -q test -pl cluster-config/node -am -Dtest=ReleasedDataFoldersTest
  sed -i "s/^$heading\$/## $version ($(date -u +%F))/" CHANGELOG.md
  git add --all
  git commit -q -m "release: make $version" -m "Date the changelog. Later builds are checked against this release's SDK and data directory."
}

make_packages() {
  packaging/release/files.sh "$out"
  write_checksums "$out"
  [ -z "$key" ] || gpg --local-user "$key" --armor --detach-sign "$out/SHA256SUMS"
}

check_tree
# In a fresh checkout no leftover of an earlier build gets into a package, and a failure leaves the clone as it was.
work=$(mktemp -d)
out=$work/packages
trap 'cd "$root"; rm -rf "$work"; git worktree prune' EXIT
git worktree add -q --detach "$work/source"
cd "$work/source"
unset ZITI_PEKKO_NO_BUILD
commit_release
make_packages
released=$(git rev-parse HEAD)

cd "$root"
git merge -q --ff-only "$released" || die "the branch changed during the release: start again"
{ echo "ziti-pekko $version"; notes; } | git tag --annotate ${key:+"--local-user=$key"} --cleanup=whitespace --file=- "$tag" "$released"
mkdir -p dist
mv "$out" "$target"
say "tagged $tag; the packages are in ${target#"$root/"}. To publish: git push origin HEAD $tag"
