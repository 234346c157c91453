package class

import (
	"encoding/json"
	"slices"
	"time"

	"raftplay/server/api"
	"raftplay/server/storage"
)

// Who leaves a class, or is removed, takes along what was kept of them. The journal is rewritten for that, which takes longer the more
// there is in it: those who leave within a second leave together.

// isLeaving reports whether a request takes somebody out of the class.
func isLeaving(r *request) bool {
	switch r.Request.(type) {
	case Leave, Remove:
		return true
	}
	return false
}

// notYet returns the requests of a batch that can be done now, and has those who leave wait if somebody has just left.
func (c *Class) notYet(batch []*request) []*request {
	if time.Since(c.rewritten) >= countedEvery || !slices.ContainsFunc(batch, isLeaving) {
		return batch
	}
	var now []*request
	for _, r := range batch {
		if isLeaving(r) {
			c.leaving = append(c.leaving, r)
		} else {
			now = append(now, r)
		}
	}
	return now
}

// rewrite keeps entries by which people leave, and nothing else of those who have left.
func (c *Class) rewrite(entries []Entry) error {
	_, kept, err := c.hall.Store.Read(storeID(c.Code), 0)
	switch {
	case err != nil:
		return err
	case len(kept) != c.entries:
		return storage.ErrConflict
	}
	journal := make([][]Entry, len(kept), len(kept)+1)
	for i, text := range kept {
		if err := json.Unmarshal(text, &journal[i]); err != nil {
			return err
		}
	}
	journal = append(journal, append([]Entry{}, entries...))
	if there := forgetGone(journal); !there && len(entries) == 0 {
		return nil
	}
	texts, bytes := make([][]byte, len(journal)), 0
	for i := range journal {
		texts[i] = api.Encode(journal[i])
		bytes += len(texts[i])
	}
	if err := c.hall.Store.Rewrite(storeID(c.Code), texts); err != nil {
		return err
	}
	c.entries, c.bytes, c.rewritten = len(texts), int64(bytes), time.Now()
	return nil
}

// forgetGone leaves nothing in a class's journal of those who are gone but that somebody came and went, by whose number the others keep
// theirs. It reports whether there was more.
func forgetGone(journal [][]Entry) (there bool) {
	gone := map[int]bool{}
	var stage *Run // as it is now
	for _, entries := range journal {
		for i := range entries {
			switch e := &entries[i]; e.Do {
			case removed:
				gone[e.Who] = true
			case staged:
				stage = e.Run
			}
		}
	}
	theirs := map[string]bool{} // the sessions of their own runs
	for n, entries := range journal {
		journal[n] = slices.DeleteFunc(entries, func(e Entry) bool {
			if gone[e.Who] && e.Do == worked && e.Run != nil {
				theirs[e.Run.Session] = true
			}
			wasShown := e.Do == staged && e.Run != stage && e.Run != nil && theirs[e.Run.Session]
			return wasShown || gone[e.Who] && e.Do != joined && e.Do != removed
		})
		there = there || len(journal[n]) < len(entries)
		for i := range journal[n] {
			switch e := &journal[n][i]; {
			case gone[e.Who] && e.Do == joined && e.Key != "":
				*e, there = Entry{Do: joined, Who: e.Who}, true
			case e.Do == staged && e.Run != nil && e.Run.By != "" && theirs[e.Run.Session]: // it goes when another is shown
				e.Run, there = e.Run.unnamed(), true
			}
		}
	}
	return there
}

// unnamed returns the run without the name of whose it is.
func (r *Run) unnamed() *Run {
	run := *r
	run.By = ""
	return &run
}
