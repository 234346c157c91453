package main

import (
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"sync"

	"github.com/KimMachineGun/automemlimit/memlimit"
	"github.com/prometheus/client_golang/prometheus"

	"raftplay/raft/engine"
	"raftplay/scenarios/watch"
	"raftplay/server/fairshare"
	"raftplay/server/link/shortlink"
	"raftplay/server/metrics"
	"raftplay/server/session"
	"raftplay/server/storage"
	"raftplay/web/backend"
	"raftplay/web/handout"
	"raftplay/web/isolation/dispatch"
	"raftplay/web/isolation/pool"
	"raftplay/web/isolation/wire"
	"raftplay/web/isolation/worker"
	"raftplay/web/library"
	"raftplay/web/runapi"
)

// serverParts holds what a server's front and its backend share.
type serverParts struct {
	store          storage.Store
	library        *library.Library
	local          *watch.Watcher        // The local scenarios, or nil.
	implementation engine.Implementation // The default implementation of a new cluster, or nil.
	pseudonyms     fairshare.Pseudonyms
	metrics        metrics.Recorder
	gatherer       prometheus.Gatherer // The source of the recorded metrics.
	log            *slog.Logger
}

// newBackend returns the server's backend. A local-only server simulates in its own process, and any other
// server in worker processes.
func (o *serveOptions) newBackend(parts serverParts, isLocalOnly bool) (backend.Backend, error) {
	links, err := shortlink.New(parts.store, parts.log)
	if err != nil {
		return nil, err
	}
	reloadAssets := o.staticDir != ""
	template := handoutTemplate(o.assets(), reloadAssets)

	if isLocalOnly {
		hub := session.NewHub(session.Options{
			Limits:     o.limits,
			Metrics:    parts.metrics,
			Log:        parts.log,
			Store:      parts.store,
			Pseudonyms: parts.pseudonyms,
		})
		return runapi.New(runapi.Options{
			Hub:            hub,
			Library:        parts.library,
			Links:          links,
			Implementation: parts.implementation,
			Handout:        template,
			Log:            parts.log,
		}), nil
	}

	settings := wire.Settings{Limits: o.limits, Pseudonyms: parts.pseudonyms}
	if parts.implementation != nil {
		settings.Implementation = parts.implementation.Name()
	}
	// Leave most of a container's memory to the workers. This fails on systems without cgroups, which need no limit.
	_, _ = memlimit.Set(memlimit.WithRatio(frontMemoryRatio))
	return dispatch.New(dispatch.Options{
		Settings:    settings,
		Launch:      pool.LaunchSelf,
		MemoryBytes: o.workerBytes(),
		Store:       parts.store,
		Links:       links,
		Local:       parts.local,
		Handout:     template,
		Metrics:     parts.metrics,
		Log:         parts.log,
	}), nil
}

// handoutTemplate returns a function that bundles the template of an HTML export. Unless reload
// is true, it does so once.
func handoutTemplate(assets fs.FS, reload bool) func() ([]byte, error) {
	build := func() ([]byte, error) { return handout.Template(assets) }
	if reload {
		return build
	}
	return sync.OnceValues(build)
}

// These constants divide a container's memory. The rest is for SQLite, network buffers, the program's code, and
// what workers allocate between two measurements.
const (
	frontMemoryRatio  = 0.2 // for the Go runtime of the front, unless GOMEMLIMIT is set
	workerMemoryRatio = 0.68
)

// defaultWorkerMB is the default of --max-worker-mb outside a container. It suits a machine with 2 GB.
const defaultWorkerMB = 1400

// workerBytes returns the memory that all worker processes may use together.
func (o *serveOptions) workerBytes() int64 {
	if o.workerMB > 0 {
		return int64(o.workerMB) << 20
	}
	if limit, err := memlimit.FromCgroup(); err == nil {
		return int64(float64(limit) * workerMemoryRatio)
	}
	return defaultWorkerMB << 20
}

// runWorker runs this process as a worker of a hosted server, and returns the exit status.
func runWorker() int {
	log := slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelError}))
	if err := worker.Serve(pool.Attach(), log); err != nil {
		fmt.Fprintln(os.Stderr, "raftplay:", err)
		return 1
	}
	return 0
}
