package main

import (
	"bufio"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
)

// target is the server, or the set of replicas, that a measurement sends its traffic to.
type target struct {
	base    *url.URL
	cluster *replicaSet // The replicas behind base, or nil for a single server.
}

// newClient returns a client of the target with the given client IP.
func (p target) newClient(clientIP string) *apiClient {
	if p.cluster == nil {
		return newAPIClient(p.base, clientIP)
	}
	return newAPIClientWithDialer(p.cluster.dial, p.base, clientIP)
}

// residentMemory returns the server's resident memory in bytes.
func (p target) residentMemory() (float64, error) { return p.metric("process_resident_memory_bytes") }

// appendStats returns the number of changes that the server has persisted and the total time that
// took, in seconds.
func (p target) appendStats() (n, seconds float64, err error) {
	if n, err = p.metric("raftplay_append_seconds_count"); err == nil {
		seconds, err = p.metric("raftplay_append_seconds_sum")
	}
	return n, seconds, err
}

// metric returns the value of a Prometheus metric, summed over all replicas.
func (p target) metric(name string) (sum float64, err error) {
	if p.cluster == nil {
		return scrapeMetric(p.base, name)
	}
	for _, s := range p.cluster.replicas {
		n, err := scrapeMetric(s.base, name)
		if err != nil {
			return 0, err
		}
		sum += n
	}
	return sum, nil
}

func scrapeMetric(base *url.URL, name string) (float64, error) {
	resp, err := http.Get(base.JoinPath("/metrics").String())
	if err != nil {
		return 0, err
	}
	defer resp.Body.Close()
	lines := bufio.NewScanner(resp.Body)
	for lines.Scan() {
		if value, ok := strings.CutPrefix(lines.Text(), name+" "); ok {
			return strconv.ParseFloat(value, 64)
		}
	}
	return 0, fmt.Errorf("the server does not export the metric %s", name)
}
