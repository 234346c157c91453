// Package host runs one node of a solution to the MIT 6.5840 Raft lab and speaks the node protocol
// for it. Package lab compiles it into an instrumented copy of the solution, so it imports only the
// standard library and package nodeproto. It needs Go 1.25 or later. The node for TinyKV uses its
// hooks and scheduler too.
//
// The node runs in a [testing/synctest] bubble, whose clock advances only during timeouts and
// ticks. A cooperative scheduler runs one of the node's goroutines at a time, so that a run does not
// depend on the Go scheduler. The instrumented code must call these hooks:
//
//	go f(x)                             Go(func() { f(x) }), with f and x evaluated first
//	for ... { body }                    for ... { Loop(); body }, except in range loops
//	for k, v := range m { body }        see [OrderMap], if m is a map
//	select { cases }                    select { cases; case <-Select(): panic(0) }
//	sync.Mutex, RWMutex, Cond, NewCond  the same names in this package
//	sync.Map                            the same name in this package
//	time.Sleep, After, AfterFunc        the same names in this package
//	time.Timer, NewTimer                the same names in this package
//	time.Ticker, NewTicker, Tick        the same names in this package
//	context.WithTimeout, WithDeadline   the same names in this package
//	context.WithCancel                  the same name in this package
//	persister.Save(...) and so on       Persist(); persister.Save(...)
//	os.Exit, log.Fatal, Fatalf, Fatalln the same names in this package
//	l.Fatal and so on, for a log.Logger see [HookLogger]
//	http.ListenAndServe                 the same name in this package
//	rand.Seed, NewSource                the same names in this package
//	package-level var, func init        see [AddVariable] and [AddInitializer]
//	rand.Intn and so on                 Rand.Intn, or RandV2.IntN for math/rand/v2
//
// The course's own packages and its persister must not be instrumented.
//
// Some terms come from the lab. The solution is the student's Raft package, the tester is the
// course's test harness, the persister is its simulated disk, and the service is the state machine
// that receives committed commands on the channel applyCh.
package host

import (
	"io"

	"raftplay/raft/nodeproto"
)

// Glue connects the host to one solution and to the course's packages in the student's copy.
type Glue struct {
	// NewNode, if not nil, replaces the node for the MIT lab and all other fields. The host calls it for
	// each run, inside the bubble, and the node runs the solution with a [Runner].
	NewNode func() nodeproto.Node

	// Make is the solution's Make function. The host calls it by reflection, and finds Start,
	// GetState, Snapshot, the RPC handlers and the fields of ApplyMsg by name.
	Make any
	// NewPersister returns a pointer to an empty persister.
	NewPersister func() any
	// NewEnd returns a *labrpc.ClientEnd whose Call method calls call and returns its result.
	NewEnd func(call func(method string, args, reply any) bool) any
	// Encode and Decode use a new encoder or decoder of the kind that labrpc uses.
	Encode func(w io.Writer, value any) error
	Decode func(r io.Reader, pointer any) error
	// CondInstallSnapshot means that the tester calls the method of that name for each snapshot on
	// applyCh, and ignores the snapshot if the method returns false.
	CondInstallSnapshot bool
	// RestoresSnapshot means that the tester loads the stored snapshot itself when it restarts a
	// node, as it does from 2022. The tester of 2021 keeps its state instead, and ignores commands
	// that its snapshot already covers.
	RestoresSnapshot bool
	// AllowsGaps means that the student has removed the tester's check for skipped indexes, usually
	// because the solution does not send no-op entries on applyCh. The host reports each gap as a no-op.
	AllowsGaps bool
	// ExtendsSnapshots means that the student's tester puts extra values in a snapshot, usually for
	// Raft to decode. The host's snapshots lack them, so it takes none.
	ExtendsSnapshots bool
	// Roles holds the names of the solution's constants for the roles, by their values.
	Roles map[int64]string
}
