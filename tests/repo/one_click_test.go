package raftplay

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// hop is a numbered line of docs/one-click.md: a file, and functions in it.
var hop = regexp.MustCompile("(?m)^(\\d+)\\. \\[([^\\]]+)\\]\\(\\.\\./([^)]+)\\) (`[^`]+`(?:, `[^`]+`)*):")

// Every file that the walk of a click names is there, and declares the functions
// that the walk goes through.
func TestOneClickGoesThroughWhatIsThere(t *testing.T) {
	text, err := os.ReadFile("docs/one-click.md")
	if err != nil {
		t.Fatal(err)
	}
	hops := hop.FindAllStringSubmatch(string(text), -1)
	if numbered := regexp.MustCompile(`(?m)^\d+\. `).FindAllString(string(text), -1); len(hops) != len(numbered) || len(hops) < 20 {
		t.Fatalf("%d of the %d hops name a file and its functions", len(hops), len(numbered))
	}
	for _, h := range hops {
		number, name, file, functions := h[1], h[2], h[3], h[4]
		if name != file {
			t.Errorf("hop %s names %s and leads to %s", number, name, file)
		}
		code, err := os.ReadFile(file)
		if err != nil {
			t.Errorf("hop %s: %v", number, err)
			continue
		}
		for _, f := range strings.Split(functions, ", ") {
			if f = strings.Trim(f, "`"); !declares(file, string(code), f) {
				t.Errorf("hop %s: %s declares no function %s", number, file, f)
			}
		}
	}
}

// declares reports whether a function, or a method of some type, is declared in code.
func declares(file, code, name string) bool {
	declaration := `(?m)^func (\([^)]*\) )?` + name + `[\[(]`
	if strings.HasSuffix(file, ".js") {
		declaration = `(?m)^(export )?(async )?function ` + name + `\(|^  (async |get |set )?` + name + `\(.*\) \{$`
	}
	return regexp.MustCompile(declaration).MatchString(code)
}
