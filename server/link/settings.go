package link

import (
	"fmt"
	"maps"
	"math"
	"slices"

	"raftplay/raft"
	"raftplay/raft/sim"
)

// paramFields and overrideParamFields hold the link field numbers of the numeric protocol
// parameters, for the cluster's settings and for a per-node override. Both follow the order of the
// parameter list in package raft.
var (
	paramFields         = []uint64{5, 13, 14, 15, 17, 30}
	overrideParamFields = []uint64{4, 9, 10, 11, 12, 30}
)

func writeParams(w *fieldWriter, fields []uint64, s *sim.Params) {
	for i, n := range s.Fields() {
		putInt(w, fields[i], *n)
	}
}

// readParam stores f in the parameter that has its number in fields. If there is none, it leaves f unread.
func readParam(f *fieldReader, fields []uint64, s *sim.Params) {
	if i := slices.Index(fields, f.number); i >= 0 {
		*s.Fields()[i] = readIntPointer(f)
	}
}

// readDisk stores the field f in s, or sets f.err.
func readDisk(f *fieldReader, s *sim.DiskSettings) {
	switch f.number {
	case fieldDiskMode:
		s.Mode = f.readString()
	case fieldDiskLatencyMin:
		readRangeBound(f, &s.Latency, lowerBound)
	case fieldDiskLatencyMax:
		readRangeBound(f, &s.Latency, upperBound)
	}
}

// writeOverride writes the per-node settings of node id. When the override is part of an action, id
// is raft.None, because the action already names the node.
func writeOverride(w *fieldWriter, id raft.NodeID, s *sim.NodeSettings) {
	w.writeUint(fieldOverrideNode, uint64(id))
	writeRules(w, s.Rules)
	writeParams(w, overrideParamFields, &s.Params)
	putRange(w, fieldOverrideElectionMin, s.ElectionTimeout)
	putInt(w, fieldOverrideHeartbeat, s.HeartbeatInterval)
	if s.ClockSpeed != nil {
		w.putSigned(fieldOverrideClockSpeed, s.ClockSpeed.Thousandths())
	}
	if s.Disk != nil {
		putRange(w, fieldOverrideDiskMin, &s.Disk.Latency)
	}
}

// readOverride stores the field f of a per-node override in id or s, or sets f.err.
func readOverride(f *fieldReader, id *raft.NodeID, s *sim.NodeSettings) {
	switch f.number {
	case fieldOverrideNode:
		*id = raft.NodeID(f.readUintAtMost(math.MaxUint8))
	case fieldRuleEnabled, fieldRuleDisabled:
		readRule(f, &s.Rules)
	case fieldOverrideElectionMin:
		readRangeBound(f, &s.ElectionTimeout, lowerBound)
	case fieldOverrideElectionMax:
		readRangeBound(f, &s.ElectionTimeout, upperBound)
	case fieldOverrideHeartbeat:
		s.HeartbeatInterval = new(f.readInt64())
	case fieldOverrideClockSpeed:
		s.ClockSpeed = new(sim.ClockSpeedOf(f.readInt64()))
	case fieldOverrideDiskMin, fieldOverrideDiskMax:
		if s.Disk == nil {
			s.Disk = &sim.NodeDiskSettings{}
		}
		bound := f.number - fieldOverrideDiskMin // The two fields have consecutive numbers.
		s.Disk.Latency[bound] = f.readInt64()
	default:
		readParam(f, overrideParamFields, &s.Params)
	}
}

// writeOverrides writes one field with the given number for each node that has an override.
func writeOverrides(w *fieldWriter, number uint64, overrides map[string]*sim.NodeSettings) {
	for id := raft.NodeID(1); id <= raft.MaxNodes; id++ {
		if override := overrides[id.String()]; override != nil {
			w.putRecord(number, func(w *fieldWriter) { writeOverride(w, id, override) })
		}
	}
}

// validateOverrides returns an error for an override that [writeOverrides] would silently omit.
func validateOverrides(overrides map[string]*sim.NodeSettings) error {
	for _, name := range slices.Sorted(maps.Keys(overrides)) {
		if id, known := raft.ParseNodeID(name); !known || name != id.String() || overrides[name] == nil {
			return fmt.Errorf(
				"cannot encode the override for %.20q: it must have settings and name a node from N-1 to N-%d",
				name, raft.MaxNodes)
		}
	}
	return nil
}

// readNodeOverride adds the override in the record f to overrides, allocating the map if necessary.
func readNodeOverride(f *fieldReader, overrides *map[string]*sim.NodeSettings) {
	var id raft.NodeID
	override := &sim.NodeSettings{}
	f.repeats = true
	f.readRecord(func(f *fieldReader) { readOverride(f, &id, override) })

	if *overrides == nil {
		*overrides = map[string]*sim.NodeSettings{}
	}
	(*overrides)[id.String()] = override
}

func writeClients(w *fieldWriter, s *sim.ClientSettings) {
	putInt(w, fieldClientsCount, s.Count)
	putInt(w, fieldClientsTimeout, s.Timeout)
}

// readClients stores the field f in s, or sets f.err.
func readClients(f *fieldReader, s *sim.ClientSettings) {
	switch f.number {
	case fieldClientsCount:
		s.Count = readIntPointer(f)
	case fieldClientsTimeout:
		s.Timeout = new(f.readInt64())
	}
}

// writeRules writes the name of each rule, in a field whose number says whether the rule is enabled.
func writeRules(w *fieldWriter, rules map[string]bool) {
	for _, name := range slices.Sorted(maps.Keys(rules)) {
		if rules[name] {
			w.putBytes(fieldRuleEnabled, []byte(name))
		} else {
			w.putBytes(fieldRuleDisabled, []byte(name))
		}
	}
}

func readRule(f *fieldReader, rules *map[string]bool) {
	if *rules == nil {
		*rules = map[string]bool{}
	}
	(*rules)[f.readString()] = f.number == fieldRuleEnabled
	f.repeats = true
}
