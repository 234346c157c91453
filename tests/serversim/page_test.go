package serversim

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gorilla/websocket"

	"raftplay/raft/sim"
	"raftplay/server/api"
)

// page is somebody's page: it shows a session as it is told of it, connects again whenever a
// connection is lost, and asks for one thing at a time.
type page struct {
	who     int
	session string
	key     string
	proxy   *proxy
	http    *http.Client
	history *history
	fault   func(format string, args ...any)

	waits atomic.Bool // for an answer

	writing  sync.Mutex
	mu       sync.Mutex
	news     sync.Cond // when it is told something
	conn     *websocket.Conn
	stopped  bool
	gone     bool // the session has ended for good
	branches map[int]*shown
	answers  chan frame // to the one request, closed when the connection is lost
	asked    int64
}

// shown is a branch as a page has it.
type shown struct {
	parent, from int      // shares its first events with its parent
	own          []string // events
}

func (b *shown) length() int { return b.from + len(b.own) }

// frame is what a page is told.
type frame struct {
	Is       string
	ID       int64
	Code     api.Code
	Branch   json.RawMessage
	Branches []api.BranchInfo
	From     int
	Events   []json.RawMessage
	Length   int
}

// newPage returns the page of somebody who has a key.
func (w *world) newPage(who int, session, key string) *page {
	p := &page{who: who, session: session, key: key, proxy: w.proxy, http: w.client, history: w.history, fault: w.Errorf, branches: map[int]*shown{}}
	p.news.L = &p.mu
	return p
}

// run shows the session until the page is closed.
func (p *page) run() {
	for wait := 10 * time.Millisecond; ; wait = min(2*wait, 30*time.Second) {
		if p.show() {
			wait = 10 * time.Millisecond
		}
		if p.ended() || p.isClosed() {
			return
		}
		time.Sleep(wait)
	}
}

// show connects, and reads until the connection is lost. It reports whether it was welcome.
func (p *page) show() (welcome bool) {
	dialer := websocket.Dialer{NetDialContext: p.proxy.dial, HandshakeTimeout: 10 * time.Second}
	conn, _, err := dialer.Dial("ws://"+host+"/api/sessions/"+p.session+"/live", p.header())
	if err != nil {
		return false
	}
	p.mu.Lock()
	have := map[string]int{}
	for id, b := range p.branches {
		have[strconv.Itoa(id)] = b.length()
	}
	p.mu.Unlock()
	var hello sync.WaitGroup
	hello.Go(func() { // beside reading: the server may speak first, and this network holds nothing back
		p.writing.Lock()
		defer p.writing.Unlock()
		_ = conn.WriteJSON(map[string]any{"do": "hello", "v": api.Version, "key": p.key, "have": have}) // a lost connection is noticed where it is read
	})
	defer func() {
		conn.Close()
		hello.Wait()
		p.lose()
	}()
	for {
		_, text, err := conn.ReadMessage()
		if err != nil {
			p.mu.Lock()
			defer p.mu.Unlock()
			p.gone = p.gone || websocket.IsCloseError(err, api.CloseEnded, api.CloseNotFound)
			p.news.Broadcast()
			return welcome
		}
		var f frame
		if err := json.Unmarshal(text, &f); err != nil {
			p.fault("page %d cannot read %s: %v", p.who, text, err)
			return welcome
		}
		p.take(f, conn)
		welcome = welcome || f.Is == "welcome"
	}
}

func (p *page) header() http.Header {
	return http.Header{"X-Forwarded-For": {fmt.Sprint("192.0.2.", p.who+1)}, "Authorization": {"Bearer " + p.key}}
}

// take takes up a frame. Events must go on where the page is: none is missing, and none comes twice.
func (p *page) take(f frame, conn *websocket.Conn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	defer p.news.Broadcast()
	switch f.Is {
	case "welcome":
		for _, b := range f.Branches {
			p.meet(b)
		}
		p.conn = conn
	case "branch":
		var b api.BranchInfo
		if err := json.Unmarshal(f.Branch, &b); err != nil {
			p.fault("page %d: %v", p.who, err)
			return
		}
		p.meet(b)
	case "events":
		var id int
		_ = json.Unmarshal(f.Branch, &id) // 0 is none that is known
		b := p.branches[id]
		if b == nil || f.From != b.length() {
			p.fault("page %d has %+v of branch %d, and gets the events after %d", p.who, b, id, f.From)
			return
		}
		for _, e := range f.Events {
			b.own = append(b.own, string(e))
		}
	case "done", "rejected":
		if p.answers != nil && f.ID == p.asked {
			p.answers <- f
		}
	}
}

