package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"net"
	"sync"
	"sync/atomic"

	"raftplay/cmd/internal/bugfinder"
	"raftplay/cmd/internal/bugfinder/report"
	"raftplay/raft/engine"
	"raftplay/raft/external"
	"raftplay/server/api"
)

// serveReport serves initialReport on the loopback interface until ctx is done, and opens it in a
// browser. It returns the latest report, which differs from initialReport if the user has re-run
// the check.
func (o *checkOptions) serveReport(
	ctx context.Context, initialReport *report.Report, stdout, stderr io.Writer,
) (*report.Report, error) {
	ctx, cancel := context.WithCancel(ctx)
	c := &checker{status: checkStatus{Report: initialReport}}
	c.check = func() (*report.Report, error) {
		r, err := o.check(ctx, io.Discard, c.setActivity, c.setRetried)
		return r, cmp.Or(err, ctx.Err()) // An interrupted check must not replace a complete report.
	}
	if o.playground.current.Load() != nil {
		engine.Register(&o.playground)
	}

	fmt.Fprintln(stdout)
	err := serve(ctx, serveOptions{
		addr:        chooseReportAddress(),
		openBrowser: true,
		checker:     c,
		publicURL:   o.publicURL,
		limits:      api.DefaultLimits(),
	}, stdout, stderr)

	// End any re-run that is in progress, so that the status can be read without its lock.
	cancel()
	c.running.Wait()
	return c.status.Report, err
}

// chooseReportAddress returns the default address if it is free, because links to it also work on
// other computers that run Raftplay. Otherwise it returns an address that selects any free port.
func chooseReportAddress() string {
	listener, err := net.Listen("tcp", defaultAddress)
	if err != nil {
		return "127.0.0.1:0"
	}
	listener.Close()
	return defaultAddress
}

// latestProgram is the [engine.Implementation] of the most recently checked build. The playground
// uses it to extend a counterexample, even after a re-run has replaced the build.
type latestProgram struct {
	current atomic.Pointer[external.Implementation]
}

func (p *latestProgram) Name() string                      { return p.current.Load().Name() }
func (p *latestProgram) Capabilities() engine.Capabilities { return p.current.Load().Capabilities() }
func (p *latestProgram) New(o engine.Options) engine.Node  { return p.current.Load().New(o) }

// replace makes new runs use nodes, and ends the processes of the previous build.
func (p *latestProgram) replace(nodes *nodeSource) error {
	program, err := external.New(nodes.name, nodes.newNode, external.Options{})
	if err != nil {
		return err
	}
	if previous := p.current.Swap(program); previous != nil {
		return previous.Close()
	}
	return nil
}

// close ends the processes of the current build, if there is one.
func (p *latestProgram) close() {
	if program := p.current.Load(); program != nil {
		program.Close()
	}
}

// checkStatus is the response to GET /api/report.
type checkStatus struct {
	Report   *report.Report `json:"report"`
	Running  bool           `json:"running"`
	Progress string         `json:"progress,omitempty"`
	// The reason why the latest check could not run. Report is then from an earlier check.
	Error string `json:"error,omitempty"`
	// Retried holds, by the ID of a finding, the outcome of its saved schedule in the running check. It is "fixed",
	// "stillFailing", "inconclusive", or "foundAgain" if the schedule passed but the search has since found the bug.
	Retried map[string]string `json:"retried,omitempty"`
}

// checker implements [raftplay/web.Checker]. It runs at most one check at a time.
type checker struct {
	check   func() (*report.Report, error)
	running sync.WaitGroup

	mu     sync.Mutex
	status checkStatus
}

// Status returns a copy of the current [checkStatus].
func (c *checker) Status() any {
	c.mu.Lock()
	defer c.mu.Unlock()
	status := c.status
	status.Retried = maps.Clone(status.Retried) // The caller encodes it without the lock.
	return status
}

// Rerun starts a check in the background, unless one is running. The previous report stays until a check succeeds.
func (c *checker) Rerun() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.status.Running {
		return
	}

	c.status = checkStatus{Report: c.status.Report, Running: true}
	c.running.Go(func() {
		r, err := c.check()
		c.mu.Lock()
		defer c.mu.Unlock()
		if err != nil {
			problem := "The check could not run, so the report below is out of date.\n" + err.Error()
			c.status = checkStatus{Report: c.status.Report, Error: problem}
		} else {
			c.status = checkStatus{Report: r}
		}
	})
}

// setRetried records the outcome of a saved finding in the status of the running check.
func (c *checker) setRetried(retried bugfinder.Retried) {
	outcome := "fixed"
	switch {
	case retried.FoundAgain:
		outcome = "foundAgain"
	case retried.StillFailing:
		outcome = "stillFailing"
	case retried.Doubt != "":
		outcome = "inconclusive"
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	if c.status.Retried == nil {
		c.status.Retried = map[string]string{}
	}
	c.status.Retried[retried.ID] = outcome
}

func (c *checker) setActivity(text string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.status.Progress = text
}
