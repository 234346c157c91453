package socket

import (
	"fmt"
	"log/slog"
	"maps"
	"strings"
	"testing"

	"raftplay/server/api"
	"raftplay/web/guard"
)

// A hello frame has a key, the protocol version and optional event counts. Unknown fields are
// errors.
func TestDecodeHelloValidatesFrame(t *testing.T) {
	hello := fmt.Sprintf(`{"do":"hello","version":%d,`, api.Version)
	key, have, err := decodeHello(textMessage, []byte(hello+`"id":3,"key":"k","have":{"1":7,"12":0}}`))
	if err != nil || key != "k" || !maps.Equal(have, map[int]int{1: 7, 12: 0}) {
		t.Errorf("%q, %v: %v", key, have, err)
	}
	for text, message := range map[string]string{
		`{`:                       "invalid frame",
		`{"do":"act"}`:            "must be hello",
		hello + `"speed":3}`:      "speed",
		hello + `"have":{"x":1}}`: `invalid branch ID "x"`,
	} {
		if _, _, err := decodeHello(textMessage, []byte(text)); api.CodeOf(err) != api.Malformed || !strings.Contains(err.Error(), message) {
			t.Errorf("%s: %v, want %q", text, err, message)
		}
	}
}

func TestPanicEndsOnlyItsConnection(t *testing.T) {
	var log strings.Builder
	limits := api.DefaultLimits()
	s := NewServer(limits, guard.New(limits, nil), nil, slog.New(slog.NewTextHandler(&log, nil)))
	code := s.ServePipe(t.Context(), "abc", nil, nil, func(*Conn) { panic("dear") })
	if code != closeAbnormal || !strings.Contains(log.String(), `msg="panic in WebSocket connection" session=abc cause=dear stack=`) {
		t.Errorf("closed with %d and logged %s", code, &log)
	}
}
