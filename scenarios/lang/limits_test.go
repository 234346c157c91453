package lang_test

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"raftplay/scenarios/lang"
	"raftplay/scenarios/lang/edit"
	"raftplay/tests/testenv"
)

// Every short combination of YAML's special characters is parsed without a panic, and yields either
// an error or byte ranges that the editor can use.
func TestParserHandlesEveryShortInput(t *testing.T) {
	pieces := []string{"a", ": ", ":", "- ", "\n", " ", "[", "]", "{", "}", ",", "\"", "'", "\\", "|", "#", "\t", "\r", "---"}
	var extend func(src string, n int)
	extend = func(src string, n int) {
		_, _ = edit.ParseOutline([]byte(src))
		_, _ = edit.ParseOutline([]byte("steps:\n- " + src))
		for i := 0; n > 0 && i < len(pieces); i++ {
			extend(src+pieces[i], n-1)
		}
	}
	extend("", 4)
}

func TestYAMLLimitsNameThePositionAndTheLimit(t *testing.T) {
	for src, want := range map[string]string{
		"a:\n " + strings.Repeat("k", 30_000) + ": 1": "f:2:2: the key has 30000 bytes (maximum 1024)",
		"a: [" + strings.Repeat("1,", 110_000) + "]":  "f:1:200001: the file has more than 100000 values",
		strings.Repeat("- ", 1000):                    "f:1:51: values are nested more than 24 levels deep",
	} {
		if _, err := lang.Parse("f", []byte(src)); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%.20q: got %v, want %s", src, err, want)
		}
	}
}

// Total allocation stands in for both memory and CPU time. It includes garbage.
func TestParsingAllocatesInProportionToItsInput(t *testing.T) {
	testenv.SkipIfSample(t)
	const size, bytesPerByte, bytesPerValue = 48 << 10, 288, 3840
	fill := func(unit string) string {
		var b strings.Builder
		for i := 0; b.Len() < size; i++ {
			b.WriteString(strings.ReplaceAll(unit, "$", fmt.Sprint(i)))
		}
		return b.String()
	}
	const steps = "title: T\nsteps:\n"
	longKey, deep := strings.Repeat("k", 1024), strings.Repeat(" ", size/4)
	for name, src := range map[string]string{
		"long keys above a list": strings.Repeat("{"+longKey+": ", 20) + "[" + fill("1,") + "]" + strings.Repeat("}", 20),
		"unknown keys":           fill("k$:\n"),
		"unknown rules":          "rules: {" + fill("k$,") + "}",
		"dashes":                 steps + fill("-\n"),
		"steps on one line":      steps + " [" + fill("heal,") + "]",
		"misspelled steps":       steps + fill("- drian\n"),
		"one long word":          steps + "- " + fill("x"),
		"sections":               "title: T\nsections:\n" + fill("-\n"),
		"expectations":           steps + fill("- expect: {term: 1}\n"),
		"unknown nodes":          steps + "- expect: {roles: {" + fill("k$,") + "}}",
		"a long log":             steps + "- expect: {log: {N-1: [" + fill("1,") + "]}}",
		"counted entries":        steps + fill("- edit: {node: 1, append: {term: 1, count: 1000}}\n"),
		"nested repeats":         steps + strings.Repeat(" [repeat: {count: 1, steps:", 7) + " [" + fill("heal,") + "]" + strings.Repeat("}]", 7),
		"blank lines in a block": "description: |\n x" + fill("\n"),
		"tabs in quotes":         "title: \"" + fill("\tx") + "\"",
		"comments":               steps + fill("#\n"),
		"sections with steps":    "sections:\n" + fill("- steps:\n  - heal\n"),
		"documents":              fill("---\n"),
		"aliases":                "a: &a [" + fill("*a,") + "]",
		"nested aliases": steps + "- &a [" + strings.Repeat("heal,", 40) + "]\n- &b [" + strings.Repeat("*a,", 40) +
			"]\n- [" + strings.Repeat("*b,", 40) + "]",
		"aliases of long text": steps + "- &a " + strings.Repeat("x", 2000) + "\n" + strings.Repeat("- *a\n", 120),
		"aliases of sections":  "title: T\nsections:\n- &a {steps: [" + strings.Repeat("heal,", 200) + "]}\n" + strings.Repeat("- *a\n", 200),
		"deep indentation":     "sections:\n" + deep + "- title: S\n",
	} {
		lines := strings.Repeat("x\n", 4000)
		bytes, values := len(src), 1
		for _, introducer := range "-:,[{" {
			values += strings.Count(src, string(introducer))
		}
		if strings.Contains(name, "aliases") { // They can expand up to the parser's limits.
			bytes, values = bytes+256<<10, 100_000
		}
		for operation, run := range map[string]func(){
			"Parse":          func() { _, _ = lang.Parse("f", []byte(src)) },
			"ParseOutline":   func() { _, _ = edit.ParseOutline([]byte(src)) },
			"ParseCondition": func() { _, _ = lang.ParseCondition(src, 3) },
			"ApplyEdit":      func() { _, _ = edit.Apply([]byte(src), edit.Edit{Do: edit.SetSectionText, Text: lines}) },
		} {
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			run()
			runtime.ReadMemStats(&after)
			if got, limit := int(after.TotalAlloc-before.TotalAlloc), bytes*bytesPerByte+values*bytesPerValue; got > limit {
				t.Errorf("%s of %s allocates %d KB, but the limit is %d KB", operation, name, got>>10, limit>>10)
			}
		}
	}
}

func TestErrorsDoNotRepeatLongInput(t *testing.T) {
	_, err := lang.Parse("f", []byte("title: T\nsteps:\n- "+strings.Repeat("\x01", 200_000)))
	if text := err.Error(); len(text) > 16<<10 || !strings.Contains(text, "valid steps") {
		t.Errorf("the error has %d bytes: %.100s", len(text), text)
	}
}
