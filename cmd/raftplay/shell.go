package main

// This file makes up for the differences between shells. Windows shells expand neither "~" nor "*", and a
// backslash is part of a path there. Functions take the operating system's name, so that tests can override it.

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strconv"
	"strings"

	"github.com/kballard/go-shellquote"
	"github.com/urfave/cli/v3"
)

// expandPaths returns the arguments of cmd with their paths expanded. A flag's value is a path only if the
// flag has TakesFile, so a title or a command stays as it is.
func expandPaths(cmd *cli.Command, args []string) []string {
	var expanded []string
	var pending cli.Flag // The flag whose value is the next argument.
	for _, arg := range args {
		switch {
		case pending != nil:
			expanded = append(expanded, expandFlagValue(pending, arg))
			pending = nil
		case strings.HasPrefix(arg, "-"):
			name, value, hasValue := strings.Cut(arg, "=")
			flag := findFlag(cmd.Flags, strings.TrimLeft(name, "-"))
			if hasValue {
				arg = name + "=" + expandFlagValue(flag, value)
			} else if takesValue(flag) {
				pending = flag
			}
			expanded = append(expanded, arg)
		default:
			expanded = append(expanded, expandArgument(runtime.GOOS, arg)...)
		}
	}
	return expanded
}

func takesValue(flag cli.Flag) bool {
	described, ok := flag.(cli.DocGenerationFlag)
	return ok && described.TakesValue()
}

// expandFlagValue expands value if flag, which may be nil, takes a path.
func expandFlagValue(flag cli.Flag, value string) string {
	if text, ok := flag.(*cli.StringFlag); ok && text.TakesFile {
		return expandPath(runtime.GOOS, value)
	}
	return value
}

// expandArgument returns the paths that a positional argument stands for. On Windows, it replaces a pattern
// with the files that match. Like a Unix shell, it keeps a pattern that matches nothing.
func expandArgument(goos, arg string) []string {
	arg = expandPath(goos, arg)
	if goos != "windows" || !strings.ContainsAny(arg, "*?") {
		return []string{arg}
	}
	// Unlike "*" and "?", a bracket can be part of a file's name on Windows.
	if matches, _ := filepath.Glob(strings.ReplaceAll(arg, "[", "[[]")); len(matches) > 0 {
		return matches
	}
	return []string{arg}
}

// expandPath expands the home directory in path. On Windows, it also removes a final quotation mark, which no
// file's name contains. A program receives one if a quoted directory ends in a backslash, as after tab completion.
func expandPath(goos, path string) string {
	if goos == "windows" {
		path = strings.TrimSuffix(path, `"`)
	}
	return expandHome(path)
}

// expandHome replaces a first element "~" of path with the user's home directory. Unix needs this too, because
// its shells do not expand --data=~/raftplay.
func expandHome(path string) string {
	rest, hasTilde := strings.CutPrefix(path, "~")
	if !hasTilde {
		return path
	}
	if rest != "" && !os.IsPathSeparator(rest[0]) {
		return path // The tilde only begins a longer name, such as ~alice.
	}
	home, err := os.UserHomeDir()
	if err != nil {
		return path
	}
	return home + filepath.FromSlash(rest)
}

// windowsWordPattern matches one word of a command on Windows. Single quotes count only around a whole
// word, because a path such as C:\Users\O'Brien can contain one.
var windowsWordPattern = regexp.MustCompile(`'([^']*)'(?:\s|$)|(?:"[^"]*"|[^\s"])+`)

// splitCommand splits text into words as a POSIX shell does, except that a backslash escapes nothing on Windows.
func splitCommand(goos, text string) ([]string, error) {
	if goos != "windows" {
		return shellquote.Split(text)
	}

	// A quotation mark that is part of no word has no partner.
	if strings.Contains(windowsWordPattern.ReplaceAllString(text, ""), `"`) {
		return nil, errors.New("unterminated double-quoted string")
	}

	var words []string
	for _, match := range windowsWordPattern.FindAllStringSubmatchIndex(text, -1) {
		wordStart, wordEnd := match[0], match[1]
		quotedStart, quotedEnd := match[2], match[3] // These are -1 unless the word is in single quotes.
		if quotedStart >= 0 {
			words = append(words, text[quotedStart:quotedEnd])
		} else {
			words = append(words, strings.ReplaceAll(text[wordStart:wordEnd], `"`, ""))
		}
	}
	return words, nil
}

// plainWindowsPathPattern matches a path that needs no quotes in PowerShell or the Command Prompt.
var plainWindowsPathPattern = regexp.MustCompile(`^[\pL\pM\p{Nd}_.:/\\-]+$`)

// quoteForShell returns path in a form that the user can paste into a command.
func quoteForShell(goos, path string) string {
	switch {
	case goos != "windows":
		return shellquote.Join(path)
	case plainWindowsPathPattern.MatchString(path):
		return path
	case strings.ContainsAny(path, "$`"): // PowerShell interprets these inside double quotes.
		return "'" + strings.ReplaceAll(path, "'", "''") + "'"
	}
	return `"` + path + `"`
}

// quoteArgument quotes an argument for a message. Unlike %q, it does not double the backslashes of a Windows path.
func quoteArgument(arg string) string {
	return strings.ReplaceAll(strconv.Quote(arg), `\\`, `\`)
}
