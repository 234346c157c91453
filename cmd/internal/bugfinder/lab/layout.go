package lab

import (
	"fmt"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"go/version"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/mod/modfile"
)

// Layout describes where a solution is. Its paths are absolute.
type Layout struct {
	RaftDir string // RaftDir is the directory of the package that declares Make or NewRawNode.
	Root    string // Root is the directory of go.mod, or the GOPATH src directory if there is none.
	TinyKV  bool   // TinyKV is true for a solution to TinyKV, and false for one to the MIT lab.

	module string        // module is the module path of the copy.
	goMod  *modfile.File // goMod is nil in a layout without go.mod.
}

// maxSearchDepth limits how many levels below the named directory Detect looks for a solution.
const maxSearchDepth = 6

// gopathModule is the module path of the copy of a solution that has none.
const gopathModule = "lab"

// Detect finds the solution in dir, which may be the Raft package's directory or one above it, such
// as src or the root of the repository. It recognizes the package by its Make or NewRawNode
// function, not by its name. It returns an error if there is no solution or more than one.
func Detect(dir string) (*Layout, error) {
	start, err := resolveDir(dir)
	if err != nil {
		return nil, fmt.Errorf("cannot read the lab directory: %w", err)
	}
	candidates := findSolutions(start)
	if len(candidates) == 0 {
		return nil, fmt.Errorf("%s contains no Raft lab: no Go package there imports labrpc and declares "+
			"Make(peers, me, persister, applyCh), or imports eraftpb and declares NewRawNode; "+
			"name the directory that contains your raft.go", dir)
	}

	// A stray copy of raft.go without the course's packages does not make the choice ambiguous.
	var layout *Layout
	var complete []string
	var lastErr error
	for _, raftDir := range candidates {
		candidate := &Layout{RaftDir: raftDir, TinyKV: path.Base(messagesImport(raftDir)) == "eraftpb"}
		if err := candidate.findModule(); err != nil {
			lastErr = err
			continue
		}
		layout = candidate
		complete = append(complete, raftDir)
	}

	switch len(complete) {
	case 0:
		return nil, lastErr
	case 1:
		return layout, nil
	default:
		return nil, fmt.Errorf("%s contains %d Raft labs; name one of them:\n  %s",
			dir, len(complete), strings.Join(complete, "\n  "))
	}
}

// resolveDir returns the absolute path of name without symbolic links, or that of its directory if name is a file.
func resolveDir(name string) (string, error) {
	absolute, err := filepath.Abs(name)
	if err != nil {
		return "", err
	}
	resolved, err := filepath.EvalSymlinks(absolute)
	if err != nil {
		return "", err
	}

	if info, err := os.Stat(resolved); err == nil && !info.IsDir() {
		return filepath.Dir(resolved), nil
	}
	return resolved, nil
}

// findSolutions returns the directories at or below start that contain a solution. It does not
// search inside a solution's directory.
func findSolutions(start string) (found []string) {
	// The callback skips unreadable directories, so the walk cannot fail.
	_ = filepath.WalkDir(start, func(dir string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() {
			return nil
		}

		name := entry.Name()
		isIgnored := name[0] == '.' || name == "vendor" || name == "node_modules"
		depth := strings.Count(dir[len(start):], string(filepath.Separator))
		if dir != start && (isIgnored || depth > maxSearchDepth) {
			return fs.SkipDir
		}

		if messagesImport(dir) != "" {
			found = append(found, dir)
			return fs.SkipDir
		}
		return nil
	})
	return found
}

// messagesImport returns the path by which the solution in dir imports the course's package for messages,
// which is labrpc or eraftpb. It returns "" if dir does not contain a solution. It tolerates syntax
// errors, so that the compiler gets to report them.
func messagesImport(dir string) string {
	for _, name := range goFiles(dir) {
		source, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil || isTestFile(name) {
			continue
		}

		file, _ := parser.ParseFile(token.NewFileSet(), name, source, parser.ImportsOnly)
		for _, spec := range file.Imports {
			imported := importPath(spec)
			constructor := constructors[path.Base(imported)]
			if constructor != nil && constructor.Match(source) {
				return imported
			}
		}
	}
	return ""
}

// constructors matches the start of the function that creates a node, for each package for messages.
var constructors = map[string]*regexp.Regexp{
	"labrpc":  regexp.MustCompile(`(?m)^func\s+Make\s*\([^{]*\bClientEnd\b[^{]*\b(chan|applyCh)\b`),
	"eraftpb": regexp.MustCompile(`(?m)^func\s+NewRawNode\s*\(`),
}

