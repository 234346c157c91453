package lab

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// solution is the Raft package and the packages in the same tree that it depends on.
type solution struct {
	*Layout
	fset     *token.FileSet
	info     *types.Info
	packages map[string]*sourcePackage // The key is the directory.
	raft     *sourcePackage
	messages *sourcePackage // messages is labrpc or eraftpb.
	// initOrder gives the order in which Go evaluates the initializers of variables and calls the init functions.
	initOrder map[ast.Node]int
	// malformed is set if a file has a syntax error. Such a solution is not instrumented.
	malformed bool
}

type sourcePackage struct {
	dir   string
	files []*sourceFile
	types *types.Package
	// student is true if the student wrote the package, so that it must be instrumented. That is
	// assumed of the Raft package and of the packages that it imports without going through a course
	// package.
	student bool
}

type sourceFile struct {
	name   string
	text   []byte
	syntax *ast.File
}

// coursePackages are the names of the course's directories, which are not instrumented.
var coursePackages = []string{"labrpc", "labgob", "raftapi", "tester", "tester1"}

// tinyKVDirs are TinyKV's top-level directories that are not instrumented. The logger's directory is not among them,
// because its calls that end the process must be replaced.
var tinyKVDirs = []string{"kv", "proto", "scheduler"}

// These are the values of the parameter withTests.
const (
	skipTestFiles    = false
	includeTestFiles = true
)

// load parses the solution. If withTests is set, it includes the Raft package's test files.
func load(l *Layout, withTests bool) (*solution, error) {
	s := &solution{
		Layout:    l,
		fset:      token.NewFileSet(),
		packages:  map[string]*sourcePackage{},
		initOrder: map[ast.Node]int{},
		info: &types.Info{
			Types:  map[ast.Expr]types.TypeAndValue{},
			Uses:   map[*ast.Ident]types.Object{},
			Scopes: map[ast.Node]*types.Scope{},
		},
	}

	var err error
	s.raft, err = s.loadPackage(l.RaftDir, withTests)
	if err != nil {
		return nil, err
	}

	messagesDir, _ := l.resolve(l.RaftDir, messagesImport(l.RaftDir)) // Detect has checked that the package exists.
	s.messages, err = s.loadPackage(messagesDir, skipTestFiles)
	if err != nil {
		return nil, err
	}

	s.markStudent(s.raft)
	return s, nil
}

// loadPackage parses the package in dir and its local dependencies, and infers what types it can.
// Other packages are treated as empty, because loading them would take longer than the build, and
// type errors are left to the compiler.
func (s *solution) loadPackage(dir string, withTests bool) (*sourcePackage, error) {
	if p := s.packages[dir]; p != nil {
		return p, nil
	}
	p := &sourcePackage{dir: dir}
	s.packages[dir] = p // Registering p first ends the recursion in an import cycle.

	imports := importer{}
	var syntax []*ast.File
	for _, name := range goFiles(dir) {
		if isTestFile(name) && !withTests {
			continue
		}
		file, err := s.parseFile(dir, name)
		if err != nil {
			return nil, err
		}
		if file == nil {
			continue // The file belongs to an external test package.
		}

		p.files = append(p.files, file)
		syntax = append(syntax, file.syntax)
		if err := s.loadImports(dir, file.syntax, imports); err != nil {
			return nil, err
		}
	}

	config := types.Config{Importer: imports, Error: func(error) {}}
	p.types, _ = config.Check(s.packagePath(dir), s.fset, syntax, s.info)
	s.orderInitializers(syntax)
	return p, nil
}

// parseFile reads and parses the named file in dir. It returns nil for a file of an external test package. A syntax
// error only sets s.malformed, so that the compiler gets to report it.
func (s *solution) parseFile(dir, name string) (*sourceFile, error) {
	text, err := os.ReadFile(filepath.Join(dir, name))
	if err != nil {
		return nil, err
	}

	syntax, syntaxErr := parser.ParseFile(s.fset, name, text, parser.SkipObjectResolution)
	if isTestFile(name) && strings.HasSuffix(syntax.Name.Name, "_test") {
		return nil, nil
	}
	if syntaxErr != nil {
		s.malformed = true
	}
	return &sourceFile{name: name, text: text, syntax: syntax}, nil
}

