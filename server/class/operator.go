package class

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/storage"
)

// This file lets the server's operator list and delete classes without their keys.

// Summary describes a stored class to the operator.
type Summary struct {
	Class       string `json:"class"`
	Title       string `json:"title"`
	Students    int    `json:"students"`    // number of admitted students
	Bytes       int64  `json:"bytes"`       // size in the store
	IdleSeconds int64  `json:"idleSeconds"` // time since the last use
	// Error explains why the class cannot be read. If it is set, the title and the students are unknown.
	Error string `json:"error,omitempty"`
}

// List describes all stored classes, starting with the largest. It reads one class at a time, and
// neither keeps a class in memory nor counts as a use of it.
func (reg *Registry) List(ctx context.Context) ([]Summary, error) {
	pinned, err := reg.listStored()
	if err != nil {
		return nil, err
	}

	summaries := []Summary{}
	for _, p := range pinned {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		summary := Summary{
			Class:       strings.TrimPrefix(p.ID, storeID("")),
			Bytes:       p.Bytes,
			IdleSeconds: int64(p.Idle.Seconds()),
		}
		switch state, err := reg.readState(summary.Class); {
		case err == errClassNotFound: // The class was deleted in the meantime.
			continue
		case err != nil:
			summary.Error = err.Error()
		default:
			summary.Title = state.Title
			summary.Students = state.CountAdmitted()
		}
		summaries = append(summaries, summary)
	}

	slices.SortFunc(summaries, func(a, b Summary) int {
		return cmp.Or(cmp.Compare(b.Bytes, a.Bytes), cmp.Compare(a.Class, b.Class))
	})
	return summaries, nil
}

// listStored returns the store's records of all classes, which are its only pinned sessions.
func (reg *Registry) listStored() ([]storage.PinnedSession, error) {
	pinned, err := reg.Store.ListPinned()
	if err != nil {
		return nil, api.Errorf(api.LimitReached, "the server cannot list the classes right now; try again later (%v)",
			err)
	}
	return pinned, nil
}

// readState returns the stored state of a class without loading the class.
func (reg *Registry) readState(code string) (*State, error) {
	stored, err := reg.readClass(code)
	if err != nil {
		return nil, err
	}
	state := newState(stored.header)
	return state, new(Class).applyRecords(state, stored.records, stored.end)
}

// Delete deletes the class with the given code, even if the class cannot be read. The members who are
// connected to any replica are told that it has been deleted.
func (reg *Registry) Delete(code string) error {
	pinned, err := reg.listStored()
	if err != nil {
		return err
	}
	hasCode := func(p storage.PinnedSession) bool { return p.ID == storeID(code) }
	if !slices.ContainsFunc(pinned, hasCode) {
		return errClassNotFound
	}
	if err := reg.Store.Delete(storeID(code)); err != nil {
		return api.Errorf(api.LimitReached, "the server cannot delete the class right now; try again later (%v)", err)
	}
	// The store notifies only the other replicas. WithClass also waits for a load that is in progress.
	// An error means that this replica has no copy left to close.
	_ = reg.WithClass(fairshare.Local, code, func(c *Class) error {
		_, err := c.executeRequest(teacherID, syncRequest{})
		return err
	})
	return nil
}
