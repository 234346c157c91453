package session

import (
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
)

// Metrics is what a server counts.
type Metrics struct {
	Sessions    prometheus.Gauge
	Viewers     prometheus.Gauge
	Kept        prometheus.Gauge
	Started     prometheus.Counter
	Broken      prometheus.Counter
	Events      prometheus.Counter
	Actions     *prometheus.CounterVec // by what they do
	Rejections  *prometheus.CounterVec // by code
	SlowReaders prometheus.Counter
	Stored      prometheus.Gauge // the next three: as [Hub.Prune] found them
	Links       prometheus.Gauge
	StoredBytes prometheus.Gauge
	Resumed     prometheus.Counter
	Evicted     prometheus.Counter
	Pruned      prometheus.Counter
	Damaged     prometheus.Counter
	Append      prometheus.Histogram
	Acting      prometheus.Histogram
	Delivery    prometheus.Histogram
}

// NewMetrics returns metrics that are registered with r.
func NewMetrics(r prometheus.Registerer) *Metrics {
	short := prometheus.ExponentialBuckets(0.0001, 2.5, 14)
	counted := promauto.With(r)
	return &Metrics{
		Sessions:    counted.NewGauge(prometheus.GaugeOpts{Name: "raftplay_sessions", Help: "Live sessions."}),
		Viewers:     counted.NewGauge(prometheus.GaugeOpts{Name: "raftplay_viewers", Help: "Connections to sessions."}),
		Kept:        counted.NewGauge(prometheus.GaugeOpts{Name: "raftplay_events_kept", Help: "Events that live sessions hold in memory."}),
		Started:     counted.NewCounter(prometheus.CounterOpts{Name: "raftplay_sessions_started_total", Help: "Sessions started."}),
		Broken:      counted.NewCounter(prometheus.CounterOpts{Name: "raftplay_sessions_broken_total", Help: "Sessions ended by an error inside the server."}),
		Events:      counted.NewCounter(prometheus.CounterOpts{Name: "raftplay_events_total", Help: "Events that happened in sessions."}),
		Actions:     counted.NewCounterVec(prometheus.CounterOpts{Name: "raftplay_actions_total", Help: "Actions applied."}, []string{"do"}),
		Rejections:  counted.NewCounterVec(prometheus.CounterOpts{Name: "raftplay_rejections_total", Help: "Requests that were rejected."}, []string{"code"}),
		SlowReaders: counted.NewCounter(prometheus.CounterOpts{Name: "raftplay_slow_readers_total", Help: "Connections let go because they did not keep up."}),
		Stored:      counted.NewGauge(prometheus.GaugeOpts{Name: "raftplay_sessions_stored", Help: "Sessions that are kept, live or not."}),
		Links:       counted.NewGauge(prometheus.GaugeOpts{Name: "raftplay_links_stored", Help: "Runs behind short links."}),
		StoredBytes: counted.NewGauge(prometheus.GaugeOpts{Name: "raftplay_stored_bytes", Help: "Bytes of sessions and short links that are kept."}),
		Resumed:     counted.NewCounter(prometheus.CounterOpts{Name: "raftplay_sessions_resumed_total", Help: "Sessions taken up again from where they are kept."}),
		Evicted:     counted.NewCounter(prometheus.CounterOpts{Name: "raftplay_sessions_put_away_total", Help: "Sessions that left memory and are kept."}),
		Pruned:      counted.NewCounter(prometheus.CounterOpts{Name: "raftplay_sessions_pruned_total", Help: "Sessions no longer kept, because of their age or of all sessions' size."}),
		Damaged:     counted.NewCounter(prometheus.CounterOpts{Name: "raftplay_sessions_damaged_total", Help: "Sessions that were opened and found damaged by the disk."}),
		Append:      counted.NewHistogram(prometheus.HistogramOpts{Name: "raftplay_append_seconds", Help: "To keep one change of a session.", Buckets: short}),
		Acting:      counted.NewHistogram(prometheus.HistogramOpts{Name: "raftplay_request_seconds", Help: "From a request's arrival to its answer.", Buckets: short}),
		Delivery:    counted.NewHistogram(prometheus.HistogramOpts{Name: "raftplay_delivery_seconds", Help: "From an event to its being written to a connection that was waiting for it.", Buckets: short}),
	}
}
