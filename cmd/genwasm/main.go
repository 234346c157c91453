// Genwasm compiles the WebAssembly modules into web/site/wasm, from where a build with the tag
// "release" embeds it. Run it in the root of the repository:
//
//	go run ./cmd/genwasm && go build -tags release ./cmd/raftplay
//
// An optional argument names another output directory.
package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"raftplay/web/site"
)

func main() {
	outputDir := "web/site/wasm"
	if len(os.Args) > 1 {
		outputDir = os.Args[1]
	}
	if err := generate(outputDir); err != nil {
		fmt.Fprintln(os.Stderr, "genwasm:", err)
		os.Exit(1)
	}
}

// generate compiles the modules, and writes them and their support script to outputDir.
func generate(outputDir string) error {
	if err := os.Mkdir(outputDir, 0o755); err != nil && !errors.Is(err, fs.ErrExist) {
		return fmt.Errorf("%w; run this command in the root of the repository", err)
	}
	wasm, err := site.LoadWasm(context.Background(), os.Stderr)
	if err != nil {
		return err
	}

	return errors.Join(
		os.WriteFile(outputDir+"/worker.wasm.gz", wasm.Module, 0o644),
		os.WriteFile(outputDir+"/etcd.wasm.gz", wasm.Etcd, 0o644),
		os.WriteFile(outputDir+"/wasm_exec.js", wasm.Runtime, 0o644))
}
