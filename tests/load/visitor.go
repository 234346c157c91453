package main

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"net/url"
	"time"
)

// patience is how long somebody waits for an answer.
const patience = 30 * time.Second

func sleep(ctx context.Context, d time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
}

// soon waits until something is so, and reports whether it was before somebody's patience, or ctx, ended.
func soon(ctx context.Context, is func() bool) bool {
	ctx, end := context.WithTimeout(ctx, patience)
	defer end()
	for !is() {
		if ctx.Err() != nil {
			return false
		}
		sleep(ctx, 10*time.Millisecond)
	}
	return true
}

// visitor is somebody who uses the server from an address of their own.
type visitor struct {
	base    *url.URL
	address string // that a proxy in front of the server would tell, "" for none
	client  http.Client
	through dial   // nil: straight to the server
	member  string // of a class: its code, and their key
}

// of returns the same visitor as a member of a class.
func (v *visitor) of(class, key string) *visitor {
	member := *v
	member.member = class + " " + key
	return &member
}

// dial opens a connection to an address, or to a server that stands for it.
type dial func(ctx context.Context, network, address string) (net.Conn, error)

func newVisitor(base *url.URL, address string) *visitor { return newVisitorThrough(nil, base, address) }

func newVisitorThrough(through dial, base *url.URL, address string) *visitor {
	return &visitor{base: base, address: address, through: through, client: http.Client{
		Timeout:       patience,
		Transport:     &http.Transport{DialContext: through, MaxIdleConnsPerHost: 256, DisableCompression: true},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}}
}

// headers returns what a request carries beside its body.
func (v *visitor) headers(key string) http.Header {
	h := http.Header{}
	if v.address != "" {
		h.Set("X-Forwarded-For", v.address)
	}
	if v.member != "" {
		h.Set("Raftplay-Class", v.member)
	}
	if key != "" {
		h.Set("Authorization", "Bearer "+key)
	}
	return h
}

// ask sends a request and reads the answer: its JSON to a value, or all of it to
// nowhere, compressed as browsers take it, if to is nil. The error tells of an answer
// that is none of success.
func (v *visitor) ask(ctx context.Context, method, path, key string, body, to any) error {
	answer, err := v.request(ctx, method, path, key, body, to == nil)
	if err != nil {
		return err
	}
	defer answer.Close()
	if to == nil {
		_, err = io.Copy(io.Discard, answer)
		return err
	}
	return json.NewDecoder(answer).Decode(to)
}

func (v *visitor) request(ctx context.Context, method, path, key string, body any, compressed bool) (io.ReadCloser, error) {
	sent := []byte(nil)
	if body != nil {
		var err error
		if sent, err = json.Marshal(body); err != nil {
			return nil, err
		}
	}
	request, err := http.NewRequestWithContext(ctx, method, v.base.String()+path, bytes.NewReader(sent))
	if err != nil {
		return nil, err
	}
	request.Header = v.headers(key)
	if body != nil {
		request.Header.Set("Content-Type", "application/json")
	}
	if compressed {
		request.Header.Set("Accept-Encoding", "gzip, br")
	}
	answer, err := v.client.Do(request)
	if err != nil {
		return nil, err
	}
	if answer.StatusCode < http.StatusBadRequest {
		return answer.Body, nil
	}
	defer answer.Body.Close()
	text := io.Reader(answer.Body)
	if answer.Header.Get("Content-Encoding") == "gzip" {
		if text, err = gzip.NewReader(text); err != nil {
			return nil, fmt.Errorf("%s, %w", answer.Status, err)
		}
	}
	why, _ := io.ReadAll(io.LimitReader(text, 300)) // what there is of it
	return nil, fmt.Errorf("%s %s", answer.Status, bytes.TrimSpace(why))
}

// get reads what is at a path, and forgets it.
func (v *visitor) get(ctx context.Context, path string) error {
	return v.ask(ctx, http.MethodGet, path, "", nil, nil)
}

// session is a live session, with its keys.
type liveSession struct {
	ID      string `json:"session"`
	Key     string `json:"key"`
	ViewKey string `json:"viewKey"`
}

func (s *liveSession) path(of string) string { return "/api/sessions/" + s.ID + of }

// running is what a session begins from whose timers run; what else is to be different from the default goes into config.
func running(config map[string]any) map[string]any {
	settings := map[string]any{"timers": map[string]any{"running": true}}
	maps.Copy(settings, config)
	return map[string]any{"config": settings}
}

// start starts a session from what POST /api/sessions takes.
func (v *visitor) start(ctx context.Context, from map[string]any) (*liveSession, error) {
	s := &liveSession{}
	return s, v.ask(ctx, http.MethodPost, "/api/sessions", "", from, s)
}
