package class

import (
	"encoding/json"
	"slices"
	"time"

	"raftplay/server/api"
	"raftplay/server/storage"
)

// When a student leaves or is removed, their data is erased from the store. Erasing rewrites the
// whole log, so departures within the same second are batched into a single rewrite.

// removesStudent reports whether r takes a student out of the class.
func removesStudent(r *pendingRequest) bool {
	switch r.Request.(type) {
	case Leave, RemoveStudent:
		return true
	}
	return false
}

// deferLeaves returns the requests in batch that can run now. If the log was rewritten recently, it
// holds requests that remove a student until the next tick.
func (c *Class) deferLeaves(batch []*pendingRequest) []*pendingRequest {
	if time.Since(c.lastRewrite) >= refreshInterval || !slices.ContainsFunc(batch, removesStudent) {
		return batch
	}
	var ready []*pendingRequest
	for _, r := range batch {
		if removesStudent(r) {
			c.deferredLeaves = append(c.deferredLeaves, r)
		} else {
			ready = append(ready, r)
		}
	}
	return ready
}

// rewriteLog appends entries to the stored log and erases the data of all students who have left.
// It returns [storage.ErrConflict] if another replica has written to the log.
func (c *Class) rewriteLog(entries []Entry) error {
	var end storage.Position
	_, records, err := c.registry.Store.Read(storeID(c.Code), &end)
	switch {
	case err != nil:
		return err
	case end != c.position:
		return storage.ErrConflict
	}
	journal := make([][]Entry, len(records), len(records)+1)
	for i, text := range records {
		if err := json.Unmarshal(text, &journal[i]); err != nil {
			return err
		}
	}
	journal = append(journal, append([]Entry{}, entries...))
	if erased := eraseFormerStudents(journal); !erased && len(entries) == 0 {
		return nil
	}
	texts, bytes := make([][]byte, len(journal)), 0
	for i := range journal {
		texts[i] = api.Encode(journal[i])
		bytes += len(texts[i])
	}
	if err := c.registry.Store.Rewrite(storeID(c.Code), &c.position, texts); err != nil {
		return err
	}
	c.storedBytes, c.lastRewrite = int64(bytes), time.Now()
	return nil
}

// eraseFormerStudents removes the data of former students from journal, and reports whether it
// found any. Anonymous join and remove entries remain, so that the other students' IDs do not
// change.
func eraseFormerStudents(journal [][]Entry) (erased bool) {
	former := map[int]bool{}
	var presented *RunRef // run that is currently in the teacher's view
	for _, entries := range journal {
		for i := range entries {
			switch e := &entries[i]; e.Do {
			case entryRemove:
				former[e.StudentID] = true
			case entryTeacherView:
				presented = e.Run
			}
		}
	}
	formerSessions := map[string]bool{} // IDs of the sessions that belong to former students
	for n, entries := range journal {
		journal[n] = slices.DeleteFunc(entries, func(e Entry) bool {
			if former[e.StudentID] && e.Do == entryOwnRun && e.Run != nil {
				formerSessions[e.Run.Session] = true
			}
			wasShown := e.Do == entryTeacherView && e.Run != presented && e.Run != nil && formerSessions[e.Run.Session]
			return wasShown || former[e.StudentID] && e.Do != entryJoin && e.Do != entryRemove
		})
		erased = erased || len(journal[n]) < len(entries)
		for i := range journal[n] {
			switch e := &journal[n][i]; {
			case former[e.StudentID] && e.Do == entryJoin && e.Key != "":
				*e, erased = Entry{Do: entryJoin, StudentID: e.StudentID}, true
			case e.Do == entryTeacherView && e.Run != nil && e.Run.Owner != "" && formerSessions[e.Run.Session]: // The teacher is still presenting the former student's run, so remove only the owner's name.
				e.Run, erased = e.Run.withoutOwner(), true
			}
		}
	}
	return erased
}

// withoutOwner returns a copy of r without the owner's nickname.
func (r *RunRef) withoutOwner() *RunRef {
	run := *r
	run.Owner = ""
	return &run
}
