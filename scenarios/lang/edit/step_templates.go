package edit

import (
	"encoding/json"
	"errors"

	"raftplay/scenarios/lang"
	"raftplay/scenarios/lang/yaml"
)

// StepTemplate is an entry in one of the editor's menus: a plain-English sentence and the YAML
// that it stands for. Both contain the same placeholders, such as <node>, which [Placeholders]
// defines. Of a pair of words such as [crashes|crash], the sentence uses the second if <nodes> is a list.
type StepTemplate struct {
	Group    string // menu heading
	Sentence string
	Text     string
}

// PlaceholderKind is the type of value that a [Placeholder] accepts.
type PlaceholderKind string

// The kinds of placeholder.
const (
	PlaceholderNode    PlaceholderKind = "node"   // the placeholder takes the name of an existing node
	PlaceholderNodes   PlaceholderKind = "nodes"  // the placeholder takes the names of one or more existing nodes
	PlaceholderNewNode PlaceholderKind = "new"    // the placeholder takes the name of the next node to join the cluster
	PlaceholderNumber  PlaceholderKind = "number" // the placeholder takes an integer
	PlaceholderText    PlaceholderKind = "text"   // the placeholder takes any text
	PlaceholderList    PlaceholderKind = "list"   // the placeholder takes any texts, separated by commas
	PlaceholderChoice  PlaceholderKind = "choice" // one of the placeholder's Choices
)

// Placeholder is a field in a [StepTemplate] that the user fills in.
type Placeholder struct {
	Name    string          `json:"name"`
	Kind    PlaceholderKind `json:"kind"`
	Label   string          `json:"label"`   // accessible name of the input field
	Default string          `json:"default"` // initial value
	Choices []string        `json:"choices,omitempty"`
}

// Placeholders defines every placeholder used in [StepTemplates].
var Placeholders = []Placeholder{
	{Name: "node", Kind: PlaceholderNode, Label: "Node", Default: "N-1"},
	{Name: "other", Kind: PlaceholderNode, Label: "Other node", Default: "N-2"},
	{Name: "third", Kind: PlaceholderNode, Label: "Third node", Default: "N-3"},
	{Name: "nodes", Kind: PlaceholderNodes, Label: "Node", Default: "N-1"},
	{Name: "others", Kind: PlaceholderNodes, Label: "Other node", Default: "N-2"},
	{Name: "new", Kind: PlaceholderNewNode, Label: "New node", Default: "N-4"},
	{Name: "term", Kind: PlaceholderNumber, Label: "Term", Default: "1"},
	{Name: "index", Kind: PlaceholderNumber, Label: "Index", Default: "1"},
	{Name: "number", Kind: PlaceholderNumber, Label: "Number", Default: "1"},
	{Name: "ms", Kind: PlaceholderNumber, Label: "Milliseconds", Default: "150"},
	{Name: "speed", Kind: PlaceholderText, Label: "Speed", Default: "0.5"},
	{Name: "command", Kind: PlaceholderText, Label: "Command", Default: "set x 1"},
	{Name: "key", Kind: PlaceholderText, Label: "Key", Default: "x"},
	{Name: "answer", Kind: PlaceholderText, Label: "Response", Default: "result x = 1"},
	{
		Name:    "answers",
		Kind:    PlaceholderList,
		Label:   "Responses, separated by commas",
		Default: "result x = 1, result x = 2",
	},
	{Name: "entries", Kind: PlaceholderList, Label: "Terms of the entries, separated by commas", Default: "1, 1"},
	{Name: "voters", Kind: PlaceholderList, Label: "Voters, separated by commas", Default: "N-1, N-2, N-3"},
	{Name: "client", Kind: PlaceholderNumber, Label: "Client", Default: "1"},
	{Name: "note", Kind: PlaceholderChoice, Label: "Decision", Default: "already-voted", Choices: lang.NoteNames()},
	{
		Name:    "type",
		Kind:    PlaceholderChoice,
		Label:   "Message type",
		Default: "AppendEntries",
		Choices: lang.MessageNames(),
	},
	{
		Name:    "role",
		Kind:    PlaceholderChoice,
		Label:   "Role",
		Default: "follower",
		Choices: []string{"follower", "candidate", "pre-candidate", "leader"},
	},
	{
		Name:    "invariant",
		Kind:    PlaceholderChoice,
		Label:   "Invariant",
		Default: "Election Safety",
		Choices: lang.InvariantNames(),
	},
}

