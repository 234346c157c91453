// Package render draws images for the export command. [SVG] runs the front end's drawing code, so
// the image of a share link matches the one that the browser exports.
package render

import (
	"encoding/json"

	"raftplay/cmd/internal/render/jsvm"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/raft/why/checklist"
	"raftplay/raft/why/violation"
	"raftplay/server/api"
	"raftplay/server/link"
	"raftplay/server/player"
)

// Style controls the appearance of an image.
type Style struct {
	Theme string `json:"theme,omitempty"` // "light" (the default) or "dark"
	Width int    `json:"width,omitempty"` // width in pixels, from 480 to 2400; 0 fits the nodes
	// AllHeartbeats draws every idle heartbeat round and other repeating pattern instead of collapsing them.
	AllHeartbeats bool `json:"allHeartbeats,omitempty"`
	// NameMessages labels every message where it ends, and numbers every event.
	NameMessages bool `json:"nameMessages,omitempty"`
}

// View is what an image shows.
type View struct {
	link.Heading

	Run *sim.Run `json:"-"`
	// the title of an image that is not a slide, if the heading has none
	DefaultTitle string `json:"defaultTitle,omitempty"`
	Section      int    `json:"section,omitempty"` // section to draw, starting at 1; 0 draws the whole run
	At           *int   `json:"at,omitempty"`      // last event to draw; nil is the end of the section or run
	// Only selects the "cluster", the "logs" or the "diagram" for a 16:9 slide. A slide cannot show a comparison.
	Only string `json:"only,omitempty"`
	// Page is the value of [link.Run.View]. If it is set and the image is not a summary, the diagram
	// has the last screens of events.
	Page string `json:"page,omitempty"`

	// Comparison describes Compared, the run beside Run. Both are nil for an image of one run.
	Comparison *link.Comparison `json:"-"`
	Compared   *sim.Run         `json:"-"`
}

// drawRequest is the argument passed to the JavaScript drawing function.
type drawRequest struct {
	View
	Style          Style                   `json:"style"`
	Branches       []api.BranchInfo        `json:"branches"`
	ComparedEvents []json.RawMessage       `json:"comparedEvents,omitempty"`
	Explanations   []violation.Explanation `json:"explanations,omitempty"`
	Checklist      *checklist.Answer       `json:"checklist,omitempty"`
}

// drawImage is the front end's function that draws an image as SVG.
var drawImage = jsvm.Function{
	Module: "js/share/command-line-picture.js",
	Call:   "(journal, request, { drawRequestedImage }) => drawRequestedImage(journal, request)",
}

// SVG draws a view as a standalone SVG document. A diagram that is too long for a slide leaves out the
// events up to omittedTo, which is otherwise 0. SVG returns an error if the theme, part, section or
// event does not exist, the width is out of range, or the run is too long to draw.
func SVG(v View, style Style) (svg []byte, omittedTo int, err error) {
	request := drawRequest{View: v, Style: style, Branches: v.describeBranches()}
	if v.Compared == nil {
		request.addAnswer()
	} else {
		journal := v.Compared.Journal()
		for n := 1; n <= journal.Len(); n++ {
			request.ComparedEvents = append(request.ComparedEvents, journal.Event(n).AppendJSON(nil))
		}
	}

	var result struct {
		SVG       string
		OmittedTo int
	}
	err = drawImage.Invoke(v.Run.Journal(), request, &result)
	return []byte(result.SVG), result.OmittedTo, err
}

// addAnswer adds the stall notice, and the explanations or the checklist that the view's open panel shows, which a
// page would request from its server. Like the page, it ignores a view or a question that is invalid.
func (r *drawRequest) addAnswer() {
	checker := invariant.CheckJournal(r.Run.Journal())
	r.Branches[0].Hint = checklist.Suggest(r.Run, checker)

	var page struct {
		Invariant string
		WhyNot    *checklist.Question
	}
	if err := json.Unmarshal([]byte(r.Page), &page); err != nil {
		return
	}
	if page.Invariant != "" {
		r.Explanations = violation.Explain(violation.RunOf(r.Run), checker.Violations(), nil)
	}

	if page.WhyNot == nil || r.At == nil {
		return
	}
	if answer, err := checklist.WhyNot(r.Run, *r.At, *page.WhyNot, nil); err == nil {
		r.Checklist = &answer
	}
}

// describeBranches returns the branches that a session would have for v, starting with that of v.Run.
func (v View) describeBranches() []api.BranchInfo {
	c := v.Comparison
	if c == nil {
		return []api.BranchInfo{describeBranch(v.Run)}
	}

	// Either run can be the older one. The newer branch is its child, and holds the details of the comparison.
	branches := []api.BranchInfo{describeBranch(v.Run), describeBranch(v.Compared)}
	older, newer := &branches[0], &branches[1]
	olderRun, newerRun := v.Run, v.Compared
	if c.IsOlder { // v.Compared was created before v.Run.
		olderRun, newerRun = newerRun, olderRun
		older, newer = newer, older
	}

	older.Name = c.OlderName
	newer.Name = c.NewerName
	newer.ID = older.ID + 1
	newer.Parent = older.ID
	newer.Shifts = c.Shifts
	newer.StopReason = c.StopReason()
	newer.Skipped = c.Skipped
	newer.Redirects = c.RedirectsIn(newerRun)
	newer.WhatIf = c.IsWhatIf && v.Run.Config() == v.Compared.Config()

	if c.ContinuesOlder() {
		checker := invariant.CheckJournal(olderRun.Journal())
		noYield := func() {}
		newer.Continuation = player.ContinueOriginal(olderRun, newerRun, checker, noYield)
	}
	return branches
}

// describeBranch returns a run as the first branch of a session.
func describeBranch(run *sim.Run) api.BranchInfo {
	checker := invariant.CheckJournal(run.Journal())
	settings := sim.SettingsOf(run.Config())
	info := api.BranchInfo{
		ID:         1,
		Length:     run.Journal().Len(),
		Config:     &settings,
		Violations: api.ViolationsOf(checker),
		Warnings:   api.WarningsOf(checker),
	}
	if run.Config().Implementation == nil {
		info.ChangedRules = sim.MinimalSettings(run.Config()).Rules
	}
	return info
}
