// Package render draws a run as a picture: SVG by the page's own modules, so that
// it looks as it does there, and PNG from that SVG.
//
// Areas and letters are filled by golang.org/x/image, which the Go team keeps. Lines
// are turned into areas here ([stroke]), because what would do that for us is no
// longer kept (oksvg and rasterx, which were here before; fogleman/gg, on the
// freetype rasterizer of 2017), or brings rasterx, a TeX and an X client
// along (tdewolff/canvas).
package render

import (
	"raftplay/raft/check"
	"raftplay/raft/export"
	"raftplay/web/render/jsvm"
)

// Options are what a picture shows, and how.
type Options struct {
	Theme   string `json:"theme,omitempty"`   // light or dark; "": light
	Section int    `json:"section,omitempty"` // from 1, as it stood at the section's end; 0: all of the run
	Width   int    `json:"width,omitempty"`   // pixels, 480 to 2400; 0: as the nodes need it
	Legend  bool   `json:"legend,omitempty"`
	// Animate makes it play the run in a loop, by a style sheet alone, and wait where
	// something matters. Where nothing may move, it is complete. [PNG] draws none of these.
	Animate bool `json:"animate,omitempty"`
	// Unfolded shows rounds of heartbeats that change nothing message by message.
	Unfolded bool `json:"unfolded,omitempty"`
}

// drawing is what the page's modules are asked for.
type drawing struct {
	Options
	Title      string   `json:"title,omitempty"`
	Config     any      `json:"config,omitempty"`
	Violations []broken `json:"violations,omitempty"`
	Warnings   []warned `json:"warnings,omitempty"`
}

// broken is an invariant, and the event that broke it.
type broken struct {
	Invariant string `json:"invariant"`
	Event     int    `json:"event"`
}

// warned is a lemma, and the event at which it did not hold.
type warned struct {
	Lemma string `json:"lemma"`
	Event int    `json:"event"`
}

// draw is the page's own drawing.
var draw = jsvm.Function{
	Module: "js/export/picture.js",
	Call:   "(journal, options, { drawPicture }) => drawPicture(journal, options)",
}

// SVG returns a run, or a section of it, as an SVG document that stands alone. The
// error tells what cannot be drawn: an unknown theme or section, a width out of
// range, a run with too many rows, or one that would move for minutes.
func SVG(d export.Document, o Options) ([]byte, error) {
	violations, warnings := checked(d)
	var svg string
	err := draw.Ask(d.Journal, drawing{o, d.Title, d.Config, violations, warnings}, &svg)
	return []byte(svg), err
}

// checked returns the invariants that the run breaks, and what the checker warns of.
func checked(d export.Document) (violations []broken, warnings []warned) {
	checker := check.Journal(d.Journal)
	for _, v := range checker.Violations() {
		violations = append(violations, broken{v.Invariant.String(), v.Event})
	}
	for _, w := range checker.Warnings() {
		warnings = append(warnings, warned{w.Lemma.String(), w.Event})
	}
	return violations, warnings
}
