package repo

import (
	"go/ast"
	"go/types"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"

	"golang.org/x/tools/go/packages"

	"raftplay/tests/testenv"
)

// importOrder lists the top-level folders from the lowest to the highest. A package may import only from its own
// folder or a lower one. Besides the five folders of Go code, it has the root, which
// embeds the documentation, the front end's files and the tests.
var importOrder = []string{".", "raft", "scenarios", "server", "static", "web", "cmd", "tests"}

const module = "raftplay/"

// loadPackages returns the module's non-test packages, keyed by directory. It reads dependencies
// from compiler export data, which is ten times faster than parsing them.
var loadPackages = sync.OnceValues(func() (map[string]*packages.Package, error) {
	return loadMatching(packages.Config{}, "./...")
})

// loadBrowserPackages is like loadPackages for the packages that have code only for WebAssembly.
var loadBrowserPackages = sync.OnceValues(func() (map[string]*packages.Package, error) {
	// NeedDeps parses the dependencies, which is much faster than compiling all of them for a second platform.
	config := packages.Config{Mode: packages.NeedDeps, Env: append(os.Environ(), "GOOS=js", "GOARCH=wasm")}
	return loadMatching(config, "./cmd/wasm/...", "./server/storage/indexeddb")
})

func loadMatching(config packages.Config, patterns ...string) (map[string]*packages.Package, error) {
	config.Mode |= packages.NeedName | packages.NeedFiles | packages.NeedImports | packages.NeedTypes | packages.NeedTypesInfo | packages.NeedSyntax
	all, err := packages.Load(&config, patterns...)
	if err != nil {
		return nil, err
	}
	loaded := map[string]*packages.Package{}
	for _, p := range all {
		if len(p.Errors) > 0 {
			return nil, p.Errors[0]
		}
		if len(p.GoFiles) > 0 {
			loaded[path.Clean(strings.TrimPrefix(p.PkgPath+"/", module))] = p
		}
	}
	return loaded, nil
}

func isUnderRaft(dir string) bool { return strings.HasPrefix(dir+"/", "raft/") }

// folderRank returns the position in importOrder of the top-level folder of dir, or -1.
func folderRank(dir string) int {
	folder, _, _ := strings.Cut(dir, "/")
	return slices.Index(importOrder, folder)
}

func TestPackagesDoNotImportFromHigherFolders(t *testing.T) {
	testenv.SkipIfSample(t)
	loaded, err := loadPackages()
	if err != nil {
		t.Fatal(err)
	}
	inBrowser, err := loadBrowserPackages()
	if err != nil {
		t.Fatal(err)
	}
	loaded = maps.Clone(loaded)
	maps.Copy(loaded, inBrowser)
	for dir, p := range loaded {
		if folderRank(dir) < 0 {
			t.Errorf("%s is in a new top-level folder: move it into one of %v", dir, importOrder)
		}
		for path := range p.Imports {
			other, ours := strings.CutPrefix(path, module)
			isTestSupport := strings.HasSuffix(dir, "test") && other == "tests/testenv"
			if ours && !isTestSupport && folderRank(other) > folderRank(dir) {
				t.Errorf("%s imports %s, which is in a higher folder", dir, other)
			}
		}
	}
	if loaded["raft/sim"] == nil {
		t.Fatal("raft/sim was not loaded, so the test checked the wrong packages")
	}
}

// impurePackages provide clocks, randomness, I/O or concurrency, any of which would make a run
// nondeterministic. Their subpackages are impure too.
var impurePackages = []string{"time", "math/rand", "crypto/rand", "os", "io", "net", "sync", "context", "bufio", "log", "runtime", "syscall", "unsafe"}

// modelChecker is the only core package that uses goroutines. Its own tests check that results do
// not depend on the number of workers.
const modelChecker = module + "raft/modelcheck"

// bugFinder can be canceled, gives simulated time as durations, and draws its schedules from a seeded generator.
// It ranges over maps only to compute sets, which do not depend on the order.
const bugFinder = module + "cmd/internal/bugfinder"

