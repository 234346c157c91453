package lab

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftplay/cmd/internal/bugfinder/lab/labtest"
	"raftplay/cmd/internal/bugfinder/process"
	"raftplay/raft/nodeproto"
	"raftplay/tests/testenv"
)

func TestTinyKVIsDetectedFromItsRootOrItsRaftDirectory(t *testing.T) {
	root := filepath.Join(labtest.TinyKV(t), "src")
	for _, dir := range []string{root, filepath.Join(root, "raft")} {
		if layout, err := Detect(dir); err != nil || !layout.TinyKV || layout.Root != root {
			t.Errorf("Detect(%s) = %+v, %v", dir, layout, err)
		}
	}
	if err := os.Remove(filepath.Join(root, "go.mod")); err != nil {
		t.Fatal(err)
	}
	if _, err := Detect(root); err == nil || !strings.Contains(err.Error(), "whole TinyKV repository") {
		t.Errorf("without go.mod, the error is %v", err)
	}
}

func instrumentTinyKV(t *testing.T, dir string) (*solution, tree) {
	t.Helper()
	layout, err := Detect(dir)
	if err != nil {
		t.Fatal(err)
	}
	s, err := load(layout, false)
	if err != nil {
		t.Fatal(err)
	}
	files, err := s.copyFiles(true)
	if err != nil {
		t.Fatal(err)
	}
	return s, files
}

// TestTinyKVProgramPassesVet covers the files that a build constraint hides from "go vet ./...".
func TestTinyKVProgramPassesVet(t *testing.T) {
	testenv.SkipIfShort(t)
	s, files := instrumentTinyKV(t, labtest.TinyKV(t))
	if err := s.addHost(files); err != nil {
		t.Fatal(err)
	}
	texts := map[string]string{}
	for name, data := range files {
		texts[name] = string(data)
	}
	if output, err := runGo(t.Context(), filepath.Join(labtest.Write(t, texts), "src"), "vet", "-trimpath", "./"+addedDir); err != nil {
		t.Errorf("%v:\n%s", err, output)
	}
}

func TestOnlyFunctionsThatHandleAMessageAreHooked(t *testing.T) {
	dir := labtest.TinyKV(t)
	source := `package raft
import pb "course/eraftpb"
func handleByValue(a pb.Message) {}
func handleByPointer(r *Raft, b *pb.Message) error { return nil }
func isUpToDate(c pb.Message) bool { return true }
func respond(d pb.Message, isGranted bool) {}
func sendAll(e ...pb.Message) {}
func ignore(_ pb.Message) {}
`
	if err := os.WriteFile(filepath.Join(dir, "src", "raft", "handlers.go"), []byte(source), 0o600); err != nil {
		t.Fatal(err)
	}
	_, files := instrumentTinyKV(t, dir)
	text := string(files["raft/handlers.go"])
	hooksBoth := strings.Contains(text, "Receive(int(a.MsgType))") && strings.Contains(text, "if b != nil {")
	if !hooksBoth || strings.Count(text, "Receive(") != 2 {
		t.Errorf("the instrumented file is\n%s", text)
	}
}

