// Genengine compiles the WebAssembly engine into web/site/engine, from where a build with the tag
// "release" embeds it. Run it in the root of the repository:
//
//	go run ./cmd/genengine && go build -tags release ./cmd/raftplay
package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"raftplay/web/site"
)

const outputDir = "web/site/engine"

func main() {
	if err := generate(); err != nil {
		fmt.Fprintln(os.Stderr, "genengine:", err)
		os.Exit(1)
	}
}

func generate() error {
	if err := os.Mkdir(outputDir, 0o755); err != nil && !errors.Is(err, fs.ErrExist) {
		return fmt.Errorf("%w; run this command in the root of the repository", err)
	}
	engine, err := site.LoadEngine(context.Background(), os.Stderr)
	if err != nil {
		return err
	}
	return errors.Join(
		os.WriteFile(outputDir+"/engine.wasm.gz", engine.Module, 0o644),
		os.WriteFile(outputDir+"/wasm_exec.js", engine.Runtime, 0o644))
}
