package main

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"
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

// workerBytesMetric is the private memory of all worker processes.
const workerBytesMetric = "raftplay_worker_bytes"

// residentMemory returns the front's resident memory plus the private memory of its worker processes, in bytes.
func (p target) residentMemory() (float64, error) {
	front, err := p.metric("process_resident_memory_bytes")
	if err != nil {
		return 0, err
	}
	workers, err := p.metric(workerBytesMetric)
	return front + workers, err
}

// waitUntilIdle waits until the server uses almost no CPU time. A new server first compresses its front end, which would
// distort a measurement.
func (p target) waitUntilIdle(ctx context.Context) error {
	const interval, idleCPUSeconds, maxWait = 2 * time.Second, 0.1, 3 * time.Minute
	ctx, cancel := context.WithTimeoutCause(ctx, maxWait, errors.New("the server is still busy after three minutes; stop its other clients"))
	defer cancel()
	previous := math.Inf(-1)
	for ctx.Err() == nil {
		seconds, err := p.metric("process_cpu_seconds_total")
		if err != nil {
			return fmt.Errorf("cannot read the server's metrics (is it running?): %w", err)
		}
		if seconds-previous < idleCPUSeconds {
			return nil
		}
		previous = seconds
		sleep(ctx, interval)
	}
	return context.Cause(ctx)
}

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
	lines, err := scrapeLines(base, name+" ")
	if err != nil {
		return 0, err
	}
	if len(lines) == 0 {
		return 0, fmt.Errorf("the server does not export the metric %s", name)
	}
	return strconv.ParseFloat(lines[0], 64)
}

// scrapeLines returns the rest of each line of the server's metrics that starts with prefix.
func scrapeLines(base *url.URL, prefix string) (found []string, err error) {
	resp, err := http.Get(base.JoinPath("/metrics").String())
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("cannot read the server's metrics: %s", resp.Status)
	}
	lines := bufio.NewScanner(resp.Body)
	for lines.Scan() {
		if rest, ok := strings.CutPrefix(lines.Text(), prefix); ok {
			found = append(found, rest)
		}
	}
	return found, lines.Err()
}

// killCounts lists how many worker processes a server has killed for each reason, such as "cpu: 2". It is empty
// if there were no kills.
type killCounts []string

func scrapeKills(base *url.URL) (kills killCounts, err error) {
	lines, err := scrapeLines(base, `raftplay_workers_killed_total{reason="`)
	for _, line := range lines {
		if reason, count, _ := strings.Cut(line, `"} `); count != "0" {
			kills = append(kills, reason+": "+count)
		}
	}
	return kills, err
}

func (k killCounts) String() string { return cmp.Or(strings.Join(k, ", "), "0") }
