//go:build js && wasm

package main

import (
	"encoding/json"
	"errors"
	"runtime"
	"slices"
	"sync"
	"syscall/js"

	"raftplay/raft/engine"
	"raftplay/raft/external"
	"raftplay/raft/nodeproto"
)

// registerEtcd registers the same implementations as package builtin, but their nodes run in the
// module of cmd/wasm/etcd. The first use of either one waits until the page has supplied that module.
func registerEtcd(b *bridge) {
	loadModule := sync.OnceFunc(func() { _, _ = b.fetchFile("etcd") }) // The page answers only when it succeeds.

	// Both implementations share the module, so their nodes need distinct IDs.
	lastID := 0
	for _, name := range []string{"etcd", "etcd-prevote"} {
		newNode := func() (nodeproto.Node, error) {
			lastID++
			preVote := name == "etcd-prevote"
			return newEtcdNode(b.host, lastID, preVote), nil
		}

		load := sync.OnceValue(func() engine.Implementation {
			loadModule()
			impl, err := external.New(name, newNode, external.Options{BuiltIn: true})
			if err != nil {
				panic(err) // Starting a built-in node depends on no input, so only a bug can make it fail.
			}
			return impl
		})
		engine.Register(&lazyImplementation{name: name, load: load})
	}
}

// lazyImplementation is an [engine.Implementation] that can be listed without being loaded.
type lazyImplementation struct {
	name string
	load func() engine.Implementation
}

func (l *lazyImplementation) Name() string                      { return l.name }
func (l *lazyImplementation) Capabilities() engine.Capabilities { return l.load().Capabilities() }
func (l *lazyImplementation) New(o engine.Options) engine.Node  { return l.load().New(o) }

// etcdNode is a [nodeproto.Node] whose state is in the other module.
type etcdNode struct {
	host    js.Value
	id      int
	preVote bool
	entries []nodeproto.Entry // the last log that the node reported
}

// newEtcdNode returns a node that frees its state in the other module once it is garbage. Nothing else would,
// because built-in nodes are never closed.
func newEtcdNode(host js.Value, id int, preVote bool) *etcdNode {
	n := &etcdNode{host: host, id: id, preVote: preVote}
	runtime.AddCleanup(n, func(n etcdNode) { _ = n.Close() }, *n) // The cleanup gets a copy, so n can be freed.
	return n
}

// Handle passes request to the node in the other module, and returns its reply with the complete log.
func (n *etcdNode) Handle(request *nodeproto.Request) (*nodeproto.Reply, error) {
	text, err := json.Marshal(request)
	if err != nil {
		return nil, err
	}
	result := n.host.Call("callEtcd", n.id, n.preVote, string(text))
	if problem := stringField(result, "error"); problem != "" {
		return nil, errors.New(problem)
	}

	reply := new(nodeproto.Reply)
	if err := json.Unmarshal([]byte(stringField(result, "reply")), reply); err != nil {
		return nil, err
	}
	if log := reply.State.Log; log != nil {
		// The reply omits the leading entries that have not changed since the node last reported its log.
		unchanged := n.entries[:result.Get("kept").Int()]
		log.Entries = slices.Insert(log.Entries, 0, unchanged...)
		n.entries = log.Entries
	}
	return reply, nil
}

func (n *etcdNode) Close() error {
	n.host.Call("closeEtcd", n.id)
	return nil
}
