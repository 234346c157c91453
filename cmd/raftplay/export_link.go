package main

import (
	"cmp"
	"fmt"

	"raftplay/scenarios/lang"
	"raftplay/server/link"
)

// encodeLink returns a line with a share link to a run. A run that came from a link keeps that link's
// comparison, and also its cursor and view unless --at is given. Any other run opens at its end by default.
func (o *exportOptions) encodeLink(result runResult) ([]byte, error) {
	events := result.run.Journal().Len()
	var shared link.Run
	if result.link != nil {
		shared = *result.link
	} else {
		shared = link.FromRun(result.run, events)
		attachScenario(&shared, result.scenario)
	}

	if o.startAt != "" {
		cursor, err := parseEvent("at", o.startAt, events)
		if err != nil {
			return nil, err
		}
		shared.Cursor = cursor
		shared.View = ""
	}
	shared.Heading = result.heading

	payload, err := shared.Pack()
	if err != nil {
		return nil, err
	}
	site := cmp.Or(o.publicURL, "http://"+defaultAddress+"/")
	return fmt.Appendf(nil, "%s#/r/%s\n", site, payload), nil
}

// attachScenario makes r carry scenario as a server that watches its file would. A link holds only the
// name of a library scenario, of a private challenge, and of a file that is too large.
func attachScenario(r *link.Run, scenario *lang.Scenario) {
	switch {
	case scenario.IsBuiltIn():
		r.Scenario = scenario.Name
	case scenario.HasUnpublishedSolution(), len(scenario.Text) > lang.MaxSize:
		r.SetLocalScenario(scenario.Name)
	default:
		r.Source = scenario.Text
	}
}
