package web

import (
	"context"
	_ "embed"
	"io/fs"
	"log/slog"
	"net/http"
	"runtime/debug"
	"sync"
	"time"

	"github.com/go-chi/chi/v5"
	"github.com/go-chi/chi/v5/middleware"
	"github.com/go-chi/httprate"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"golang.org/x/sync/singleflight"

	"raftplay/scenarios"
	"raftplay/scenarios/watch"
	"raftplay/server/api"
	"raftplay/server/class"
	"raftplay/server/fairshare"
	"raftplay/server/session"
	"raftplay/web/handout"
)

//go:embed openapi.yaml
var openAPI []byte

// Options are what a [Server] is made of.
type Options struct {
	Hub     *session.Hub
	Hosts   Hosts
	Assets  fs.FS // the page
	Fresh   bool  // read the page anew for each request, to work on it
	Metrics prometheus.Gatherer
	Log     *slog.Logger
	// BehindProxy: visitors are told apart by the address that a proxy in front of
	// the server passes on in X-Forwarded-For; nobody else can reach the server.
	BehindProxy bool
	// Near: visitors are on the server's own machine. To make the page as small as it
	// can be would take longer than to send it.
	Near bool
	// Shelf holds scenarios that the library lacks; nil if there are none. OnlyShelf: the
	// gallery shows no others.
	Shelf     *watch.Shelf
	OnlyShelf bool
}

// Server answers requests.
type Server struct {
	Options
	router  chi.Router
	assets  *assets
	cards   func() *asset // the list of the library's scenarios
	library map[string]book
	// handouts returns what makes runs into files.
	handouts func() (*handout.Maker, error)
	live     sync.WaitGroup // connections to sessions
	ending   sync.Mutex
	ends     bool // no more of them begin

	ownCards ownCards

	keeping     *httprate.RateLimiter // of links that the server keeps, in kilobytes
	putting     singleflight.Group    // of links that are just being kept, by who asks
	kept        *fairshare.Pool       // bytes of those that came since it started, by [session.Hub.Holder]
	requests    *fairshare.Pool       // under way
	underWay    *fairshare.Pool       // bytes of requests and answers
	connections *fairshare.Pool       // live ones
	answers     *fairshare.Pace       // bytes that go out
	frames      *fairshare.Pace
	asks        *fairshare.Pace // what sessions are asked for
	seldom      *fairshare.Pace // sessions that begin, and what is turned away
	knocks      *fairshare.Pace // at the doors of classes
	classes     *class.Hall
}

// New returns a server. The error tells of a page or a store that cannot be read.
func New(o Options) (*Server, error) {
	a, err := newAssets(o.Assets, o.Fresh, o.Near)
	if err != nil {
		return nil, err
	}
	store, err := o.Hub.Store.Stats()
	if err != nil {
		return nil, err
	}
	s := &Server{Options: o, assets: a, kept: fairshare.NewPool(store.BlobRoom), cards: sync.OnceValue(func() *asset { return newAsset("application/json", api.Encode(libraryCards())) }), library: libraryOf(o.Hub.Limits),
		requests: fairshare.NewPool(requestsAtOnce), underWay: fairshare.NewPool(underWayBytes), connections: fairshare.NewPool(int64(o.Hub.Limits.Connections)),
		answers: fairshare.NewPace(sentPerSecond, sentAtOnce, answerPatience), frames: fairshare.NewPace(sentPerSecond, sentAtOnce, framePatience),
		asks: fairshare.NewPace(asksPerSecond, asksAtOnce, framePatience), seldom: fairshare.NewPace(seldomPerSecond, seldomAtOnce, answerPatience),
		knocks: fairshare.NewPace(knocksPerSecond, knocksAtOnce, answerPatience), classes: class.NewHall(o.Hub),
		keeping: limiter(keptPerHour, time.Hour, "the server keeps no more runs for your address within an hour: pass on the link that carries this one")}
	s.handouts = func() (*handout.Maker, error) { return handout.New(o.Assets) }
	if !o.Fresh {
		s.handouts = sync.OnceValues(s.handouts)
	}
	s.router = s.routes()
	return s, nil
}

// health tells that the server runs. While its store is away it says so, and is well all the same: it shows what it has, and
// another server would be no better off.
func (s *Server) health(w http.ResponseWriter, _ *http.Request) {
	status := "ok"
	if s.Hub.Store.Away() != nil {
		status = "store away"
	}
	writeJSON(w, http.StatusOK, map[string]string{"status": status})
}

// compressed compresses answers that can be long.
var compressed = middleware.Compress(5, "application/json", "application/yaml", "image/svg+xml", "text/*")

