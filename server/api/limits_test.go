package api

import (
	"bytes"
	"encoding/gob"
	"errors"
	"reflect"
	"strings"
	"testing"

	"raftplay/raft/sim"
)

func TestLimitsMustBePositive(t *testing.T) {
	if err := DefaultLimits().Validate(); err != nil {
		t.Error(err)
	}
	l := DefaultLimits()
	l.Viewers = 0
	if err := l.Validate(); err == nil || !strings.Contains(err.Error(), "--max-viewers") {
		t.Errorf("%v", err)
	}
}

func TestAllowLimitsNodesAndEntries(t *testing.T) {
	limits := DefaultLimits()
	config := sim.DefaultConfig()
	if err := limits.ValidateConfig(config); err != nil {
		t.Error(err)
	}
	config.Rules.MaxEntries = 65
	if err := limits.ValidateConfig(config); CodeOf(err) != Refused || err.Error() != "maxEntries is 65, but the limit is 64" {
		t.Errorf("%v", err)
	}
	config.Rules.MaxEntries = 64
	tooMany := 65
	for _, a := range []sim.Action{
		{Do: sim.Request, Command: "members N-1 N-10"},
		{Do: sim.Override, Overrides: &sim.NodeSettings{Params: sim.Params{MaxEntries: &tooMany}}},
	} {
		if err := limits.ValidateConfig(config, a); CodeOf(err) != Refused {
			t.Errorf("action %+v: error = %v, want it to be refused", a, err)
		}
	}
	config.Nodes = 10
	if err := limits.ValidateConfig(config); CodeOf(err) != Refused || err.Error() != "nodes is 10, but the limit is 9" {
		t.Errorf("%v", err)
	}
}

// The front sends its limits to worker processes with gob.
func TestLimitsSurviveGob(t *testing.T) {
	var encoded bytes.Buffer
	var decoded Limits
	if err := errors.Join(gob.NewEncoder(&encoded).Encode(DefaultLimits()), gob.NewDecoder(&encoded).Decode(&decoded)); err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(decoded, DefaultLimits()) {
		t.Errorf("the decoded limits are %+v", decoded)
	}
}