// allowedImpureImports lists the impure packages that a core package may import.
var allowedImpureImports = map[string][]string{
	modelChecker: {"sync", "sync/atomic", "context", "runtime"},
	bugFinder:    {"context", "math/rand/v2", "time"},
}

// corePackages returns the bug finder, raft and the packages below it, except those that run other implementations.
func corePackages(t *testing.T) []*packages.Package {
	t.Helper()
	loaded, err := loadPackages()
	if err != nil {
		t.Fatal(err)
	}
	var found []*packages.Package
	for dir, p := range loaded {
		isCore := isUnderRaft(dir) && !strings.HasPrefix(dir+"/", "raft/external/")
		if isCore || p.PkgPath == bugFinder {
			found = append(found, p)
		}
	}
	if len(found) < 5 {
		t.Fatalf("only %d core packages were loaded, so the test checked the wrong packages", len(found))
	}
	return found
}

func TestCoreImportsNoImpurePackages(t *testing.T) {
	for _, p := range corePackages(t) {
		for path := range p.Imports {
			for _, bad := range impurePackages {
				if (path == bad || strings.HasPrefix(path, bad+"/")) && !slices.Contains(allowedImpureImports[p.PkgPath], path) {
					t.Errorf("%s imports %s", p.PkgPath, path)
				}
			}
		}
	}
}

// The core must be deterministic, so it may not use goroutines, channels or map iteration.
func TestCoreHasNoConcurrencyOrMapIteration(t *testing.T) {
	for _, p := range corePackages(t) {
		if p.PkgPath == modelChecker {
			continue
		}
		report := func(n ast.Node, problem string) {
			t.Errorf("%s: %s", p.Fset.Position(n.Pos()), problem)
		}
		for _, file := range p.Syntax {
			ast.Inspect(file, func(n ast.Node) bool {
				switch n := n.(type) {
				case *ast.GoStmt:
					report(n, "starts a goroutine")
				case *ast.SelectStmt:
					report(n, "uses select")
				case *ast.ChanType:
					report(n, "uses a channel")
				case *ast.RangeStmt:
					if _, isMap := p.TypesInfo.TypeOf(n.X).Underlying().(*types.Map); isMap && p.PkgPath != bugFinder {
						report(n, "ranges over a map, whose order is random")
					}
				}
				return true
			})
		}
	}
}

// Only raft/engine may use Raftplay's node type directly, so that another Raft implementation can
// replace it.
func TestOnlyPackageEngineUsesRaftNode(t *testing.T) {
	loaded, err := loadPackages()
	if err != nil {
		t.Fatal(err)
	}
	nodeTypes := []string{"Node", "State", "Log", "New", "Options"}
	seen := 0
	for dir, p := range loaded {
		for name, used := range p.TypesInfo.Uses {
			if used.Pkg() == nil || used.Pkg().Path() != module+"raft" || !slices.Contains(nodeTypes, used.Name()) || used.Parent() != used.Pkg().Scope() {
				continue
			}
			switch seen++; dir {
			case "raft", "raft/engine":
			default:
				t.Errorf("%s: uses raft.%s, which only raft/engine may use", p.Fset.Position(name.Pos()), used.Name())
			}
		}
	}
	if seen < 10 {
		t.Fatalf("only %d uses were found, so the test checked the wrong packages", seen)
	}
}

func TestBinaryHasNoTestDependencies(t *testing.T) {
	program, err := packages.Load(&packages.Config{Mode: packages.NeedName | packages.NeedImports | packages.NeedDeps}, "./cmd/raftplay")
	if err != nil {
		t.Fatal(err)
	}
	found := map[string]bool{}
	packages.Visit(program, nil, func(p *packages.Package) { found[p.PkgPath] = true })
	if !found["raftplay/raft"] {
		t.Fatal("the binary does not depend on package raft, so the test checked the wrong packages")
	}
	for path := range found {
		for _, bad := range []string{"honnef.co", "golang.org/x/tools", "testing", "net/http/httptest"} {
			if path == bad || strings.HasPrefix(path, bad+"/") {
				t.Errorf("the binary depends on %s", path)
			}
		}
	}
}
