package session

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"

	"raftplay/raft/sim"
	"raftplay/scenarios/lang"
	"raftplay/server/api"
	"raftplay/server/storage"
	"raftplay/server/storage/storagetest"
)

// newReplicas returns n hubs that share a new store.
func newReplicas(t *testing.T, n int, share *storagetest.SharedStore) (replicas []*Hub) {
	t.Helper()
	share.Store = mustOpenStore(t, "")
	t.Cleanup(func() { share.Store.Close() })
	for range n {
		h := newHubWithStore(api.DefaultLimits(), share.NewReplica())
		t.Cleanup(func() { closeHub(h) })
		replicas = append(replicas, h)
	}
	return replicas
}

// waitForEvents reads frames until p has received at least length events of a branch.
func waitForEvents(t *testing.T, p *Participant, branch, length int) {
	t.Helper()
	for {
		p.readFrames()
		if p.positions[branch].length >= length {
			return
		}
		if e := p.CloseReason(); e != nil {
			t.Fatalf("the session ended: %+v", e)
		}
		<-p.Wake()
	}
}

// A participant on one replica sees every kind of change made on another replica: scenario steps,
// forks, renames and reruns.
func TestChangesPropagateBetweenReplicas(t *testing.T) {
	replicas := newReplicas(t, 2, &storagetest.SharedStore{})
	scenario, err := lang.Load("first-election")
	if err != nil {
		t.Fatal(err)
	}
	local, owner := startLesson(t, replicas[0], scenario)
	remote, err := replicas[1].Session(t.Context(), "", local.ID)
	if err != nil {
		t.Fatal(err)
	}
	other := mustJoin(t, remote, remote.Key, nil)
	var last api.DoneFrame
	for i, r := range []Request{
		PlayScript{Branch: 1, To: OneStep}, PlayScript{Branch: 1, To: ToTheEnd},
		ApplyAction{Branch: 1, At: new(3), Fork: true, Action: &sim.Action{Do: sim.Campaign, Node: 2}},
		RenameBranch{Branch: 2, Name: "mine"}, Rerun{Branch: 1, Rules: map[string]bool{"preVote": true}},
	} {
		actor, watcher := owner, other
		if i%2 == 1 {
			actor, watcher = other, owner
		}
		if last, err = actor.ExecuteRequest(r); err != nil {
			t.Fatalf("request %+v: %v", r, err)
		}
		waitForEvents(t, watcher, last.Branch, last.Length)
	}
	for _, s := range []*Session{local, remote} {
		if loaded, err := s.ensureCurrent(nil); err != nil || !loaded {
			t.Errorf("the session was unloaded: %v", err)
		}
	}
	if a, b := initialFrames(t, local), initialFrames(t, remote); !slices.Equal(a, b) {
		t.Errorf("the replicas send different frames: %q and %q", a, b)
	}
}

// A replica that has not yet been notified of a change behaves like a single server: it rejects an
// action at the old end as stale, and it accepts a rename.
func TestStaleReplicaRetriesAfterConflict(t *testing.T) {
	never := make(chan struct{})
	t.Cleanup(func() { close(never) })
	replicas := newReplicas(t, 2, &storagetest.SharedStore{Delay: func() { <-never }})
	local := startSession(t, replicas[0])
	remote, err := replicas[1].Session(t.Context(), "", local.ID)
	if err != nil {
		t.Fatal(err)
	}
	quick, late := mustJoin(t, local, local.Key, nil), mustJoin(t, remote, remote.Key, nil)
	for i := range 3 {
		length := local.branches[0].length()
		if _, err := quick.ExecuteRequest(campaignAt(length)); err != nil {
			t.Fatal(err)
		}
		if _, err := late.ExecuteRequest(campaignAt(length)); api.CodeOf(err) != api.Stale {
			t.Errorf("second action at event %d: error = %v, want a stale error", length, err)
		}
		waitForEvents(t, late, 1, length+1)
		name := RenameBranch{Branch: 1, Name: fmt.Sprint("name ", i)}
		if _, err := quick.ExecuteRequest(campaignAt(local.branches[0].length())); err != nil {
			t.Fatal(err)
		}
		if _, err := late.ExecuteRequest(name); err != nil {
			t.Errorf("rename after a remote change: %v", err)
		}
		if loaded, err := local.ensureCurrent(nil); err != nil || !loaded || local.branches[0].name != name.Name {
			t.Errorf("the rename did not reach the other replica: %v", err)
		}
	}
	if a, b := initialFrames(t, local), initialFrames(t, remote); !slices.Equal(a, b) {
		t.Errorf("the replicas send different frames: %q and %q", a, b)
	}
}

func TestDeleteEndsSessionOnAllReplicas(t *testing.T) {
	replicas := newReplicas(t, 2, &storagetest.SharedStore{})
	local := startSession(t, replicas[0])
	remote, err := replicas[1].Session(t.Context(), "", local.ID)
	if err != nil {
		t.Fatal(err)
	}
	watcher := mustJoin(t, remote, remote.ViewKey, nil)
	if err := local.Delete(local.Key); err != nil {
		t.Fatal(err)
	}
	<-remote.done
	watcher.readFrames()
	if e := watcher.CloseReason(); e == nil || e.Code != api.CloseNotFound {
		t.Errorf("close reason on the other replica = %+v, want CloseNotFound", e)
	}
	if _, err := replicas[1].Session(t.Context(), "", local.ID); api.CodeOf(err) != api.NotFound {
		t.Errorf("lookup of the deleted session: error = %v, want not found", err)
	}
}

