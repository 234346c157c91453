package link

import (
	"go/ast"
	"go/parser"
	"go/token"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftplay/raft"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
)

func mustPack(t testing.TB, r Run) string {
	t.Helper()
	payload, err := r.Pack()
	if err != nil {
		t.Fatal(err)
	}
	return payload
}

// runWithAllFields returns a run in which every field of the link and of an action is set. The run
// cannot be played.
func runWithAllFields() Run {
	nodes, entries, seed, on, loss, duplicate, heartbeat := 5, 3, uint64(1<<64-1), true, 3, 4, int64(3)
	sizes := sim.Params{MaxEntries: &entries, SnapshotAfter: &loss, ChunkSize: &nodes, ClockDrift: &duplicate, MaxSessions: &entries, RetainEntries: &loss}
	override := &sim.NodeSettings{
		Rules:             map[string]bool{"preVote": true, "checkQuorum": false},
		Params:            sizes,
		ElectionTimeout:   &[2]int64{4, 5},
		HeartbeatInterval: &heartbeat,
		ClockSpeed:        new(sim.ClockSpeed(0.125)),
		Disk:              &sim.NodeDiskSettings{Latency: [2]int64{6, 7}},
	}
	config := sim.Settings{
		Nodes:          &nodes,
		Profile:        "raftengine",
		Implementation: "raftplay",
		Rules:          map[string]bool{"preVote": false},
		Params:         sizes,
		SendMode:       "manual",
		Seed:           &seed,
		Timers:         &sim.TimerSettings{Mode: "running", ElectionTimeout: &[2]int64{1, 2}, HeartbeatInterval: &heartbeat},
		Network: &sim.NetworkSettings{
			Latency: &[2]int64{1, 2}, LossPercent: new(sim.PercentOf(loss)), DuplicatePercent: new(sim.PercentOf(duplicate)), Reorder: &on,
		},
		Overrides: map[string]*sim.NodeSettings{"N-2": override, "N-4": {HeartbeatInterval: &heartbeat}},
		Clients:   &sim.ClientSettings{Count: &entries, Timeout: &heartbeat},
		Disk:      &sim.DiskSettings{Mode: "buffered", Latency: &[2]int64{3, 4}},
	}
	term, vote := raft.Term(7), raft.None
	return Run{
		BehaviorVersion: "1.0",
		Config:          config,
		Source:          "title: \"<T> & ü\"\n",
		Cursor:          12,
		Digest:          &trace.Digest{Events: 2, Sum: []byte("12345678"), Checks: []byte("ab")},
		Actions: []sim.Action{
			{Do: sim.Deliver, Message: 7},
			{Do: sim.Reorder, Message: 7, After: 9},
			{Do: sim.Reorder, Message: 1, After: 1},
			{Do: sim.Drop, Message: 1<<32 - 1},
			{Do: sim.Drop, After: 3},
			{
				Do: sim.RunPolicy, Node: 1, To: 2, Message: 3, After: 2, Ms: 4, Command: "set x \"1\" <&> é", Hold: sim.HoldBoth,
				Keep: true, Groups: []raft.NodeSet{2, 12}, Running: true,
				Edit:  &raft.Edit{Term: &term, Vote: &vote, TruncateFrom: 5, Append: []raft.EditedEntry{{Term: 1}, {Term: 2, Command: "set x 1"}}, Commit: 6},
				Clear: sim.BothQueues, Policy: sim.Timed, Nodes: 6,
				Until: &sim.StopCondition{When: sim.Committed, Node: 1, AllNodes: true, Index: 2, Type: raft.RequestVote, Ms: 9},
				Count: 8, Title: "T", Unrecorded: true, Order: sim.Order{3, 1}, Client: 17, Request: 3, FreezeClock: true,
				Overrides: override, UpTo: 4, Network: config.Network,
				Timers: &sim.TimerDurations{ElectionTimeout: &[2]int64{8, 9}, HeartbeatInterval: &heartbeat},
			},
		},
	}
}

// allFieldsLink encodes runWithAllFields as release 1.0 did. It must always open, so never change
// it. When a field is added, keep this link and clear the new field in the run that it is compared with.
const allFieldsLink = "3Z0b8qAsCMTIzNDU2NzhhYpSPzUrrUBSFs_c52Wf3NMlNf-7tD6U3DdzCFalmKqH4CArFeayntdimJSagjyT4CM468JkUIRJEceqarcH6Fp8Q0" +
	"eTYfgShs2SRm3S5So1Su8xcbHPDWlOfBnrIIcXk0iZJi2TtlZ-Bxi-hsiJNV-lSIkmmlkaUkohZw2-ukLt1ct-JEFV9fm3mN-fFNis29tcDNam" +
	"t_3CXYtLsaI_8V5g6p15HovSoV1Fp5Am-LBYLk5mril1r5qt8bU6CMJ5Ng3Gwfwq1dtxnAPIsRcDSUuQyWILeyrL8awkmq4sgkV6qzkKz69-aP" +
	"LgLwigM4vE02D94wocWotOGzjeJXg-VtMiuIUKtjmirj12kqS8GYkgjB1ECAaMWTjP0_8FsDAeNQzGBMxkd_VD7Pwqw3gMAAP__"

