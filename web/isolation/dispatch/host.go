package dispatch

import (
	"context"
	"encoding/gob"
	"io"
	"net/rpc"
	"runtime"
	"sync"
	"time"

	"raftplay/scenarios/watch"
	"raftplay/server/access"
	"raftplay/server/fairshare"
	"raftplay/server/metrics"
	"raftplay/server/storage"
	"raftplay/web/backend"
	"raftplay/web/isolation/pool"
	"raftplay/web/isolation/wire"
)

// host serves the requests that workers send to the front.
type host struct {
	options       Options
	pool          *pool.Pool
	summaries     *summaries
	replayQueue   *fairshare.TurnQueue
	loadLesson    backend.LessonLoader
	isStoreShared bool
	reads         chan struct{} // semaphore for reads from the store
	largeReplies  chan struct{} // semaphore for the large results of reads that are in memory

	mu       sync.Mutex
	presence map[*pool.Worker]viewerCounts
}

// viewerCounts is a worker's latest presence message.
type viewerCounts struct {
	message []byte
	sent    time.Time
}

// newHost returns a host that records the workers' summaries in cache. The caller must set its pool.
func newHost(o Options, cache *summaries) *host {
	replaySlots := replaysPerProcessor * runtime.GOMAXPROCS(0)
	return &host{
		options:      o,
		summaries:    cache,
		replayQueue:  fairshare.NewTurnQueue(replaySlots, maxQueuedReplays, replayTurn),
		reads:        make(chan struct{}, maxReads),
		largeReplies: make(chan struct{}, maxLargeReplies),
		presence:     map[*pool.Worker]viewerCounts{},
	}
}

