name: Check

on:
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  check:
    name: ${{ matrix.job }}
    strategy:
      fail-fast: false
      matrix:
        job: [lint, go, race, js, builds, e2e, site]
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # ./check -all installs its tools only as root on Debian. Ubuntu's browsers are snaps, which the tests cannot use.
    container:
      image: golang:1.26-bookworm
      # The tests need an init process to reap orphans, and the browsers need more shared memory than the default.
      options: --init --shm-size 2g
    env:
      GOCACHE: /go/cache
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version: 22
      - name: Let Git read a checkout that another user owns
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - name: Cache Go modules and builds
        uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: |
            ${{ env.GOCACHE }}
            /go/pkg/mod
          # Each job compiles with its own flags, so it has its own cache.
          key: go-${{ matrix.job }}-${{ hashFiles('**/go.sum') }}-${{ github.sha }}
          restore-keys: |
            go-${{ matrix.job }}-${{ hashFiles('**/go.sum') }}-
            go-${{ matrix.job }}-
      - run: ./check -all ${{ matrix.job }}
