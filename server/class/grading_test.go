package class

import (
	"encoding/csv"
	"strings"
	"testing"
)

func TestLookAlikeNicknamesAreNumbered(t *testing.T) {
	for _, c := range []struct {
		first, second string
		alike         bool
	}{
		{"Anna", "\u0410nna", true}, {"bob", "\u0412OB", true}, {"Alice", "AIice", true}, {"ALICE", "AIice", true}, {"Ian", "ian", true},
		{"Bill", "Bi11", true}, {"Tom", "T0m", true}, {"Mia", "rnia", true}, {"Zoe", "\u0396\u03bfe", true}, {"Max", "Ｍａｘ", true},
		{"Zoë", "Zoe\u0308", true}, {"Max", "𝐌𝐚𝐱", true}, {"Jo ☀", "Jo ☀\ufe0f", true},
		{"Anna", "Anne", false}, {"Eli", "Ell", false}, {"Zoe", "Zoë", false}, {"王伟", "王芳", false},
	} {
		for _, names := range [][2]string{{c.first, c.second}, {c.second, c.first}} {
			tc := newTestClass(t)
			tc.mustDo(tc.mustJoin("x"), SetNickname{Name: names[0]})
			want := names[1]
			if c.alike {
				want += " 2"
			}
			if got := tc.Student(tc.mustJoin(names[1])).Name; got != want {
				t.Errorf("after %+q, %+q joined as %+q, want %+q", names[0], names[1], got, want)
			}
		}
	}
}

func TestEscapedCellIsSafeWithEverySeparator(t *testing.T) {
	const alphabet = "a;,\t\"= \n"
	for n := range 8 * 8 * 8 * 8 {
		var text string
		for range 4 {
			text, n = text+string(alphabet[n%8]), n/8
		}
		var line strings.Builder
		_ = csv.NewWriter(&line).WriteAll([][]string{{"a", escapeCell(text + "@x")}})
		for _, cell := range strings.FieldsFunc(line.String(), func(r rune) bool { return strings.ContainsRune(",;\t\n", r) }) {
			if strings.IndexAny(strings.TrimLeft(cell, `" `), "=@") == 0 {
				t.Fatalf("%q is written as %q, which has the formula %q", text+"@x", line.String(), cell)
			}
		}
	}
}
