package link

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"

	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/server/sanitize"
)

// These are the maximum lengths of the parts of a [Heading], in characters.
const (
	MaxTitle = 100
	MaxNote  = 300
)

// Heading holds the sender's own words about a run. Each part is optional, and is one line of plain text.
type Heading struct {
	Title string `json:"title,omitempty"`
	Note  string `json:"note,omitempty"`
}

// Validate returns an error if a part of h is too long or is not safe to show to other users.
func (h Heading) Validate() error {
	if err := validateLine("the title", h.Title, MaxTitle); err != nil {
		return err
	}
	if err := validateLine("the note", h.Note, MaxNote); err != nil {
		return err
	}
	if len(h.Title) > sim.MaxTitle { // The title must also fit in an exported scenario.
		return fmt.Errorf("the title takes %d bytes, but the limit is %d: shorten it", len(h.Title), sim.MaxTitle)
	}
	return nil
}

// validateLine returns an error unless text is empty, or is one visible line of at most limit characters.
func validateLine(subject, text string, limit int) error {
	if n := utf8.RuneCountInString(text); n > limit {
		return fmt.Errorf("%s has %d characters, but the limit is %d", subject, n, limit)
	}
	if text != "" && !sanitize.IsValidLine(text) {
		return fmt.Errorf("%s must be one line without invisible characters", subject)
	}
	return nil
}

// ApplyTo returns a copy of s for export. The title replaces that of s, and the note precedes its description.
func (h Heading) ApplyTo(s *lang.Scenario) *lang.Scenario {
	titled := *s
	titled.Title = cmp.Or(h.Title, s.Title)
	if h.Note != "" {
		titled.Description = strings.TrimSpace(EscapeMarkdown(h.Note) + "\n\n" + s.Description)
	}
	return &titled
}

var (
	inlineMarkup = regexp.MustCompile("[\\\\`*_\\[\\]<>&#~|]")
	listMarker   = regexp.MustCompile(`^(\d*)([-+.)])`)
)

// EscapeMarkdown returns the Markdown that displays one line of plain text.
func EscapeMarkdown(line string) string {
	return listMarker.ReplaceAllString(inlineMarkup.ReplaceAllString(strings.TrimSpace(line), `\$0`), `$1\$2`)
}