func TestGoldenLinkStillOpens(t *testing.T) {
	want := runWithAllFields()
	want.Actions[len(want.Actions)-1].Timers = nil
	if got, err := Unpack(allFieldsLink); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("error %v\n got %+v\nwant %+v\nthe current encoding is %s", err, got, want, mustPack(t, want))
	}
}

func TestEveryFieldRoundTrips(t *testing.T) {
	want := runWithAllFields()
	if got, err := Unpack(mustPack(t, want)); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("error %v\n got %+v\nwant %+v", err, got, want)
	}
}

func TestIsPayloadRecognizesEveryFormat(t *testing.T) {
	body := allFieldsLink[1:]
	for text, want := range map[string]bool{
		allFieldsLink: true, "1" + body: true, "9" + body: true,
		"x" + body: false, allFieldsLink[:10]: false, allFieldsLink + ".yaml": false,
	} {
		if got := IsPayload(text); got != want {
			t.Errorf("IsPayload(%q) = %t, want %t", text, got, want)
		}
	}
}

// This test fails when an enum value is added to package sim but not appended to its code table.
func TestEveryEnumValueHasACode(t *testing.T) {
	file, err := parser.ParseFile(token.NewFileSet(), "../../raft/sim/action.go", nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	known := map[string][]string{
		"Verb":      enumValues(verbCodes),
		"HoldMode":  enumValues(holdCodes),
		"Queues":    enumValues(queueCodes),
		"Policy":    enumValues(policyCodes),
		"Condition": enumValues(conditionCodes),
	}
	found := 0
	for _, d := range file.Decls {
		consts, is := d.(*ast.GenDecl)
		if !is || consts.Tok != token.CONST {
			continue
		}
		for _, spec := range consts.Specs {
			value := spec.(*ast.ValueSpec)
			kind, typed := value.Type.(*ast.Ident)
			if !typed {
				continue
			}
			word, err := strconv.Unquote(value.Values[0].(*ast.BasicLit).Value)
			if err != nil {
				t.Fatal(err)
			}
			if found++; !slices.Contains(known[kind.Name], word) {
				t.Errorf("the %s %q has no code", kind.Name, word)
			}
		}
	}
	if found < 40 {
		t.Fatalf("found only %d enum values, want at least 40", found)
	}
	_, err = (Run{Actions: []sim.Action{{Do: "fly"}}, Digest: runWithAllFields().Digest}).Pack()
	if err == nil || !strings.Contains(err.Error(), `action 1: cannot encode the unknown value "fly"`) {
		t.Errorf("packing an unknown verb: got error %v", err)
	}
}

func TestLinkKeepsOverrideOfEveryNode(t *testing.T) {
	r := runWithAllFields()
	for id := raft.NodeID(1); id <= raft.MaxNodes; id++ {
		r.Config.Overrides[id.String()] = &sim.NodeSettings{HeartbeatInterval: new(int64(id))}
	}
	got, err := Unpack(mustPack(t, r))
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range r.Config.Overrides {
		if override := got.Config.Overrides[name]; !reflect.DeepEqual(override, want) {
			t.Errorf("the override for %s is %+v, want %+v", name, override, want)
		}
	}
}

// Pack must reject an override that it cannot encode, because omitting it would produce a link to a
// different run.
func TestPackRejectsOverrideForUnknownNode(t *testing.T) {
	for name, override := range map[string]*sim.NodeSettings{"none": {}, "N-200": {}, "2": {}, "N-1": nil} {
		r := runWithAllFields()
		r.Config.Overrides = map[string]*sim.NodeSettings{name: override}
		if _, err := r.Pack(); err == nil || !strings.Contains(err.Error(), "cannot encode the override for "+strconv.Quote(name)) {
			t.Errorf("override for %s: got error %v", name, err)
		}
	}
}

func enumValues[T ~string](n codeTable[T]) (words []string) {
	for _, w := range n {
		words = append(words, string(w))
	}
	return words
}

// This test fails when a field is added to an action or to the settings. The new field needs a
// field number and a value in runWithAllFields.
func TestFixtureSetsEveryField(t *testing.T) {
	r := runWithAllFields()
	for typeName, v := range map[string]reflect.Value{
		"Action": reflect.ValueOf(r.Actions[len(r.Actions)-1]), "Until": reflect.ValueOf(*r.Actions[len(r.Actions)-1].Until),
		"Edit": reflect.ValueOf(*r.Actions[len(r.Actions)-1].Edit), "Settings": reflect.ValueOf(r.Config),
		"Timers": reflect.ValueOf(*r.Config.Timers), "Network": reflect.ValueOf(*r.Config.Network),
		"NodeSettings": reflect.ValueOf(*r.Actions[len(r.Actions)-1].Overrides), "Clients": reflect.ValueOf(*r.Config.Clients),
	} {
		for i := range v.NumField() {
			if typeName == "Settings" && v.Type().Field(i).Name == "BehaviorVersion" { // The link stores the behavior version outside the settings.
				continue
			}
			if v.Field(i).IsZero() {
				t.Errorf("runWithAllFields does not set %s.%s", typeName, v.Type().Field(i).Name)
			}
		}
	}
}

func TestPackRoundTripsMessageIDs(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 4))
	for range 300 {
		run := Run{BehaviorVersion: sim.LatestVersion().Version, Scenario: "x", Cursor: r.IntN(100), Actions: []sim.Action{}, Digest: runWithAllFields().Digest}
		for range r.IntN(30) {
			a := sim.Action{Do: sim.Deliver, Node: raft.NodeID(r.IntN(4)), Message: trace.MessageID(r.IntN(5))}
			if r.IntN(3) == 0 {
				a.Message, a.After = trace.MessageID(r.Uint32()), trace.MessageID(r.IntN(5))
			}
			run.Actions = append(run.Actions, a)
		}
		if got, err := Unpack(mustPack(t, run)); err != nil || !reflect.DeepEqual(got, run) {
			t.Fatalf("%v\n got %+v\nwant %+v", err, got, run)
		}
	}
}

