package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"regexp"
	"slices"
	"strings"
)

const (
	frontEndFolder  = "static/js"
	testFolder      = "tests"
	unitTestPattern = "tests/js/*.test.js"
)

// Every test of a language depends on these files.
var (
	goSettings = []string{"go.mod", "go.sum"}
	jsSettings = []string{"package.json", "package-lock.json", "tests/run-parallel.js"}
)

var (
	// pathLiteral matches the start of a string literal that looks like a relative path. In a template
	// such as `docs/${name}`, it matches the folder.
	pathLiteral = regexp.MustCompile("[\"'`]([\\w.-]+/[\\w./-]*)")
	// docComment matches a JSDoc comment. A module does not run the modules whose types it mentions.
	docComment = regexp.MustCompile(`(?s)/\*\*\s.*?\*/`)
)

// packageKey returns the key of the Go package in the folder dir, without its tests.
func packageKey(dir string) string { return "package " + dir }

// testKey returns the key of the tests of the Go package in the folder dir.
func testKey(dir string) string { return "tests of " + dir }

// listedPackage holds the fields of the output of "go list -json" that the graph needs.
type listedPackage struct {
	ImportPath                         string
	Module                             struct{ Path string }
	Imports, TestImports, XTestImports []string
	TestGoFiles, XTestGoFiles          []string
	EmbedPatterns                      []string
}

// addGoPackages adds the packages of the module at root, and their tests. A package without tests
// counts as a test too, because "go test" checks that it compiles.
func (g graph) addGoPackages(root string) error {
	list := exec.Command("go", "list", "-e", "-json=ImportPath,Module,Imports,TestImports,XTestImports,TestGoFiles,XTestGoFiles,EmbedPatterns", "./...")
	list.Dir, list.Stderr = root, os.Stderr
	output, err := list.Output()
	if err != nil {
		return fmt.Errorf("go list: %w", err)
	}
	for decoder := json.NewDecoder(bytes.NewReader(output)); decoder.More(); {
		var p listedPackage
		if err := decoder.Decode(&p); err != nil {
			return fmt.Errorf("go list: %w", err)
		}
		if err := g.addGoPackage(os.DirFS(root), p); err != nil {
			return err
		}
	}
	return nil
}

func (g graph) addGoPackage(files fs.FS, p listedPackage) error {
	dirOf := func(importPath string) (dir string, isOurs bool) {
		dir, isOurs = strings.CutPrefix(importPath+"/", p.Module.Path+"/")
		return path.Clean(dir), isOurs
	}
	dir, _ := dirOf(p.ImportPath)
	keysOf := func(importPaths []string) (keys []string) {
		for _, importPath := range importPaths {
			if dir, isOurs := dirOf(importPath); isOurs {
				keys = append(keys, packageKey(dir))
			}
		}
		return keys
	}
	inputs := slices.Concat(goSettings, resolve(dir, p.EmbedPatterns))
	g[packageKey(dir)] = node{inputs: inputs, imports: keysOf(p.Imports)}

	var mentioned []string
	for _, file := range resolve(dir, slices.Concat(p.TestGoFiles, p.XTestGoFiles)) {
		source, err := fs.ReadFile(files, file)
		if err != nil {
			return err
		}
		mentioned = append(mentioned, resolve(dir, findPaths(source))...)
	}
	g[testKey(dir)] = node{
		inputs: slices.Concat(inputs, mentioned),
		// A mentioned file can be a JavaScript program that the test runs.
		imports: append(keysOf(slices.Concat(p.Imports, p.TestImports, p.XTestImports)), mentioned...),
		runner:  goRunner, argument: "./" + dir,
	}
	return nil
}

// goOwners returns the keys of the Go nodes that contain file: its package if it is a source file, and
// the tests of the nearest package in any case.
func (g graph) goOwners(file string) (keys []string) {
	if strings.HasSuffix(file, ".go") && !strings.HasSuffix(file, "_test.go") {
		keys = append(keys, packageKey(path.Dir(file)))
	}
	for dir := path.Dir(file); dir != path.Dir(dir); dir = path.Dir(dir) {
		if _, isPackage := g[testKey(dir)]; isPackage {
			return append(keys, testKey(dir))
		}
	}
	return keys
}

// addJavaScriptModules adds the modules of the front end and of the tests in the repository at root.
func (g graph) addJavaScriptModules(root string) error {
	files := os.DirFS(root)
	for _, folder := range []string{frontEndFolder, testFolder} {
		err := fs.WalkDir(files, folder, func(file string, _ fs.DirEntry, err error) error {
			if err != nil || path.Ext(file) != ".js" {
				return err
			}
			source, err := fs.ReadFile(files, file)
			g[file] = newModule(file, source)
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// newModule returns the node of a JavaScript module. The specifier of a static or dynamic import is a path like any other.
func newModule(file string, source []byte) node {
	paths := findPaths(docComment.ReplaceAll(source, nil))
	n := node{imports: resolve(path.Dir(file), paths)}
	if strings.HasPrefix(file, frontEndFolder) {
		return n
	}
	// Tests run in the root of the repository. A module is left out of the inputs, because it is one import away.
	n.inputs = slices.DeleteFunc(slices.Concat(n.imports, resolve(".", paths)), func(p string) bool { return path.Ext(p) == ".js" })
	if isTest, _ := path.Match(unitTestPattern, file); isTest { // The pattern is valid.
		n.inputs = append(n.inputs, jsSettings...)
		n.runner, n.argument = jsRunner, file
	}
	return n
}

// findPaths returns the relative paths in the string literals of source.
func findPaths(source []byte) (paths []string) {
	for _, match := range pathLiteral.FindAllSubmatch(source, -1) {
		paths = append(paths, string(match[1]))
	}
	return paths
}

// resolve joins dir with each of paths.
func resolve(dir string, paths []string) (resolved []string) {
	for _, p := range paths {
		resolved = append(resolved, path.Join(dir, p))
	}
	return resolved
}
