package site

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"

	"golang.org/x/mod/modfile"

	"raftplay/static"
)

// Engine is cmd/engine compiled to WebAssembly.
type Engine struct {
	Module  []byte // Module is the gzipped .wasm file.
	Runtime []byte // Runtime is wasm_exec.js from the toolchain that compiled Module.
}

// embeddedEngine is set only in a program that was built with the tag "release".
var embeddedEngine *Engine

// LoadEngine returns the engine that a release build embeds. Any other build compiles the engine
// from its source checkout with the installed Go toolchain, and writes a message to progress when
// it does. It returns an error if the checkout or the toolchain is missing, or if the checkout's
// front end is no longer the one in this program.
func LoadEngine(ctx context.Context, progress io.Writer) (Engine, error) {
	if embeddedEngine != nil {
		return *embeddedEngine, nil
	}
	// The path of this file leads to the checkout after "go install", unless -trimpath was used.
	_, thisFile, _, _ := runtime.Caller(0)
	workDir, _ := os.Getwd()
	checkout, err := findCheckout(static.Files, filepath.Dir(thisFile), workDir)
	if err != nil {
		return Engine{}, err
	}
	fmt.Fprintln(progress, "Compiling the engine to WebAssembly. The first time takes about a minute.")
	return compileEngine(ctx, checkout)
}

// findCheckout looks for a Raftplay checkout in each of dirs and its parents, and returns the first
// one whose static directory matches frontEnd. It ignores relative paths.
func findCheckout(frontEnd fs.FS, dirs ...string) (string, error) {
	err := errors.New("this program does not include the WebAssembly engine and cannot find the source code to compile it; " +
		"run the command inside a Raftplay checkout, or use a release binary")
	for _, dir := range dirs {
		for filepath.IsAbs(dir) && !isCheckout(dir) && dir != filepath.Dir(dir) {
			dir = filepath.Dir(dir)
		}
		if !filepath.IsAbs(dir) || !isCheckout(dir) {
			continue
		}
		if containsFiles(os.DirFS(filepath.Join(dir, "static")), frontEnd) {
			return dir, nil
		}
		err = fmt.Errorf(`the source code in %s has changed since this program was built, so its engine might not match the page; `+
			`rebuild the program, or use "go run ./cmd/raftplay site" there`, dir)
	}
	return "", err
}

func isCheckout(dir string) bool {
	text, err := os.ReadFile(filepath.Join(dir, "go.mod"))
	return err == nil && modfile.ModulePath(text) == "raftplay"
}

// containsFiles reports whether every file of want is in got with the same content.
func containsFiles(got, want fs.FS) bool {
	return nil == fs.WalkDir(want, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		a, errA := fs.ReadFile(got, name)
		b, errB := fs.ReadFile(want, name)
		if !bytes.Equal(a, b) {
			return errors.New("the files differ")
		}
		return errors.Join(errA, errB)
	})
}

// compileEngine builds cmd/engine in checkout. The result depends only on the source code and the
// version of the toolchain.
func compileEngine(ctx context.Context, checkout string) (Engine, error) {
	if _, err := exec.LookPath("go"); err != nil {
		return Engine{}, errors.New(`compiling the WebAssembly engine needs the "go" command, which is not in PATH; install Go, or use a release binary`)
	}
	runGo := func(args ...string) (string, error) {
		var stderr bytes.Buffer
		cmd := exec.CommandContext(ctx, "go", args...)
		cmd.Dir, cmd.Env, cmd.Stderr = checkout, append(os.Environ(), "GOOS=js", "GOARCH=wasm", "CGO_ENABLED=0"), &stderr
		out, err := cmd.Output()
		if err != nil {
			return "", fmt.Errorf("cannot compile the WebAssembly engine: go %s: %w\n%s", args[0], err, bytes.TrimSpace(stderr.Bytes()))
		}
		return strings.TrimSpace(string(out)), nil
	}
	goRoot, err := runGo("env", "GOROOT")
	if err != nil {
		return Engine{}, err
	}
	script, err := os.ReadFile(filepath.Join(goRoot, "lib", "wasm", "wasm_exec.js"))
	if err != nil {
		return Engine{}, fmt.Errorf("the Go installation lacks its WebAssembly support files: %w", err)
	}
	scratch, err := os.MkdirTemp("", "raftplay-engine-")
	if err != nil {
		return Engine{}, err
	}
	defer os.RemoveAll(scratch)
	output := filepath.Join(scratch, "engine.wasm")
	if _, err := runGo("build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-o", output, "./cmd/engine"); err != nil {
		return Engine{}, err
	}
	module, err := os.ReadFile(output)
	if err != nil {
		return Engine{}, err
	}
	var compressed bytes.Buffer
	z := gzip.NewWriter(&compressed)
	_, err = z.Write(module)
	if err = errors.Join(err, z.Close()); err != nil {
		return Engine{}, err
	}
	return Engine{compressed.Bytes(), script}, nil
}
