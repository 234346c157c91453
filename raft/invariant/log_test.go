package invariant

import (
	"testing"

	"raftplay/raft"
)

// Every version of a log keeps its entries, including the unknown ones, when another version is
// truncated and extended.
func TestLogVersionsKeepTheirEntries(t *testing.T) {
	for _, unknown := range []int{0, 5} {
		logs, terms := []entryLog{{len: unknown}}, [][]raft.Term{make([]raft.Term, unknown)}
		for term := raft.Term(1); term < 400; term++ {
			log, want := logs[len(logs)-1], terms[len(terms)-1]
			n := log.len
			if term%97 == 0 || term == 3 {
				n = n * 2 / 3
			}
			logs, terms = append(logs, log.prefix(n).with(logEntry{term: term})), append(terms, append(want[:n:n], term))
		}
		for version, log := range logs {
			if log.len != len(terms[version]) {
				t.Fatalf("version %d has %d entries, want %d", version, log.len, len(terms[version]))
			}
			for i, want := range terms[version] {
				if got := log.at(i).term; got != want {
					t.Fatalf("entry %d of version %d has term %d, want %d", i+1, version, got, want)
				}
			}
		}
	}
}
