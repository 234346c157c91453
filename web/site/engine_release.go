//go:build release

package site

import _ "embed"

// "go run ./cmd/genengine" writes these files, which are never committed.
var (
	//go:embed engine/engine.wasm.gz
	releaseModule []byte
	//go:embed engine/wasm_exec.js
	releaseRuntime []byte
)

func init() { embeddedEngine = &Engine{releaseModule, releaseRuntime} }
