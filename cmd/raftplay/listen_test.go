package main

import (
	"bytes"
	"log/slog"
	"net"
	"strings"
	"syscall"
	"testing"
)

// shutDoor is a listener that lets nobody in for a while.
type shutDoor struct {
	net.Listener
	answers []error
}

func (s *shutDoor) Accept() (net.Conn, error) {
	err := s.answers[0]
	s.answers = s.answers[1:]
	return nil, err
}

// When nobody can be let in, the log says so: once, as an error, and when it is over.
func TestNobodyIsLetIn(t *testing.T) {
	full := &net.OpError{Op: "accept", Err: syscall.EMFILE}
	var log bytes.Buffer
	d := &loggingListener{log: slog.New(slog.NewTextHandler(&log, nil)), Listener: &shutDoor{answers: []error{nil, full, full, full, nil, nil, syscall.ENOBUFS, nil, net.ErrClosed}}}
	for range 9 {
		_, _ = d.Accept()
	}
	lines := strings.Split(strings.TrimSpace(log.String()), "\n")
	if len(lines) != 4 {
		t.Fatalf("the log says\n%s", &log)
	}
	for i, want := range []string{"level=ERROR msg=\"no new connection is let in: as many files are open", "let in again", "level=ERROR msg=\"no new connection is let in\"", "let in again"} {
		if !strings.Contains(lines[i], want) {
			t.Errorf("line %d is %s", i+1, lines[i])
		}
	}
}
