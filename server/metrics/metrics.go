// Package metrics defines the server's metrics. Code reports plain [Sample] values to a [Recorder], so
// a worker process can forward them to the front, and the WebAssembly module can discard them.
package metrics

// Metric identifies a metric.
type Metric int

// These are all metrics. Their help texts in this file describe them.
const (
	Sessions Metric = iota
	Viewers
	EventsInMemory
	Started
	Panics
	Events
	Actions
	Rejections
	SlowReaders
	StoredSessions
	StoredLinks
	StoredBytes
	Loaded
	Evicted
	Pruned
	Corrupted
	AppendLatency
	RequestLatency
	DeliveryLatency
	Workers
	WorkerBytes
	WorkerKills
)

type kind int

const (
	counter kind = iota
	gauge
	histogram
)

// definition describes a metric.
type definition struct {
	kind  kind
	name  string
	label string // name of the metric's label, or "" if it has none
	help  string
}

var definitions = [...]definition{
	Sessions:       {gauge, "raftplay_sessions", "", "Number of sessions loaded in memory."},
	Viewers:        {gauge, "raftplay_viewers", "", "Number of open connections to sessions."},
	EventsInMemory: {gauge, "raftplay_events_kept", "", "Number of events that loaded sessions hold in memory."},
	Started:        {counter, "raftplay_sessions_started_total", "", "Total number of sessions created."},
	Panics: {counter, "raftplay_sessions_broken_total", "",
		"Total number of sessions stopped by an internal error."},
	Events:  {counter, "raftplay_events_total", "", "Total number of simulation events produced in sessions."},
	Actions: {counter, "raftplay_actions_total", "do", "Total number of actions applied, by action type."},
	Rejections: {counter, "raftplay_rejections_total", "code",
		"Total number of rejected requests, by error code."},
	SlowReaders: {counter, "raftplay_slow_readers_total", "",
		"Total number of connections closed because the client read too slowly."},
	StoredSessions: {gauge, "raftplay_sessions_stored", "",
		"Number of sessions in the store, whether or not they are loaded."},
	StoredLinks: {gauge, "raftplay_links_stored", "", "Number of short links in the store."},
	StoredBytes: {gauge, "raftplay_stored_bytes", "", "Size of the stored sessions and short links, in bytes."},
	Loaded: {counter, "raftplay_sessions_resumed_total", "",
		"Total number of sessions loaded from the store."},
	Evicted: {counter, "raftplay_sessions_evicted_total", "", "Total number of sessions evicted from memory."},
	Pruned: {counter, "raftplay_sessions_pruned_total", "",
		"Total number of sessions deleted because of the retention period or the storage limit."},
	Corrupted: {counter, "raftplay_sessions_damaged_total", "",
		"Total number of sessions found to be corrupted when they were loaded."},
	AppendLatency: {histogram, "raftplay_append_seconds", "", "Time to persist one session change, in seconds."},
	RequestLatency: {histogram, "raftplay_request_seconds", "",
		"Time from the arrival of a request to its response, in seconds."},
	DeliveryLatency: {histogram, "raftplay_delivery_seconds", "",
		"Time from publishing an event to writing it to a waiting connection, in seconds."},
	Workers:     {gauge, "raftplay_workers", "", "Number of running worker processes."},
	WorkerBytes: {gauge, "raftplay_worker_bytes", "", "Memory that all worker processes use, in bytes."},
	WorkerKills: {counter, "raftplay_workers_killed_total", "reason",
		"Total number of worker processes that were killed, by reason."},
}

func (m Metric) isDefined() bool { return m >= 0 && int(m) < len(definitions) }

// IsGauge reports whether m is a gauge, whose samples are differences that can be negative.
func (m Metric) IsGauge() bool { return m.isDefined() && definitions[m].kind == gauge }

// Sample is one update of a metric. A counter or a gauge adds Value, and a histogram observes it.
type Sample struct {
	Metric Metric
	Label  string // Label is the value of the metric's label, if it has one.
	Value  float64
}

// Recorder receives samples. It must be safe for concurrent use. The methods of a nil Recorder discard them.
type Recorder func(Sample)

// Add records a sample of a metric that has no label.
func (r Recorder) Add(m Metric, value float64) { r.AddLabeled(m, "", value) }

// AddLabeled records a sample of a metric that has a label.
func (r Recorder) AddLabeled(m Metric, label string, value float64) {
	if r != nil {
		r(Sample{m, label, value})
	}
}