// racingStore is a store that can fail one read, run a callback right after a read, or reject all
// appends.
type racingStore struct {
	storage.Store
	readErr        error
	afterRead      func()
	alwaysConflict bool // makes every append conflict, as if the store had lost data
}

func (o *racingStore) Append(id string, at *storage.Position, entry []byte) error {
	if o.alwaysConflict {
		return storage.ErrConflict
	}
	return o.Store.Append(id, at, entry)
}

func (o *racingStore) Read(id string, from *storage.Position) (head []byte, entries [][]byte, err error) {
	if err = o.readErr; err != nil {
		o.readErr = nil
		return nil, nil, err
	}
	head, entries, err = o.Store.Read(id, from)
	if then := o.afterRead; then != nil {
		o.afterRead = nil
		then()
	}
	return head, entries, err
}

// A change that another replica makes while a session is being loaded is not missed.
func TestChangeDuringLoadIsNotMissed(t *testing.T) {
	share := &storagetest.SharedStore{}
	local := startSession(t, newReplicas(t, 1, share)[0])
	owner, store := mustJoin(t, local, local.Key, nil), &racingStore{Store: share.NewReplica()}
	other := newHubWithStore(api.DefaultLimits(), store)
	t.Cleanup(other.Close)
	store.afterRead = func() {
		if _, err := owner.ExecuteRequest(campaignAt(3)); err != nil {
			t.Error(err)
		}
	}
	remote, err := other.Session(t.Context(), "", local.ID)
	if err != nil {
		t.Fatal(err)
	}
	waitForEvents(t, mustJoin(t, remote, remote.ViewKey, nil), 1, 4)
}

// Without local viewers, a replica defers syncing until a viewer connects.
func TestSyncIsDeferredWithoutViewers(t *testing.T) {
	replicas := newReplicas(t, 2, &storagetest.SharedStore{})
	local := startSession(t, replicas[0])
	remote, err := replicas[1].Session(t.Context(), "", local.ID)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := mustJoin(t, local, local.Key, nil).ExecuteRequest(campaignAt(3)); err != nil {
		t.Fatal(err)
	}
	for behind := false; !behind; {
		if err := remote.runInEventLoop(func() { behind = remote.syncDeferred }); err != nil {
			t.Fatal(err)
		}
	}
	waitForEvents(t, mustJoin(t, remote, remote.ViewKey, nil), 1, 4)
}

func TestSyncRetriesAfterReadError(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		share := &storagetest.SharedStore{}
		local := startSession(t, newReplicas(t, 1, share)[0])
		store := &racingStore{Store: share.NewReplica()}
		other := newHubWithStore(api.DefaultLimits(), store)
		defer closeHub(other)
		remote, err := other.Session(t.Context(), "", local.ID)
		if err != nil {
			t.Fatal(err)
		}
		watcher := mustJoin(t, remote, remote.ViewKey, nil)
		store.readErr = errors.New("the store is unavailable")
		if _, err := mustJoin(t, local, local.Key, nil).ExecuteRequest(campaignAt(3)); err != nil {
			t.Fatal(err)
		}
		waitForEvents(t, watcher, 1, 4)
	})
}

// If the store has lost changes, as after a restore from backup, the session reloads from the
// stored data.
func TestSessionReloadsAfterStoreLosesData(t *testing.T) {
	share := &storagetest.SharedStore{Store: mustOpenStore(t, "")}
	store := &racingStore{Store: share.NewReplica()}
	h := newHubWithStore(api.DefaultLimits(), store)
	defer share.Store.Close()
	defer closeHub(h)
	s := startSession(t, h)
	p := mustJoin(t, s, s.Key, nil)
	store.alwaysConflict = true
	if _, err := p.ExecuteRequest(campaignAt(3)); api.CodeOf(err) != api.Internal {
		t.Errorf("error = %v, want an internal error", err)
	}
	<-s.done
	p.readFrames()
	if e := p.CloseReason(); e == nil || e.Code != api.CloseRolledBack {
		t.Errorf("close reason = %+v, want CloseRolledBack", e)
	}
}

// Users behind one IP address share in-flight lookups. A user who joins a lookup late must still
// see every change that was acknowledged before their request.
func TestSharedLookupSeesAcknowledgedChanges(t *testing.T) {
	for _, live := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			const sharedIP = "192.0.2.1"
			share := &storagetest.SharedStore{Delay: func() { <-t.Context().Done() }}
			local := startSession(t, newReplicas(t, 1, share)[0])
			store := &racingStore{Store: share.NewReplica()}
			other := newHubWithStore(api.DefaultLimits(), store)
			defer closeHub(other)
			countEvents := func() (events int) {
				remote, err := other.Session(t.Context(), sharedIP, local.ID)
				if err != nil {
					t.Error(err)
					return 0
				}
				return remote.view.Load().branches[0].length()
			}
			if live {
				countEvents()
			}
			unblock, result := make(chan struct{}), make(chan int)
			store.afterRead = func() { <-unblock }
			go countEvents()
			synctest.Wait()
			done, err := mustJoin(t, local, local.Key, nil).ExecuteRequest(campaignAt(3))
			if err != nil {
				t.Error(err)
			}
			go func() { result <- countEvents() }()
			synctest.Wait()
			close(unblock)
			if events := <-result; events != done.Length {
				t.Errorf("already loaded %v: the session has %d events, but a later lookup sees %d", live, done.Length, events)
			}
		})
	}
}
