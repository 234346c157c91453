package web_test

import (
	"fmt"
	"net/http"
	"testing"

	"raftplay/server/storage/kv"
	"raftplay/web/webtest"
)

func TestStrangersDoNotEvictStudentsRun(t *testing.T) {
	s, store := webtest.NewServer(t, nil), kv.NewMemory(16<<10)
	s.Restart(func(c *webtest.Config) { c.Store = store })
	code := s.CreateClass(`{"title":"Week 5"}`).Class
	run := s.StartAsMember(code + "." + s.JoinClassAs(code, "Lynx").Key)
	for i := range 100 {
		s.RequestFrom(fmt.Sprintf("192.0.2.%d:1", i), "", http.MethodPost, "/api/sessions", `{}`)
	}
	if evicted, err := store.Prune(1 << 62); err != nil || evicted == 0 {
		t.Fatalf("the strangers evicted %d sessions, and the error is %v", evicted, err)
	}
	if _, err := store.ReadHead(run.Session); err != nil {
		t.Errorf("reading the student's run: %v", err)
	}
}
