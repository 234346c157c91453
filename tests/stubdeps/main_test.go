package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// checkStub returns the first type error in the stub of a file that has the given declarations.
func checkStub(t *testing.T, declarations string) error {
	t.Helper()
	path := filepath.Join(t.TempDir(), "p.go")
	if err := os.WriteFile(path, []byte("package p\n"+declarations), 0o600); err != nil {
		t.Fatal(err)
	}
	stub, err := stubFunctions(path)
	if err != nil {
		t.Fatal(err)
	}
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, path, stub, 0)
	if err != nil {
		t.Fatal(err)
	}
	if want := strings.Count(declarations, "func "); strings.Count(string(stub), "{ for {} }") != want {
		t.Errorf("the stub does not replace all %d bodies:\n%s", want, stub)
	}
	_, err = new(types.Config).Check("p", files, []*ast.File{file}, nil)
	return err
}

func TestStubsKeepTheTypeErrorsOfTheOriginal(t *testing.T) {
	const valid = `type box[T any] struct{ value T }
func (b box[T]) get() (value T) { value, copied := b.value, true; _ = copied; return }
func wrap[T any](value T) box[T] { return box[T]{value} }
`
	if err := checkStub(t, valid); err != nil {
		t.Error(err)
	}
	if err := checkStub(t, valid+"func init() { onlyOnLinux() }"); err == nil || !strings.Contains(err.Error(), "p.go:5: undefined: onlyOnLinux") {
		t.Errorf("got error %v for a call to an undefined function", err)
	}
}