// findModule sets the root and the module. It ignores a go.mod file whose module does not contain
// the package for messages that the solution imports, because that file belongs to an enclosing project.
func (l *Layout) findModule() error {
	messages := messagesImport(l.RaftDir)
	dir, goMod, err := findGoMod(l.RaftDir)
	if err != nil {
		return err
	}

	hasModule := goMod != nil && goMod.Module != nil
	if hasModule && strings.HasPrefix(messages, goMod.Module.Mod.Path+"/") {
		l.Root = dir
		l.module = goMod.Module.Mod.Path
		l.goMod = goMod
		if _, exists := l.resolve(l.RaftDir, messages); exists {
			return nil
		}
	}

	if l.TinyKV {
		return fmt.Errorf(
			"%s imports %q, but no go.mod above it provides that package; Raftplay needs your whole TinyKV repository",
			l.RaftDir, messages)
	}
	return l.useGOPATH(messages)
}

// findGoMod parses the nearest go.mod file in or above start, and returns it with its directory. The file
// is nil if there is none.
func findGoMod(start string) (string, *modfile.File, error) {
	for dir := start; ; dir = filepath.Dir(dir) {
		name := filepath.Join(dir, "go.mod")
		if data, err := os.ReadFile(name); err == nil {
			file, err := modfile.Parse(name, data, nil)
			return dir, file, err
		}
		if isRoot := dir == filepath.Dir(dir); isRoot {
			return "", nil, nil
		}
	}
}

// useGOPATH sets the root and the module for a tree without go.mod. messages is the path by which the
// solution imports labrpc.
func (l *Layout) useGOPATH(messages string) error {
	l.Root = filepath.Dir(l.RaftDir)
	l.goMod = nil

	// An import such as "6.824/labrpc" reveals the path that the tree's packages use for each other.
	l.module = gopathModule
	if prefix := path.Dir(messages); prefix != "." && !build.IsLocalImport(messages) {
		l.module = prefix
	}

	if _, ok := l.resolve(l.RaftDir, messages); !ok {
		return fmt.Errorf("%s imports %q, but that package is missing; Raftplay needs the course's whole src directory, not only your Raft package",
			l.RaftDir, messages)
	}
	return nil
}

// resolve returns the directory of the package that a file in from imports as imported. It returns
// false for a package of the standard library or of another module.
func (l *Layout) resolve(from, imported string) (dir string, ok bool) {
	rest, inModule := strings.CutPrefix(imported+"/", l.module+"/")
	switch {
	case inModule:
		dir = filepath.Join(l.Root, rest)
	case l.goMod != nil: // The remaining cases apply only to a GOPATH tree.
		return "", false
	case build.IsLocalImport(imported):
		dir = filepath.Join(from, imported)
	case slices.Contains(commonStandardPackages, imported):
		return "", false
	default:
		dir = l.searchGOPATH(from, imported)
	}

	isInTree := filepath.IsLocal(l.relative(dir))
	return dir, isInTree && len(goFiles(dir)) > 0
}

// searchGOPATH returns the directory in which a file in from looks for imported. As in the go command,
// the nearest vendor directory that has the package takes precedence.
func (l *Layout) searchGOPATH(from, imported string) string {
	for ; ; from = filepath.Dir(from) {
		if dir := filepath.Join(from, "vendor", imported); len(goFiles(dir)) > 0 {
			return dir
		}
		if len(from) <= len(l.Root) {
			return filepath.Join(l.Root, imported)
		}
	}
}

// usesVendor reports whether the go command takes the module's dependencies from its vendor directory.
func (l *Layout) usesVendor() bool {
	if l.goMod == nil || l.goMod.Go == nil || version.Compare("go"+l.goMod.Go.Version, "go1.14") < 0 {
		return false
	}
	_, err := os.Stat(filepath.Join(l.Root, "vendor", "modules.txt"))
	return err == nil
}

// commonStandardPackages are names that a GOPATH directory may have without hiding the standard
// library's package.
var commonStandardPackages = []string{"context", "errors", "log", "math", "net", "sort", "sync", "time"}

// renamedVendor is the name of a GOPATH tree's vendor directories in the copy, because an import path
// in a module cannot contain "vendor".
const renamedVendor = "raftplay_vendor"

// relative returns the slash-separated path that the directory name has within the copy.
func (l *Layout) relative(name string) string {
	relative, err := filepath.Rel(l.Root, name)
	if err != nil {
		return name
	}
	return strings.ReplaceAll("/"+filepath.ToSlash(relative), "/vendor/", "/"+renamedVendor+"/")[1:]
}

// packagePath returns the import path that the package in dir has in the copy.
func (l *Layout) packagePath(dir string) string {
	return path.Join(l.module, l.relative(dir))
}

// goFiles returns the names of the Go files in dir that apply to this platform, including tests.
func goFiles(dir string) (names []string) {
	entries, _ := os.ReadDir(dir) // An unreadable directory contains no package.
	for _, entry := range entries {
		if entry.IsDir() || !strings.HasSuffix(entry.Name(), ".go") {
			continue
		}
		if match, err := build.Default.MatchFile(dir, entry.Name()); match || err != nil {
			names = append(names, entry.Name())
		}
	}
	return names
}

func isTestFile(name string) bool { return strings.HasSuffix(name, "_test.go") }

func importPath(spec *ast.ImportSpec) string {
	imported, _ := strconv.Unquote(spec.Path.Value) // The compiler reports a malformed path.
	return imported
}
