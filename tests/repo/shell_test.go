package repo

import (
	"regexp"
	"strings"
	"testing"
)

// listCommands returns the lines of a Markdown document's indented code blocks and sh blocks.
func listCommands(markdown string) (commands []string) {
	fence := ""
	for line := range strings.Lines(markdown) {
		text := strings.TrimSpace(line)
		switch {
		case fence != "" && text == "```":
			fence = ""
		case strings.HasPrefix(text, "```"):
			fence = text
		case fence == "```sh", fence == "" && strings.HasPrefix(line, "    "):
			commands = append(commands, text)
		}
	}
	return commands
}

// unixOnlySyntax lists what fails, or has another meaning, in Windows PowerShell 5.1.
var unixOnlySyntax = []struct {
	pattern *regexp.Regexp
	advice  string
}{
	{regexp.MustCompile(`^export |^\w+=|\$`), "variables differ between shells"},
	{regexp.MustCompile(`&&|\|\|`), "put each command on its own line"},
	{regexp.MustCompile(`\\$`), "write the command on one line"},
	{regexp.MustCompile(`<`), "pass the file as an argument"},
	{regexp.MustCompile(`>`), "use -o, because redirection writes UTF-16"},
	{regexp.MustCompile(`[,{}()]| @`), "quote the argument"},
	{regexp.MustCompile(`(^|\| )(curl|grep|openssl|python3|sed) `), "Windows lacks the program"},
}

var (
	// quotedOrComment matches the parts of a command that a shell does not interpret.
	quotedOrComment = regexp.MustCompile(`'[^']*'| # .*`)
	// unixVariant matches an sh block that the same command for PowerShell follows.
	unixVariant = regexp.MustCompile("```sh\n[^`]*```\n[^`]*```powershell")
)

func TestIntroductoryGuidesAvoidUnixOnlySyntax(t *testing.T) {
	checked := 0
	guides := readMatchingFiles(t, "README.md", "docs/getting-started.md", "docs/teaching.md", "docs/writing-lessons.md")
	for file, text := range guides {
		for _, command := range listCommands(unixVariant.ReplaceAllString(text, "```powershell")) {
			checked++
			for _, syntax := range unixOnlySyntax {
				if syntax.pattern.MatchString(quotedOrComment.ReplaceAllString(command, "")) {
					t.Errorf("%s: %q may fail in PowerShell: %s (or add a powershell block after an sh block)", file, command, syntax.advice)
				}
			}
		}
	}
	if checked < 20 {
		t.Errorf("only %d commands were checked", checked)
	}
}
