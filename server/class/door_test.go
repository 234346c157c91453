package class

import (
	"testing"

	"raftplay/server/session"
)

// What a class takes of the server counts for its teacher, whoever was at its door before.
func TestAClassCountsForItsTeacher(t *testing.T) {
	halls, _ := newHalls(t, 1)
	code, key := open(t, halls[0])
	var lynx Joined
	if err := halls[0].Use("192.0.2.1", code, func(c *Class) (err error) { lynx, err = c.Join("Lynx"); return err }); err != nil {
		t.Fatal(err)
	}
	for _, who := range []struct{ from, key, share string }{
		{"192.0.2.3", lynx.Key, "192.0.2.1"}, // the teacher has not come yet
		{"192.0.2.2", key, "192.0.2.2"},
		{"192.0.2.3", lynx.Key, "192.0.2.2"},
	} {
		m, _, err := halls[0].Member(who.from, code, who.key)
		if err != nil {
			t.Fatal(err)
		}
		defer m.Leave()
		if m.Share() != session.ManyOf(who.share) {
			t.Errorf("after %s has come, it counts for %s, not %s", who.from, m.Share(), who.share)
		}
	}
}
