package session

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"raftplay/raft/sim"
	"raftplay/scenarios"
	"raftplay/server/api"
	"raftplay/server/budget"
	"raftplay/server/link"
	"raftplay/server/script"
)

// originVersion is the version of what is kept of a session's beginning.
const originVersion = 1

// origin is a session's beginning as it is kept: from a configuration, from a
// scenario's text, or from a shared run, with the text of the
// scenario whose words belong to it.
type origin struct {
	Version int           `json:"v"`
	Engine  string        `json:"engine"` // that the session began with
	Created time.Time     `json:"created"`
	Key     string        `json:"key"`
	ViewKey string        `json:"viewKey"`
	Config  *sim.Settings `json:"config,omitempty"`
	File    string        `json:"file,omitempty"` // the scenario's
	Source  string        `json:"source,omitempty"`
	Run     *link.Run     `json:"run,omitempty"`
	Class   string        `json:"class,omitempty"` // whose member began it: its code
	// Events is where steps of the scenario are cut that would go on, 0: [scenarios.MaxEvents].
	// So they are cut at the same place, whatever a server allows that takes the session up again.
	Events int `json:"events,omitempty"`

	kept     bool                // it was no longer than allowed once
	scenario *scenarios.Scenario // of Source, once it is read
}

// setScenario has the origin keep a scenario's words.
func (o *origin) setScenario(scenario *scenarios.Scenario) {
	if scenario != nil {
		o.scenario, o.File, o.Source = scenario, scenario.File, scenario.Text
	}
}

// readOrigin reads what was kept of a session's beginning.
func readOrigin(text []byte) (o origin, err error) {
	if err := json.Unmarshal(text, &o); err != nil {
		return o, err
	}
	switch {
	case o.Version != originVersion:
		return o, fmt.Errorf("it has version %d, and this program knows %d", o.Version, originVersion)
	case o.Key == "" || o.ViewKey == "":
		return o, errors.New("it has no keys")
	}
	o.kept = true
	if o.Source == "" {
		return o, nil
	}
	engine := o.Engine
	if o.Run != nil { // its words are of that time
		engine = o.Run.Engine
	}
	o.scenario, err = scenarios.ParseAs(engine, o.File, []byte(o.Source))
	return o, err
}

// beganInClass reports whether what is kept of a session's beginning names a class. What cannot be read does not.
func beganInClass(text []byte) bool {
	var o struct{ Class string }
	return json.Unmarshal(text, &o) == nil && o.Class != ""
}

// script returns the scenario before its first step.
func (o *origin) script() (*script.Script, error) {
	return script.NewWithin(o.scenario, cmp.Or(o.Events, scenarios.MaxEvents))
}

// begin returns the session's first branch: the run that it begins with. If that
// run is what the first steps of the session's scenario do, the scenario's script
// goes on from there.
func (o *origin) begin(limits api.Limits, w *Work) (*branch, error) {
	limits.Spend = w.Spend
	if o.kept { // whoever runs the server may allow less by now
		once := budget.Unlimited()
		limits.Nodes, limits.Entries, limits.Events = once.Nodes, once.Entries, once.Events
	}
	switch {
	case o.Run != nil:
		return o.beginRun(limits, w)
	case o.scenario != nil:
		if err := limits.Allow(o.scenario.Config, o.scenario.Actions()...); err != nil {
			return nil, err
		}
		playing, err := o.script()
		if err != nil {
			return nil, err
		}
		return newBranch(w, 1, playing.Run(), playing), nil
	case o.Config == nil:
		return nil, api.Errorf(api.Impossible, "it has no configuration")
	}
	settings := *o.Config
	if known, err := sim.EngineNamed(o.Engine); err == nil {
		settings.Engine = known.Version // whose defaults are meant, if rules have come since
	}
	config, err := settings.Config()
	if err != nil {
		return nil, api.Errorf(api.Impossible, "%v", err)
	}
	if err := limits.Allow(config); err != nil {
		return nil, err
	}
	run, err := sim.NewRun(config)
	if err != nil {
		return nil, api.Errorf(api.Impossible, "%v", err)
	}
	return newBranch(w, 1, run, nil), nil
}

// beginRun is begin for a shared run.
func (o *origin) beginRun(limits api.Limits, w *Work) (*branch, error) {
	played, err := o.Run.Play(limits.Budget())
	if err != nil {
		return nil, api.Errorf(api.Impossible, "%v", err)
	}
	run := played.Run
	var playing *script.Script
	if o.scenario != nil && o.scenario.Config == run.Config() {
		if playing, err = o.script(); err != nil {
			return nil, err
		}
		playing.SpendBy(w.Spend)
		defer playing.SpendBy(nil)
		if playing.Follow(run.Actions()) {
			run = playing.Run()
		} else if playing.Attempt() == nil {
			playing = nil
		}
	}
	b := newBranch(w, 1, run, playing)
	b.differs = played.Differs
	return b, nil
}