// StepTemplates lists the entries of the editor's "Add step" menu, with the most commonly used
// first. Every kind of action has at least one template. The editor also describes steps with them.
var StepTemplates = []StepTemplate{
	{"Elections", "The election [timer|timers] of <nodes> [expires|expire]", "timeout: <nodes>"},
	{"Elections", "<nodes> [starts|start] an election immediately", "campaign: <nodes>"},
	{"Elections", "The leader <node> sends heartbeats", "heartbeat: <node>"},
	{"Elections", "<nodes> [steps|step] down", "stepDown: <nodes>"},
	{"Elections", "<node> transfers leadership to <other>", "transfer: {node: <node>, to: <other>}"},

	{"Messages", "Deliver all messages", "drain"},
	{"Messages", "Deliver all messages in the order of their arrival", "timed"},
	{"Messages", "Deliver messages until a leader is elected", "drain: {until: elected}"},
	{"Messages", "Deliver messages round-robin, one per node", "roundRobin"},
	{"Messages", "Deliver all messages in random order", "random"},
	{"Messages", "Deliver the oldest message from <nodes> to <others>", "deliver: {from: <nodes>, to: <others>}"},
	{"Messages", "Deliver the oldest <type> from <nodes> to <others>", "deliver: {type: <type>, from: <nodes>, to: <others>}"},
	{"Messages", "Deliver <type> number <number> from <nodes> to <others>", "deliver: {type: <type>, from: <nodes>, to: <others>, nth: <number>}"},
	{"Messages", "Drop the oldest message from <nodes> to <others>", "drop: {from: <nodes>, to: <others>}"},
	{"Messages", "Drop the oldest <type> from <nodes> to <others>", "drop: {type: <type>, from: <nodes>, to: <others>}"},
	{"Messages", "Delay the oldest message from <nodes> to <others>", "delay: {from: <nodes>, to: <others>}"},
	{"Messages", "Release the delayed message from <nodes> to <others>", "release: {from: <nodes>, to: <others>}"},
	{"Messages", "Duplicate the oldest message from <nodes> to <others>", "duplicate: {from: <nodes>, to: <others>}"},
	{"Messages", "Move the message from <node> to <third> behind the one from <other>",
		"reorder: {from: <node>, to: <third>, after: {from: <other>, to: <third>}}"},
	{"Messages", "<nodes> [handles|handle] the first message of [its|their] [inbox|inboxes]", "handle: <nodes>"},
	{"Messages", "<nodes> [sends|send] what is in [its|their] [outbox|outboxes]", "send: <nodes>"},

	{"Clients", "A client sends <node> the command <command>", "request: {node: <node>, command: <command>}"},
	{"Clients", "Repeat <number> times: send the leader the command <command> and deliver all messages",
		"repeat: {count: <number>, steps: [request: {node: leader, command: <command>}, drain]}"},
	{"Clients", "Deliver the oldest response to its client", "deliverResponse"},
	{"Clients", "The client retries its last request on <node>", "retry: <node>"},
	{"Clients", "The client abandons its last request", "abandon"},

	{"Failures", "<nodes> [crashes|crash]", "crash: <nodes>"},
	{"Failures", "<nodes> [restarts|restart]", "restart: <nodes>"},
	{"Failures", "<nodes> [restarts|restart] with an empty inbox", "restart: {node: <nodes>, clear: inbox}"},
	{"Failures", "Crash the current leader", "crash: leader"},
	{"Failures", "<nodes> [pauses|pause]", "pause: <nodes>"},
	{"Failures", "<nodes> [resumes|resume]", "resume: <nodes>"},
	{"Failures", "Wipe the [disk|disks] of the crashed [node|nodes] <nodes>", "wipe: <nodes>"},

	{"Network", "Isolate <nodes> from all other nodes", "isolate: <nodes>"},
	{"Network", "Reconnect <nodes> to all other nodes", "rejoin: <nodes>"},
	{"Network", "Partition <node> and <other> from the rest", "partition: [<node>, <other>]"},
	{"Network", "Heal the whole network", "heal"},
	{"Network", "Heal the whole network and release its held messages", "heal: {mode: deliver}"},
	{"Network", "Cut the link from <nodes> to <others>", "cut: {from: <nodes>, to: <others>}"},
	{"Network", "Reconnect the link from <nodes> to <others>", "reconnect: {from: <nodes>, to: <others>}"},
	{"Network", "Cut the links between <nodes> and <others> in both directions", "cut: {between: [<nodes>, <others>]}"},
	{"Network", "Reconnect the links between <nodes> and <others> in both directions", "reconnect: {between: [<nodes>, <others>]}"},
	{"Network", "Set the network latency to <ms> milliseconds", "network: {latency: <ms>}"},
	{"Network", "Set the latency from <nodes> to <others> to <ms> milliseconds", "network: {from: <nodes>, to: <others>, latency: <ms>}"},
	{"Network", "Set the latency between <nodes> and <others> to <ms> milliseconds", "network: {between: [<nodes>, <others>], latency: <ms>}"},
	{"Network", "Lose <number> percent of the messages from <nodes> to <others>", "network: {from: <nodes>, to: <others>, lossPercent: <number>}"},

	{"Time", "Wait <ms> milliseconds", "wait: <ms>"},
	{"Time", "Advance the own clock of <node> by <ms> milliseconds (other implementations)", "tick: {node: <node>, ms: <ms>}"},
	{"Time", "Advance time until a leader is elected", "timed: {until: elected}"},
	{"Time", "Advance time by <number> moves", "timed: {count: <number>}"},
	{"Time", "Start the timers", "timers: running"},
	{"Time", "Stop the timers", "timers: manual"},

	{"Membership and storage", "A client asks <node> to add the new node <new>", "request: {node: <node>, command: join <new>}"},
	{"Membership and storage", "A client asks <node> to remove <other>", "request: {node: <node>, command: leave <other>}"},
	{"Membership and storage", "A client asks <node> to add the new node <new> as a learner", "request: {node: <node>, command: learner <new>}"},
	{"Membership and storage", "A client asks <node> to promote the learner <other>", "request: {node: <node>, command: promote <other>}"},
	{"Membership and storage", "A client asks <node> to demote <other> to a learner", "request: {node: <node>, command: demote <other>}"},
	{"Membership and storage", "Force <node> into a cluster of its own", "forceConfiguration: [<node>]"},
	{"Membership and storage", "<node> asks to join the cluster (raftengine profile)", "join: <node>"},
	{"Membership and storage", "<node> asks to leave the cluster (raftengine profile)", "leave: <node>"},
	{"Membership and storage", "<nodes> [takes|take] a snapshot", "compact: <nodes>"},
	{"Membership and storage", "<nodes> [takes|take] a snapshot up to index <index>", "compact: {node: <nodes>, upTo: <index>}"},
	{"Membership and storage", "Flush the oldest write of <nodes> to disk", "flush: <nodes>"},
	{"Membership and storage", "Set the disk latency of <nodes> to <ms> milliseconds", "override: {node: <nodes>, disk: {latency: <ms>}}"},
	{"Membership and storage", "Run the clock of <nodes> at <speed> times normal speed", "override: {node: <nodes>, clockSpeed: <speed>}"},
	{"Membership and storage", "Append <number> entries of term <term> to the log of <nodes>",
		"edit: {node: <nodes>, append: {term: <term>, count: <number>}}"},
	{"Membership and storage", "Force the term of <nodes> to <term>", "edit: {node: <nodes>, term: <term>}"},
}