func (s *Server) routes() chi.Router {
	r := chi.NewRouter()
	r.Use(headers, seeOut, s.logger, s.recoverer, clientAddress(s.BehindProxy), s.noticeProxy, s.Hosts.guard, middleware.GetHead, s.paced)
	r.Get("/healthz", s.health)
	r.Method(http.MethodGet, "/metrics", promhttp.HandlerFor(s.Metrics, promhttp.HandlerOpts{}))
	r.Route("/api", func(r chi.Router) {
		r.NotFound(func(w http.ResponseWriter, _ *http.Request) {
			writeError(w, api.Errorf(api.NotFound, "there is no such route: /api/openapi.yaml lists them"))
		})
		r.Method(http.MethodGet, "/", http.RedirectHandler(referencePlace, http.StatusFound))
		r.Get("/reference/*", func(w http.ResponseWriter, r *http.Request) { reference().ServeHTTP(w, r) })
		r.Method(http.MethodGet, "/openapi.yaml", newAsset("application/yaml", openAPI))
		r.Method(http.MethodGet, "/scenario-format.md", newAsset("text/markdown; charset=utf-8", scenarios.Format))
		r.Method(http.MethodGet, "/vocabulary", newAsset("application/json", api.Encode(words(s.Hub.Limits))))
		r.Get("/scenarios", s.listScenarios)
		r.Get("/shelf", s.getShelf)
		r.Get("/scenarios/{name}", s.getScenario)
		r.Get("/scenarios/{name}/run", s.playedScenario)
		r.Get("/scenarios/{name}/solution", s.getSolution)
		r.With(s.forMembers, s.carried).Post("/sessions", s.startSession)
		r.Get("/sessions/{id}", s.sessionInfo)
		r.Delete("/sessions/{id}", s.deleteSession)
		r.Get("/sessions/{id}/export", s.exportSession)
		r.With(s.carried).Post("/sessions/{id}/link", s.makeLink)
		r.With(s.carried).Post("/sessions/{id}/search", s.search)
		r.Put("/searches/{search}/pause", s.pauseSearch(true))
		r.Delete("/searches/{search}/pause", s.pauseSearch(false))
		r.Get("/sessions/{id}/live", s.connect)
		r.Post("/classes", s.openClass)
		r.Get("/classes/{code}", s.classDoor)
		r.Delete("/classes/{code}", s.closeClass)
		r.Post("/classes/{code}/people", s.joinClass)
		r.Get("/classes/{code}/hand-ins", s.handIns)
		r.Get("/classes/{code}/live", s.connectClass)
		r.With(s.carried).Post("/play", s.replay)
		r.With(s.carried).Post("/edit", s.edit)
		r.With(compressed).Get("/qr.svg", s.qrCode)
	})
	r.Get("/schema/scenario.json", func(w http.ResponseWriter, r *http.Request) { scenarioSchema().ServeHTTP(w, r) })
	r.Get("/s/{id}", s.shortLink)
	r.Get("/c/{code}", s.classLink)
	r.Get("/c/{code}/", s.classLink)
	for from, to := range map[string]string{"/c": "/#/c", "/c/": "/#/c", "/class": "/#/class/new", "/class/new": "/#/class/new"} {
		r.Method(http.MethodGet, from, http.RedirectHandler(to, http.StatusFound))
	}
	r.Get("/embed", s.embed)
	r.Get("/*", s.assets.ServeHTTP)
	return r
}

// scenarioSchema is what editors complete and check scenarios by.
var scenarioSchema = sync.OnceValue(func() *asset { return newAsset("application/json", scenarios.Schema()) })

// ServeHTTP answers one request.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) { s.router.ServeHTTP(w, r) }

// Close ends all sessions, tells those who take part, and waits until they have gone or
// ctx is done.
func (s *Server) Close(ctx context.Context) {
	s.Hub.Close()
	s.ending.Lock()
	s.ends = true
	s.ending.Unlock()
	gone := make(chan struct{})
	go func() { s.live.Wait(); close(gone) }()
	select {
	case <-gone:
	case <-ctx.Done():
	}
}

// recoverer answers where an error inside the server broke a request, which harms
// no other.
func (s *Server) recoverer(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer func() {
			cause := recover()
			if cause == nil {
				return
			}
			if cause == http.ErrAbortHandler {
				panic(cause)
			}
			s.Log.Error("request broke", "method", r.Method, "path", loggedPath(r), "cause", cause, "stack", string(debug.Stack()))
			if r.Header.Get("Connection") != "Upgrade" {
				writeProblem(w, http.StatusInternalServerError, api.Broken, "an error inside the server broke the request: please report it")
			}
		}()
		next.ServeHTTP(w, r)
	})
}

// logger writes a line for each request, without its keys: they travel in headers
// and frames only. Nor does it have the codes of classes.
func (s *Server) logger(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		began := time.Now()
		watched := middleware.NewWrapResponseWriter(w, r.ProtoMajor)
		next.ServeHTTP(watched, r)
		s.Log.Debug("request", "method", r.Method, "path", loggedPath(r), "status", watched.Status(),
			"bytes", watched.BytesWritten(), "took", time.Since(began))
	})
}
