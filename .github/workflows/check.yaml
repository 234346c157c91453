name: Check

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # ./check installs its tools only as root on Debian. Ubuntu's browsers are snaps, which the tests cannot use.
    container:
      image: golang:1.26-bookworm
      # The tests need an init process to reap orphans, and the browsers need more shared memory than the default.
      options: --init --shm-size 2g
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - name: Let Git read a checkout that another user owns
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: ./check
