package lab

import (
	"fmt"
	"go/ast"
	"go/token"
	"slices"
	"strings"
)

// This file generates the code with which the host initializes the student's packages again for each node.

// orderInitializers numbers the initializers of a package's variables, and then its init functions, in the
// order in which Go runs them. It must be called right after the package has been type-checked, which
// happens after its dependencies.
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
			if isInitFunction(d) {
				statements = append(statements, e.registerInitFunction(d)...)
			}
		case *ast.GenDecl:
			if d.Tok != token.VAR {
				continue
			}
			for _, spec := range d.Specs {
				statements = append(statements, e.registerVariables(spec.(*ast.ValueSpec))...)
			}
		}
	}

	if len(statements) > 0 {
		e.trailer = append(e.trailer, "func init() {\n"+strings.Join(statements, "\n")+"\n}")
	}
}

// registerInitFunction renames the init function f, because no code can refer to a function with that name. It returns
// the statements that call f, which Go no longer does, and register it.
func (e *editor) registerInitFunction(f *ast.FuncDecl) []string {
	name := fmt.Sprint("raftplayInit", e.initOrder[f])
	e.replace(f.Name.Pos(), f.Name.End(), name)
	return []string{name + "()", e.addInitializer(f, name)}
}

// registerVariables returns the statements that register the variables of one declaration and their initializers.
func (e *editor) registerVariables(spec *ast.ValueSpec) (statements []string) {
	isZeroed := len(spec.Values) == 0
	var names []string
	for _, name := range spec.Names {
		names = append(names, name.Name)
		if name.Name != "_" {
			label := fmt.Sprintf("%s (%s)", name.Name, e.position(name))
			call := fmt.Sprintf("%s.AddVariable(%q, &%s, %t)", hostName, label, name.Name, isZeroed)
			statements = append(statements, call)
		}
	}

	for i, value := range spec.Values {
		// Either one expression gives all the values, as in "var a, b = f()", or each name has its own.
		targets := names
		if len(spec.Values) == len(names) {
			targets = names[i : i+1]
		}

		// A declaration such as "var _ I = &T{}" only checks a type, so it need not run again.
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

// instrumentedCopy returns the instrumented text of x. A line directive keeps the positions of any
// function literals in it.
func (e *editor) instrumentedCopy(x ast.Expr) string {
	scratch := &editor{solution: e.solution, file: e.file}
	ast.Inspect(x, scratch.visit)
	scratch.trailer = nil // The original expression has added the same declarations.
	text := scratch.result()

	// All edits lie within x, so the text before and after it has kept its length.
	bytesBefore := e.offset(x.Pos())
	bytesAfter := len(e.file.text) - e.offset(x.End())
	line := e.fset.Position(x.Pos()).Line
	return fmt.Sprintf("/*line :%d:1*/%s", line, text[bytesBefore:len(text)-bytesAfter])
}
