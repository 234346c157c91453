package class

import (
	"crypto/rand"
	"errors"
	"math/big"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"

	"raftplay/server/api"
	"raftplay/server/session"
	"raftplay/server/storage"
)

// Hall holds the classes that are in use on a server. It keeps them where the server keeps its sessions.
type Hall struct {
	*session.Hub
	shared bool // other servers can change classes, too

	mu      sync.Mutex
	classes map[string]*used
	opening singleflight.Group // by code
}

// used is a class that so many use at this moment.
type used struct {
	*Class
	by   int
	rest *time.Timer // runs while nobody does
}

// restsFor is how long a class that nobody uses stays in memory.
const restsFor = time.Minute

// NewHall returns the hall of a server.
func NewHall(hub *session.Hub) *Hall {
	h := &Hall{Hub: hub, classes: map[string]*used{}}
	h.shared = hub.Beside(h.hear)
	return h
}

// hear has a class look at what is kept of it, because another server may have changed it; all of them, if id is "".
func (h *Hall) hear(id string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for code, c := range h.classes {
		if id == "" || id == storeID(code) {
			c.hear()
		}
	}
}

// letters are those of codes: no vowels, so that they make no words, and none that can be taken for another, or for a digit.
const letters = "BCDFGHJKMNPQRSTVWXZ"

// codeLength is how many letters a code has.
const codeLength = 6

func newCode() string {
	code := make([]byte, codeLength)
	for i := range code {
		n, err := rand.Int(rand.Reader, big.NewInt(int64(len(letters))))
		if err != nil {
			panic(err) // it never fails
		}
		code[i] = letters[n.Int64()]
	}
	return string(code)
}

// CodeOf returns the code that somebody has typed, in whatever letters and with whatever between them; "" if it cannot be one.
func CodeOf(typed string) string {
	code := strings.ToUpper(strings.NewReplacer(" ", "", "-", "").Replace(typed))
	if len(code) != codeLength || strings.Trim(code, letters) != "" {
		return ""
	}
	return code
}

// storeID returns the id under which a class is kept. No session has one like it.
func storeID(code string) string { return session.KeptBeside + "class-" + code }

// errNoClass is what a code that leads nowhere is answered with.
var errNoClass = api.Errorf(api.NotFound, "there is no class with this code: it may be mistyped, or the class is over")

// Open opens a class at the charge of a visitor, and returns its code and the teacher's key.
func (h *Hall) Open(who string, o Opening) (code, key string, err error) {
	if o.Title, err = oneLine("a class's title", o.Title, mostTitle); err != nil {
		return "", "", err
	}
	if o.Door == "" {
		o.Door = DoorOpen
	}
	if err := errors.Join(o.Door.check(), checkChallenges(o.Challenges)); err != nil {
		return "", "", err
	}
	o.Version, o.Key = openingVersion, rand.Text()
	for {
		code = newCode()
		switch err := h.Store.Create(storeID(code), h.Holder(who), api.Encode(o)); {
		case errors.Is(err, storage.ErrExists):
		case err != nil:
			h.Log.Error("a class was not kept", "error", err)
			return "", "", api.Errorf(api.Limit, "the server cannot keep a class now: try again later (%v)", err)
		default:
			return code, o.Key, nil
		}
	}
}

// Use has something done with a class for a visitor. It stays in memory meanwhile.
func (h *Hall) Use(who, code string, do func(*Class) error) error {
	c, err := h.enter(who, code)
	if err != nil {
		return err
	}
	defer h.exit(c)
	return do(c.Class)
}

// enter returns a class that is in use from now on, as it is kept: whoever comes from another server has seen that.
func (h *Hall) enter(who, code string) (*used, error) {
	c, err := h.find(who, code)
	if err != nil || !h.shared {
		return c, err
	}
	if _, err = c.do(teacher, news{}); err == nil && c.end.Load() != nil {
		err = errNoClass
	}
	if err != nil {
		h.exit(c)
		return nil, err
	}
	return c, nil
}

// find returns a class that is in use from now on.
func (h *Hall) find(who, code string) (*used, error) {
	if code == "" {
		return nil, errNoClass
	}
	for {
		select {
		case <-h.Over():
			return nil, api.Errorf(api.Limit, "%s: try again in a moment", restarts.Why)
		default:
		}
		h.mu.Lock()
		c := h.classes[code]
		if c != nil && c.end.Load() == nil {
			c.by++
			c.rest.Stop()
			h.mu.Unlock()
			return c, nil
		}
		h.mu.Unlock()
		if c != nil {
			<-c.over // which is soon
			continue
		}
		_, err, _ := h.opening.Do(code, func() (any, error) { return nil, h.bring(who, code) })
		if err != nil {
			return nil, err
		}
	}
}

// bring brings a class into memory for a visitor, unless it is there.
func (h *Hall) bring(who, code string) error {
	h.mu.Lock()
	there := h.classes[code] != nil
	h.mu.Unlock()
	if there {
		return nil
	}
	c, err := openClass(h, who, code)
	if err != nil {
		return err
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.classes[code] = &used{Class: c, rest: time.AfterFunc(restsFor, func() { h.leave(c) })}
	return nil
}

// exit notes that one less uses a class.
func (h *Hall) exit(c *used) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if c.by--; c.by == 0 {
		c.rest.Reset(restsFor)
	}
}

// leave lets a class leave memory, if nobody uses it.
func (h *Hall) leave(c *Class) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if u := h.classes[c.Code]; u != nil && u.Class == c && u.by == 0 {
		delete(h.classes, c.Code)
		close(c.stop)
	}
}

// forget lets go of a class that has ended.
func (h *Hall) forget(c *Class) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if u := h.classes[c.Code]; u != nil && u.Class == c {
		u.rest.Stop()
		delete(h.classes, c.Code)
	}
}
