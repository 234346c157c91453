package link

import (
	"fmt"
	"maps"
	"math"
	"slices"

	"raftplay/raft"
	"raftplay/raft/sim"
)

// The fields of the numbers of [raft.SizeList], in its order.
var (
	sizeFields    = []uint64{5, 13, 14, 15, 17}
	ownSizeFields = []uint64{4, 9, 10, 11, 12}
)

func writeSizes(w *fieldWriter, fields []uint64, s *sim.Sizes) {
	for i, n := range s.List() {
		putInt(w, fields[i], *n)
	}
}

func readSize(f *fieldReader, fields []uint64, s *sim.Sizes) {
	*s.List()[slices.Index(fields, f.number)] = readInt(f)
}

func readDisk(f *fieldReader, s *sim.DiskSettings) {
	switch f.number {
	case 1:
		s.Steps = readFlag(f)
	case 2:
		readSpan(f, &s.Latency, 0)
	case 3:
		readSpan(f, &s.Latency, 1)
	}
}

// writeOwn writes what one server has of its own; its id stands before it where several
// have something.
func writeOwn(w *fieldWriter, id raft.NodeID, s *sim.NodeSettings) {
	w.num(1, uint64(id))
	writeRules(w, s.Rules)
	writeSizes(w, ownSizeFields, &s.Sizes)
	putSpan(w, 5, s.Election)
	putInt(w, 7, s.Heartbeat)
	putInt(w, 8, s.Clock)
}

func readOwn(f *fieldReader, id *raft.NodeID, s *sim.NodeSettings) {
	switch f.number {
	case 1:
		*id = raft.NodeID(f.most(math.MaxUint8))
	case 2, 3:
		readRule(f, &s.Rules)
	case 4, 9, 10, 11, 12:
		readSize(f, ownSizeFields, &s.Sizes)
	case 5:
		readSpan(f, &s.Election, 0)
	case 6:
		readSpan(f, &s.Election, 1)
	case 7:
		v := f.signed()
		s.Heartbeat = &v
	case 8:
		v := f.signed()
		s.Clock = &v
	}
}

// writeEach writes what single servers have of their own, one field for each.
func writeEach(w *fieldWriter, number uint64, each map[string]*sim.NodeSettings) {
	for id := raft.NodeID(1); id <= raft.MaxNodes; id++ {
		if own := each[id.String()]; own != nil {
			w.record(number, func(w *fieldWriter) { writeOwn(w, id, own) })
		}
	}
}

// eachHasAField returns an error for settings that [writeEach] would leave out.
func eachHasAField(each map[string]*sim.NodeSettings) error {
	for _, name := range slices.Sorted(maps.Keys(each)) {
		if id, known := raft.NodeNamed(name); !known || name != id.String() || each[name] == nil {
			return fmt.Errorf("there is no %.20q with settings of its own: nodes are called N-1 to N-%d", name, raft.MaxNodes)
		}
	}
	return nil
}

func readEach(f *fieldReader, each *map[string]*sim.NodeSettings) {
	var id raft.NodeID
	own := &sim.NodeSettings{}
	f.repeats = true
	f.record(func(f *fieldReader) { readOwn(f, &id, own) })
	if *each == nil {
		*each = map[string]*sim.NodeSettings{}
	}
	(*each)[id.String()] = own
}

func writeClients(w *fieldWriter, s *sim.ClientSettings) {
	putInt(w, 1, s.Count)
	putInt(w, 2, s.Patience)
}

func readClients(f *fieldReader, s *sim.ClientSettings) {
	switch f.number {
	case 1:
		s.Count = readInt(f)
	case 2:
		v := f.signed()
		s.Patience = &v
	}
}

// writeRules writes rules that are switched on as fields 2, and off as fields 3.
func writeRules(w *fieldWriter, rules map[string]bool) {
	for _, name := range slices.Sorted(maps.Keys(rules)) {
		if rules[name] {
			w.bytes(2, []byte(name))
		} else {
			w.bytes(3, []byte(name))
		}
	}
}

func readRule(f *fieldReader, rules *map[string]bool) {
	if *rules == nil {
		*rules = map[string]bool{}
	}
	(*rules)[f.text()] = f.number == 2
	f.repeats = true
}
