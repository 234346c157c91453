// Package static embeds the web front end (HTML, CSS and JavaScript) in the binary. The server
// bundles Files with package bundle before serving them.
package static

import "embed"

//go:generate go run ../cmd/genschema

// Files holds the unbundled source files of the front end.
//
//go:embed index.html embed.html favicon.svg css js
var Files embed.FS
