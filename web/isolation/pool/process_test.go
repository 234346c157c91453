package pool

import (
	"io"
	"log/slog"
	"os"
	"strings"
	"testing"
	"time"
)

// TestMain makes the test binary a worker that misbehaves as its streams tell it to.
func TestMain(m *testing.M) {
	if !IsWorker() {
		os.Exit(m.Run())
	}
	mux := Connect(Attach())
	for stream, err := mux.Accept(); err == nil; stream, err = mux.Accept() {
		go obey(stream)
	}
}

var hoard [][]byte

func obey(stream io.ReadWriteCloser) {
	defer stream.Close()
	command, _ := io.ReadAll(stream)
	switch string(command) {
	case "loop":
		for n := 0; ; n++ {
			_ = n
		}
	case "allocate":
		for {
			hoard = append(hoard, []byte(strings.Repeat("x", megabyte)))
		}
	case "crash":
		os.Exit(2)
	case "environment":
		_, _ = io.WriteString(stream, "variables: "+strings.Join(os.Environ(), " "))
	}
}

func TestRealWorkerIsKilledWithoutItsCooperation(t *testing.T) {
	t.Setenv("RAFTPLAY_OPERATOR_SECRET", "secret")
	for _, test := range []struct {
		command    string
		requestCPU time.Duration
		want       string
	}{
		{"loop", 300 * time.Millisecond, reasonCPU.text},
		{"allocate", time.Hour, reasonTotal.text},
		{"crash", time.Hour, reasonCrashed.text},
	} {
		t.Run(test.command, func(t *testing.T) {
			var log strings.Builder
			p := New(Options{Launch: LaunchSelf, Host: func(*Worker) {}, MemoryBytes: 150 * megabyte, Log: slog.New(slog.NewTextHandler(&log, nil))})
			defer p.Close()
			send := func(tenant Tenant, command string) string {
				s, err := p.Open(t.Context(), tenant, tenant)
				if err != nil {
					t.Fatal(err)
				}
				defer s.Close()
				_, _ = io.WriteString(s, command)
				s.CloseWrite()
				answer, _ := io.ReadAll(s)
				return string(answer)
			}
			send(Tenant{"attacker", Group{Seats: 2, MaxWorkers: 1, Priority: High, RequestCPU: test.requestCPU}}, test.command)
			answer := send(Tenant{"other", Group{Seats: 1, MaxWorkers: 1, Priority: High, RequestCPU: time.Hour}}, "environment")
			if !strings.HasPrefix(answer, "variables: ") || strings.Contains(answer, "secret") {
				t.Errorf("the next worker should run, without the server's environment, but it answered %q", answer)
			}
			if p.Close(); !strings.Contains(log.String(), test.want) {
				t.Errorf("the log does not say %q:\n%s", test.want, log.String())
			}
		})
	}
}
