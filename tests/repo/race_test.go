package repo

import (
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// racePackagesLine matches the line of ./check that lists the packages to test with the race
// detector.
var (
	racePackagesLine = regexp.MustCompile(`(?m)^race_packages=.*$`)
	packagePath      = regexp.MustCompile(`\./[a-z/-]+`)
)

// isWebAssemblyFile reports whether the build for js/wasm includes the Go file at path.
func isWebAssemblyFile(path string) bool {
	context := build.Default
	context.GOOS, context.GOARCH = "js", "wasm"
	included, _ := context.MatchFile(filepath.Split(path))
	return included
}

// ./check -all runs the race detector on a fixed list of packages. The list must include every tested
// package that starts a goroutine.
func TestRaceDetectorCoversConcurrentPackages(t *testing.T) {
	list := packagePath.FindAllString(strings.Join(racePackagesLine.FindAllString(readFile(t, "check"), -1), " "), -1)
	if len(list) < 2 {
		t.Fatal("./check does not define race_packages")
	}
	starts := map[string]string{} // maps a package directory to a position where it starts a goroutine
	err := filepath.WalkDir(".", func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !strings.HasSuffix(path, ".go") || strings.HasPrefix(path, "node_modules") {
			return err
		}
		if native, err := build.Default.MatchFile(filepath.Dir(path), d.Name()); err != nil || !native && isWebAssemblyFile(path) {
			return err // WebAssembly has no race detector.
		}
		files := token.NewFileSet()
		file, err := parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		ast.Inspect(file, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.GoStmt:
				starts["./"+filepath.Dir(path)] = files.Position(n.Pos()).String()
			case *ast.CallExpr: // errgroup.Group.Go or sync.WaitGroup.Go
				if method, is := n.Fun.(*ast.SelectorExpr); is && method.Sel.Name == "Go" {
					starts["./"+filepath.Dir(path)] = files.Position(n.Pos()).String()
				}
			}
			return true
		})
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	for dir, where := range starts {
		tests, err := filepath.Glob(filepath.Join(dir, "*_test.go"))
		if err != nil {
			t.Fatal(err)
		}
		if len(tests) > 0 && !slices.Contains(list, dir) {
			t.Errorf("%s starts a goroutine: add %s to race_packages in ./check", where, dir)
		}
	}
	for _, dir := range list {
		if _, err := os.Stat(dir); err != nil {
			t.Error(err)
		}
	}
}
