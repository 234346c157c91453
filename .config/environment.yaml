# Pins the prebuilt tools that ./check -all and the release workflow use. See docs/releasing.md.
name: raftplay-tools
channels:
  - conda-forge
dependencies:
  - actionlint=1.7.12
  - goreleaser=2.11.2
