package yaml

import (
	"fmt"
	"strings"
	"testing"
)

func TestAliasesAndMergeKeysCopyTheirAnchors(t *testing.T) {
	for src, want := range map[string]string{
		"- &a\n  b: c\n- d\n- *a":                                    "[{b: c}, d, {b: c}]",
		"a: &x\n- b\nc: *x # d":                                      "{a: [b], c: [b]}",
		"- &x\n- *x\n- &x a\n- *x":                                   "[, , a, a]",
		"a: &x |-\n  b\nc: [*x, {d: *x}]":                            "{a: b, c: [b, {d: b}]}",
		"[&x [&x a], *x, &z {b: *x}, *z]":                            "[[a], a, {b: a}, {b: a}]",
		"- &x {a: 1, b: 2}\n- b: 3\n  <<: *x":                        "[{a: 1, b: 2}, {b: 3, a: 1}]",
		"[&x {a: 1}, &z {a: 2, b: 2}, {<<: [*x, *z], b: 3}, <<: *x]": "[{a: 1}, {a: 2, b: 2}, {a: 1, b: 3}, {a: 1}]",
		"{'<<': a & b*c}":                                            `{"<<": "a & b*c"}`,
	} {
		if document, err := Parse([]byte(src)); err != nil || document.Root.String() != want {
			t.Errorf("%q: got %s, %v, want %s", src, document.Root, err, want)
		}
	}
}

func TestErrorsPointToTheAliasOrTheMissingComma(t *testing.T) {
	laughs := "- &a0 [x]\n"
	for i := range 12 {
		laughs += fmt.Sprintf("- &a%d [%s]\n", i+1, strings.Repeat(fmt.Sprintf("*a%d,", i), 10))
	}
	nested := func(text string) string { return strings.Repeat("[", 20) + text + strings.Repeat("]", 20) }
	for src, want := range map[string]string{
		laughs: "6:20: the file has more than 100000 values",
		"- &a " + nested("x") + "\n- " + nested("*a"):           "2:23: values are nested more than 24",
		"- &a " + strings.Repeat("x", 200_000) + "\n- *a\n- *a": "3:3: the aliases stand for more than 262144 bytes",
		"a: &x [b, *x]":        "1:11: the alias *x is inside",
		"a: &x\n  <<: *x":      "2:7: the alias *x is inside",
		"- *x\n- &x a":         "1:3: the alias *x has no anchor",
		"- &x a: b":            "1:3: an anchor cannot share its line",
		"- &x &z a":            "1:3: invalid YAML: an anchor",
		"a: &x b\nc: {<<: *x}": "2:9: a merge key (<<) needs a mapping",
		"{a: Go b: false}":     `1:8: invalid YAML: "b:" looks like a key: add a comma`,
		"{a: Go\n b: false}":   `2:2: invalid YAML: "b:" looks like a key`,
		"[a: é b : false]":     `1:7: invalid YAML: "b:" looks like a key`,
		"{a: Go b:{c: d}}":     `1:8: invalid YAML: "b:" looks like a key`,
	} {
		_, err := Parse([]byte(src))
		if err == nil || !strings.HasPrefix(fmt.Sprintf("%d:%d: %s", err.At.Line, err.At.Column, err.Text), want) {
			t.Errorf("%.40q: got %v, want %s", src, err, want)
		}
	}
}
