package main

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/urfave/cli/v3"

	"raftplay/server/link"
)

// setHome gives the user a new, empty home directory.
func setHome(t *testing.T) string {
	t.Helper()
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	return home
}

func TestTildeMeansTheHomeDirectory(t *testing.T) {
	home := setHome(t)
	enterDirectory(t, nil)
	for file, args := range map[string][]string{
		"lessons/week-1.yaml": {"new", "~/lessons/week-1"},
		"a.json":              {"run", "first-election", "-o", "~/a.json"},
		"b.json":              {"run", "--output=~/b.json", "first-election"},
		"exam-key.md":         {"logs", "--random", "1", "--worksheet", "~/exam.md"},
	} {
		if _, stderr, status := raftplay("", args...); status != exitOK || !isRegularFile(filepath.Join(home, file)) {
			t.Errorf("%q did not write %s in the home directory: status %d, %s", args, file, status, stderr)
		}
	}
	if out, stderr, status := raftplay("", "verify", "~"); status != exitOK {
		t.Errorf("verify ~: status %d, %s%s", status, out, stderr)
	}
	if got := withDefaultCommand(newRootCommand(), []string{"~/lessons"}); got[0] != "serve" {
		t.Errorf("raftplay ~/lessons runs %q, want serve", got)
	}
	if entries, _ := os.ReadDir("."); len(entries) > 0 {
		t.Errorf("the commands created %v in the working directory", entries)
	}
}

func TestOnlyPathsAreExpanded(t *testing.T) {
	setHome(t)
	for _, args := range [][]string{
		{"export", "--title", "~/ is home", "--note=~/too", "~week-1.yaml"},
		{"export", "-o", "a/~/b.svg", "--unknown=~/a"},
		{"serve", "--base-path", "~/raft", "--exec", "~"},
	} {
		if got := expandPaths(newRootCommand().Command(args[0]), args[1:]); !slices.Equal(got, args[1:]) {
			t.Errorf("%q became %q", args, got)
		}
	}
}

func TestEveryFlagThatNamesAFileTakesAFile(t *testing.T) {
	placeholder := regexp.MustCompile("`(FILE|DIR|PATH)`")
	for _, cmd := range newRootCommand().Commands {
		for _, flag := range cmd.Flags {
			if text, ok := flag.(*cli.StringFlag); ok && placeholder.MatchString(text.Usage) != text.TakesFile {
				t.Errorf("%s --%s has TakesFile %t, but its usage is %q", cmd.Name, text.Name, text.TakesFile, text.Usage)
			}
		}
	}
}

func TestPatternsAreExpandedOnlyOnWindows(t *testing.T) {
	enterDirectory(t, map[string]string{"a.yaml": "", "b.yaml": "", "[1] c.txt": ""})
	for _, c := range []struct{ goos, arg, want string }{
		{"windows", "*.yaml", "a.yaml|b.yaml"},
		{"windows", "[1]*", "[1] c.txt"},
		{"windows", "[ab].yaml", "[ab].yaml"},
		{"windows", "*.csv", "*.csv"},
		{"windows", "https://example.org/#/r/3a?view=x", "https://example.org/#/r/3a?view=x"},
		{"windows", `.\My Lessons"`, `.\My Lessons`},
		{"linux", "*.yaml", "*.yaml"},
	} {
		if got := strings.Join(expandArgument(c.goos, c.arg), "|"); got != c.want {
			t.Errorf("on %s, %s became %s, want %s", c.goos, c.arg, got, c.want)
		}
	}
}

func TestWindowsCommandsKeepTheirBackslashes(t *testing.T) {
	for text, want := range map[string]string{
		`python .\node.py`:                     `python|.\node.py`,
		`\\server\share\node.exe  -v`:          `\\server\share\node.exe|-v`,
		`"C:\Program Files\node.exe" a.js`:     `C:\Program Files\node.exe|a.js`,
		`python 'C:\My Projects\node.py' ''`:   `python|C:\My Projects\node.py|`,
		`python C:\Users\O'Brien\O'Neil.py`:    `python|C:\Users\O'Brien\O'Neil.py`,
		`node --dir="C:\My Projects\" raft.js`: `node|--dir=C:\My Projects\|raft.js`,
	} {
		if got, err := splitCommand("windows", text); err != nil || strings.Join(got, "|") != want {
			t.Errorf("%s: got %q, %v; want %s", text, got, err, want)
		}
	}
	if got, err := splitCommand("windows", `python "node.py`); err == nil {
		t.Errorf("an unterminated string gave %q, want an error", got)
	}
}

func TestPrintedPathsCanBePasted(t *testing.T) {
	for _, c := range []struct{ goos, path, want string }{
		{"windows", `lessons\week-1.yaml`, `lessons\week-1.yaml`},
		{"windows", `C:\Users\Zoë Müller\a.yaml`, `"C:\Users\Zoë Müller\a.yaml"`},
		{"windows", `D:\$O'Brien\a.yaml`, `'D:\$O''Brien\a.yaml'`},
		{"linux", "My Projects/a.yaml", "'My Projects/a.yaml'"},
	} {
		if got := quoteForShell(c.goos, c.path); got != c.want {
			t.Errorf("on %s, got %s, want %s", c.goos, got, c.want)
		}
	}
}

func TestErrorsShowPathsAsTyped(t *testing.T) {
	const path = `lessons\week-1.yaml`
	for _, args := range [][]string{{path}, {"run", path}, {"list", path}, {"run", "first-election", "--exec", "'" + path + "'"}} {
		if _, stderr, _ := raftplay("", args...); !strings.Contains(stderr, path) {
			t.Errorf("%q: the error does not show the path: %s", args, stderr)
		}
	}
}

// Git and editors on Windows save files with CRLF.
func TestLineEndingsChangeNothing(t *testing.T) {
	enterDirectory(t, nil)
	raftplay("", "new", "lessons/week-1")
	file := filepath.Join("lessons", "week-1.yaml")
	raftplay("", "verify", "--update", file)
	want, _, _ := raftplay("", "export", "lessons/week-1.yaml", "--format", "link")
	for _, name := range []string{file, tablePath(file)} {
		text, err := os.ReadFile(name)
		if err == nil {
			err = os.WriteFile(name, []byte(strings.ReplaceAll(string(text), "\n", "\r\n")), 0o644)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if out, _, status := raftplay("", "verify", file); status != exitOK {
		t.Errorf("verify: status %d\n%s", status, out)
	}
	if got, stderr, _ := raftplay("", "export", file, "--format", "link"); got != want || got == "" {
		t.Errorf("got the link %s%s\nwant %s", got, stderr, want)
	}
}

func TestScenarioIsNamedAfterItsFileOnEverySystem(t *testing.T) {
	enterDirectory(t, nil)
	raftplay("", "new", "--challenge", "lessons/week-1")
	out, stderr, _ := raftplay("", "export", filepath.Join("lessons", "week-1.yaml"), "--format", "link")
	payload, _ := linkPayload(strings.TrimSpace(out))
	if run, err := link.Unpack(payload); err != nil || run.Scenario != "week-1" {
		t.Errorf("the link names the scenario %q, want week-1 (%v) %s", run.Scenario, err, stderr)
	}
}