// loadImports loads the local packages that a file in dir imports, and adds them to imports.
func (s *solution) loadImports(dir string, file *ast.File, imports importer) error {
	for _, spec := range file.Imports {
		imported := importPath(spec)
		importedDir, isLocal := s.resolve(dir, imported)
		if !isLocal {
			continue
		}

		dependency, err := s.loadPackage(importedDir, skipTestFiles)
		if err != nil {
			return err
		}
		imports[imported] = dependency.types
	}
	return nil
}

// declarations holds the parts of standard packages that are needed to recognize the methods of a Logger
// that end the process.
var declarations = map[string]string{"log": `package log
type Logger struct{}
func New(any, string, int) *Logger
func Default() *Logger
func (*Logger) Fatal(...any)
func (*Logger) Fatalf(string, ...any)
func (*Logger) Fatalln(...any)`}

// importer holds the local packages by import path. For any other path, it returns a package that is
// empty except for [declarations].
type importer map[string]*types.Package

// Import implements [types.Importer].
func (local importer) Import(imported string) (*types.Package, error) {
	if p := local[imported]; p != nil {
		return p, nil
	}

	if source := declarations[imported]; source != "" {
		fset := token.NewFileSet()
		file, err := parser.ParseFile(fset, imported+".go", source, 0)
		if err != nil {
			return nil, err
		}
		config := types.Config{IgnoreFuncBodies: true}
		return config.Check(imported, fset, []*ast.File{file}, nil)
	}

	// Any other package is empty. Its name follows from paths such as math/rand/v2 and github.com/sasha-s/go-deadlock.
	name := path.Base(strings.TrimSuffix(imported, "/v2"))
	name = strings.TrimPrefix(name, "go-")
	p := types.NewPackage(imported, name)
	p.MarkComplete()
	return p, nil
}

// belongsToCourse reports whether p is a package that the course provides and that students do not write.
func (s *solution) belongsToCourse(p *sourcePackage) bool {
	if slices.Contains(coursePackages, filepath.Base(p.dir)) {
		return true
	}
	top, _, _ := strings.Cut(s.relative(p.dir), "/")
	return s.TinyKV && p != s.raft && slices.Contains(tinyKVDirs, top)
}

// markStudent marks p and the local packages that it depends on as the student's. It stops at the course's packages.
func (s *solution) markStudent(p *sourcePackage) {
	if p.student || s.belongsToCourse(p) {
		return
	}
	p.student = true
	for _, file := range p.files {
		for _, spec := range file.syntax.Imports {
			if dir, ok := s.resolve(p.dir, importPath(spec)); ok {
				s.markStudent(s.packages[dir])
			}
		}
	}
}

// These are the special receivers of [sourcePackage.function].
const (
	noReceiver  = ""
	anyReceiver = "*"
)

// function returns the declaration of a function or method in p, or nil. receiver is the name of
// the receiver's type, noReceiver or anyReceiver.
func (p *sourcePackage) function(receiver, name string) *ast.FuncDecl {
	for _, file := range p.files {
		for _, declaration := range file.syntax.Decls {
			f, ok := declaration.(*ast.FuncDecl)
			if !ok || f.Name.Name != name || f.Body == nil {
				continue
			}
			if receiver == anyReceiver || receiverName(f) == receiver {
				return f
			}
		}
	}
	return nil
}

func receiverName(f *ast.FuncDecl) string {
	if f.Recv == nil || len(f.Recv.List) == 0 {
		return ""
	}
	return strings.TrimPrefix(types.ExprString(f.Recv.List[0].Type), "*")
}
