package web_test

import (
	"net/http"
	"strings"
	"testing"

	"raftplay/server/api"
	"raftplay/web/webtest"
)

func TestClientOfAnotherVersionIsToldToReloadAndNotToReconnect(t *testing.T) {
	s := webtest.NewServer(t, nil)
	var class webtest.ClassKeys
	s.MustDecode(http.MethodPost, "/api/classes", "", `{"title":"Week 5"}`, http.StatusCreated, &class)

	for _, path := range []string{"/api/sessions/" + s.Start(`{}`).Session, "/api/classes/" + class.Class} {
		for _, hello := range []map[string]any{
			{"do": "hello", "version": api.Version - 1},
			{"do": "hello", "version": api.Version + 1, "newKey": true},
		} {
			client := &webtest.SessionClient{Conn: s.DialAt(path + "/live"), T: t}
			client.Write(hello)

			var got struct {
				Type, Message string
				Version       int
			}
			if err := client.ReadJSON(&got); err != nil {
				t.Fatal(err)
			}
			if got.Type != "goodbye" || got.Version != api.Version || !strings.Contains(got.Message, "reload the page") {
				t.Fatalf("%s, %v: got %+v", path, hello, got)
			}
			if _, code := client.WaitClosed(); code != api.CloseEnded {
				t.Errorf("%s, %v: closed with %d", path, hello, code)
			}
		}
	}
}
