package raft

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

// Every note kind has a unique name and a text whose placeholders are numbered from 0 without gaps.
func TestEveryNoteKindIsWellFormed(t *testing.T) {
	placeholder := regexp.MustCompile(`\{[nrs]?([0-9]+)\}`)
	names, codes := map[string]bool{}, map[NoteCode]bool{}
	for _, info := range NoteKinds {
		expect(t, "code of "+info.Name+" is taken", codes[info.Code], false)
		codes[info.Code] = true
		if info.Name == "" || info.Text == "" || names[info.Name] {
			t.Errorf("note %d: the name %q is empty or taken, or the text is empty", info.Code, info.Name)
		}
		names[info.Name] = true
		if ignored := strings.Contains(info.Text, "ignored"); ignored && info.Flags&(NoEffect|Deviates) == 0 {
			t.Errorf("%s: the text says \"ignored\", but the NoEffect flag is missing", info.Name)
		} else if (info.Flags&NoEffect != 0 || strings.Contains(info.Text, "rejected:")) && info.Flags&Explains == 0 {
			t.Errorf("%s: a rejection or a note without effect needs the Explains flag", info.Name)
		}
		used := map[int]bool{}
		for _, m := range placeholder.FindAllStringSubmatch(info.Text, -1) {
			k, _ := strconv.Atoi(m[1])
			used[k] = true
		}
		expect(t, "NumArgs of "+info.Name, info.NumArgs(), len(used))
		for k := range len(used) {
			expect(t, "argument is used by "+info.Name, used[k], true)
		}
		if len(used) > len(Note{}.Args) {
			t.Errorf("%s has too many arguments: %d", info.Name, len(used))
		}
		note := Note{Code: info.Code, Args: [4]uint64{1, 2, 3, 4}, Text: "1"}.String()
		if strings.ContainsAny(note, "{}") || !strings.HasSuffix(note, info.Section) {
			t.Errorf("%s reads %q", info.Name, note)
		}
	}
}

func TestNoteString(t *testing.T) {
	for want, note := range map[string]Note{
		"vote rejected: the candidate's log ends at 2/t1, the voter's at 13/t2, §5.4.1": {Code: NoteVoteLogBehind, Args: [4]uint64{2, 1, 13, 2}},
		"vote rejected: already voted for N-3 in term 12, §5.2":                         {Code: NoteAlreadyVoted, Args: [4]uint64{3, 12}},
		"is edited manually, outside the protocol":                                      {Code: NoteEdited},
		"restarts as a follower with term 4 and last index 9 from disk, Figure 2":       {Code: NoteRestarted, Args: [4]uint64{4, 9}},
	} {
		expect(t, "note", note.String(), want)
	}
}

func TestDeviationNoteNamesItsRuleAndSource(t *testing.T) {
	for name, want := range map[string]string{
		"electionNeedsMajority": "electionNeedsMajority is off: Raft would have waited for votes from a majority, §5.2",
		"voteComparesCommitIndex": "voteComparesCommitIndex is on: " +
			"Raft would have compared the candidate's log with its own last entry, raftengine 2025-07-06",
	} {
		rule, err := RuleByName(name)
		if err != nil {
			t.Fatal(err)
		}
		expect(t, "deviation note", Note{Code: rule.DeviationNote()}.String(), want)
	}
}

// Every call of Node.note must pass as many arguments as the note's text uses. A missing argument
// would be shown as 0, and an extra one would be dropped.
func TestNoteCallsPassTheRightNumberOfArguments(t *testing.T) {
	paths, err := filepath.Glob("*.go")
	if err != nil {
		t.Fatal(err)
	}
	codes, calls, uses := map[string]NoteCode{}, map[string][]int{}, map[string]int{}
	for _, path := range paths {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(file, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.Ident:
				uses[n.Name]++
			case *ast.ValueSpec:
				if kind, ok := n.Type.(*ast.Ident); ok && kind.Name == "NoteCode" {
					number, _ := strconv.Atoi(n.Values[0].(*ast.BasicLit).Value)
					codes[n.Names[0].Name] = NoteCode(number)
				}
			case *ast.CallExpr:
				if f, ok := n.Fun.(*ast.SelectorExpr); ok && f.Sel.Name == "recordNote" {
					name := types.ExprString(n.Args[0])
					calls[name] = append(calls[name], len(n.Args)-1)
				}
			}
			return true
		})
	}
	if len(calls) == 0 {
		t.Fatal("found no call of recordNote; has it been renamed?")
	}
	for name, code := range codes {
		if code.Kind() == nil {
			if name != "NoteProbed" { // defined only with the build tag probe
				t.Errorf("%s has no row in NoteKinds", name)
			}
			continue
		}
		if uses[name] < 3 {
			t.Errorf("%s is defined but never used", name)
		}
		for _, numbers := range calls[name] {
			expect(t, "arguments passed to "+name+" in a call of recordNote", numbers, code.Kind().NumArgs())
		}
	}
}

func TestFreeTextNoteIsOneShortLine(t *testing.T) {
	for text, want := range map[string]string{
		"":                                    "",
		"becomes leader":                      "becomes leader",
		"  two\nlines\tand \x1b[31mred\x07 ":  "two lines and [31mred",
		"left \u202eto right\u2028\x00":       "left to right",
		"bad \xff\xfe bytes":                  "bad \ufffd bytes",
		"<b>&amp; {0} {n0} `x`":               "<b>&amp; {0} {n0} `x`",
		strings.Repeat("a", maxFreeTextBytes): strings.Repeat("a", maxFreeTextBytes),
		strings.Repeat("é", 200):              strings.Repeat("é", 148) + "…",
	} {
		note := FreeTextNote(text)
		expect(t, "note", note.String(), want)
		expect(t, "note rebuilt from its own text", FreeTextNote(note.Text), note)
		if len(note.Text) > maxFreeTextBytes {
			t.Errorf("%q has %d bytes", note.Text, len(note.Text))
		}
	}
}