// ConditionTemplates lists the conditions that the editor offers for goals and for expect steps. The
// text of each is the value of an "expect" key.
var ConditionTemplates = []StepTemplate{
	{"Leaders", "<node> is the leader", "{roles: {<node>: leader}}"},
	{"Leaders", "<node> is the only leader", "{leaders: <node>}"},
	{"Leaders", "there is exactly one leader", "{leaders: one}"},
	{"Leaders", "there is at least one leader", "{leaders: some}"},
	{"Leaders", "there is no leader", "{leaders: none}"},
	{"Leaders", "several nodes consider themselves leader", "{leaders: at least 2}"},
	{"Leaders", "<node> follows <other>", "{leaderId: {<node>: <other>}}"},
	{"Nodes", "<node> is down", "{roles: {<node>: down}}"},
	{"Nodes", "<node> is a <role>", "{roles: {<node>: <role>}}"},
	{"Nodes", "every node is a <role>", "{roles: <role>}"},
	{"Nodes", "some node is a <role>", "{roles: {some: <role>}}"},
	{"Nodes", "<node> has voted for <other>", "{vote: {<node>: <other>}}"},
	{"Nodes", "<node> is in term <term> or later", "{term: {<node>: at least <term>}}"},
	{"Nodes", "<node> is in term <term>", "{term: {<node>: <term>}}"},
	{"Nodes", "all nodes are in term <term>", "{term: <term>}"},
	{"Nodes", "all nodes are in term <term> or later", "{term: at least <term>}"},
	{"Nodes", "some node is in term <term>", "{term: {some: <term>}}"},
	{"Nodes", "<node> is in the same term as <other>", "{term: {<node>: same as <other>}}"},
	{"Nodes", "the voters known to <node> are <voters>", "{members: {<node>: <voters>}}"},
	{"Nodes", "the voters known to all nodes are <voters>", "{members: <voters>}"},
	{"Logs", "the entries of <node> have the terms <entries>", "{log: {<node>: <entries>}}"},
	{"Logs", "the entries of all nodes have the terms <entries>", "{log: <entries>}"},
	{"Logs", "<node> has committed nothing after entry <index>", "{commit: {<node>: at most <index>}}"},
	{"Logs", "no node has committed anything after entry <index>", "{commit: at most <index>}"},
	{"Logs", "<node> has committed entry <index>", "{commit: {<node>: at least <index>}}"},
	{"Logs", "all nodes have committed entry <index>", "{commit: at least <index>}"},
	{"Logs", "<node> has commit index <index>", "{commit: {<node>: <index>}}"},
	{"Logs", "all nodes have commit index <index>", "{commit: <index>}"},
	{"Logs", "<node> has the same log as <other>", "{log: {<node>: same as <other>}}"},
	{"Logs", "<node> has a longer log than <other>", "{log: {<node>: longer than <other>}}"},
	{"Logs", "the log of <node> conflicts with the log of <other>", "{log: {<node>: conflicts with <other>}}"},
	{"Results", "<key> is <number> on <node>", "{stateMachine: {<node>: {<key>: <number>}}}"},
	{"Results", "<key> is <number> on all nodes", "{stateMachine: {all: {<key>: <number>}}}"},
	{"Results", "the client has received “<answer>”", "{responses: <answer>}"},
	{"Results", "the client has received no response", "{responses: none}"},
	{"Results", "the responses so far are <answers>", "{responses: <answers>}"},
	{"Results", "the client C-<client> has received “<answer>”", "{responses: {C-<client>: <answer>}}"},
	{"Results", "no messages are pending", "{pending: 0}"},
	{"Results", "the number of pending messages is <number>", "{pending: <number>}"},
	{"Results", "the number of pending messages is at least <number>", "{pending: at least <number>}"},
	{"Results", "the number of messages pending at <node> is <number>", "{pending: {<node>: <number>}}"},
	{"Events", "<node> wins an election", "{elected: <node>}"},
	{"Events", "<node> appends entry <index> as the leader", "{notes: {<node>: appended <index>}}"},
	{"Events", "<node> deletes its conflicting entry <index>", "{notes: {<node>: conflict <index>}}"},
	{"Events", "<node> makes the decision <note>", "{notes: {<node>: <note>}}"},
	{"Events", "some node makes the decision <note>", "{notes: <note>}"},
	{"Safety", "no invariant is violated", "{violations: none}"},
	{"Safety", "<invariant> is violated", "{violations: <invariant>}"},
}

// MarshalJSON replaces the template's text with the key "pattern", which has the form of [Outline.Document].
func (t StepTemplate) MarshalJSON() ([]byte, error) {
	parsed, err := yaml.Parse([]byte(t.Text))
	if err != nil {
		return nil, errors.New(err.Text)
	}
	pattern := json.RawMessage(appendJSON(nil, parsed.Root))
	return json.Marshal(map[string]any{"group": t.Group, "sentence": t.Sentence, "pattern": pattern})
}