// meet takes up a branch that the page does not know.
func (p *page) meet(b api.BranchInfo) {
	if p.branches[b.ID] == nil {
		p.branches[b.ID] = &shown{parent: b.Parent, from: b.At}
	}
}

// lose forgets a connection: no answer comes any more.
func (p *page) lose() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.conn = nil
	if p.answers != nil {
		close(p.answers)
		p.answers = nil
	}
}

// ask asks for one thing, and notes what came of it. It reports false if the page is not connected.
func (p *page) ask(r request) bool {
	if r.Do == "look" || r.Do == "delete" {
		p.request(r)
		return true
	}
	p.mu.Lock()
	conn := p.conn
	if conn == nil {
		p.mu.Unlock()
		return false
	}
	p.asked++
	answers := make(chan frame, 1)
	p.answers = answers
	text := map[string]any{"do": r.Do, "id": p.asked, "branch": r.Branch}
	if r.Do == "act" {
		text["at"], text["fork"], text["action"] = r.At, r.Fork, sim.Action{Do: sim.Campaign, Node: 1}
	} else {
		text["name"] = r.Name
	}
	p.mu.Unlock()
	began := p.history.now()
	p.writing.Lock()
	_ = conn.WriteJSON(text) // a lost connection is noticed where it is read
	p.writing.Unlock()
	f, answered := <-answers
	answer := told{lost: !answered}
	switch {
	case !answered:
	case f.Is == "done":
		answer.length = f.Length
		_ = json.Unmarshal(f.Branch, &answer.branch) // 0 is none that is expected
	case f.Code == api.Stale:
		answer.stale = true
	default:
		answer.refused = true
	}
	p.history.note(p.who, r, began, answer)
	return true
}

// request looks at the session, or ends it, as a program does.
func (p *page) request(r request) {
	method := map[string]string{"look": http.MethodGet, "delete": http.MethodDelete}[r.Do]
	ask, err := http.NewRequestWithContext(context.Background(), method, "http://"+host+"/api/sessions/"+p.session, nil)
	if err != nil {
		p.fault("%v", err)
		return
	}
	ask.Header = p.header()
	began := p.history.now()
	answer := told{lost: true}
	if got, err := p.http.Do(ask); err == nil {
		var text bytes.Buffer
		_, err = text.ReadFrom(got.Body)
		got.Body.Close()
		var info api.Session
		switch {
		case err != nil:
		case got.StatusCode == http.StatusNotFound:
			answer = told{gone: true}
		case got.StatusCode >= 300:
			answer = told{refused: true}
		default:
			answer = told{}
			if r.Do == "look" {
				err = json.Unmarshal(text.Bytes(), &info)
				for _, b := range info.Branches {
					answer.branches = append(answer.branches, branch{b.Length, b.Name})
				}
			}
		}
		if err != nil {
			answer = told{lost: true}
		}
	}
	p.history.note(p.who, r, began, answer)
}

// sees returns what the page shows: all events of each branch.
func (p *page) sees() map[int][]string {
	p.mu.Lock()
	defer p.mu.Unlock()
	all := map[int][]string{}
	for id := 1; id <= len(p.branches); id++ { // a parent comes before its branches
		b := p.branches[id]
		all[id] = append(slices.Clone(all[b.parent][:b.from]), b.own...)
	}
	return all
}

// lengths returns how long the branches are, as the page knows it.
func (p *page) lengths() (lengths []int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for id := 1; id <= len(p.branches); id++ {
		lengths = append(lengths, p.branches[id].length())
	}
	return lengths
}

// await waits until the page shows as many events of each branch as there are.
func (p *page) await(branches []branch) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for id, b := range branches {
		for !p.gone && (p.branches[id+1] == nil || p.branches[id+1].length() < b.length) {
			p.news.Wait()
		}
	}
}

// connected waits until the page can ask for something.
func (p *page) connected() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for !p.gone && p.conn == nil {
		p.news.Wait()
	}
}

// ended reports whether the session has ended for good.
func (p *page) ended() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.gone
}

func (p *page) isClosed() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.stopped
}

func (p *page) close() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.stopped = true
	if p.conn != nil {
		p.conn.Close()
	}
}
