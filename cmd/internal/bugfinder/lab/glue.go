package lab

import (
	"embed"
	"errors"
	"fmt"
	"go/ast"
	"go/constant"
	"go/types"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/mod/modfile"

	"raftplay/raft/nodeproto"
)

//go:embed host/*.go tinykv/*.go
var hostSource embed.FS

// addedDir is the directory of the copy that holds the host, the protocol and the main package.
const addedDir = "raftplay_host"

// hostGoVersion is the language version of the added files. A build constraint selects it, so the
// student's files keep the version in their go.mod, on which the scope of loop variables depends.
const hostGoVersion = "go1.25"

// gopathGoVersion is the language version that the go command uses without a module.
const gopathGoVersion = "1.21"

// tree holds the contents of files by their slash-separated paths.
type tree map[string][]byte

func (l *Layout) hostPath() string { return path.Join(l.module, addedDir, "host") }

// copyFiles returns the solution's files as a module, instrumented or not.
func (s *solution) copyFiles(instrumented bool) (tree, error) {
	files := tree{}
	for _, p := range s.packages {
		for _, file := range p.files {
			e := &editor{solution: s, file: file}
			e.rewriteImports(p.dir)
			if instrumented {
				e.addHooks(p)
			}

			name := file.name
			if isTestFile(name) {
				name = strings.TrimSuffix(name, ".go") + testFileSuffix
			}
			files[path.Join(s.relative(p.dir), name)] = e.result()
		}
	}
	return files, s.copyModuleFiles(files)
}

// addHooks makes the changes that the host needs in a file of the package p.
func (e *editor) addHooks(p *sourcePackage) {
	if p.student {
		e.instrument()
	}

	isLabRPC := p == e.messages && !e.TinyKV
	if isLabRPC {
		e.hookCall()
	}

	isTester := !p.student && strings.HasPrefix(filepath.Base(p.dir), "tester")
	if isTester {
		e.disableAnnotations()
	}
}

// testFileSuffix replaces ".go" in the name of a test file, so that "go build" compiles the file.
const testFileSuffix = "_file.go"

// copyModuleFiles adds go.mod to files, and go.sum and the vendor directory if the solution uses them.
func (s *solution) copyModuleFiles(files tree) error {
	if s.goMod == nil {
		files["go.mod"] = fmt.Appendf(nil, "module %s\n\ngo %s\n", modfile.AutoQuote(s.module), gopathGoVersion)
		return nil
	}

	if s.usesVendor() {
		// The replace directives stay as they are, because they must match vendor/modules.txt.
		if err := s.copyVendor(files); err != nil {
			return fmt.Errorf("cannot read the vendor directory in %s: %w", s.Root, err)
		}
	} else if err := s.makeReplacementsAbsolute(); err != nil {
		return err
	}

	files["go.mod"] = modfile.Format(s.goMod.Syntax)
	if sums, err := os.ReadFile(filepath.Join(s.Root, "go.sum")); err == nil {
		files["go.sum"] = sums
	}
	return nil
}

// copyVendor adds every file in the module's vendor directory to files.
func (s *solution) copyVendor(files tree) error {
	root := os.DirFS(s.Root)
	return fs.WalkDir(root, "vendor", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files[name], err = fs.ReadFile(root, name)
		}
		return err
	})
}

// makeReplacementsAbsolute lets the copy find the directories that replace directives name.
func (s *solution) makeReplacementsAbsolute() error {
	for _, r := range s.goMod.Replace {
		isRelativeDir := r.New.Version == "" && !filepath.IsAbs(r.New.Path)
		if !isRelativeDir {
			continue
		}
		if err := s.goMod.AddReplace(r.Old.Path, r.Old.Version, filepath.Join(s.Root, r.New.Path), ""); err != nil {
			return err
		}
	}
	return nil
}

// hookCall adds a function to labrpc.ClientEnd and makes the Call method delegate to it.
func (e *editor) hookCall() {
	call := e.messages.function("ClientEnd", "Call")
	ast.Inspect(e.file.syntax, func(node ast.Node) bool {
		if node == call {
			e.delegateCall(call)
		}

		if spec, ok := node.(*ast.TypeSpec); ok && spec.Name.Name == "ClientEnd" {
			if fields, ok := spec.Type.(*ast.StructType); ok {
				e.insert(fields.Fields.Opening+1, "RaftplayCall func(string, interface{}, interface{}) bool;")
			}
		}
		return true
	})
}

// delegateCall makes call, which declares ClientEnd.Call, pass its arguments to the field RaftplayCall if that is set.
func (e *editor) delegateCall(call *ast.FuncDecl) {
	// checkInterface has verified that the receiver and the method, args and reply parameters have names.
	const callParameters = 3
	receiver := parameterNames(call.Recv)[0]
	arguments := strings.Join(parameterNames(call.Type.Params)[:callParameters], ", ")

	hook := fmt.Sprintf("if hook := %s.RaftplayCall; hook != nil { return hook(%s) };", receiver, arguments)
	e.insert(call.Body.Lbrace+1, hook)
}

