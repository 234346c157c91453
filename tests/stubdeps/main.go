// Stubdeps speeds up a build whose only purpose is to show that this module compiles for another
// system. It wraps the Go toolchain:
//
//	go build -o stubdeps ./tests/stubdeps
//	GOOS=windows go build -toolexec "$PWD/stubdeps" -o /dev/null ./cmd/raftplay
//
// This module's packages are compiled and linked as usual. The compiler type-checks every dependency
// in full, but generates no code for the bodies of its functions, which is most of the work. The
// resulting program cannot run.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) < 2 {
		log.Fatal("usage: go build -toolexec stubdeps PACKAGES")
	}
	err := runTool(os.Args[1], os.Args[2:])
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		os.Exit(exit.ExitCode()) // The tool has printed its own message.
	} else if err != nil {
		log.Fatal("stubdeps: ", err)
	}
}

// runTool runs one program of the toolchain on behalf of the go command.
func runTool(tool string, args []string) error {
	isCompiler := strings.TrimSuffix(filepath.Base(tool), ".exe") == "compile"
	if isCompiler && slices.Contains(args, "-V=full") {
		// The compiler's version is part of each key in the build cache, so a different version
		// keeps the stubs out of ordinary builds.
		version, err := exec.Command(tool, args...).Output()
		fmt.Printf("%s\n", bytes.Replace(bytes.TrimSpace(version), []byte(" version "), []byte(" version stubdeps-"), 1))
		return err
	}
	if isCompiler && isStubbed(os.Getenv("TOOLEXEC_IMPORTPATH")) {
		dir, err := os.MkdirTemp("", "stubdeps-")
		if err != nil {
			return err
		}
		defer os.RemoveAll(dir)
		for i, path := range args {
			if strings.HasSuffix(path, ".go") && i > slices.Index(args, "-pack") {
				stub, err := stubFunctions(path)
				args[i] = filepath.Join(dir, filepath.Base(path))
				if err := errors.Join(err, os.WriteFile(args[i], stub, 0o600)); err != nil {
					return err
				}
			}
		}
	}
	command := exec.Command(tool, args...)
	command.Stdout, command.Stderr = os.Stdout, os.Stderr
	return command.Run()
}

// isStubbed reports whether the functions of a package are replaced. The runtime is kept, because
// the linker checks only the code that the runtime can reach.
func isStubbed(importPath string) bool {
	root, _, _ := strings.Cut(importPath, "/")
	return root != "raftplay" && root != "runtime"
}

// stubFunctions returns the Go file at path with an empty loop as the body of each function. The
// original body moves to a function named "_", which the compiler type-checks and then discards.
func stubFunctions(path string) ([]byte, error) {
	source, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, path, source, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	offset := files.File(file.Pos()).Offset
	stub, copied := fmt.Appendf(nil, "//line %s:1\n", path), 0
	for _, declaration := range file.Decls {
		if f, ok := declaration.(*ast.FuncDecl); ok && f.Body != nil {
			body := offset(f.Body.Pos())
			stub = fmt.Appendf(stub, "%s{ for {} }; %s_%s", source[copied:body],
				source[offset(f.Pos()):offset(f.Name.Pos())], source[offset(f.Name.End()):body])
			copied = body
		}
	}
	return append(stub, source[copied:]...), nil
}
