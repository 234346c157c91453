package web_test

import (
	"encoding/json"

	"raftplay/raft/sim"
	"raftplay/server/api"
)

type profile struct {
	Name   string
	Rules  map[string]bool
	Params sim.Params
}

type vocabulary struct {
	BehaviorVersion string                     `json:"behaviorVersion"`
	Notes           map[string]json.RawMessage `json:"notes"`
	Rules           []json.RawMessage          `json:"rules"`
	Profiles        []profile                  `json:"profiles"`
	Invariants      []json.RawMessage          `json:"invariants"`
	Lemmas          []json.RawMessage          `json:"lemmas"`
	Messages        []json.RawMessage          `json:"messages"`
	Limits          api.Limits                 `json:"limits"`
}
