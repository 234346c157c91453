// Genworker compiles the WebAssembly module into web/site/wasm, from where a build with the tag
// "release" embeds it. Run it in the root of the repository:
//
//	go run ./cmd/genworker && go build -tags release ./cmd/raftplay
package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"raftplay/web/site"
)

const outputDir = "web/site/wasm"

func main() {
	if err := generate(); err != nil {
		fmt.Fprintln(os.Stderr, "genworker:", err)
		os.Exit(1)
	}
}

func generate() error {
	if err := os.Mkdir(outputDir, 0o755); err != nil && !errors.Is(err, fs.ErrExist) {
		return fmt.Errorf("%w; run this command in the root of the repository", err)
	}
	wasm, err := site.LoadWasm(context.Background(), os.Stderr)
	if err != nil {
		return err
	}
	return errors.Join(
		os.WriteFile(outputDir+"/worker.wasm.gz", wasm.Module, 0o644),
		os.WriteFile(outputDir+"/wasm_exec.js", wasm.Runtime, 0o644))
}
