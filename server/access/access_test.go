package access

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"raftplay/server/api"
	"raftplay/server/fairshare"
	"raftplay/server/storage"
	"raftplay/server/storage/kv"
)

func TestReadIgnoresTheRestOfTheHeader(t *testing.T) {
	store := kv.NewMemory(1 << 20)
	const head = `{"version":3,"key":"k","viewKey":"w","class":"KQMRWF","member":7,"assigned":true,"source":"title: [","run":5}`
	if err := store.Create("a", "", []byte(head)); err != nil {
		t.Fatal(err)
	}
	want := Session{ID: "a", Key: "k", ViewKey: "w", Class: "KQMRWF", Member: new(7), Assigned: true}
	if got, err := Read(store, "a"); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v and error %v, want %+v", got, err, want)
	}
}

// brokenStore fails to read any head.
type brokenStore struct {
	storage.Store
	err error
}

func (s brokenStore) ReadHead(string) ([]byte, error) { return nil, s.err }

func TestReadExplainsEachFailure(t *testing.T) {
	store := kv.NewMemory(1 << 20)
	for id, head := range map[string]string{
		"+class": `{"version":3,"key":"k","viewKey":"w"}`, "old": `{"version":1}`, "new": `{"version":4}`, "keyless": `{"version":3,"key":"k"}`, "text": "x",
	} {
		if err := store.Create(id, "", []byte(head)); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct {
		store storage.Store
		id    string
		code  api.Code
		text  string
	}{
		{store, "missing", api.NotFound, "not found"},
		{store, "+class", api.NotFound, "not found"},
		{store, "old", api.Refused, "unsupported version"},
		{store, "new", api.Refused, "unsupported version"},
		{store, "keyless", api.Refused, "keys are missing"},
		{store, "text", api.Refused, "header is invalid"},
		{brokenStore{err: &storage.CorruptionError{}}, "a", api.Internal, "corrupted"},
		{brokenStore{err: storage.ErrUnavailable}, "a", api.LimitReached, "try again later"},
		{brokenStore{err: storage.ErrClosed}, "a", api.LimitReached, "restarting"},
	} {
		if _, err := Read(c.store, c.id); api.CodeOf(err) != c.code || !strings.Contains(fmt.Sprint(err), c.text) {
			t.Errorf("%s: error = %v, want code %s and %q", c.id, err, c.code, c.text)
		}
	}
}

func TestKeyDeterminesPermission(t *testing.T) {
	s := Session{Key: "EDIT", ViewKey: "VIEW"}
	for key, want := range map[string]api.Permission{
		"EDIT": api.MayAct, "VIEW": api.MayWatch, "": "",
		"EDI": "", "DIT": "", "EDITS": "", "edit": "",
		"VIE": "", "IEW": "", "VIEWS": "", "view": "",
	} {
		if got, err := s.Authorize(key); got != want || (err != nil) != (want == "") {
			t.Errorf("key %q gives %q and error %v, want %q", key, got, err, want)
		}
	}
}

func TestOnlyAStudentsOwnRunIsRestricted(t *testing.T) {
	for _, s := range []Session{{}, {Member: new(fairshare.TeacherID)}, {Member: new(7), Assigned: true}} {
		if s.IsRestricted() {
			t.Errorf("%+v is restricted", s)
		}
	}
	if !(Session{Member: new(7)}).IsRestricted() {
		t.Error("a student's own run is not restricted")
	}
}

func TestViewerCountsAreSummed(t *testing.T) {
	got := MergeViewerCounts([][]byte{[]byte(`{"a":1,"b":2}`), []byte("another format"), []byte(`{"b":3}`)})
	if want := `{"a":1,"b":5}`; string(got) != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
