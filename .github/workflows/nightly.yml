name: nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  nightly:
    strategy:
      fail-fast: false
      matrix:
        steps:
          - manual packages image cpu windows connect systemd ssh
          # No package has Dex, so only a runner with that program on its PATH tries it.
          - keycloak providers acme team accounts web replace stolen balancer --may-skip providers
          - scim jobs access api upgrade fleet neighbors clone
          - install servers subnets batches autostart
          - tls faults stalled
          - sick
          - checks
          - soak sessions direct lines benches
          - openziti apps lifetimes names
          # The independent router is no part of this repository, so only a runner with ZITI_PEKKO_PEERS has it.
          - probe --may-skip probe
          - races
          - long
          - mutation
          - fuzz
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v7
        with:
          # The upgrade test builds the last release.
          fetch-depth: 0
      - uses: ./.github/actions/setup
      - name: OpenZiti's latest programs
        if: startsWith(matrix.steps, 'openziti')
        working-directory: ${{ runner.temp }}
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release download --repo openziti/ziti --pattern 'ziti-linux-amd64-*.tar.gz' --output - | tar -xz
          gh release download --repo openziti/ziti-tunnel-sdk-c --pattern ziti-edge-tunnel-Linux_x86_64.zip
          unzip -q ziti-edge-tunnel-Linux_x86_64.zip
          printf '%s\n' "ZITI_PEKKO_OPENZITI=$PWD/ziti" "ZITI_PEKKO_EDGE_TUNNEL=$PWD/ziti-edge-tunnel" >>"$GITHUB_ENV"
      # Many steps need root, and a skipped step fails the run.
      - run: sudo --preserve-env env "PATH=$PATH" .ci/nightly ${{ matrix.steps }}
        env:
          FAULTS: 200
          FUZZ_DURATION: 2m
