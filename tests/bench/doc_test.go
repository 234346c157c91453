// Package bench benchmarks the simulator. It compares commit throughput with etcd's raft library
// (go.etcd.io/raft/v3), and measures seeking, forking and memory use in a long run. The package
// contains only tests, so that etcd is not linked into the raftplay binary.
//
//	go test ./tests/bench -run '^$' -bench .
package bench