// disableAnnotations makes the tester's functions that annotate its visualization return at once. From 2026, they
// call a server that exists only in the course's tests.
func (e *editor) disableAnnotations() {
	for _, declaration := range e.file.syntax.Decls {
		f, ok := declaration.(*ast.FuncDecl)
		if !ok || f.Body == nil || !strings.Contains(f.Name.Name, "Annotate") {
			continue
		}
		switch f.Type.Results.NumFields() {
		case 0:
			e.insert(f.Body.Lbrace+1, "return;")
		case 1:
			resultType := types.ExprString(f.Type.Results.List[0].Type)
			zeroValue := "*new(" + resultType + ")"
			e.insert(f.Body.Lbrace+1, "return "+zeroValue+";")
		}
	}
}

func parameterNames(list *ast.FieldList) (names []string) {
	for _, field := range list.List {
		for _, name := range field.Names {
			names = append(names, name.Name)
		}
	}
	return names
}

// hasCallSignature reports whether f has a named receiver, at least three named parameters and one
// result, as labrpc's Call does.
func hasCallSignature(f *ast.FuncDecl) bool {
	hasNames := len(parameterNames(f.Recv)) == 1 && len(parameterNames(f.Type.Params)) >= 3
	return hasNames && f.Type.Results.NumFields() == 1
}

// countRequiredParameters returns the number of parameters of f, other than a variadic one.
func countRequiredParameters(f *ast.FuncDecl) int {
	count := f.Type.Params.NumFields()
	for _, field := range f.Type.Params.List {
		if _, isVariadic := field.Type.(*ast.Ellipsis); isVariadic {
			count--
		}
	}
	return count
}

// checkInterface returns an error if the solution has changed a part of the lab's interface that the
// host depends on.
func (s *solution) checkInterface() error {
	if s.TinyKV {
		return nil // The compiler checks the interface.
	}

	call := s.messages.function("ClientEnd", "Call")
	if call == nil || !hasCallSignature(call) {
		return fmt.Errorf("%s does not declare the method (*ClientEnd).Call(method, args, reply) bool, "+
			"through which Raftplay intercepts RPCs; restore the course's labrpc", s.messages.dir)
	}

	constructor := s.raft.function(noReceiver, "Make")
	if constructor == nil || !hasMakeSignature(constructor) {
		return fmt.Errorf(
			"%s must declare Make(peers, me, persister, applyCh) with one result, as the course's skeleton does",
			s.RaftDir)
	}

	if s.raft.types.Name() == "main" {
		return errors.New("the solution is in package main, which Raftplay cannot import; move it to package raft")
	}
	return nil
}

// hasMakeSignature reports whether f can be called as Make(peers, me, persister, applyCh) and has one result.
func hasMakeSignature(f *ast.FuncDecl) bool {
	const makeParameters = 4
	return countRequiredParameters(f) == makeParameters && f.Type.Results.NumFields() == 1
}

// addHost adds the host and a main package that connects it to the solution.
func (s *solution) addHost(files tree) error {
	// The added files import each other and the solution by their paths in the copy.
	adapt := strings.NewReplacer(
		"//go:build ignore", "",
		`"raftplay/raft/nodeproto"`, strconv.Quote(path.Join(s.module, addedDir, "nodeproto")),
		`"raftplay/cmd/internal/bugfinder/lab/host"`, strconv.Quote(s.hostPath()),
		`"tinykv/raft"`, "raft "+strconv.Quote(s.packagePath(s.RaftDir)),
		`"tinykv/eraftpb"`, strconv.Quote(s.packagePath(s.messages.dir)),
	)
	add := func(name, source string) {
		files[path.Join(addedDir, name)] = []byte("//go:build " + hostGoVersion + "\n\n" + adapt.Replace(source))
	}
	add("nodeproto/protocol.go", nodeproto.Source)
	add("host/scratch.go", scratchSource)

	names, err := fs.Glob(hostSource, "*/*.go")
	if err != nil {
		return err
	}
	for _, name := range slices.DeleteFunc(names, isTestFile) {
		source, err := hostSource.ReadFile(name)
		if err != nil {
			return err
		}
		// The files for TinyKV form its main package, so they move up to addedDir itself.
		target, isForTinyKV := strings.CutPrefix(name, "tinykv/")
		if s.TinyKV || !isForTinyKV {
			add(target, string(source))
		}
	}

	if !s.TinyKV {
		add("main.go", s.generateMain())
	}
	return nil
}

// generateMain returns the source of the main package for a solution to the MIT lab.
func (s *solution) generateMain() string {
	conditional, restores := s.testerBehavior()
	return fmt.Sprintf(mainSource, s.hostPath(), s.packagePath(s.RaftDir), s.packagePath(s.messages.dir),
		s.encoderPath(), conditional, restores, s.testerAllowsGaps(), s.testerExtendsSnapshots(), s.roleNames())
}

