// Package handout exports a run as a standalone HTML file that contains both the player and the
// run. The file works offline and can be printed.
//
// Create a [Generator] once with [New] or [FromTemplate], and call [Generator.Write] for each run.
package handout

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"html"
	"io"

	"raftplay/server/replay"
)

const (
	// titlePlaceholder stands for the run's title in a template. It appears only in text content.
	titlePlaceholder = "RAFTPLAY-HANDOUT-TITLE"
	// runStartTag is the template's start tag after which the run's JSON is inserted.
	runStartTag = `<script type="application/json" id="run">`
)

// Generator writes handouts. It holds the bundled script, style sheet and icon that all handouts
// share.
type Generator struct {
	beforeRun []byte
	afterRun  []byte
}

// FromTemplate returns a Generator for a page that [Template] produced. It returns an error if page
// is another document, such as a file server's error page.
func FromTemplate(page []byte) (*Generator, error) {
	before, after, found := bytes.Cut(page, []byte(runStartTag))
	if !found {
		return nil, errors.New("the file is not the template of the HTML export")
	}
	return &Generator{beforeRun: page[:len(before)+len(runStartTag)], afterRun: after}, nil
}

// Write writes run as an HTML document that opens at the run's cursor.
func (m *Generator) Write(to io.Writer, run replay.Replay) error {
	title := fmt.Sprintf("Raft run with %d nodes", *run.Config.Nodes)
	if run.Scenario != nil {
		title = run.Scenario.Title
	}
	title = html.EscapeString(cmp.Or(run.Title, title))
	head := bytes.ReplaceAll(m.beforeRun, []byte(titlePlaceholder), []byte(title))

	run.Steps = nil // the player derives the steps from the events
	_, headErr := to.Write(head)
	runErr := run.Encode(to)
	_, tailErr := to.Write(m.afterRun)
	return cmp.Or(headErr, runErr, tailErr)
}
