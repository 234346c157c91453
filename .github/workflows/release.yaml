name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+*"]

permissions:
  contents: read

jobs:
  check:
    uses: ./.github/workflows/check.yaml

  release:
    needs: check
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # GoReleaser reads the tags.
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: "1.26"
          check-latest: true
          cache: false # A release must not depend on what another job left in the cache.
      - uses: mamba-org/setup-micromamba@v2
        with:
          environment-file: .config/environment.yaml
      - run: goreleaser release --clean
        shell: micromamba-shell {0}
        env:
          GITHUB_TOKEN: ${{ secrets.GITHUB_TOKEN }}
