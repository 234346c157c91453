//go:build release

package site

import _ "embed"

// "go run ./cmd/genwasm" writes these files, which are never committed.
var (
	//go:embed wasm/worker.wasm.gz
	releaseModule []byte
	//go:embed wasm/etcd.wasm.gz
	releaseEtcd []byte
	//go:embed wasm/wasm_exec.js
	releaseRuntime []byte
)

func init() { embeddedWasm = &Wasm{releaseModule, releaseEtcd, releaseRuntime} }
