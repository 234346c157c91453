package main

import (
	"bufio"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
)

// place is where visitors find a server, or several.
type place struct {
	base    *url.URL
	cluster *cluster // that is at base, nil if one server is
}

// visitor returns somebody who uses it.
func (p place) visitor(address string) *visitor {
	if p.cluster == nil {
		return newVisitor(p.base, address)
	}
	return newVisitorThrough(p.cluster.dial, p.base, address)
}

// memory returns the memory of the server, in bytes.
func (p place) memory() (float64, error) { return p.metric("process_resident_memory_bytes") }

// appends returns how many changes the server has kept, and how long that took, in
// seconds.
func (p place) appends() (n, seconds float64, err error) {
	if n, err = p.metric("raftplay_append_seconds_count"); err == nil {
		seconds, err = p.metric("raftplay_append_seconds_sum")
	}
	return n, seconds, err
}

// metric returns one of the server's own numbers; of several servers, the sum.
func (p place) metric(name string) (sum float64, err error) {
	if p.cluster == nil {
		return metricAt(p.base, name)
	}
	for _, s := range p.cluster.servers {
		n, err := metricAt(s.base, name)
		if err != nil {
			return 0, err
		}
		sum += n
	}
	return sum, nil
}

func metricAt(base *url.URL, name string) (float64, error) {
	answer, err := http.Get(base.JoinPath("/metrics").String())
	if err != nil {
		return 0, err
	}
	defer answer.Body.Close()
	lines := bufio.NewScanner(answer.Body)
	for lines.Scan() {
		if value, is := strings.CutPrefix(lines.Text(), name+" "); is {
			return strconv.ParseFloat(value, 64)
		}
	}
	return 0, fmt.Errorf("the server does not tell its %s", name)
}
