// Package render draws a run as a sequence diagram for the export command. [SVG] runs the front
// end's drawing code, so the image matches the browser's.
package render

import (
	"raftplay/cmd/internal/render/jsvm"
	"raftplay/raft/export"
	"raftplay/raft/invariant"
)

// Options controls the content and appearance of a diagram.
type Options struct {
	Theme   string `json:"theme,omitempty"`   // "light" (the default) or "dark"
	Section int    `json:"section,omitempty"` // section to draw, starting at 1; 0 draws the whole run
	Width   int    `json:"width,omitempty"`   // width in pixels, from 480 to 2400; 0 fits the nodes
	Legend  bool   `json:"legend,omitempty"`
	// AllHeartbeats draws every idle heartbeat round and other repeating pattern instead of collapsing them.
	AllHeartbeats bool `json:"allHeartbeats,omitempty"`
	// NameMessages labels every message where it ends, and numbers every event.
	NameMessages bool `json:"nameMessages,omitempty"`
}

// drawRequest is the argument passed to the JavaScript drawing function.
type drawRequest struct {
	Options
	Only       string                    `json:"only,omitempty"`
	At         int                       `json:"at,omitempty"`
	Title      string                    `json:"title,omitempty"`
	Config     any                       `json:"config,omitempty"`
	Violations []invariant.ViolationJSON `json:"violations,omitempty"`
	Warnings   []warning                 `json:"warnings,omitempty"`
}

// warning names a lemma and the event that violated it.
type warning struct {
	Lemma string `json:"lemma"`
	Event int    `json:"event"`
}

// drawSVG is the front end's function that draws a diagram as SVG.
var drawSVG = jsvm.Function{
	Module: "js/export/picture.js",
	Call:   "(journal, options, { drawPicture }) => drawPicture(journal, options)",
}

// SVG draws a run, or one of its sections, as a standalone SVG document. It returns an error if the
// theme or section is unknown, the width is out of range, or the run is too long to draw.
func SVG(d export.Document, o Options) ([]byte, error) {
	violations, warnings := checkRun(d)
	var svg string
	err := drawSVG.Invoke(d.Journal, drawRequest{o, "", 0, d.Title, d.Config, violations, warnings}, &svg)
	return []byte(svg), err
}

// drawSlide is the front end's function that draws one part of a run for a slide.
var drawSlide = jsvm.Function{
	Module: "js/export/slide.js",
	Call:   "(journal, options, { drawSlide }) => drawSlide(journal, options)",
}

// Slide is like [SVG], but draws only the "cluster", the "logs" or the "diagram", at 16:9 and as of event at, which is the
// end of the section or run if it is 0. Options.Legend must be false. A diagram that is too long for
// a slide leaves out the events up to omittedTo, which is otherwise 0.
func Slide(d export.Document, only string, at int, o Options) (svg []byte, omittedTo int, err error) {
	violations, warnings := checkRun(d)
	var result struct {
		SVG       string
		OmittedTo int
	}
	err = drawSlide.Invoke(d.Journal, drawRequest{o, only, at, d.Title, d.Config, violations, warnings}, &result)
	return []byte(result.SVG), result.OmittedTo, err
}

// checkRun returns the run's invariant violations and lemma warnings.
func checkRun(d export.Document) (violations []invariant.ViolationJSON, warnings []warning) {
	checker := invariant.CheckJournal(d.Journal)
	for _, v := range checker.Violations() {
		violations = append(violations, v.ToJSON())
	}
	for _, w := range checker.Warnings() {
		warnings = append(warnings, warning{w.Lemma.String(), w.Event})
	}
	return violations, warnings
}
