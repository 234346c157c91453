package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/cli/browser"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"

	"raftplay/scenarios/watch"
	"raftplay/server/api"
	"raftplay/server/session"
	"raftplay/server/storage"
	"raftplay/static"
	"raftplay/web"
)

var serveCommand = subcommand{
	name:  "serve",
	usage: "serve [flags] [FILE|DIRECTORY…]",
	about: `Serves the playground: a page in which one plays with live clusters. Scenarios of files, and of the .yaml files of
directories, stand in its gallery, and whoever saves one sees it there at once. The word serve may be left out.`,
	examples: []string{
		"raftplay                                # http://127.0.0.1:8080",
		"raftplay -open lesson.yaml              # in the browser, while one writes it",
		"raftplay serve -only lessons            # a class finds these, and not the library",
		"raftplay -addr 127.0.0.1:0              # at any free port",
		"raftplay serve -addr :8080 -host raft.example.org:8080",
		"raftplay serve -data /var/lib/raftplay  # sessions and short links outlive the server",
		"raftplay serve -store postgres://raftplay@db.example.org/raftplay  # several servers share them",
	},
	run: func(f *flag.FlagSet, parse func() error, s streams) (int, error) {
		o := serveFlags(f)
		if err := parse(); err != nil {
			return misused, err
		}
		o.own = f.Args()
		ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
		defer stop()
		return fine, serve(ctx, *o, s)
	},
}

// serveOptions are what the flags of serve set.
type serveOptions struct {
	addr    string
	hosts   names
	proxied bool
	page    string
	verbose bool
	own     []string // files and directories of scenarios
	only    bool
	open    bool
	store   storeOptions
	limits  api.Limits
}

// names is a flag that can be given several times.
type names []string

func (n *names) String() string { return strings.Join(*n, ",") }

// Set adds a name.
func (n *names) Set(name string) error {
	switch {
	case name == "" || name[0] == ':' && !strings.Contains(name[1:], ":"):
		return errors.New("a name is missing")
	case strings.ContainsAny(name, "/ "):
		return errors.New("a name has no scheme and no path: raft.example.org, or raft.example.org:8443")
	case strings.HasPrefix(name, "*"):
		return errors.New("each name is given by itself: the server answers to no others")
	}
	if _, port, err := net.SplitHostPort(name); err == nil && port != "*" {
		if number, err := strconv.ParseUint(port, 10, 16); err != nil || number == 0 {
			return fmt.Errorf("the port is %q: it must be a number up to 65535, or * for every port", port)
		}
	}
	*n = append(*n, name)
	return nil
}

func serveFlags(f *flag.FlagSet) *serveOptions {
	o := &serveOptions{limits: api.DefaultLimits()}
	f.StringVar(&o.addr, "addr", "127.0.0.1:8080", "address to listen at; port 0 picks a free one")
	f.Var(&o.hosts, "host", "another `name` by which browsers may call the server, with its port if that is not 80 or 443, or with :* for every port; can be given several times")
	f.BoolVar(&o.proxied, "behind-proxy", false, "visitors come through one proxy, which tells their addresses in X-Forwarded-For; nobody else can reach the server")
	storeFlags(f, &o.store)
	f.DurationVar((*time.Duration)(&o.limits.Kept), "keep", time.Duration(o.limits.Kept), "a session or a class that nobody used for so long is removed for good")
	f.StringVar(&o.page, "static", "", "serve the page from this `directory`, to work on it")
	f.BoolVar(&o.only, "only", false, "the gallery shows the scenarios of the files and directories, and not the library")
	f.BoolVar(&o.open, "open", false, "open the page in the browser")
	f.BoolVar(&o.verbose, "v", false, "log every request")
	l := &o.limits
	f.IntVar(&l.Sessions, "max-sessions", l.Sessions, "live sessions at most")
	f.IntVar(&l.Viewers, "max-viewers", l.Viewers, "connections to one session at most")
	f.IntVar(&l.Connections, "max-connections", l.Connections, "connections to all sessions at most")
	f.IntVar(&l.People, "max-people", l.People, "people in one class at most")
	f.IntVar(&l.Nodes, "max-nodes", l.Nodes, "servers in one cluster at most")
	f.IntVar(&l.Entries, "max-entries", l.Entries, "entries in one AppendEntries at most")
	f.IntVar(&l.Branches, "max-branches", l.Branches, "branches of one session at most")
	f.IntVar(&l.Events, "max-events", l.Events, "events of one run at most")
	f.IntVar(&l.AllEvents, "max-all-events", l.AllEvents, "events that all sessions keep at most")
	f.Float64Var(&l.Actions, "max-actions", l.Actions, "requests per second in one session at most")
	f.Int64Var(&l.FrameBytes, "max-frame", l.FrameBytes, "bytes of a frame from a page at most")
	f.IntVar(&l.PerVisitor, "max-per-visitor", l.PerVisitor, "live sessions of one address at most, 0 for as many as are left for all others")
	f.Int64Var(&l.BodyBytes, "max-body", l.BodyBytes, "bytes of a request's body at most; links of the longest runs need as many as there are")
	f.DurationVar((*time.Duration)(&l.Search), "max-search", time.Duration(l.Search), "how long one search for what can happen may take, 0 for no searches")
	f.IntVar(&l.SearchStates, "max-search-states", l.SearchStates, "states that one search may meet; each takes up to 250 bytes")
	f.DurationVar(&l.Idle, "idle", l.Idle, "a session that nobody watches leaves memory after this time")
	f.DurationVar(&l.Abandoned, "abandoned", l.Abandoned, "a session that is watched, but not acted on, leaves memory after this time")
	return o
}