var roleConstant = regexp.MustCompile(`(?i)foll|candi|lead`)

// roleNames returns the names of the integer constants that are named like roles, by their values. A value
// that has several such names gets the shortest, or none if they name different roles.
func (s *solution) roleNames() map[int64]string {
	names := map[int64]string{}
	scope := s.raft.types.Scope()
	for _, name := range scope.Names() {
		c, isConstant := scope.Lookup(name).(*types.Const)
		role := roleConstant.FindString(name)
		if !isConstant || c.Val().Kind() != constant.Int || role == "" {
			continue
		}

		value, _ := constant.Int64Val(c.Val())
		previous, isTaken := names[value]
		switch {
		case !isTaken:
			names[value] = name
		case !strings.EqualFold(roleConstant.FindString(previous), role):
			names[value] = "" // The value is ambiguous. "" matches no role, so no later name replaces it.
		case len(name) <= len(previous):
			names[value] = name
		}
	}
	return names
}

// encoderPath returns the import path of the package with which labrpc encodes messages.
func (s *solution) encoderPath() string {
	for _, dir := range slices.Sorted(maps.Keys(s.packages)) {
		if filepath.Base(dir) == "labgob" {
			return s.packagePath(dir)
		}
	}
	return "encoding/gob"
}

// testerBehavior reports whether the student's copy of the tester calls CondInstallSnapshot, and
// whether it loads the stored snapshot at a restart. Without a tester, it assumes the latest one
// that fits the solution.
func (s *solution) testerBehavior() (conditional, restores bool) {
	applier := s.raft.function(anyReceiver, "applierSnap")
	if applier == nil {
		declaresMethod := s.raft.function(anyReceiver, "CondInstallSnapshot") != nil
		return declaresMethod, true
	}

	ast.Inspect(applier, func(node ast.Node) bool {
		if selector, ok := node.(*ast.SelectorExpr); ok && selector.Sel.Name == "CondInstallSnapshot" {
			conditional = true
		}
		return true
	})
	restores = s.raft.function(anyReceiver, "ingestSnap") != nil
	return conditional, restores
}

// testerAllowsGaps reports whether the student has removed the tester's check for skipped indexes.
// It assumes so if the tester has the error message for wrong commands, but not the one for a
// skipped index.
func (s *solution) testerAllowsGaps() bool {
	var checksCommands, checksOrder bool
	for _, file := range s.raft.files {
		ast.Inspect(file.syntax, func(node ast.Node) bool {
			if text, ok := node.(*ast.BasicLit); ok {
				checksCommands = checksCommands || strings.Contains(text.Value, "apply error")
				checksOrder = checksOrder || strings.Contains(text.Value, "out of order")
			}
			return true
		})
	}
	return checksCommands && !checksOrder
}

// testerExtendsSnapshots reports whether the student's copy of the tester encodes more in a snapshot
// than the course's index and list of commands.
func (s *solution) testerExtendsSnapshots() bool {
	values := 0
	if applier := s.raft.function(anyReceiver, "applierSnap"); applier != nil {
		for node := range ast.Preorder(applier) {
			if selector, ok := node.(*ast.SelectorExpr); ok && selector.Sel.Name == "Encode" {
				values++
			}
		}
	}
	return values > 2
}

// mainSource is the format of the main package. The directives undo defaults that depend on the
// student's Go version: synctest needs synchronous timer channels, and the host seeds math/rand.
const mainSource = `//go:debug asynctimerchan=0
//go:debug randseednop=0
package main

import (
	"io"
	"reflect"

	host %q
	solution %q
	labrpc %q
	gob %q
)

func main() {
	host.Main(host.Glue{
		Make:         solution.Make,
		NewPersister: func() any { return reflect.New(reflect.TypeOf(solution.Make).In(2).Elem()).Interface() },
		NewEnd:       func(call func(string, any, any) bool) any { return &labrpc.ClientEnd{RaftplayCall: call} },
		Encode:       func(w io.Writer, value any) error { return gob.NewEncoder(w).Encode(value) },
		Decode:       func(r io.Reader, pointer any) error { return gob.NewDecoder(r).Decode(pointer) },

		CondInstallSnapshot: %t,
		RestoresSnapshot:    %t,
		AllowsGaps:          %t,
		ExtendsSnapshots:    %t,
		Roles:               %#v,
	})
}
`

// scratchSource gives each process an empty working directory, because solutions create log files
// with fixed names. It belongs to package host, so that it runs before the student's init functions.
const scratchSource = `package host

import (
	"os"
	"path/filepath"
)

func init() {
	program, _ := os.Executable()
	if dir, err := os.MkdirTemp(filepath.Dir(program), "process"); err == nil {
		os.Chdir(dir)
	}
}
`
