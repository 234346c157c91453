package library

import (
	"raftplay/raft"
	"raftplay/raft/invariant"
	"raftplay/raft/sim"
	"raftplay/server/api"
)

// vocabulary is the response to GET /api/vocabulary. It holds the names and descriptions that a
// client needs to display events, as well as the server's limits.
type vocabulary struct {
	BehaviorVersion string              `json:"behaviorVersion"`
	Notes           map[string]noteInfo `json:"notes"`
	Rules           []ruleInfo          `json:"rules"`
	Profiles        []profileInfo       `json:"profiles"`
	Invariants      []propertyInfo      `json:"invariants"`
	Lemmas          []propertyInfo      `json:"lemmas"`
	Messages        []messageType       `json:"messages"`
	Limits          api.Limits          `json:"limits"`
}

type noteInfo struct {
	Name    string `json:"name"`
	Text    string `json:"text"`
	Section string `json:"section"`
}

type ruleInfo struct {
	Name        string        `json:"name"`
	Kind        raft.RuleKind `json:"kind"`
	Section     string        `json:"section"`
	Description string        `json:"description"`
	WhenOff     string        `json:"whenOff"`
}

type profileInfo struct {
	Name        string          `json:"name"`
	Description string          `json:"description"`
	Rules       map[string]bool `json:"rules"`
	Params      sim.Params      `json:"params"`
}

// propertyInfo describes a safety invariant or a lemma used in its proof.
type propertyInfo struct {
	Name      string `json:"name"`
	Section   string `json:"section"`
	Statement string `json:"statement"`
}

type messageType struct {
	Code string `json:"code"`
	Name string `json:"name"`
}

func newVocabulary(limits api.Limits) vocabulary {
	v := vocabulary{BehaviorVersion: sim.LatestVersion().Version, Notes: map[string]noteInfo{}, Limits: limits}
	for _, n := range raft.NoteKinds {
		v.Notes[n.Name] = noteInfo{n.Name, n.Text, n.Section}
	}
	for _, r := range raft.RuleList {
		v.Rules = append(v.Rules, ruleInfo{r.Name, r.Kind, r.Section, r.Description, r.WhenOff})
	}
	for _, p := range raft.Profiles {
		v.Profiles = append(v.Profiles, profileInfo{p.Name, p.Description, sim.RulesByName(p.Rules), sim.ParamsOf(p.Rules)})
	}
	for _, i := range invariant.Invariants {
		v.Invariants = append(v.Invariants, propertyInfo{i.String(), i.Section(), i.Statement()})
	}
	for _, l := range invariant.Lemmas {
		v.Lemmas = append(v.Lemmas, propertyInfo{l.String(), l.Section(), l.Statement()})
	}
	for _, k := range raft.MessageKinds {
		v.Messages = append(v.Messages, messageType{k.Code, k.Name})
	}
	return v
}
