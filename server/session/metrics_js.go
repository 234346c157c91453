package session

type (
	gauge      = discardedMetric
	counter    = discardedMetric
	counterVec = discardedMetric
	histogram  = discardedMetric
)

// discardedMetric replaces Prometheus's types in a browser, where nothing collects metrics and the
// library would only enlarge the download.
type discardedMetric struct{}

func (discardedMetric) Inc()                                        {}
func (discardedMetric) Dec()                                        {}
func (discardedMetric) Add(float64)                                 {}
func (discardedMetric) Sub(float64)                                 {}
func (discardedMetric) Set(float64)                                 {}
func (discardedMetric) Observe(float64)                             {}
func (m discardedMetric) WithLabelValues(...string) discardedMetric { return m }