func TestExperimentalRandomNumbersComeFromTheHost(t *testing.T) {
	dir := labtest.TinyKV(t)
	source := "package raft\n\nimport \"golang.org/x/exp/rand\"\n\nvar generator = rand.New(rand.NewSource(1))\n"
	if err := os.WriteFile(filepath.Join(dir, "src", "raft", "random.go"), []byte(source), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, files := instrumentTinyKV(t, dir); !strings.Contains(string(files["raft/random.go"]), ".RandExp.NewSource(1)") {
		t.Errorf("got %s", files["raft/random.go"])
	}
}

// tinyKVCluster is a set of nodes on a reliable network. N-1 leads the voters N-1 to N-3.
type tinyKVCluster struct {
	*testing.T
	nodes   map[int]nodeproto.Node
	last    map[int]*nodeproto.Reply
	applied map[int][]nodeproto.Applied
}

// do sends a request to a node, and delivers the resulting messages.
func (c *tinyKVCluster) do(id int, request nodeproto.Request) *nodeproto.Reply {
	c.Helper()
	reply, err := c.nodes[id].Handle(&request)
	if err != nil {
		c.Fatal(err)
	}
	c.last[id], c.applied[id] = reply, append(c.applied[id], reply.Applied...)
	for _, m := range reply.Messages {
		if c.nodes[m.To] != nil {
			c.do(m.To, nodeproto.Request{Op: nodeproto.Receive, From: id, Payload: m.Payload})
		}
	}
	return reply
}

func (c *tinyKVCluster) reconfigure(voters ...int) bool {
	return c.do(1, nodeproto.Request{Op: nodeproto.Reconfigure, Configuration: &nodeproto.Configuration{Voters: voters}}).Accepted != nil
}

func TestTinyKVNode(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Setenv(CacheVariable, t.TempDir())
	dir := labtest.TinyKV(t)
	before := readTree(t, dir)
	built, err := Build(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	if !maps.Equal(before, readTree(t, dir)) {
		t.Error("the build modified the solution")
	}
	start := func(t *testing.T, switches string, id int) (nodeproto.Node, *nodeproto.Reply, error) {
		command := built
		command.Env = append(slices.Clip(built.Env), labtest.SwitchesVariable+"="+switches)
		node, err := process.Start(command)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { node.Close() })
		reply, err := node.Handle(&nodeproto.Request{Op: nodeproto.Start, Version: nodeproto.Version, ID: id, Peers: []int{1, 2, 3}, Seed: 1})
		return node, reply, err
	}
	newCluster := func(t *testing.T, switches string) *tinyKVCluster {
		c := &tinyKVCluster{t, map[int]nodeproto.Node{}, map[int]*nodeproto.Reply{}, map[int][]nodeproto.Applied{}}
		for id := 1; id <= 4; id++ {
			if c.nodes[id], c.last[id], err = start(t, switches, id); err != nil {
				t.Fatal(err)
			}
		}
		c.do(1, nodeproto.Request{Op: nodeproto.ElectionTimeout})
		return c
	}
	proposal, heartbeat := nodeproto.Request{Op: nodeproto.Propose, Command: "a"}, nodeproto.Request{Op: nodeproto.HeartbeatTimeout}

	t.Run("replies name the line of the original file that took the input", func(t *testing.T) {
		c := newCluster(t, "")
		source, err := os.ReadFile(filepath.Join(dir, "src", "raft", "raft.go"))
		if err != nil {
			t.Fatal(err)
		}
		for function, reply := range map[string]*nodeproto.Reply{"(*RawNode).Step": c.last[2], "(*RawNode).Propose": c.do(1, proposal)} {
			before, _, _ := strings.Cut(string(source), "func (n *RawNode) "+strings.TrimPrefix(function, "(*RawNode).")+"(")
			if want := fmt.Sprintf("raft.go:%d %s", strings.Count(before, "\n")+1, function); reply.Handler != want {
				t.Errorf("the handler is %q, want %q", reply.Handler, want)
			}
		}
	})
	t.Run("an unfinished RawNode gets a clear message", func(t *testing.T) {
		for switches, want := range map[string]string{"noRawNode": "finish part 2AC", "noReady": "finish part 2AC", "noVoters": "no voters"} {
			t.Setenv(labtest.SwitchesVariable, switches)
			if _, err := Build(t.Context(), dir); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "exit") {
				t.Errorf("with %s, the error is %v", switches, err)
			}
		}
	})
	t.Run("the log starts where the server's does, if the solution allows it", func(t *testing.T) {
		for switches, origin := range map[string]int{"": 5, "startsAtZero": 0} {
			c := newCluster(t, switches)
			reply := c.do(1, proposal)
			var sent struct{ Message struct{ Term, Index int } }
			if err := json.Unmarshal([]byte(reply.Messages[0].Payload), &sent); err != nil || sent.Message.Term != origin+1 || sent.Message.Index != origin+1 {
				t.Errorf("with %q, the leader sent %+v, %v", switches, sent, err)
			}
			if v := reply.Messages[0].View; *v.Term != 1 || *v.PrevLogIndex != 1 || *reply.Accepted != (nodeproto.Position{Index: 2, Term: 1}) ||
				!slices.Equal(c.applied[1], []nodeproto.Applied{{Index: 1}, {Index: 2, Command: "a"}}) {
				t.Errorf("with %q, got %+v and applied %+v", switches, reply, c.applied[1])
			}
		}
	})
	t.Run("the storage survives a next index below the log", func(t *testing.T) {
		for switches, term := range map[string]string{"backsUpBlindly": "6", "backsUpBlindly startsAtZero": "1"} {
			c := newCluster(t, switches)
			delete(c.nodes, 2)
			delete(c.nodes, 3)
			c.do(1, nodeproto.Request{Op: nodeproto.Start, Version: nodeproto.Version, ID: 1, Peers: []int{1, 2, 3}})
			c.do(1, nodeproto.Request{Op: nodeproto.ElectionTimeout})
			receive := func(fields string) *nodeproto.Reply {
				return c.do(1, nodeproto.Request{Op: nodeproto.Receive, From: 2, Payload: `{"Message":{"From":2,"Term":` + term + "," + fields + "}}"})
			}
			receive(`"MsgType":3`) // This is a vote, and the other message is a rejection of entries.
			for range 7 {
				if reply := receive(`"MsgType":1,"Reject":true`); reply.Fault != nil || reply.State.Role != "leader" {
					t.Fatalf("with %q, got %+v and the fault %+v", switches, reply.State, reply.Fault)
				}
			}
		}
	})
	t.Run("a rejection shows its hint", func(t *testing.T) {
		c := newCluster(t, "")
		delete(c.nodes, 1)
		reply := c.do(2, nodeproto.Request{Op: nodeproto.Receive, From: 1, Payload: `{"Message":{"MsgType":0,"From":1,"Term":6,"Index":9,"LogTerm":6}}`})
		if len(reply.Messages) != 1 || !strings.HasPrefix(reply.Messages[0].Detail, "Index=5+") || !strings.HasSuffix(reply.Messages[0].Detail, " LogTerm=0") {
			t.Errorf("got %+v", reply.Messages)
		}
	})
	t.Run("entries do not create a new member", func(t *testing.T) {
		c := newCluster(t, "")
		if reply := c.do(4, nodeproto.Request{Op: nodeproto.Receive, From: 1, Payload: c.do(1, proposal).Messages[0].Payload}); len(reply.Messages) > 0 {
			t.Errorf("got %+v", reply.Messages)
		}
	})
	t.Run("only implemented parts are capabilities", func(t *testing.T) {
		for switches, want := range map[string]int{"": 5, "only2A": 2} {
			if _, reply, err := start(t, switches, 1); err != nil || len(reply.Capabilities) != want || reply.Fault != nil {
				t.Errorf("with %q, got %+v, %v", switches, reply, err)
			}
		}
	})
	t.Run("a failure is a fault in the student's file", func(t *testing.T) {
		for switches, want := range map[string]nodeproto.FaultKind{"panics": nodeproto.Panic, "exits": nodeproto.Exit, "spins": nodeproto.BusyLoop} {
			fault := newCluster(t, switches).do(1, proposal).Fault
			if fault == nil || fault.Kind != want || len(fault.Stack) != 1 || !strings.HasSuffix(fault.Stack[0], " (*RawNode).Propose") {
				t.Errorf("with %s, the fault is %+v", switches, fault)
			}
		}
	})
	t.Run("an endless Ready loop is reported", func(t *testing.T) {
		if fault := newCluster(t, "keepsMessages").last[1].Fault; fault == nil || !strings.Contains(fault.Message, "HasReady") {
			t.Errorf("got %+v", fault)
		}
		if fault := newCluster(t, "alwaysReady repeatsEntries").do(1, proposal).Fault; fault == nil || !strings.HasSuffix(fault.Message, "consecutive: 1 0 1") {
			t.Errorf("got %+v", fault)
		}
	})
	t.Run("a gap in the stored log is not the solution's panic", func(t *testing.T) {
		if fault := newCluster(t, "skipsEntries").do(1, proposal).Fault; fault == nil || !strings.Contains(fault.Message, "gap after index 0") {
			t.Errorf("got %+v", fault)
		}
	})
	t.Run("an empty Ready is not a fault", func(t *testing.T) {
		if reply := newCluster(t, "alwaysReady").do(1, proposal); reply.Fault != nil || reply.Accepted == nil {
			t.Errorf("got %+v", reply)
		}
	})
	t.Run("a dropped proposal is not accepted", func(t *testing.T) {
		if reply := newCluster(t, "dropsProposals").do(1, proposal); reply.Accepted != nil {
			t.Errorf("got %+v", reply.Accepted)
		}
	})
	t.Run("the state comes from memory", func(t *testing.T) {
		c := newCluster(t, "withholdsHardState")
		c.do(1, proposal)
		if reply := c.last[1]; *reply.State.CommitIndex != 2 || len(reply.State.Log.Entries) != 2 ||
			!slices.Contains(reply.Variables, nodeproto.Variable{Name: "r.Prs[2].Match", Value: "5+2"}) {
			t.Errorf("got %+v", reply)
		}
	})
	t.Run("a restart restores the state machine once", func(t *testing.T) {
		c := newCluster(t, "ignoresApplied")
		c.do(1, proposal)
		want := c.applied[1]
		c.do(1, nodeproto.Request{Op: nodeproto.Crash})
		if got := c.do(1, nodeproto.Request{Op: nodeproto.Restart}).Applied; len(want) != 2 || !reflect.DeepEqual(got, want) {
			t.Errorf("got %+v, want %+v", got, want)
		}
	})
	t.Run("a new member waits, and then gets the voters from a snapshot", func(t *testing.T) {
		c := newCluster(t, "")
		if reply := c.do(4, nodeproto.Request{Op: nodeproto.ElectionTimeout}); *reply.State.Term != 0 {
			t.Errorf("N-4 is in term %d before it has been added", *reply.State.Term)
		}
		c.do(1, proposal)
		c.reconfigure(1, 2, 3, 4)
		c.do(1, heartbeat)
		if state := c.last[4].State; len(state.Configuration.Voters) != 4 || state.Log.Snapshot.Index != 3 || !reflect.DeepEqual(c.applied[4], c.applied[1]) {
			t.Errorf("N-4 has the state %+v and has applied %+v", state, c.applied[4])
		}
		c.do(1, nodeproto.Request{Op: nodeproto.Transfer, To: 4})
		if role := c.last[4].State.Role; role != "leader" {
			t.Errorf("N-4 is a %s after the transfer", role)
		}
	})
	t.Run("changes that a server can refuse are not proposed", func(t *testing.T) {
		c := newCluster(t, "")
		got := []bool{c.reconfigure(1, 2, 4), c.reconfigure(1, 2), c.reconfigure(1, 2, 3), c.reconfigure(2)}
		if !slices.Equal(got, []bool{false, true, false, false}) {
			t.Errorf("replacing, removing and readding N-3, and removing the leader of two nodes: got %v", got)
		}
		delete(c.nodes, 2)
		if !c.reconfigure(1, 2, 4) || c.reconfigure(1) {
			t.Error("want one pending change")
		}
	})
}
