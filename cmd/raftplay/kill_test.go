package main

import (
	"bufio"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/gorilla/websocket"

	"raftplay/server/storage/postgres/postgrestest"
	"raftplay/tests/testenv"
)

var kills = flag.Int("kills", 5, "kill the server so many times")

// process is a server in a process of its own.
type process struct {
	cmd     *exec.Cmd
	address string
}

// launch starts a server with some flags more, as -data DIR.
func launch(t *testing.T, program string, flags ...string) *process {
	t.Helper()
	cmd := exec.Command(program, append([]string{"serve", "-addr", "127.0.0.1:0", "-max-actions", "100000"}, flags...)...)
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = cmd.Process.Kill() }) // it may have ended
	line, err := bufio.NewReader(out).ReadString('\n')
	address, is := strings.CutPrefix(strings.TrimSpace(line), "Raftplay is running at ")
	if !is {
		_ = cmd.Process.Kill()
		t.Fatalf("it says %q: %v", line, err)
	}
	return &process{cmd, address}
}

// kill ends the server without giving it time for anything.
func (p *process) kill(t *testing.T) {
	t.Helper()
	if err := p.cmd.Process.Kill(); err != nil {
		t.Error(err)
	}
	_ = p.cmd.Wait() // it was killed
}

// post sends a request with JSON, and reads the answer's.
func post(address, body string, to any) error {
	answer, err := http.Post(address, "application/json", strings.NewReader(body))
	if err != nil {
		return err
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusCreated {
		return fmt.Errorf("%w: %s", errNo, answer.Status)
	}
	return json.NewDecoder(answer.Body).Decode(to)
}

// connect opens the live connection to a session or a class, and says hello with what is there of each branch.
func connect(address, key string, have map[string]int) (*websocket.Conn, error) {
	live, _, err := websocket.DefaultDialer.Dial("ws"+strings.TrimPrefix(address, "http")+"/live", nil)
	if err == nil {
		err = live.WriteJSON(map[string]any{"do": "hello", "v": 1, "key": key, "have": have})
	}
	return live, err
}

// page is one who acts in a session, and notes what it is told.
type page struct {
	Session, Key, ViewKey string

	live    *websocket.Conn
	events  []string // all that it was shown, as they came
	done    int      // events that the last answer speaks of
	actions int      // that were answered
	name    string   // that the branch was given, and it was answered
	asked   string   // the last name that was asked for
}

// start starts a session.
func (p *page) start(address string) error { return post(address+"/api/sessions", `{}`, p) }

// connect opens the session, and says what the page has.
func (p *page) connect(address string) (err error) {
	p.live, err = connect(address+"/api/sessions/"+p.Session, p.Key, map[string]int{"1": len(p.events)})
	return err
}

var errNo = errors.New("the server refuses")

// read reads frames up to the one with the given word.
func (p *page) read(until string) (branches []json.RawMessage, err error) {
	for {
		var f struct {
			Is       string
			From     int
			Events   []json.RawMessage
			Branches []json.RawMessage
			Length   int
			Why      string
		}
		if err := p.live.ReadJSON(&f); err != nil {
			return nil, err
		}
		switch f.Is {
		case "events":
			if f.From != len(p.events) {
				return nil, fmt.Errorf("events after %d, and the page has %d", f.From, len(p.events))
			}
			for _, e := range f.Events {
				p.events = append(p.events, string(e))
			}
		case "done":
			p.done = f.Length
		case "rejected", "goodbye":
			return nil, fmt.Errorf("%w: %s: %s", errNo, f.Is, f.Why)
		}
		if f.Is == until {
			return f.Branches, nil
		}
	}
}

// act asks for the next thing, and waits for the answer.
func (p *page) act(n int) error {
	if n%7 != 3 {
		return p.campaign(n)
	}
	p.asked = fmt.Sprint("after ", n)
	err := p.ask(map[string]any{"do": "name", "id": n + 1, "branch": 1, "name": p.asked})
	if err == nil {
		p.name = p.asked
	}
	return err
}

// campaign has a node campaign.
func (p *page) campaign(n int) error {
	return p.ask(map[string]any{"do": "act", "id": n + 1, "branch": 1, "at": len(p.events),
		"action": map[string]any{"do": "campaign", "node": 1 + n%3}})
}

func (p *page) ask(request map[string]any) error {
	err := p.live.WriteJSON(request)
	if err == nil {
		_, err = p.read("done")
	}
	if err == nil {
		p.actions++
	}
	return err
}

// A server that is killed at any moment has lost nothing that it said was done:
// started again, it has all the events, as they were, and goes on with the same
// keys.
func TestKilledServersLoseNothing(t *testing.T) {
	testenv.SkipIfShort(t)
	program := executable(t)
	t.Run("directory", func(t *testing.T) {
		dir := filepath.Join(t.TempDir(), "data")
		killed(t, program, "-data", dir)
		if files, err := os.ReadDir(dir); err != nil || len(files) == 0 {
			t.Errorf("the data directory has %v: %v", files, err)
		}
	})
	t.Run("PostgreSQL", func(t *testing.T) {
		secret := filepath.Join(t.TempDir(), "password")
		if err := os.WriteFile(secret, []byte(postgrestest.Password+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		killed(t, program, "-store", postgrestest.Start(t).Database(t), "-store-password-file", secret)
	})
}

// longEnough is the number of events after which a page begins another session: in hundreds of rounds one
// would reach the limit of a run.
const longEnough = 2000

// killed kills servers that keep what they keep at one place.
func killed(t *testing.T, program string, place ...string) {
	t.Helper()
	chance := rand.New(rand.NewPCG(1, 4))
	pages := make([]page, 6)
	var earlier []page
	for round := range *kills {
		for i, p := range pages {
			if len(p.events) > longEnough {
				earlier, pages[i] = append(earlier, p), page{}
			}
		}
		server := launch(t, program, place...)
		left := atomic.Int64{} // answers until the server is killed
		left.Store(int64(chance.IntN(400)))
		kill := sync.OnceFunc(func() { server.kill(t) })
		var wait, open sync.WaitGroup
		open.Add(len(pages))
		for i := range pages {
			wait.Go(func() {
				p := &pages[i]
				err := p.check(server.address)
				open.Done()
				if err != nil {
					t.Errorf("round %d, page %d, after %d answers: %v", round, i, p.actions, err)
					kill()
					return
				}
				open.Wait() // nobody has the server killed before all have looked
				for n := p.actions; ; n++ {
					if err := p.act(n); err != nil {
						if errors.Is(err, errNo) {
							t.Errorf("round %d, page %d: %v", round, i, err)
						}
						break // it is gone
					}
					if left.Add(-1) < 0 {
						kill()
					}
				}
				p.live.Close()
			})
		}
		wait.Wait()
		kill()
		if t.Failed() {
			return
		}
	}
	allThere(t, launch(t, program, place...), append(earlier, pages...))
}

// allThere looks, after the last kill, at every session that there has been.
func allThere(t *testing.T, server *process, pages []page) {
	t.Helper()
	defer server.kill(t)
	total := 0
	for i, p := range pages {
		if err := p.check(server.address); err != nil {
			t.Fatalf("in the end, session %d, after %d answers: %v", i, p.actions, err)
		}
		p.live.Close()
		total += p.actions
	}
	t.Logf("%d answered changes in %d sessions have outlived %d kills", total, len(pages), *kills)
	if total < 100 {
		t.Errorf("only %d actions were answered: the test says little", total)
	}
}

// check starts the page's session, or opens it again and looks whether everything
// is there: for a page that has it all, and for one that has nothing.
func (p *page) check(address string) error {
	if p.Session == "" {
		if err := p.start(address); err != nil {
			return err
		}
	}
	fresh := page{Session: p.Session, Key: p.ViewKey}
	if err := fresh.connect(address); err != nil {
		return err
	}
	branches, err := fresh.read("welcome")
	if err != nil {
		return err
	}
	var main struct {
		Name   string
		Length int
	}
	if err := json.Unmarshal(branches[0], &main); err != nil {
		return err
	}
	for len(fresh.events) < main.Length {
		if _, err := fresh.read("events"); err != nil {
			return err
		}
	}
	fresh.live.Close()
	switch {
	case main.Length < p.done || main.Length < len(p.events):
		return fmt.Errorf("it has %d events: %d were answered for, %d were shown", main.Length, p.done, len(p.events))
	case !strings.HasPrefix(strings.Join(fresh.events, "\n"), strings.Join(p.events, "\n")):
		return fmt.Errorf("the events are not those that were shown")
	case p.name != "" && main.Name != p.name && main.Name != p.asked:
		return fmt.Errorf("the branch is called %q, and was called %q", main.Name, p.name)
	}
	if err := p.connect(address); err != nil {
		return err
	}
	if _, err := p.read("welcome"); err != nil {
		return err
	}
	for len(p.events) < main.Length { // what was kept, and not yet answered
		if _, err := p.read("events"); err != nil {
			return err
		}
	}
	return nil
}