// check returns an error that names a flag that cannot be, and fills in what follows from others.
func (o *serveOptions) check() error {
	switch {
	case o.only && len(o.own) == 0:
		return errors.New("-only shows scenarios of your own: name their files or directories")
	case o.page != "" && !isFile(filepath.Join(o.page, "index.html")):
		return fmt.Errorf("-static is %s, which has no index.html: name the directory of the page's sources", o.page)
	case o.limits.Kept <= 0:
		return fmt.Errorf("-keep is %v: it must be more than 0", time.Duration(o.limits.Kept))
	}
	if err := o.store.check(); err != nil {
		return err
	}
	return o.limits.Check()
}

func isFile(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.Mode().IsRegular()
}

// pruneEvery is how often the store is looked through for sessions that are too
// old or too many.
const pruneEvery = time.Minute

// prune keeps the store within its limits until ctx is done.
func (o *serveOptions) prune(ctx context.Context, hub *session.Hub) {
	tick := time.NewTicker(pruneEvery)
	defer tick.Stop()
	for {
		if err := hub.Prune(time.Duration(o.limits.Kept)); err != nil && !errors.Is(err, storage.ErrClosed) {
			hub.Log.Error("old sessions were not removed", "error", err)
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
	}
}

// lookThrough looks through everything that is kept, once, while others use it.
func lookThrough(ctx context.Context, hub *session.Hub) {
	if err := hub.Store.Check(ctx); err != nil && !errors.Is(err, storage.ErrClosed) {
		hub.Log.Error("what is kept is not whole", "error", err)
	}
}

// serve serves until ctx is done, and then says goodbye to everyone.
func serve(ctx context.Context, o serveOptions, s streams) error {
	if err := o.check(); err != nil {
		return err
	}
	log := o.logger(s.err)
	var own *watch.Shelf
	if len(o.own) > 0 {
		var err error
		if own, err = watch.Open(o.own, log); err != nil {
			return err
		}
		defer own.Close()
	}
	listener, err := listen(o.addr, log)
	if err != nil {
		return err
	}
	defer listener.Close()
	store, err := o.store.open()
	if err != nil {
		return err
	}
	registry := prometheus.NewRegistry()
	registry.MustRegister(reached(store), collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	hub := session.NewHub(o.limits, session.NewMetrics(registry), log, store)
	defer hub.Close()
	site, err := web.New(web.Options{
		Hub:         hub,
		Hosts:       web.NewHosts(listener.Addr(), o.hosts),
		Assets:      o.assets(),
		Fresh:       o.page != "",
		Metrics:     registry,
		Log:         log,
		BehindProxy: o.proxied,
		Near:        o.near(listener.Addr()),
		Shelf:       own,
		OnlyShelf:   o.only,
	})
	if err != nil {
		return err
	}
	if !site.Near {
		defer runtime.KeepAlive(ballast())
	}
	httpServer := newHTTPServer(site, log)
	address := "http://" + listener.Addr().String()
	fmt.Fprintf(s.out, "Raftplay is at %s\nPress Ctrl+C to stop it.\n", address)
	if o.open {
		if err := browser.OpenURL(address + o.firstPlace(own)); err != nil {
			log.Warn("no browser opens: open the address by hand", "cause", err)
		}
	}
	failed := make(chan error, 1)
	go func() { failed <- httpServer.Serve(site.Lobby(listener)) }()
	go lookThrough(ctx, hub)
	go o.prune(ctx, hub)
	select {
	case err := <-failed:
		return err
	case <-ctx.Done():
	}
	log.Info("shutting down")
	end, cancel := context.WithTimeout(context.Background(), o.limits.ShutdownGrace)
	defer cancel()
	stopped := make(chan error, 1)
	go func() { stopped <- httpServer.Shutdown(end) }() // from now on nobody is let in: a balancer finds another server at once
	site.Close(end)
	return <-stopped
}

// ballast returns memory that is never used. Go collects garbage whenever there is as much of it as is in use, and has no setting for a
// least amount: in a server that holds little, one visitor's requests would have everybody wait for that every second.
func ballast() []byte { return make([]byte, min(128<<20, debug.SetMemoryLimit(-1)/12)) }

// near reports whether nobody comes from another machine: the address is this one's own, and has no other name.
func (o *serveOptions) near(at net.Addr) bool {
	tcp, is := at.(*net.TCPAddr)
	return is && tcp.IP.IsLoopback() && !o.proxied && len(o.hosts) == 0
}

// firstPlace returns where in the page somebody begins who has named files or directories.
func (o *serveOptions) firstPlace(own *watch.Shelf) string {
	if own == nil {
		return "/"
	}
	if all, _ := own.All(); len(all) == 1 {
		return "/#/scenario/" + url.PathEscape(all[0].Name)
	}
	return "/#/gallery"
}

func (o *serveOptions) logger(to io.Writer) *slog.Logger {
	level := slog.LevelInfo
	if o.verbose {
		level = slog.LevelDebug
	}
	return slog.New(slog.NewTextHandler(to, &slog.HandlerOptions{Level: level}))
}

// assets returns the files of the page.
func (o *serveOptions) assets() fs.FS {
	if o.page != "" {
		return os.DirFS(o.page)
	}
	return static.Files
}

// newHTTPServer returns a server whose times leave no room for those who send or
// take one byte after the other.
func newHTTPServer(site *web.Server, log *slog.Logger) *http.Server {
	return &http.Server{
		Handler:           site,
		ConnContext:       web.ConnContext,
		ReadHeaderTimeout: web.HeadWait,
		ReadTimeout:       30 * time.Second,
		WriteTimeout:      time.Minute,
		IdleTimeout:       2 * time.Minute,
		MaxHeaderBytes:    web.HeadBytes,
		ErrorLog:          slog.NewLogLogger(log.Handler(), slog.LevelDebug),
	}
}
