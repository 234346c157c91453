package etcd

import (
	"crypto/sha256"
	"fmt"
	"math"
	"slices"

	etcdraft "go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"raftplay/raft/nodeproto"
)

// entryOverheadBytes is roughly the memory that a log entry needs in addition to its command.
const entryOverheadBytes = 200

// disk is a node's stable storage. It also keeps the log in the protocol's terms, and updates that
// copy incrementally, so that the cost of a request does not grow with the length of the log.
type disk struct {
	*etcdraft.MemoryStorage
	// base is the configuration at the snapshot, or the initial configuration if there is none.
	base *nodeproto.Configuration

	// Replies share log.Entries, so its elements are never overwritten.
	log      nodeproto.Log
	latest   *nodeproto.Configuration // latest is the configuration at the end of the log.
	logBytes int
	logHash  [sha256.Size]byte // logHash covers the snapshot and the entries.
}

func newDisk(voters []int) *disk {
	initial := &nodeproto.Configuration{Voters: slices.Sorted(slices.Values(voters))}
	d := &disk{MemoryStorage: etcdraft.NewMemoryStorage(), base: initial}
	d.reloadLog()
	return d
}

// InitialState supplies the initial voters directly. The library's own Bootstrap would instead start
// the log with one entry per voter, and so shift every index relative to other implementations.
func (d *disk) InitialState() (*pb.HardState, *pb.ConfState, error) {
	state, _, err := d.MemoryStorage.InitialState()
	return state, toConfState(d.base), err
}

// save persists the snapshot, entries and hard state of ready.
func (d *disk) save(ready *etcdraft.Ready) {
	if !etcdraft.IsEmptySnap(ready.Snapshot) {
		mustSucceed(d.ApplySnapshot(ready.Snapshot))
		d.base = fromConfState(ready.Snapshot.GetMetadata().GetConfState())
		d.reloadLog()
	}

	if len(ready.Entries) > 0 {
		truncates := ready.Entries[0].GetIndex() <= must(d.LastIndex())
		mustSucceed(d.Append(ready.Entries))
		if truncates {
			d.reloadLog()
		} else {
			d.extendLog(ready.Entries)
		}
	}

	if !etcdraft.IsEmptyHardState(ready.HardState) {
		mustSucceed(d.SetHardState(ready.HardState))
	}
}

// compact replaces the entries up to snapshot.Index, which the node must have applied. It ignores a
// snapshot that is not newer than the current one.
func (d *disk) compact(snapshot *nodeproto.Snapshot) {
	if snapshot.Index <= d.log.Snapshot.Index {
		return
	}
	d.base = d.configurationAt(snapshot.Index)
	must(d.CreateSnapshot(snapshot.Index, toConfState(d.base), []byte(snapshot.Data)))
	mustSucceed(d.Compact(snapshot.Index))
	d.reloadLog()
}

// configurationAt returns the configuration after the entry at index, which must be in the log or be
// the last entry of the snapshot.
func (d *disk) configurationAt(index uint64) *nodeproto.Configuration {
	c := d.base
	for _, entry := range d.log.Entries[:index-d.log.Snapshot.Index] {
		if entry.Configuration != nil {
			c = entry.Configuration
		}
	}
	return c
}

// reloadLog rebuilds the copy of the log after entries have been removed.
func (d *disk) reloadLog() {
	snapshot := must(d.Snapshot())
	metadata := snapshot.GetMetadata()
	position := nodeproto.Position{Index: metadata.GetIndex(), Term: metadata.GetTerm()}

	d.log = nodeproto.Log{Snapshot: position, Entries: []nodeproto.Entry{}}
	d.latest = d.base
	d.logBytes = 0
	d.logHash = sha256.Sum256(fmt.Appendf(nil, "%v %v %s", position, *d.base, snapshot.GetData()))

	if last := must(d.LastIndex()); last > position.Index {
		const noSizeLimit = math.MaxUint64
		entries := must(d.Entries(position.Index+1, last+1, noSizeLimit))
		d.extendLog(entries)
	}
}

// extendLog appends entries to the copy of the log, and updates its size, hash and latest configuration.
func (d *disk) extendLog(entries []*pb.Entry) {
	for _, stored := range entries {
		entry := nodeproto.Entry{Term: stored.GetTerm()}
		if stored.GetType() == pb.EntryConfChangeV2 {
			d.latest = configurationAfter(d.latest, decodeChange(stored))
			entry.Configuration = d.latest
		} else {
			entry.Command = string(stored.GetData())
		}
		d.log.Entries = append(d.log.Entries, entry)
		d.logBytes += len(stored.GetData()) + entryOverheadBytes

		chained := fmt.Appendf(nil, "%s %d %d %s", d.logHash[:], stored.GetTerm(), stored.GetType(), stored.GetData())
		d.logHash = sha256.Sum256(chained)
	}
}

// entriesAfter returns the count entries that follow the one at index prev. It copies them, because a
// reply would otherwise keep the whole log alive after reloadLog has replaced it.
func (d *disk) entriesAfter(prev uint64, count int) []nodeproto.Entry {
	return append([]nodeproto.Entry{}, d.log.Entries[prev-d.log.Snapshot.Index:][:count]...)
}
