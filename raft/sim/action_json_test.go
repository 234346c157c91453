package sim

import (
	"encoding/json"
	"reflect"
	"testing"

	"raftplay/raft"
)

func TestActionsUseListsAndNamesInJSON(t *testing.T) {
	actions := map[string]Action{
		`{"do":"partition","groups":[[1],[2,3]]}`: {Do: Partition, Groups: []raft.NodeSet{0b10, 0b1100}},
		`{"do":"force","nodes":[1,15]}`:           {Do: ForceConfiguration, Nodes: raft.SetOf(1, 15)},
		`{"do":"run","until":{"when":"elected"}}`: {Do: RunPolicy, Until: &StopCondition{When: Elected}},
		// A damaged link can hold these groups, and a session stores the link's actions.
		`{"do":"partition","groups":[[],[0,1]]}`: {Do: Partition, Groups: []raft.NodeSet{0, 0b11}},
	}
	for _, kind := range raft.MessageKinds {
		text := `{"do":"run","until":{"when":"sent","type":"` + kind.Name + `"}}`
		actions[text] = Action{Do: RunPolicy, Until: &StopCondition{When: Sent, Type: kind.Type}}
	}

	for text, action := range actions {
		if encoded, err := json.Marshal(action); string(encoded) != text {
			t.Errorf("got %s, want %s (error: %v)", encoded, text, err)
		}
		var decoded Action
		if err := json.Unmarshal([]byte(text), &decoded); err != nil || !reflect.DeepEqual(decoded, action) {
			t.Errorf("%s decodes to %+v (error: %v)", text, decoded, err)
		}
	}
}

func TestUnknownMessageTypeIsOmittedFromJSON(t *testing.T) {
	if text, err := json.Marshal(StopCondition{When: Sent, Type: 200}); string(text) != `{"when":"sent"}` {
		t.Errorf("got %s (error: %v)", text, err)
	}
}
