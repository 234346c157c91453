package export

import (
	"encoding/csv"
	"strings"
	"testing"
)

func TestEscapedCellIsSafeWithEverySeparator(t *testing.T) {
	const alphabet = "a;,\t\"= \n"
	for n := range 8 * 8 * 8 * 8 {
		var text string
		for range 4 {
			text, n = text+string(alphabet[n%8]), n/8
		}
		var line strings.Builder
		_ = csv.NewWriter(&line).WriteAll([][]string{{"a", EscapeCell(text + "@x")}})
		for _, cell := range strings.FieldsFunc(line.String(), func(r rune) bool { return strings.ContainsRune(",;\t\n", r) }) {
			if strings.IndexAny(strings.TrimLeft(cell, `" `), "=@") == 0 {
				t.Fatalf("%q is written as %q, which has the formula %q", text+"@x", line.String(), cell)
			}
		}
	}
}
