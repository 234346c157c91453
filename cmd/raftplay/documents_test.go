package main

import (
	"bufio"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftplay/scenarios"
	"raftplay/tests/testenv"
)

// notRun are command lines of the documents and the helps that no test runs, with the reason.
var notRun = []struct{ has, why string }{
	{"…", "it is cut short: the link or the path is the reader's own"},
	{"| man ", "it needs a terminal"},
	{"/usr/local/share", "it writes where only programs that are installed may"},
	{"~/.config/fish", "it writes into somebody's home"},
	{"raftplay health", "it asks a server: TestHealth"},
	{"-all-rules", "it takes some minutes: TestExploreAllRules"},
	{" -store ", "it needs a PostgreSQL: TestKilledServersLoseNothing starts one"},
}

// asCommand is a line of a document that runs the program, and how the program is called there.
var asCommand = regexp.MustCompile(`^\s*((?:.*<\()?)(go run \./cmd/raftplay|\./raftplay|raftplay)(| .*)$`)

// commandLines returns the lines of documents and helps that run the program, by where they stand.
func commandLines(t *testing.T) map[string]string {
	t.Helper()
	lines := map[string]string{}
	err := filepath.WalkDir("../..", func(path string, d fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".md" {
			if d != nil && d.Name() == "node_modules" {
				return filepath.SkipDir
			}
			return err
		}
		text, err := os.ReadFile(path)
		inBlock := false
		for line := range strings.Lines(string(text)) {
			line = strings.TrimRight(line, "\n")
			if strings.HasPrefix(line, "```") {
				inBlock = !inBlock
			}
			if (inBlock || strings.HasPrefix(line, "    ")) && asCommand.MatchString(line) {
				lines[strings.TrimSpace(line)] = path
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, sub := range subcommands() {
		for _, example := range sub.examples {
			lines[example] = "raftplay " + sub.name + " -h"
		}
	}
	return lines
}

// Whoever copies a command line out of a document, or out of a help, gets what it says.
func TestCommandLinesOfTheDocuments(t *testing.T) {
	testenv.SkipIfShort(t)
	program := executable(t)
	document, _, _ := raftplay(lesson, "run", "-format", "rst", "-")
	left := map[string]bool{}
	ran := 0
lines:
	for line, where := range commandLines(t) {
		for _, one := range notRun {
			if strings.Contains(line, one.has) {
				left[one.has] = true
				continue lines
			}
		}
		dir := t.TempDir()
		for _, file := range []string{"lesson.yaml", "my-lesson.yaml", "mine.yaml", "lessons/one.yaml", "their.rst", "document.rst", "other-library.rst"} {
			text := lesson
			if filepath.Ext(file) == ".rst" {
				text = document
			}
			if err := os.MkdirAll(filepath.Dir(filepath.Join(dir, file)), 0o755); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(filepath.Join(dir, file), []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		called := asCommand.FindStringSubmatch(line)
		if called == nil {
			t.Errorf("%s: %q does not run the program", where, line)
			continue
		}
		command := exec.Command("bash", "-c", called[1]+"raftplay"+called[3])
		if arguments := serves(called[3]); arguments != nil {
			command = exec.Command(program, arguments...)
		}
		command.Dir = dir
		command.Env = append(os.Environ(), "PATH="+filepath.Dir(program)+":"+os.Getenv("PATH"))
		out, err := finish(command)
		if code := command.ProcessState.ExitCode(); strings.Contains(line, "raftplay explore") && code == differs {
			err = nil // it has found something
		}
		if err != nil {
			t.Errorf("%s: %s: %v\n%s", where, line, err, out)
		}
		ran++
	}
	if ran < 30 {
		t.Errorf("only %d command lines were run", ran)
	}
	for _, one := range notRun {
		if !left[one.has] {
			t.Errorf("no command line has %q any more: %s", one.has, one.why)
		}
	}
}

var own = regexp.MustCompile(` -(addr|data) \S+| -open\b| *#.*`)

// serves returns the arguments with which a server starts as a command line says, but at any port,
// without a browser, and keeping nothing; nil if the line starts none.
func serves(arguments string) []string {
	words := strings.Fields(own.ReplaceAllString(arguments, ""))
	if len(words) > 0 && words[0] == "serve" {
		words = words[1:]
	} else if len(words) > 0 && !strings.HasPrefix(words[0], "-") && !strings.HasSuffix(words[0], ".yaml") || strings.HasPrefix(strings.TrimSpace(arguments), "-h") {
		return nil
	}
	return append([]string{"serve", "-addr", "127.0.0.1:0"}, words...)
}

// finish runs a command to its end. A server is stopped as soon as it says where it is.
func finish(command *exec.Cmd) (said string, err error) {
	out, in, err := os.Pipe()
	if err != nil {
		return "", err
	}
	defer out.Close()
	command.Stdout, command.Stderr = in, in
	if err := command.Start(); err != nil {
		return "", err
	}
	in.Close()
	lines := bufio.NewReader(out)
	first, _ := lines.ReadString('\n')
	if strings.HasPrefix(first, "Raftplay is at ") {
		if err := command.Process.Signal(os.Interrupt); err != nil {
			return first, err
		}
	}
	rest, _ := io.ReadAll(lines)
	return first + string(rest), command.Wait()
}

var (
	linkedRun = regexp.MustCompile(`\[([^]]+)\]\(http://127\.0\.0\.1:8080/#/scenario/([^)]+)\)`)
	quoted    = regexp.MustCompile(`in (\d+), [^“]*“([^”]+)”`)
)

// A run that a document links to is one of the library, under its title. A question that stands beside it, as in
// “Who leads?”, is asked there, in the section that is named.
func TestRunsOfTheDocumentsAreTheLibrarys(t *testing.T) {
	testenv.SkipIfShort(t)
	for _, document := range []string{"README.md", "docs/teaching.md"} {
		text, err := os.ReadFile("../../" + document)
		if err != nil {
			t.Fatal(err)
		}
		runs, questions := 0, 0
		for line := range strings.Lines(string(text)) {
			var run *scenarios.Scenario
			for _, link := range linkedRun.FindAllStringSubmatch(line, -1) {
				runs++
				if run, err = scenarios.Load(link[2]); err != nil {
					t.Fatalf("%s: %v", document, err)
				}
				if run.Title != link[1] {
					t.Errorf("%s: %s is called %q, not %q", document, link[2], run.Title, link[1])
				}
			}
			for _, question := range quoted.FindAllStringSubmatch(line, -1) {
				questions++
				if section, _ := strconv.Atoi(question[1]); run == nil || !asks(run, section, question[2]) {
					t.Errorf("%s: no run beside it asks in section %s: %s", document, question[1], question[2])
				}
			}
		}
		if all := strings.Count(string(text), "/#/scenario/"); runs != all || runs < 3 {
			t.Errorf("%s: %d of %d links to runs were read", document, runs, all)
		}
		if all := strings.Count(string(text), "“"); questions != all {
			t.Errorf("%s: %d of %d questions were read", document, questions, all)
		}
	}
}

// asks reports whether a scenario asks a question in a section, which is counted from 1.
func asks(s *scenarios.Scenario, section int, words string) bool {
	return section >= 1 && section <= len(s.Sections) && slices.ContainsFunc(s.Sections[section-1].Steps, func(step scenarios.Step) bool {
		return step.Question != nil && step.Question.Words == words
	})
}
