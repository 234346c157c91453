//go:build !js

package metrics

import (
	"strings"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
)

// NewPrometheus registers all metrics with registerer, and returns a recorder that updates them. The recorder
// ignores unknown metrics and negative samples of anything but a gauge, because samples can come from another process.
func NewPrometheus(registerer prometheus.Registerer) Recorder {
	var updates [len(definitions)]func(Sample)
	for m, d := range definitions {
		updates[m] = d.register(promauto.With(registerer))
	}

	return func(s Sample) {
		isValid := s.Value >= 0 || s.Metric.IsGauge()
		if s.Metric.isDefined() && isValid {
			updates[s.Metric](s)
		}
	}
}

// register creates the Prometheus metric for d, and returns a function that updates it.
func (d definition) register(factory promauto.Factory) func(Sample) {
	switch {
	case d.kind == gauge:
		g := factory.NewGauge(prometheus.GaugeOpts{Name: d.name, Help: d.help})
		return func(s Sample) { g.Add(s.Value) }
	case d.kind == histogram:
		buckets := prometheus.ExponentialBuckets(0.0001, 2.5, 14) // from 0.1 ms to about 15 s
		h := factory.NewHistogram(prometheus.HistogramOpts{Name: d.name, Help: d.help, Buckets: buckets})
		return func(s Sample) { h.Observe(s.Value) }
	case d.label != "":
		counters := factory.NewCounterVec(prometheus.CounterOpts{Name: d.name, Help: d.help}, []string{d.label})
		// Prometheus panics if a label is not valid UTF-8.
		return func(s Sample) { counters.WithLabelValues(strings.ToValidUTF8(s.Label, "?")).Add(s.Value) }
	}
	c := factory.NewCounter(prometheus.CounterOpts{Name: d.name, Help: d.help})
	return func(s Sample) { c.Add(s.Value) }
}
