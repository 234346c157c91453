package session

import (
	"testing"
	"testing/synctest"
	"time"

	"raftplay/server/storage"
	"raftplay/server/storage/storagetest"
)

// Who watches a session hears how many do, at whichever server, also when some of them have gone.
func TestWhoWatchesElsewhereCounts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		all := hubs(t, 3, &storagetest.Share{})
		here := start(t, all[0])
		owner := attach(t, here, here.Key, nil)
		others := make([]*Participant, 4)
		for i := range others {
			there, err := all[i%2+1].Session("", here.ID)
			if err != nil {
				t.Fatal(err)
			}
			others[i] = attach(t, there, here.ViewKey, nil)
		}
		hears := func(p *Participant, want int) {
			t.Helper()
			time.Sleep(storage.MeetsFor + 2*countedEvery)
			p.all()
			if p.viewers != want {
				t.Errorf("%d watch, and it hears of %d", want, p.viewers)
			}
		}
		hears(owner, 5)
		hears(others[0], 5)
		if late, err := here.Info(here.Key); err != nil || late.Viewers != 5 {
			t.Errorf("the session tells of %d: %v", late.Viewers, err)
		}
		others[0].Leave()
		hears(owner, 4)
		others[2].Leave() // the last one at that server
		hears(owner, 3)
	})
}
