// Package raftplay embeds Raftplay's documentation, which package [raftplay/web/guides] renders. It is in the
// repository's root because a package can embed only the files below its own directory.
//
// The program is [raftplay/cmd/raftplay].
package raftplay

import "embed"

// Documentation holds the Markdown files and the files that are published with them, by their paths in the repository.
// The Docker image is built only from the files that .dockerignore lists.
//
//go:embed README.md CONTRIBUTING.md CHANGELOG.md .github/SECURITY.md docs
//go:embed scenarios/README.md scenarios/bugs/README.md web/openapi.yaml
var Documentation embed.FS
