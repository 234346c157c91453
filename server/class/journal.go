package class

import (
	"encoding/json"
	"errors"
	"slices"
	"time"

	"raftplay/server/api"
	"raftplay/server/storage"
)

// mostBatch is how many requests are kept together at most.
const mostBatch = 1000

// handle keeps what can be done of a batch as one entry of the store, and then shows it.
func (c *Class) handle(batch []*request) {
	if slices.ContainsFunc(batch, func(r *request) bool { return r.Request == news{} }) {
		c.follow()
	}
	if batch = c.notYet(batch); len(batch) == 0 {
		return
	}
	was := c.state.Load()
	state, err := c.keep(was, batch)
	c.become(state)
	for _, r := range batch {
		if err != nil && r.err == nil && r.entry.Do != unchanged {
			r.err = err
		}
		close(r.done)
	}
	c.show(was, c.state.Load())
}

// keep returns the state with what a batch asks for, once it is kept. With an error it is the state without, as far as the class has been read.
func (c *Class) keep(was *State, batch []*request) (*State, error) {
	for {
		state := was.clone()
		var entries []Entry
		for _, r := range batch {
			if r.entry, r.err = plan(state, r.by, r.Request); r.err != nil || r.entry.Do == unchanged {
				continue
			}
			if r.err = c.room(r); r.err == nil {
				state.take(&r.entry)
				entries = append(entries, r.entry)
			}
		}
		switch err := c.append(entries); {
		case len(entries) == 0:
			return was, nil
		case errors.Is(err, storage.ErrConflict): // another server serves the class, too
			known := c.entries
			if was, err = c.readOn(was); err == nil && c.entries == known {
				err = storage.ErrConflict // with nobody: the store has less than it had
				c.end.Store(&returned)
			}
			if err != nil {
				return was, api.Errorf(api.Limit, "it was not done, because the class cannot be read: %v", err)
			}
		case err != nil:
			c.hall.Log.Error("a change of a class was not kept", "error", err)
			if errors.Is(err, storage.ErrUnsure) {
				c.hear()
				return was, api.Errorf(api.Broken, "nobody knows whether it was done, because the store does not answer: look, and try again")
			}
			return was, api.Errorf(api.Limit, "it was not done, because it could not be kept: %v", err)
		default:
			return state, nil
		}
	}
}

// room returns an error if there is none to keep a request. The last quarter is the teacher's: nobody fills the class for the others. It
// can always be closed, or left.
func (c *Class) room(r *request) error {
	most := c.hall.Limits.SessionBytes
	if _, leads := r.Request.(leading); !leads {
		most -= most / 4
	}
	switch {
	case r.entry.Do == closed:
		return nil
	case c.harm != "":
		return api.Errorf(api.Broken, "%s", c.harm)
	case c.bytes < most || r.entry.Do == removed:
		return nil
	}
	return api.Errorf(api.Limit, "the class has as much as the server keeps of one: its teacher can open a new one")
}

// append keeps what is done at once; the end of the class, too.
func (c *Class) append(entries []Entry) error {
	if len(entries) == 0 {
		return nil
	}
	if slices.ContainsFunc(entries, func(e Entry) bool { return e.Do == closed }) {
		err := c.hall.Store.Delete(storeID(c.Code))
		if err == nil {
			c.end.Store(&closedForGood)
		}
		return err
	}
	if slices.ContainsFunc(entries, func(e Entry) bool { return e.Do == removed }) {
		return c.rewrite(entries)
	}
	text := api.Encode(entries)
	if err := c.hall.Store.Append(storeID(c.Code), c.entries, text); err != nil {
		return err
	}
	c.entries++
	c.bytes += int64(len(text))
	return nil
}

// read folds entries that are kept into the state.
func (c *Class) read(state *State, kept [][]byte) error {
	for _, text := range kept {
		var entries []Entry
		if err := json.Unmarshal(text, &entries); err != nil {
			return api.Errorf(api.Broken, "entry %d of the class cannot be read: %v", c.entries+1, err)
		}
		for i := range entries {
			state.take(&entries[i])
		}
		c.entries++
		c.bytes += int64(len(text))
	}
	return nil
}

// readOn returns the state with what others have kept in between; with an error, as far as that could be read.
func (c *Class) readOn(was *State) (*State, error) {
	_, news, err := c.hall.Store.Read(storeID(c.Code), c.entries)
	if err != nil || len(news) == 0 {
		return was, err
	}
	state := was.clone()
	return state, c.read(state, news)
}

// follow shows what other servers have kept of the class.
func (c *Class) follow() {
	was := c.state.Load()
	state, err := c.readOn(was)
	if errors.Is(err, storage.ErrNone) {
		c.end.Store(&closedForGood)
		return
	}
	if err != nil {
		time.AfterFunc(countedEvery, c.hear)
	}
	c.become(state)
	c.show(was, state)
}

// hear has the class look at what is kept of it, soon.
func (c *Class) hear() {
	select {
	case c.moved <- struct{}{}:
	default: // it will
	}
}
