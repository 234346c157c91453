package standalone_test

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"github.com/gorilla/websocket"

	"raftplay/scenarios/watch"
	"raftplay/server/api"
	"raftplay/server/session"
	"raftplay/server/storage/kv"
	"raftplay/web/library"
	"raftplay/web/standalone"
	"raftplay/web/webtest"
)

// testStandalone is a standalone server with one local scenario, which is named "mine".
type testStandalone struct {
	*standalone.Server
	t *testing.T
}

func newTestStandalone(t *testing.T, loadHandout func() ([]byte, error)) testStandalone {
	log := slog.New(slog.NewTextHandler(webtest.FailingLogWriter{T: t}, &slog.HandlerOptions{Level: slog.LevelError}))
	store := kv.NewMemory(1 << 20)
	hub := session.NewHub(session.Options{Limits: api.DefaultLimits(), Log: log, Store: store})
	t.Cleanup(hub.Close)
	local := watch.Fixed([]watch.File{{Name: "week1/mine.yaml", Text: "title: Mine\nsteps: [campaign: N-1]\n"}}, log)
	t.Cleanup(local.Close)
	scenarios := library.New(library.Options{Limits: hub.Limits, Local: local, NoLibrary: true})
	w, err := standalone.New(standalone.Options{Hub: hub, Store: store, Library: scenarios, Log: log, LoadHandout: loadHandout})
	if err != nil {
		t.Fatal(err)
	}
	return testStandalone{w, t}
}

func (w testStandalone) request(method, path, key, body string) (int, string) {
	r := httptest.NewRequest(method, path, strings.NewReader(body))
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Authorization", "Bearer "+key)
	resp := httptest.NewRecorder()
	w.ServeHTTP(resp, r)
	return resp.Code, resp.Body.String()
}

func (w testStandalone) start(body string) (keys webtest.SessionKeys) {
	w.t.Helper()
	status, text := w.request(http.MethodPost, "/api/sessions", "", body)
	if status != http.StatusCreated || json.Unmarshal([]byte(text), &keys) != nil {
		w.t.Fatalf("status %d: %s", status, text)
	}
	return keys
}

func TestStandaloneServesFixedScenariosAndQRCodesForAnySite(t *testing.T) {
	w := newTestStandalone(t, nil)
	for path, want := range map[string]string{"/api/scenarios": `[{"name":"mine","title":"Mine"`, "/api/qr.svg?text=https://example.edu/raft/": "<svg"} {
		if status, text := w.request(http.MethodGet, path, "", ""); status != http.StatusOK || !strings.HasPrefix(text, want) {
			t.Errorf("%s: status %d: %.200s", path, status, text)
		}
	}
}

func TestStandaloneRetriesTheHandoutTemplateUntilItLoads(t *testing.T) {
	calls := 0
	w := newTestStandalone(t, func() ([]byte, error) {
		switch calls++; calls {
		case 1:
			return nil, errors.New("offline")
		case 2:
			return []byte("<h1>404</h1>"), nil
		}
		return []byte(`<script type="application/json" id="run"></script>`), nil
	})
	keys := w.start(`{"scenario":"mine"}`)
	for i, want := range []int{http.StatusServiceUnavailable, http.StatusServiceUnavailable, http.StatusOK, http.StatusOK} {
		if status, text := w.request(http.MethodGet, "/api/sessions/"+keys.Session+"/export?format=html", keys.Key, ""); status != want {
			t.Errorf("export %d: got status %d, want %d: %.200s", i+1, status, want, text)
		}
	}
	if calls != 3 {
		t.Errorf("the template was loaded %d times, want 3", calls)
	}
}

func TestStandaloneConnectionsUseTheServersFramesAndCloseCodes(t *testing.T) {
	w := newTestStandalone(t, nil)
	keys := w.start(`{"scenario":"mine"}`)
	for _, test := range []struct {
		name, session, key, lastFrame string
		code                          int
	}{
		{"closed by the page", keys.Session, keys.Key, `"type":"done"`, websocket.CloseAbnormalClosure},
		{"wrong key", keys.Session, "wrong", `"type":"goodbye"`, api.CloseNotAllowed},
		{"unknown session", "UNKNOWN", keys.Key, `"type":"goodbye"`, api.CloseNotFound},
	} {
		ctx, cancel := context.WithTimeout(t.Context(), webtest.Timeout)
		incoming := make(chan []byte, 2)
		incoming <- api.Encode(map[string]any{"do": "hello", "version": api.Version, "key": test.key})
		incoming <- []byte(`{"do":"name","id":1,"branch":1,"name":"first"}`)
		var last string
		code := w.Connect(ctx, &url.URL{Path: "/api/sessions/" + test.session + "/live"}, incoming, func(frame []byte) {
			if last = string(frame); strings.Contains(last, `"type":"done"`) || strings.Contains(last, `"type":"rejected"`) {
				cancel()
			}
		})
		cancel()
		if code != test.code || !strings.Contains(last, test.lastFrame) {
			t.Errorf("%s: got code %d after %s, want code %d after %s", test.name, code, last, test.code, test.lastFrame)
		}
	}
}
