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
	"reflect"
	"runtime"
	"strings"

	"golang.org/x/mod/modfile"

	"raftplay/static"
)

// Wasm holds the WebAssembly modules and their support script.
type Wasm struct {
	Module  []byte // Module is the gzipped .wasm file of cmd/wasm.
	Etcd    []byte // Etcd is the gzipped .wasm file of cmd/wasm/etcd.
	Runtime []byte // Runtime is wasm_exec.js from the toolchain that compiled them.
}

// embeddedWasm is set only in a program that was built with the tag "release".
var embeddedWasm *Wasm

// LoadWasm returns the module that a release build embeds. Any other build compiles the module
// from its source checkout with the installed Go toolchain, and writes a message to progress when
// it does. It returns an error if the checkout or the toolchain is missing, or if the checkout's
// front end is no longer the one in this program.
func LoadWasm(ctx context.Context, progress io.Writer) (Wasm, error) {
	if embeddedWasm != nil {
		return *embeddedWasm, nil
	}

	// The path of this file leads to the checkout after "go install", unless -trimpath was used.
	_, thisFile, _, _ := runtime.Caller(0)
	workDir, _ := os.Getwd()
	checkout, err := findCheckout(static.Files, filepath.Dir(thisFile), workDir)
	if err != nil {
		return Wasm{}, err
	}

	fmt.Fprintln(progress, "Compiling the WebAssembly module. The first time takes about a minute.")
	return compileWasm(ctx, checkout)
}

// findCheckout looks for a Raftplay checkout in each of dirs and its parents, and returns the first
// one whose static directory matches frontEnd. It ignores relative paths.
func findCheckout(frontEnd fs.FS, dirs ...string) (string, error) {
	err := errors.New("this program does not include the WebAssembly module " +
		"and cannot find the source code to compile it; " +
		"run the command inside a Raftplay checkout, or use a release binary")

	for _, dir := range dirs {
		checkout, found := findEnclosingCheckout(dir)
		if !found {
			continue
		}
		if containsFiles(os.DirFS(filepath.Join(checkout, "static")), frontEnd) {
			return checkout, nil
		}
		err = fmt.Errorf("the source code in %s has changed since this program was built, "+
			"so its WebAssembly module might not match the page; "+
			`rebuild the program, or use "go run ./cmd/raftplay site" there`, checkout)
	}
	return "", err
}

// findEnclosingCheckout returns the nearest Raftplay checkout among dir and its parents. It finds none if dir is
// relative.
func findEnclosingCheckout(dir string) (checkout string, found bool) {
	if !filepath.IsAbs(dir) {
		return "", false
	}
	for !isCheckout(dir) {
		parent := filepath.Dir(dir)
		if parent == dir {
			return "", false
		}
		dir = parent
	}
	return dir, true
}

// modulePath is the path of Raftplay's Go module.
var modulePath = strings.TrimSuffix(reflect.TypeFor[Options]().PkgPath(), "/web/site")

func isCheckout(dir string) bool {
	text, err := os.ReadFile(filepath.Join(dir, "go.mod"))
	return err == nil && modfile.ModulePath(text) == modulePath
}

// containsFiles reports whether every file of want is in got with the same content.
func containsFiles(got, want fs.FS) bool {
	err := fs.WalkDir(want, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		gotContent, gotErr := fs.ReadFile(got, name)
		wantContent, wantErr := fs.ReadFile(want, name)
		if !bytes.Equal(gotContent, wantContent) {
			return errors.New("the files differ")
		}
		return errors.Join(gotErr, wantErr)
	})
	return err == nil
}

// compileWasm builds the modules in checkout. The result depends only on the source code and the
// version of the toolchain.
func compileWasm(ctx context.Context, checkout string) (Wasm, error) {
	if _, err := exec.LookPath("go"); err != nil {
		return Wasm{}, errors.New(`compiling the WebAssembly module needs the "go" command, which is not in PATH; ` +
			"install Go, or use a release binary")
	}

	goRoot, err := runGo(ctx, checkout, "env", "GOROOT")
	if err != nil {
		return Wasm{}, err
	}
	script, err := os.ReadFile(filepath.Join(goRoot, "lib", "wasm", "wasm_exec.js"))
	if err != nil {
		return Wasm{}, fmt.Errorf("the Go installation lacks its WebAssembly support files: %w", err)
	}

	scratch, err := os.MkdirTemp("", "raftplay-wasm-")
	if err != nil {
		return Wasm{}, err
	}
	defer os.RemoveAll(scratch)
	buildArgs := []string{"build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-o", scratch, "./cmd/wasm/..."}
	if _, err := runGo(ctx, checkout, buildArgs...); err != nil {
		return Wasm{}, err
	}

	module, moduleErr := compressModule(filepath.Join(scratch, "wasm"))
	etcd, etcdErr := compressModule(filepath.Join(scratch, "etcd"))
	return Wasm{Module: module, Etcd: etcd, Runtime: script}, errors.Join(moduleErr, etcdErr)
}

// runGo runs the go command in dir with WebAssembly as the target, and returns its trimmed output. The first argument
// is the subcommand.
func runGo(ctx context.Context, dir string, args ...string) (string, error) {
	var stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm", "CGO_ENABLED=0")
	cmd.Stderr = &stderr

	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("cannot compile the WebAssembly module: go %s: %w\n%s",
			args[0], err, bytes.TrimSpace(stderr.Bytes()))
	}
	return strings.TrimSpace(string(out)), nil
}

// compressModule reads a .wasm file and returns it gzipped, with its data segments merged.
func compressModule(file string) ([]byte, error) {
	module, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	if module, err = mergeDataSegments(module); err != nil {
		return nil, err
	}

	var compressed bytes.Buffer
	const level = gzip.BestCompression - 1          // The best level is much slower on runs of zeros.
	z, _ := gzip.NewWriterLevel(&compressed, level) // The level is valid.
	_, err = z.Write(module)
	err = errors.Join(err, z.Close())
	return compressed.Bytes(), err
}
