package export

import (
	"go/ast"
	"go/parser"
	"go/token"
	"testing"

	"raftplay/raft/trace"
)

// notDrawn lists the event kinds that have no diagram element, with the reason for each.
var notDrawn = map[string]string{
	"Start":   "every diagram begins with all nodes started",
	"Section": "each section has its own diagram",
}

// This test fails when a new event kind is neither handled in diagram.go nor listed in notDrawn.
func TestEveryKindOfEventIsDrawn(t *testing.T) {
	file, err := parser.ParseFile(token.NewFileSet(), "diagram.go", nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	named := map[string]bool{}
	ast.Inspect(file, func(n ast.Node) bool {
		if clause, is := n.(*ast.CaseClause); is {
			for _, e := range clause.List {
				if s, is := e.(*ast.SelectorExpr); is {
					named[s.Sel.Name] = true
				}
			}
		}
		return true
	})
	kinds, err := parser.ParseFile(token.NewFileSet(), "../trace/event_kinds.go", nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	found := 0
	ast.Inspect(kinds, func(n ast.Node) bool {
		if spec, is := n.(*ast.ValueSpec); is {
			if kind, is := spec.Type.(*ast.Ident); is && kind.Name == "Kind" {
				found++
				name := spec.Names[0].Name
				if !named[name] && notDrawn[name] == "" {
					t.Errorf("diagram.go has no case for the event kind %s", name)
				}
			}
		}
		return true
	})
	if found != len(trace.Kinds) {
		t.Errorf("found %d event kinds in the source, want %d", found, len(trace.Kinds))
	}
}
