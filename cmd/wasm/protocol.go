//go:build js && wasm

package main

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"strings"
	"syscall/js"

	"raftplay/server/api"
	"raftplay/web/standalone"
)

// message is a message to the page.
type message = map[string]any

// maxQueuedFrames is the number of frames that a connection can hold before the session reads them.
// The page waits for responses, so only a faulty page reaches it.
const maxQueuedFrames = 4096

// bridge translates between the page's messages and a [standalone.Server]. Goroutines are never preempted
// in WebAssembly, so its maps need no lock.
type bridge struct {
	host        js.Value
	server      *standalone.Server
	requests    map[int]context.CancelFunc
	connections map[int]connection
	files       map[int]chan js.Value // receives the answer to each needFile message
	lastFileID  int
}

// connection is an open connection to a session.
type connection struct {
	incoming chan []byte
	close    context.CancelFunc
}

func newBridge(host js.Value) *bridge {
	return &bridge{
		host:        host,
		requests:    map[int]context.CancelFunc{},
		connections: map[int]connection{},
		files:       map[int]chan js.Value{},
	}
}

func (b *bridge) post(m message) { b.host.Call("post", m) }

// receive handles a message from the page without blocking. Paths have no leading slash and include
// the query. A message about a request or connection that has ended is ignored.
//
//   - request {id, method, path, headers, body} is answered by response {id, status, headers}, any
//     number of chunk {id, bytes}, and end {id}. cancel {id} stops it early.
//   - connect {id, path} is answered by open {id}. Frames then travel in send {id, text} and
//     message {id, text}, until the page sends close {id} or the session ends the connection. The
//     last message is always closed {id, code, reason}.
//   - file {id, text} or file {id, error} answers the program's needFile {id, name}. For the name "etcd",
//     the host starts the module of cmd/wasm/etcd before it passes on the answer, which has no text.
func (b *bridge) receive(m js.Value) {
	id := m.Get("id").Int()
	switch stringField(m, "type") {
	case "request":
		b.startRequest(id, m)
	case "cancel":
		if cancel, ok := b.requests[id]; ok {
			cancel()
		}
	case "connect":
		b.startConnection(id, m)
	case "send":
		if c, ok := b.connections[id]; ok {
			select {
			case c.incoming <- []byte(stringField(m, "text")):
			default: // Only a faulty page fills the queue.
				c.close()
			}
		}
	case "close":
		if c, ok := b.connections[id]; ok {
			c.close()
		}
	case "file":
		if answer, ok := b.files[id]; ok {
			delete(b.files, id)
			answer <- m // The channel has room for this one answer.
		}
	}
}

// startRequest serves the request message m on a new goroutine, and then posts the end message.
func (b *bridge) startRequest(id int, m js.Value) {
	ctx, cancel := context.WithCancel(context.Background())
	b.requests[id] = cancel
	go func() {
		b.serveRequest(ctx, id, m)
		cancel()
		delete(b.requests, id) // WebAssembly never preempts a goroutine, so the map needs no lock.
		b.post(message{"type": "end", "id": id})
	}()
}

// startConnection serves the connect message m on a new goroutine, and then posts the closed message.
func (b *bridge) startConnection(id int, m js.Value) {
	ctx, cancel := context.WithCancel(context.Background())
	c := connection{incoming: make(chan []byte, maxQueuedFrames), close: cancel}
	b.connections[id] = c
	go func() {
		code := b.serveConnection(ctx, id, stringField(m, "path"), c.incoming)
		cancel()
		delete(b.connections, id) // WebAssembly never preempts a goroutine, so the map needs no lock.
		b.post(message{"type": "closed", "id": id, "code": code, "reason": ""})
	}()
}

// serveRequest handles the request message m, and posts the response and chunk messages. The caller
// posts the end message.
func (b *bridge) serveRequest(ctx context.Context, id int, m js.Value) {
	w := &responseWriter{bridge: b, id: id, header: http.Header{}}
	defer w.WriteHeader(http.StatusOK) // This has an effect only if the handler writes nothing.

	body := strings.NewReader(stringField(m, "body"))
	r, err := http.NewRequestWithContext(ctx, stringField(m, "method"), "/"+stringField(m, "path"), body)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	if headers := m.Get("headers"); headers.Truthy() {
		names := js.Global().Get("Object").Call("keys", headers)
		for i := range names.Length() {
			name := names.Index(i).String()
			r.Header.Set(name, stringField(headers, name))
		}
	}

	b.server.ServeHTTP(w, r)
}

// serveConnection runs a connection until it closes, and returns the close code.
func (b *bridge) serveConnection(ctx context.Context, id int, path string, incoming <-chan []byte) int {
	target, err := url.Parse("/" + path)
	if err != nil {
		return api.CloseNotFound
	}
	b.post(message{"type": "open", "id": id})
	return b.server.Connect(ctx, target, incoming, func(frame []byte) {
		b.post(message{"type": "message", "id": id, "text": string(frame)})
	})
}

// fetchFile asks the page for one of the site's files and waits for the answer.
func (b *bridge) fetchFile(name string) ([]byte, error) {
	b.lastFileID++
	answer := make(chan js.Value, 1)
	b.files[b.lastFileID] = answer
	b.post(message{"type": "needFile", "id": b.lastFileID, "name": name})

	m := <-answer
	if problem := stringField(m, "error"); problem != "" {
		return nil, errors.New(problem)
	}
	return []byte(stringField(m, "text")), nil
}

// responseWriter is an [http.ResponseWriter] that posts every write at once, so it needs no flushing.
type responseWriter struct {
	bridge  *bridge
	id      int
	header  http.Header
	started bool
}

func (w *responseWriter) Header() http.Header { return w.header }

// WriteHeader posts the response message. Only the first call has an effect.
func (w *responseWriter) WriteHeader(status int) {
	if w.started {
		return
	}
	w.started = true

	headers := message{}
	for name, values := range w.header {
		headers[strings.ToLower(name)] = strings.Join(values, ", ")
	}
	w.bridge.post(message{"type": "response", "id": w.id, "status": status, "headers": headers})
}

func (w *responseWriter) Write(text []byte) (int, error) {
	w.WriteHeader(http.StatusOK)
	bytes := js.Global().Get("Uint8Array").New(len(text))
	js.CopyBytesToJS(bytes, text)
	w.bridge.post(message{"type": "chunk", "id": w.id, "bytes": bytes})
	return len(text), nil
}