// A link with 400 actions must stay well below the URL length limits of chat tools.
func TestFourHundredActionsFitInAShortURL(t *testing.T) {
	const maxURLLength = 1400
	for _, nodes := range []int{3, 5} {
		for seed := range uint64(5) {
			run := randomRun(t, nodes, 400, seed)
			address := "https://raft.example.org/#/r/" + mustPack(t, FromRun(run, run.Journal().Len()))
			if len(address) > maxURLLength {
				t.Errorf("%d nodes, seed %d: %d characters, more than %d", nodes, seed, len(address), maxURLLength)
			}
		}
	}
}

// Playing with running timers repeats one action many times, which should add almost nothing to the
// link.
func TestRepeatedActionsCompressWell(t *testing.T) {
	r := Run{BehaviorVersion: sim.LatestVersion().Version, Digest: runWithAllFields().Digest}
	for range 1000 {
		r.Actions = append(r.Actions, sim.Action{Do: sim.RunPolicy, Policy: sim.Timed, Until: &sim.StopCondition{When: sim.Elapsed, Ms: 100}})
	}
	if n := len(mustPack(t, r)); n > 400 {
		t.Errorf("1000 identical actions take %d characters, want at most 400", n)
	}
}

// incompressibleText returns random printable text of at most length bytes.
func incompressibleText(length int) string {
	r := rand.New(rand.NewPCG(5, 6))
	b := make([]byte, length)
	for i := range b {
		b[i] = ' ' + byte(r.IntN(95))
	}
	return strings.NewReplacer(`"`, "", `\`, "", "<", "", ">", "", "&", "").Replace(string(b))
}

func TestPackRejectsOversizedRuns(t *testing.T) {
	for want, r := range map[string]Run{
		"the run has 50001 actions":          {Actions: make([]sim.Action, MaxActions+1)},
		"bytes, but the limit for a link is": {Source: strings.Repeat("x", MaxSize)},
	} {
		r.Digest = runWithAllFields().Digest
		if _, err := r.Pack(); err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "earlier part") {
			t.Errorf("%v", err)
		}
	}
	if payload, err := (Run{Source: incompressibleText(MaxSize - 100), Digest: runWithAllFields().Digest}).Pack(); err != nil || len(payload) > MaxPayload {
		t.Errorf("an incompressible run takes %d characters, error %v", len(payload), err)
	}
}

// An empty link override stays distinct from none, because it restores the link's defaults.
func TestEmptyLinkOverrideRoundTrips(t *testing.T) {
	r := runWithAllFields()
	r.Actions = []sim.Action{{Do: sim.SetNetwork, Node: 1, To: 3, Network: &sim.NetworkSettings{}}}
	if got, err := Unpack(mustPack(t, r)); err != nil || !reflect.DeepEqual(got.Actions, r.Actions) {
		t.Errorf("got %+v and error %v, want %+v", got.Actions, err, r.Actions)
	}
}

func TestLinksAndTheSimulatorListTheSameVerbs(t *testing.T) {
	coded, listed := slices.Sorted(slices.Values(verbCodes[1:])), slices.Sorted(slices.Values(sim.Verbs))
	if !slices.Equal(coded, listed) {
		t.Errorf("verbCodes has %v, but sim.Verbs has %v", coded, listed)
	}
}
