package edit_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftplay/scenarios/lang"
	"raftplay/scenarios/lang/edit"
)

// piece is a fragment of a generated file. Edits that do not concern its owner must leave it
// unchanged.
type piece struct {
	owner string // such as "title", "about", "heading 1", "prose 1" or "step 1.2"; "" if no edit changes the piece
	text  string
}

// modelFile is a scenario file with random formatting, together with its expected content.
type modelFile struct {
	pieces       []piece
	title, about string
	parts        []modelSection
	inBrackets   bool // some steps are in flow style, so sections cannot be split or merged
}

type modelSection struct {
	before       bool
	title, prose string
	steps        []string
}

func (w modelFile) text() string {
	var b strings.Builder
	for _, p := range w.pieces {
		b.WriteString(p.text)
	}
	return b.String()
}

// trickyStrings need quoting or other care in YAML.
var trickyStrings = []string{
	"yes", "null", "12", "1e3", "~", "-", "- x", "a: b", "a # b", "#", "'it''s'", `"`, `\`, "{x}", "[x", "x]",
	"&a", "*a", "!t", "%d", "@", "`c`", "é — ü", "日本語", "😀", "?", "? x", "|", "> x", "a,b", "---", "...",
	"=", "<<", "0x1F", ".inf", "true ", "x:", ":x", "\u00a0", "\u2028", "a\tb",
}

var plainSteps = []string{"drain", "crash: N-1", "request: {node: N-1, command: set x 1}", "timeout: N-2", "heal", "wait: 5"}

// fileGenerator writes scenario files with random formatting.
type fileGenerator struct {
	*rand.Rand
	w  modelFile
	nl string
}

func (w *fileGenerator) chance(percent int) bool { return w.IntN(100) < percent }

func (w *fileGenerator) add(owner, format string, args ...any) {
	text := strings.ReplaceAll(fmt.Sprintf(format, args...), "\n", w.nl)
	if last := len(w.w.pieces) - 1; last >= 0 && w.w.pieces[last].owner == owner && owner != "" {
		w.w.pieces[last].text += text
		return
	}
	w.w.pieces = append(w.w.pieces, piece{owner, text})
}

// filler writes a random number of blank lines and comment lines.
func (w *fileGenerator) filler(indent string) {
	for w.chance(25) {
		w.add("", "%s", []string{"\n", indent + "# a remark: [x]\n", "# at the left\n", "\n\n"}[w.IntN(4)])
	}
}

// lineEnding returns a random trailing comment, trailing spaces or nothing.
func (w *fileGenerator) lineEnding() string {
	return []string{"", "", "", " # why", "  #x", "   "}[w.IntN(6)]
}

// title returns a random single-line text and a YAML scalar for it.
func (w *fileGenerator) title() (content, inText string) {
	content = strings.TrimSpace(trickyStrings[w.IntN(len(trickyStrings))] + []string{"", " more", "’s"}[w.IntN(3)])
	if content == "" || strings.ContainsRune(content, '\t') {
		content = "A plain one"
	}
	switch {
	case content == "A plain one" || w.chance(30):
		return "A plain one", "A plain one"
	case w.chance(50):
		return content, "'" + strings.ReplaceAll(content, "'", "''") + "'"
	}
	return content, fmt.Sprintf("%q", content)
}

// prose writes a random multi-line text under key in a random scalar style, and returns the text.
func (w *fileGenerator) prose(owner, indent, key string) string {
	lines := []string{"First.", "", "- item: x", "  # no comment", "steps:", "é"}[:1+w.IntN(6)]
	content := strings.TrimRight(strings.Join(lines, "\n"), "\n")
	inside := indent + strings.Repeat(" ", 1+w.IntN(4))
	switch w.IntN(4) {
	case 0:
		w.add(owner, "%s%s: %q%s\n", indent, key, content, w.lineEnding())
	case 1:
		content = "folded words"
		w.add(owner, "%s%s: >-%s\n%sfolded\n%swords\n", indent, key, w.lineEnding(), inside, inside)
	default:
		w.add(owner, "%s%s: %s%s\n", indent, key, []string{"|", "|-", "|+"}[w.IntN(3)], w.lineEnding())
		for _, l := range strings.Split(content, "\n") {
			if l != "" {
				l = inside + l
			}
			w.add(owner, "%s\n", l)
		}
	}
	return content
}

// steps writes a "steps" key with random steps for section number, and returns the steps.
func (w *fileGenerator) steps(number int, indent string) []string {
	var content []string
	for range 1 + w.IntN(4) {
		content = append(content, plainSteps[w.IntN(len(plainSteps))])
	}
	if w.chance(15) {
		w.w.inBrackets = true
		w.add("", "%ssteps: [", indent)
		for i, s := range content {
			if i > 0 {
				w.add("comma", ", ")
			}
			w.add(fmt.Sprintf("step %d.%d", number, i), "{%s}", strings.Replace(s+": {}", ": {}", map[bool]string{true: "", false: ": {}"}[strings.Contains(s, ":")], 1))
		}
		w.add("", "]%s\n", w.lineEnding())
		return content
	}
	w.add(fmt.Sprintf("steps %d", number), "%ssteps:%s\n", indent, w.lineEnding())
	dash := indent + strings.Repeat(" ", w.IntN(4))
	for i, s := range content {
		w.filler(dash)
		owner := fmt.Sprintf("step %d.%d", number, i)
		if key, v, found := strings.Cut(s, ": {"); found && w.chance(50) {
			first, second, _ := strings.Cut(strings.TrimSuffix(v, "}"), ", ")
			w.add(owner, "%s- %s:%s\n%s    %s\n%s    %s%s\n", dash, key, w.lineEnding(), dash, first, dash, second, w.lineEnding())
			continue
		}
		w.add(owner, "%s-%s%s%s\n", dash, strings.Repeat(" ", 1+w.IntN(3)), s, w.lineEnding())
	}
	return content
}

// generateFile returns the random scenario file for seed.
func generateFile(seed uint64) modelFile {
	w := &fileGenerator{Rand: rand.New(rand.NewPCG(seed, 1)), nl: "\n"}
	if w.chance(20) {
		w.nl = "\r\n"
	}
	w.filler("")
	var text string
	w.w.title, text = w.title()
	w.add("title", "title: %s%s\n", text, w.lineEnding())
	w.filler("")
	if w.chance(60) {
		w.w.about = w.prose("about", "", "description")
		w.filler("")
	}
	w.add("", "nodes: 3%s\n", w.lineEnding())
	number := 0
	if w.chance(40) {
		w.w.parts = append(w.w.parts, modelSection{before: true, steps: w.steps(number, "")})
		w.filler("")
		number++
	}
	if number == 0 || w.chance(60) {
		w.add("", "sections:%s\n", w.lineEnding())
		dash := strings.Repeat(" ", w.IntN(4))
		gap := strings.Repeat(" ", 1+w.IntN(3))
		for range 1 + w.IntN(3) {
			w.filler(dash)
			content, text := w.title()
			indent := dash + " " + gap
			p := modelSection{title: content}
			w.add(fmt.Sprintf("heading %d", number), "%s-%stitle: %s%s\n", dash, gap, text, w.lineEnding())
			if w.chance(50) {
				p.prose = w.prose(fmt.Sprintf("prose %d", number), indent, "text")
			}
			if w.chance(30) {
				w.add(fmt.Sprintf("uses %d", number), "%suses: [a, 'b c']%s\n", indent, w.lineEnding())
			}
			p.steps = w.steps(number, indent)
			w.w.parts = append(w.w.parts, p)
			number++
		}
	}
	w.filler("")
	if last := len(w.w.pieces) - 1; w.chance(15) {
		w.w.pieces[last].text = strings.TrimSuffix(w.w.pieces[last].text, w.nl)
	}
	return w.w
}

// edit picks a random edit and applies it to the model. The function affects reports whether the
// edit may change the pieces of an owner, and ok is false if the edit is not valid.
func (w *modelFile) edit(r *rand.Rand) (e edit.Edit, affects func(owner string) bool, ok bool) {
	e.Section = r.IntN(len(w.parts))
	p := &w.parts[e.Section]
	e.Step = r.IntN(len(p.steps))
	is := func(format string, args ...any) func(string) bool {
		return func(owner string) bool { return owner == fmt.Sprintf(format, args...) }
	}
	line := trickyStrings[r.IntN(len(trickyStrings))]
	prose := strings.Join([]string{line, "", "  " + line, "- " + line + " "}[:r.IntN(5)], "\n")
	var trimmed []string
	for _, l := range strings.Split(prose, "\n") {
		trimmed = append(trimmed, strings.TrimRight(l, " \t\u00a0\u2028"))
	}
	content := strings.TrimRight(strings.Join(trimmed, "\n"), "\n")
	switch r.IntN(11) {
	case 0:
		e.Do, e.Text, w.title = edit.SetTitle, line, strings.TrimSpace(line)
		return e, is("title"), w.title != "" && !strings.Contains(w.title, "\t")
	case 1:
		e.Do, e.Text, w.about = edit.SetDescription, prose, content
		return e, is("about"), true
	case 2:
		e.Do, e.Text, p.title = edit.SetSectionTitle, line, strings.TrimSpace(line)
		return e, is("heading %d", e.Section), !p.before && p.title != "" && !strings.Contains(p.title, "\t")
	case 3:
		e.Do, e.Text, p.prose = edit.SetSectionText, prose, content
		return e, is("prose %d", e.Section), !p.before
	case 4:
		e.Do = edit.RemoveStep
		affects = is("step %d.%d", e.Section, e.Step)
		if len(p.steps) == 1 {
			affects = func(owner string) bool {
				return owner == fmt.Sprintf("step %d.0", e.Section) || owner == fmt.Sprintf("steps %d", e.Section)
			}
		}
		p.steps = slices.Delete(p.steps, e.Step, e.Step+1)
		return e, affects, !p.before || len(p.steps) > 0
	case 5, 6:
		e.Do, e.Text = edit.SplitSection, "New"
		if w.inBrackets || e.Step == 0 && !p.before {
			return e, nil, false
		}
		begun := modelSection{title: "New", steps: slices.Clone(p.steps[e.Step:])}
		p.steps = p.steps[:e.Step]
		w.parts = slices.Insert(w.parts, e.Section+1, begun)
		if e.Step == 0 {
			w.parts = slices.Delete(w.parts, e.Section, e.Section+1)
		}
		return e, is("-"), true
	}
	none := func(string) bool { return false }
	switch r.IntN(3) {
	case 0:
		e.Do, e.Step, e.Text = edit.SetDocument, r.IntN(len(p.steps)+1), plainSteps[r.IntN(len(plainSteps))]
		p.steps = slices.Insert(p.steps, e.Step, e.Text)
		return e, func(owner string) bool { return w.inBrackets && strings.HasPrefix(owner, "step ") }, true
	case 1:
		e.Do, e.Text = edit.AddSection, line
		added := modelSection{title: strings.TrimSpace(line)}
		w.parts = slices.Insert(w.parts, e.Section+1, added)
		return e, none, added.title != "" && !strings.Contains(added.title, "\t")
	}
	e.Do = edit.MergeSection
	if w.inBrackets || e.Section == 0 || w.parts[e.Section-1].before {
		return e, nil, false
	}
	before := &w.parts[e.Section-1]
	before.steps = append(before.steps, p.steps...)
	w.parts = slices.Delete(w.parts, e.Section, e.Section+1)
	return e, func(owner string) bool {
		return slices.Contains([]string{
			fmt.Sprint("heading ", e.Section),
			fmt.Sprint("prose ", e.Section),
			fmt.Sprint("uses ", e.Section),
			fmt.Sprint("steps ", e.Section),
		}, owner)
	}, true
}

// differs describes how the content of text differs from the model, or returns "" if they agree.
func (w *modelFile) differs(text string) string {
	s, err := lang.Parse("f", []byte(text))
	if err != nil {
		return err.Error()
	}
	if s.Title != w.title || strings.TrimRight(s.Description, "\n") != w.about {
		return fmt.Sprintf("title %q and about %q instead of %q and %q", s.Title, s.Description, w.title, w.about)
	}
	if len(s.Sections) != len(w.parts) {
		return fmt.Sprintf("%d sections instead of %d", len(s.Sections), len(w.parts))
	}
	for i, p := range w.parts {
		got := s.Sections[i]
		var steps []string
		for _, step := range got.Steps {
			steps = append(steps, strings.TrimSuffix(step.Text, ": {}"))
		}
		if got.Title != p.title || strings.TrimRight(got.Text, "\n") != p.prose || !slices.Equal(steps, p.steps) {
			return fmt.Sprintf("section %d is %q, %q, %q instead of %q, %q, %q", i, got.Title, got.Text, steps, p.title, p.prose, p.steps)
		}
	}
	return ""
}

// An edited file has the same content as the edited model, and every piece that the edit does not
// concern is preserved in order. Steps that move to another section may be reindented.
func TestRandomEditsPreserveOtherContent(t *testing.T) {
	made := map[edit.Kind]int{}
	for seed := range uint64(2500) {
		r := rand.New(rand.NewPCG(seed, 2))
		w := generateFile(seed)
		old := w.text()
		if why := w.differs(old); why != "" {
			t.Fatalf("seed %d: the generated file does not match the model: %s\n%s", seed, why, old)
		}
		e, about, ok := w.edit(r)
		if !ok {
			continue
		}
		if e.Do == edit.SetDocument {
			e = stepEdit(t, old, e.Section, e.Step, e.Text)
		}
		out, err := edit.Apply([]byte(old), e)
		if err != nil {
			t.Fatalf("seed %d: %+v: %v\n%s", seed, e, err, old)
		}
		if why := w.differs(string(out)); why != "" {
			t.Fatalf("seed %d: after %+v: %s\n%s\n--- of\n%s", seed, e, why, out, old)
		}
		if lost := w.lost(string(out), about, e.Do); lost != "" {
			t.Fatalf("seed %d: after %+v %q is lost\n%s\n--- of\n%s", seed, e, lost, out, old)
		}
		made[e.Do]++
	}
	for _, kind := range []edit.Kind{"title", "description", "sectionTitle", "sectionText", "split", "merge", "remove", "document", "section"} {
		if made[kind] < 30 {
			t.Errorf("%s was tried %d times", kind, made[kind])
		}
	}
}

// lost returns a piece that the edit should have preserved but that is missing from text, or "".
// For edits that move steps, it ignores order and indentation.
func (w *modelFile) lost(text string, affects func(string) bool, kind edit.Kind) string {
	moves := kind == edit.SplitSection || kind == edit.MergeSection
	at := 0
	for _, p := range w.pieces {
		if affects(p.owner) || p.owner == "comma" { // a comma is removed together with its step
			continue
		}
		wanted := strings.TrimRight(p.text, "\r\n ")
		if moves {
			at = 0
			for _, l := range strings.Split(wanted, "\n") {
				if !strings.Contains(text, strings.TrimSpace(l)) {
					return l
				}
			}
			continue
		}
		found := strings.Index(text[at:], wanted)
		if found < 0 {
			return p.text
		}
		at += found + len(wanted)
	}
	return ""
}
