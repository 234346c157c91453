package classapi_test

import (
	"strings"
	"testing"

	"github.com/gorilla/websocket"

	"raftplay/web/webtest"
)

func TestStudentsRequestsAreSmallByDefault(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.CreateClass(`{"title":"Week 5"}`)
	student := s.ConnectToClass(keys.Class, s.JoinClassAs(keys.Class, "Lynx").Key)
	padding := strings.Repeat(" ", 5000)
	if got := student.Call(`{"do":"name","name":"Puma` + padding + `"}`); !strings.Contains(got.Message, "the limit for a student") {
		t.Errorf("a large request got the response %+v", got)
	}
}

func TestLargeFrameIsRefusedBeforeHello(t *testing.T) {
	s := webtest.NewServer(t, nil)
	conn := s.DialAt("/api/classes/AAAAAA/live")
	if err := conn.WriteMessage(websocket.TextMessage, []byte(strings.Repeat(" ", 8<<10))); err != nil {
		t.Fatal(err)
	}
	webtest.SetReadTimeout(conn)
	if _, _, err := conn.ReadMessage(); !websocket.IsCloseError(err, websocket.CloseMessageTooBig) {
		t.Errorf("got the error %v, want close code 1009", err)
	}
}
