package yaml

import (
	"strings"
	"testing"

	"github.com/goccy/go-yaml/ast"
	yamlparser "github.com/goccy/go-yaml/parser"

	"raftplay/scenarios"
)

// referenceValue converts a tree of goccy/go-yaml, which is the reference for this parser.
func referenceValue(n ast.Node, anchors map[string]Value) Value {
	switch n := n.(type) {
	case *ast.NullNode:
		return Value{}
	case *ast.AnchorNode:
		v := referenceValue(n.Value, anchors)
		anchors[n.Name.String()] = v
		return v
	case *ast.AliasNode:
		return anchors[n.Value.String()]
	case *ast.LiteralNode:
		return NewScalar(n.Value.Value)
	case *ast.SequenceNode:
		v := NewList()
		for _, item := range n.Values {
			v.Items = append(v.Items, referenceValue(item, anchors))
		}
		return v
	case *ast.MappingNode:
		v := NewMapping()
		for _, f := range n.Values {
			v.Fields = append(v.Fields, NewField(f.Key.GetToken().Value, referenceValue(f.Value, anchors)))
		}
		return v
	}
	return NewScalar(n.GetToken().Value)
}

func TestParserAgreesWithAReferenceLibrary(t *testing.T) {
	sources := []string{
		"a: {b:1, c:d e, f:[g:1]}", "a: {b: who? me?, d: 10:30, e:, f}", "a: [b:1, c: 2, -, http://x,]", "a:\n  b: [1,\n2\n]\n",
		"a: b\x01c\u2028d\xff", "a: \"x \n  y\n\n z\\\n  w\"#c", `a: "\ud83d\ude00\x80\e\"\\"`, "a: 'it''s\n  so'", "a: ,x [y] a#b # c", "a: b\n  c\n\n  d\ne: ~",
		"a: >\n  x\n  y\n\n  z\n   w\n  v\nb: |+\n\n  x\n\nc: |2-\n    x\n  # y\nd: |\ne: 1\n", "---\na:\n- - b\n  - c\n-\n- d: 1\n  e:\n  - f\ng: null\n...\n",
		"a:\n  \t- b\n  - {c: d}\ng: [h}i]\n", `{"a":{"b":["c",1]}}`, "'a b' : c\n\"d\":\n  # e\n  f\n", "a: {b: c\n     d, # e\n  f: g}",
	}
	for _, name := range scenarios.List() {
		text, err := scenarios.Source(name)
		if err != nil {
			t.Fatal(err)
		}
		sources = append(sources, string(text))
	}
	for _, src := range sources {
		file, err := yamlparser.ParseBytes([]byte(src), 0)
		if err != nil {
			t.Errorf("the library rejects %.200q: %v", src, err)
			continue
		}
		want := referenceValue(file.Docs[0].Body, map[string]Value{}).String()
		for _, newline := range []string{"\n", "\r\n"} {
			document, err := Parse([]byte(strings.ReplaceAll(src, "\n", newline)))
			if got := document.Root.String(); got != want || err != nil {
				t.Errorf("%.200q with newline %q:\n got %.300s\nwant %.300s\n%v", src, newline, got, want, err)
			}
		}
	}
}
