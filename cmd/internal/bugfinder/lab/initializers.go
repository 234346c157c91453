package lab

import (
	"fmt"
	"go/ast"
	"go/token"
	"slices"
	"strings"
)

// This file generates the code with which the host initializes the student's packages again for each node.

// orderInitializers numbers the initializers of a package's variables, and then its init functions, in the order in which Go
// runs them. It must be called right after the package has been type-checked, which happens after its dependencies.
func (s *solution) orderInitializers(files []*ast.File) {
	for _, initializer := range s.info.InitOrder {
		s.initOrder[initializer.Rhs] = len(s.initOrder)
	}
	for _, file := range files {
		for _, declaration := range file.Decls {
			if f, ok := declaration.(*ast.FuncDecl); ok && isInitFunction(f) {
				s.initOrder[f] = len(s.initOrder)
			}
		}
	}
}

func isInitFunction(f *ast.FuncDecl) bool { return f.Recv == nil && f.Name.Name == "init" }

// registerInitializers appends an init function that tells the host about the file's variables and initializers.
func (e *editor) registerInitializers() {
	var statements []string
	for _, declaration := range e.file.syntax.Decls {
		switch d := declaration.(type) {
		case *ast.FuncDecl:
			if isInitFunction(d) { // No code can refer to a function with that name.
				name := fmt.Sprint("raftplayInit", e.initOrder[d])
				e.replace(d.Name.Pos(), d.Name.End(), name)
				statements = append(statements, name+"()", e.addInitializer(d, name))
			}
		case *ast.GenDecl:
			for _, spec := range d.Specs {
				if d.Tok == token.VAR {
					statements = append(statements, e.registerVariables(spec.(*ast.ValueSpec))...)
				}
			}
		}
	}
	if len(statements) > 0 {
		e.trailer = append(e.trailer, "func init() {\n"+strings.Join(statements, "\n")+"\n}")
	}
}

// registerVariables returns the statements that register the variables of one declaration and their initializers.
func (e *editor) registerVariables(spec *ast.ValueSpec) (statements []string) {
	var names []string
	for _, name := range spec.Names {
		if names = append(names, name.Name); name.Name != "_" {
			label := fmt.Sprintf("%s (%s)", name.Name, e.position(name))
			statements = append(statements, fmt.Sprintf("%s.AddVariable(%q, &%s, %t)", hostName, label, name.Name, len(spec.Values) == 0))
		}
	}
	for i, value := range spec.Values {
		targets := names
		if len(spec.Values) == len(names) {
			targets = names[i : i+1]
		}
		_, isCall := ast.Unparen(value).(*ast.CallExpr)
		_, isOrdered := e.initOrder[value]
		hasEffect := isCall || !slices.Equal(targets, []string{"_"})
		if isOrdered && hasEffect {
			assignment := fmt.Sprintf("func() { %s = %s }", strings.Join(targets, ", "), e.instrumentedCopy(value))
			statements = append(statements, e.addInitializer(value, assignment))
		}
	}
	return statements
}

func (e *editor) addInitializer(node ast.Node, function string) string {
	return fmt.Sprintf("%s.AddInitializer(%d, %q, %s)", hostName, e.initOrder[node], e.position(node), function)
}

// position returns text such as "raft.go:61".
func (e *editor) position(node ast.Node) string {
	return fmt.Sprintf("%s:%d", e.file.name, e.fset.Position(node.Pos()).Line)
}

// instrumentedCopy returns the instrumented text of x. A line directive keeps the positions of any function literals in it.
func (e *editor) instrumentedCopy(x ast.Expr) string {
	c := &editor{solution: e.solution, file: e.file}
	ast.Inspect(x, c.visit)
	c.trailer = nil // The original expression has added the same declarations.
	text := c.result()
	following := len(e.file.text) - e.offset(x.End())
	return fmt.Sprintf("/*line :%d:1*/%s", e.fset.Position(x.Pos()).Line, text[e.offset(x.Pos()):len(text)-following])
}
