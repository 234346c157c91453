# Builds a release into dist/release. See docs/releasing.md.
#   goreleaser release --snapshot --clean
version: 2
project_name: raftplay
dist: dist/release

env:
  - CGO_ENABLED=0

before:
  hooks:
    # The flags match those of the builds below, so that the host's packages are compiled only once.
    - go run -trimpath ./cmd/genwasm
    - rm -rf dist/site
    - go run -trimpath -tags release ./cmd/raftplay site -o dist/site
    - go run -trimpath -tags release ./cmd/raftplay site --single-file -o dist/raftplay.html

builds:
  - main: ./cmd/raftplay
    goos: [linux, darwin, windows]
    goarch: [amd64, arm64]
    tags: [release]
    flags: [-trimpath, -buildvcs=true] # Record the commit even if GOFLAGS turns that off.
    ldflags: ["-s -w -X main.releaseVersion=v{{ .Version }}"]
    mod_timestamp: "{{ .CommitTimestamp }}"

# Every file in an archive has a fixed owner, mode and time, so that the archive is reproducible.
archives:
  - id: binaries
    formats: [tar.gz]
    format_overrides:
      - goos: windows
        formats: [zip]
    builds_info: { owner: root, group: root, mode: 0755, mtime: "{{ .CommitDate }}" }
    files:
      - src: web/site/third-party-notices.txt
        strip_parent: true
        info: &file_info { owner: root, group: root, mode: 0644, mtime: "{{ .CommitDate }}" }
      - { src: README.md, info: *file_info }
      - { src: CHANGELOG.md, info: *file_info }
      - { src: LICENSE*, info: *file_info }
  - id: site
    meta: true
    name_template: "{{ .ProjectName }}_{{ .Version }}_site"
    formats: [zip]
    files:
      - { src: dist/site, dst: raftplay-site, info: *file_info }
      - { src: LICENSE*, dst: raftplay-site, info: *file_info }

checksum:
  name_template: checksums.txt
  extra_files:
    - glob: dist/raftplay.html

# CHANGELOG.md is written by hand.
changelog:
  disable: true

release:
  prerelease: auto
  extra_files:
    - glob: dist/raftplay.html
