package class

import (
	"log/slog"
	"strings"
	"testing"

	"raftplay/server/api"
	"raftplay/server/storage"
	"raftplay/server/storage/sqlite"
)

func TestListDescribesClassesWithoutLoadingThem(t *testing.T) {
	registries, _ := newRegistries(t, 2)
	small, _ := createClass(t, registries[0])
	large := openClass(t, registries[0], routerIP)
	mustJoin(t, large, routerIP)
	got, err := registries[1].List(t.Context())
	if err != nil || len(got) != 2 {
		t.Fatalf("got %+v and error %v, want two classes", got, err)
	}
	if got[0].Class != large.Code || got[1].Class != small {
		t.Errorf("got %+v, want the larger class %s first", got, large.Code)
	}
	if got[0].Title != "Week 5" || got[0].Students != 1 {
		t.Errorf("got %+v, want the title and one student", got[0])
	}
	if registries[1].HasLoadedClasses() {
		t.Error("listing loaded a class")
	}
}

func TestOperatorListsAndDeletesUnreadableClass(t *testing.T) {
	registries, store := newRegistries(t, 1)
	reg := registries[0]
	code, _ := createClass(t, reg)
	store.lost = -1
	if got, err := reg.List(t.Context()); len(got) != 1 || got[0].Error == "" {
		t.Errorf("got %+v and error %v, want one class with an error", got, err)
	}
	if err := reg.Delete(code); err != nil {
		t.Fatal(err)
	}
	if err := reg.Delete(code); api.CodeOf(err) != api.NotFound {
		t.Errorf("deleting the class again: error = %v, want not found", err)
	}
}

// A replica that has not been notified yet finds out at the next change.
func TestChangeToDeletedClassClosesIt(t *testing.T) {
	registries, _ := newRegistries(t, 2)
	c := openClass(t, registries[0], routerIP)
	if err := registries[1].Delete(c.Code); err != nil {
		t.Fatal(err)
	}
	if _, err := c.Join(routerIP, Applicant{Name: "Lynx"}); api.CodeOf(err) != api.NotFound || c.closeReason.Load() != &reasonDeleted {
		t.Errorf("error = %v and close reason = %v, want both to say that the class was deleted", err, c.closeReason.Load())
	}
}

// Classes never expire, so waiting does not make room for them.
func TestFullStorageTellsUserAndOperatorWhatToDo(t *testing.T) {
	store, err := sqlite.Open("", 16<<10)
	if err != nil {
		t.Fatal(err)
	}
	defer store.Close()
	var log strings.Builder
	faulty := &faultyStore{Store: store}
	reg := newRegistry(t, api.DefaultLimits(), faulty)
	reg.Log = slog.New(slog.NewTextHandler(&log, nil))

	c := openClass(t, reg, routerIP)
	faulty.appendErr = storage.ErrFull
	_, joinErr := c.Join("", Applicant{Name: "Lynx"})
	var createErr error
	for createErr == nil {
		_, _, createErr = reg.Create(Header{Title: "Week 5"})
	}

	logLines := strings.Split(strings.TrimSpace(log.String()), "\n")
	for _, message := range append(logLines, joinErr.Error(), createErr.Error()) {
		if !strings.Contains(message, "raftplay classes") || strings.Contains(message, "later") {
			t.Errorf("got %q, want the advice to delete classes, and not to wait", message)
		}
	}
}