// serve answers the streams that w opens, until it exits.
func (h *host) serve(w *pool.Worker) {
	// A worker's first stream carries its remote procedure calls.
	calls, err := w.Accept()
	if err != nil {
		return
	}
	go h.acceptStreams(w)

	service := &service{host: h, worker: w, gauges: map[metrics.Metric]float64{}}
	server := rpc.NewServer()
	if err := server.RegisterName(wire.HostService, service); err != nil {
		panic(err) // unreachable, because service has methods of the required form
	}
	server.ServeConn(calls) // It returns only after the calls in progress, so a write never outlasts the pool.

	// The worker has exited, so withdraw its part of the gauges and of the viewer counts.
	for gauge, value := range service.gauges {
		h.options.Metrics.Add(gauge, -value)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	delete(h.presence, w)
}

// acceptStreams serves each further stream that w opens, until it exits.
func (h *host) acceptStreams(w *pool.Worker) {
	for {
		stream, err := w.Accept()
		if err != nil {
			return
		}
		go h.serveStream(w, stream)
	}
}

// serveStream answers a [wire.HostRequest] of w.
func (h *host) serveStream(w *pool.Worker, stream io.ReadWriteCloser) {
	defer stream.Close()
	var request wire.HostRequest
	if err := gob.NewDecoder(stream).Decode(&request); err != nil {
		return // The worker has exited or abandoned the request.
	}
	if request.Read == nil { // The only other kind of request asks for a turn to replay.
		h.admitReplay(w, stream, request)
		return
	}

	// Hold the semaphore for as long as the reply is in memory.
	h.largeReplies <- struct{}{}
	defer func() { <-h.largeReplies }()
	_ = wire.WriteLargeReply(stream, h.read(*request.Read)) // An error means that the worker has exited.
}

// These constants bound the front's memory for stored sessions. A session can have tens of megabytes, and a
// client that counts as several tenants can request it from several workers at once.
const (
	maxReads        = 4
	maxLargeReplies = 2
	// largeReplyBytes is the size above which the result of a read needs its own stream. For as long as
	// a worker runs, net/rpc keeps a buffer that fits the largest reply to it.
	largeReplyBytes = 512 << 10
)

// read is [storage.Store.Read].
func (h *host) read(args wire.StoreArgs) wire.StoreReply {
	h.reads <- struct{}{}
	defer func() { <-h.reads }()
	head, entries, err := h.options.Store.Read(args.ID, &args.At)
	return wire.StoreReply{At: args.At, Head: head, Entries: entries, Err: wire.StoreErrorOf(err)}
}

// These constants pace the replays of long runs. When a whole class reloads, the replays would otherwise
// need more memory together than the server has. They protect honest clients, but no limit depends on them.
const (
	replaysPerProcessor = 4 // One class may use half of them.
	maxQueuedReplays    = 8192
	replayTurn          = 5 * time.Second // time after which a replay no longer keeps others waiting

	trimPercent  = 50 // share of the pool's memory above which workers drop what they can restore
	pausePercent = 70 // share of the pool's memory above which replays wait
	// maxReplayPause bounds that wait, because a client that holds memory could otherwise block all replays.
	maxReplayPause = 10 * time.Second
)

// waitForTurnAndMemory blocks until ticket is admitted, and then for at most maxReplayPause until the pool has
// memory to spare. It returns early if ctx ends.
func (h *host) waitForTurnAndMemory(ctx context.Context, ticket *fairshare.Ticket) {
	select {
	case <-ticket.Admitted:
	case <-ctx.Done():
	}

	ctx, cancel := context.WithTimeout(ctx, maxReplayPause)
	defer cancel()
	h.pool.WaitForMemory(ctx, pausePercent)
}

// admitReplay answers a worker's request for permission to replay a long run. It blocks for as long as the replay
// holds its turn in the queue.
func (h *host) admitReplay(w *pool.Worker, stream io.ReadWriter, request wire.HostRequest) {
	ctx, cancel := context.WithCancel(context.Background())
	go func() {
		defer cancel()
		_, _ = io.Copy(io.Discard, stream) // The stream ends when the replay is finished or abandoned.
	}()

	const anyUser = "" // All replays of one owner count as those of one user.
	ticket, err := h.replayQueue.Enqueue(request.Replayer, anyUser)
	if err != nil {
		return // The worker treats a stream that ends without a message as a rejection.
	}
	defer ticket.Leave()

	resume := w.Suspend(request.StreamID) // The worker's CPU time is not charged to a request that is waiting.
	h.waitForTurnAndMemory(ctx, ticket)
	resume()

	// An empty message lets the replay start. It keeps its turn until it ends or is preempted.
	_ = wire.Write(stream, wire.Value, nil) // After a failure, ctx ends.
	select {
	case <-ticket.Preempted:
	case <-ctx.Done():
	}
}

// service is the net/rpc service for one worker. Its methods return a store's errors in the reply, because
// net/rpc would keep only their text.
type service struct {
	host   *host
	worker *pool.Worker
	gauges map[metrics.Metric]float64 // the worker's part of each gauge; a worker sends one report at a time
}

// Settings returns the worker's settings.
func (s *service) Settings(_ struct{}, reply *wire.Settings) error {
	*reply = s.host.options.Settings
	return nil
}

// LocalFiles returns the operator's scenario files. A worker calls it only if the front has such files.
func (s *service) LocalFiles(_ struct{}, reply *wire.LocalFiles) error {
	all, revision := s.host.options.Local.All()
	reply.Revision = revision
	for _, scenario := range all {
		reply.Files = append(reply.Files, watch.File{Name: scenario.File, Text: scenario.Text})
	}
	return nil
}

// Handout returns the template of an HTML export.
func (s *service) Handout(_ struct{}, reply *[]byte) (err error) {
	*reply, err = s.host.options.Handout()
	return err
}

// Report records a worker's summaries and metrics, and tells it whether to free memory.
func (s *service) Report(report wire.Report, shouldTrim *bool) error {
	s.host.summaries.add(report.Summaries)
	for _, sample := range report.Samples {
		s.host.options.Metrics.AddLabeled(sample.Metric, sample.Label, sample.Value)
		if sample.Metric.IsGauge() {
			s.gauges[sample.Metric] += sample.Value
		}
	}
	*shouldTrim = s.host.pool.UsesMoreThan(trimPercent)
	return nil
}

// SaveLink stores a short link, subject to the limits of its owner.
func (s *service) SaveLink(link wire.ShortLink, reply *wire.ShortLink) error {
	id, err := s.host.options.Links.Save(link.Owner, link.Payload)
	*reply = wire.ShortLink{ID: id, Err: wire.ErrorOf(err)}
	return nil
}

// LoadLink returns the payload of a short link.
func (s *service) LoadLink(link wire.ShortLink, reply *wire.ShortLink) error {
	payload, err := s.host.options.Links.Load(link.ID)
	*reply = wire.ShortLink{Payload: payload, Err: wire.ErrorOf(err)}
	return nil
}

// LoadLesson returns the text of a lesson that is stored with a class.
func (s *service) LoadLesson(lesson wire.StoredLesson, reply *wire.StoredLesson) error {
	source, err := s.host.loadLesson(lesson.Member, lesson.Name)
	*reply = wire.StoredLesson{Source: source, Err: wire.ErrorOf(err)}
	return nil
}

// Create is [storage.Store.Create].
func (s *service) Create(args wire.StoreArgs, reply *wire.StoreReply) error {
	reply.Err = wire.StoreErrorOf(s.host.options.Store.Create(args.ID, args.Owner, args.Data))
	return nil
}

// Append is [storage.Store.Append].
func (s *service) Append(args wire.StoreArgs, reply *wire.StoreReply) error {
	reply.At = args.At
	reply.Err = wire.StoreErrorOf(s.host.options.Store.Append(args.ID, &reply.At, args.Data))
	return nil
}

// Read is [storage.Store.Read] for results of at most largeReplyBytes.
func (s *service) Read(args wire.StoreArgs, reply *wire.StoreReply) error {
	*reply = s.host.read(args)
	size := len(reply.Head)
	for _, entry := range reply.Entries {
		size += len(entry)
	}
	if size > largeReplyBytes {
		*reply = wire.StoreReply{IsTooLarge: true}
	}
	return nil
}

// Touch is [storage.Store.Touch].
func (s *service) Touch(args wire.StoreArgs, reply *wire.StoreReply) error {
	reply.Err = wire.StoreErrorOf(s.host.options.Store.Touch(args.IDs...))
	return nil
}

// Delete is [storage.Store.Delete].
func (s *service) Delete(args wire.StoreArgs, reply *wire.StoreReply) error {
	reply.Err = wire.StoreErrorOf(s.host.options.Store.Delete(args.ID))
	return nil
}

// Stats is [storage.Store.Stats].
func (s *service) Stats(_ wire.StoreArgs, reply *wire.StoreReply) error {
	stats, err := s.host.options.Store.Stats()
	*reply = wire.StoreReply{Stats: stats, Err: wire.StoreErrorOf(err)}
	return nil
}

// ExchangePresence is [storage.Store.ExchangePresence] for the viewer counts of sessions. A replica has only one
// presence record, so it publishes the counts of all workers together.
func (s *service) ExchangePresence(args wire.StoreArgs, reply *wire.StoreReply) error {
	h := s.host
	if !h.isStoreShared {
		return nil
	}

	h.mu.Lock()
	h.presence[s.worker] = viewerCounts{message: args.Data, sent: time.Now()}
	var messages [][]byte
	for _, counts := range h.presence {
		if time.Since(counts.sent) < storage.PresenceTTL {
			messages = append(messages, counts.message)
		}
	}
	h.mu.Unlock()

	others, err := h.options.Store.ExchangePresence(args.ID, access.MergeViewerCounts(messages))
	*reply = wire.StoreReply{Entries: others, Err: wire.StoreErrorOf(err)}
	return nil
}
