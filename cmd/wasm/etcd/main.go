//go:build js && wasm

// Etcd runs etcd's Raft library for cmd/wasm. It is a separate WebAssembly module, so that a static
// site loads the library only for the runs that use it. Both modules run in the same Web Worker.
//
// The program adds two functions to globalThis.raftplayWorker. callEtcd(id, preVote, request) passes
// a request of the node protocol to the node with that ID, which it creates if necessary, and returns
// {reply, kept} or {error}. The request and the reply are JSON text. The number kept says how many entries
// are omitted from the start of the reply's log, because they have not changed since the node last
// reported its log. closeEtcd(id) discards a node.
package main

import (
	"encoding/json"
	"reflect"
	"syscall/js"

	"raftplay/raft/external/etcd"
	"raftplay/raft/nodeproto"
)

// main adds the functions callEtcd(id, preVote, request) and closeEtcd(id) to the worker.
func main() {
	nodes := map[int]*node{}
	host := js.Global().Get("raftplayWorker")

	host.Set("callEtcd", js.FuncOf(func(_ js.Value, args []js.Value) any {
		id, preVote, request := args[0].Int(), args[1].Bool(), args[2].String()
		if nodes[id] == nil {
			nodes[id] = newNode(preVote)
		}
		reply, kept, err := nodes[id].handleJSON(request)
		if err != nil {
			return map[string]any{"error": err.Error()}
		}
		return map[string]any{"reply": string(reply), "kept": kept}
	}))

	host.Set("closeEtcd", js.FuncOf(func(_ js.Value, args []js.Value) any {
		delete(nodes, args[0].Int())
		return nil
	}))

	select {} // The functions can be called only while the program is running.
}

type node struct {
	nodeproto.Node
	entries []nodeproto.Entry // the last log that the node reported
}

func newNode(preVote bool) *node {
	if preVote {
		return &node{Node: etcd.NewWithPreVote()}
	}
	return &node{Node: etcd.New()}
}

// handleJSON handles one request and returns the encoded reply. Encoding the whole log would dominate the cost of a
// step, so the reply omits the leading entries that have not changed. kept is their number.
func (n *node) handleJSON(text string) (encoded []byte, kept int, err error) {
	var request nodeproto.Request
	if err := json.Unmarshal([]byte(text), &request); err != nil {
		return nil, 0, err
	}
	reply, err := n.Handle(&request)
	if err != nil {
		return nil, 0, err
	}

	if log := reply.State.Log; log != nil {
		for kept < min(len(n.entries), len(log.Entries)) && isSameEntry(n.entries[kept], log.Entries[kept]) {
			kept++
		}
		n.entries = append(n.entries[:kept], log.Entries[kept:]...)
		reply.State.Log = &nodeproto.Log{Snapshot: log.Snapshot, Entries: log.Entries[kept:]}
	}

	encoded, err = json.Marshal(reply)
	return encoded, kept, err
}

func isSameEntry(a, b nodeproto.Entry) bool {
	return a == b || a.Configuration != nil && reflect.DeepEqual(a, b)
}
