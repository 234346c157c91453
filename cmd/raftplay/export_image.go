package main

import (
	"errors"
	"fmt"
	"io"

	"raftplay/cmd/internal/render"
	"raftplay/scenarios/lang"
	"raftplay/server/budget"
)

// drawSVG draws an image or a slide, and writes a warning to stderr if the slide leaves out events.
func (o *exportOptions) drawSVG(result runResult, stderr io.Writer) ([]byte, error) {
	view := render.View{Heading: result.heading, Run: result.run, Section: o.section, Only: o.only}
	if title := result.scenario.Title; title != lang.DefaultTitle {
		view.DefaultTitle = title
	}
	if err := o.showLink(&view, result); err != nil {
		return nil, err
	}
	if err := o.moveCursor(&view); err != nil {
		return nil, err
	}

	svg, omittedTo, err := render.SVG(view, o.style)
	if omittedTo > 0 {
		fmt.Fprintf(stderr, "warning: the diagram is too long for one slide, so it starts at event %d; "+
			"export the previous slide with --at %d\n",
			omittedTo+1, omittedTo)
	}
	return svg, err
}

// showLink copies a share link's comparison into view, if result came from a link. Unless --at or --section
// selects other events, it also copies the link's cursor and the state of the sender's page.
func (o *exportOptions) showLink(view *render.View, result runResult) error {
	shared := result.link
	if shared == nil {
		return nil
	}

	if o.startAt == "" && o.section == 0 {
		journal := result.run.Journal()
		initialEvent := journal.Nodes() // The run begins with the events that start its nodes.
		cursor := min(max(shared.Cursor, initialEvent), journal.Len())
		view.At = &cursor
		view.Page = shared.View
	}

	if shared.Comparison == nil {
		return nil
	}
	if o.only != "" || o.section != 0 {
		return errors.New("the link compares two runs, but --only and --section draw one; " +
			"close the comparison and share the run again")
	}
	older, newer, err := shared.PlayComparison(budget.DefaultLimits())
	if err != nil {
		return err
	}
	view.Comparison = shared.Comparison
	view.Compared = newer.Run
	if shared.Comparison.IsOlder {
		view.Compared = older.Run
	}
	return nil
}

// moveCursor applies --at to view. With --section, "end" is the end of that section.
func (o *exportOptions) moveCursor(view *render.View) error {
	if o.startAt == "" || o.startAt == "end" {
		return nil
	}
	journal := view.Run.Journal()
	at, err := parseEvent("at", o.startAt, journal.Len())
	if err != nil {
		return err
	}
	if at == 0 {
		at = journal.Nodes() // The run begins with the events that start its nodes.
	}
	view.At = &at
	return nil
}
