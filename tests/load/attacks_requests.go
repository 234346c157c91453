package main

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"time"
)

// Attacks by requests that are dear, or that never end.

func (a *attacker) unreadExports(ctx context.Context) {
	s := a.grown(ctx, 100_000)
	crew(ctx, 60, func(int) error {
		conn, err := a.send(ctx, "GET "+s.path("/export?format=json"), s.Key, "")
		if a.tried(ctx, "exports", err) == nil {
			err = hold(ctx, conn, "\r\n")
		}
		return err
	})
}

func (a *attacker) heldBodies(ctx context.Context) {
	body := `{"source":"` + strings.Repeat("#", 500_000)
	routes := []string{"POST /api/play", "POST /api/edit", "POST /api/sessions"}
	crew(ctx, 1500, func(hand int) error {
		conn, err := a.send(ctx, routes[hand%len(routes)], "", body)
		if a.tried(ctx, "bodies", err) == nil {
			err = hold(ctx, conn, "#")
		}
		return err
	})
}

// missing is how many bytes a body that is sent by hand lacks.
const missing = 1000

// send sends a request by hand and returns the connection.
func (a *attacker) send(ctx context.Context, route, key, body string) (net.Conn, error) {
	return a.say(ctx, a.head(route, key, len(body))+"\r\n"+body)
}

// head returns that of a request of whose body so many bytes will come, without the empty line that ends it.
func (a *attacker) head(route, key string, body int) string {
	head := &strings.Builder{}
	fmt.Fprintf(head, "%s HTTP/1.1\r\nHost: %s\r\n", route, a.base.Host)
	_ = a.headers(key).Write(head) // a builder takes everything
	if body > 0 {
		fmt.Fprintf(head, "Content-Type: application/json\r\nContent-Length: %d\r\n", body+missing)
	}
	return head.String()
}

// say returns a new connection by which something was sent.
func (a *attacker) say(ctx context.Context, text string) (net.Conn, error) {
	conn, err := (&net.Dialer{Timeout: patience}).DialContext(ctx, "tcp", a.base.Host)
	if err != nil {
		return nil, err
	}
	if _, err = io.WriteString(conn, text); err != nil {
		conn.Close()
	}
	return conn, err
}

// hold keeps a connection without reading from it, and says something once a second,
// until the server has given it up.
func hold(ctx context.Context, conn net.Conn, say string) error {
	defer conn.Close()
	if tcp, is := conn.(*net.TCPConn); is {
		_ = tcp.SetReadBuffer(4096) // the system's own choice works, too
	}
	for ctx.Err() == nil {
		sleep(ctx, time.Second)
		if _, err := io.WriteString(conn, say); err != nil {
			return err
		}
	}
	return ctx.Err()
}

func (a *attacker) handouts(ctx context.Context) {
	s := a.grown(ctx, 19_000)
	crew(ctx, 32, func(hand int) error {
		format := []string{"html", "markdown", "puml", "rst"}[hand%4]
		return a.tried(ctx, "handouts", a.ask(ctx, http.MethodGet, s.path("/export?format="+format), s.Key, nil, nil))
	})
}

func (a *attacker) solutions(ctx context.Context) {
	crew(ctx, 64, func(int) error {
		return a.tried(ctx, "solutions", a.get(ctx, "/api/scenarios/forgotten-command/solution"))
	})
}

func (a *attacker) reads(ctx context.Context) {
	crew(ctx, 64, func(int) error { return a.tried(ctx, "scenarios", a.get(ctx, "/api/scenarios/test_command_1")) })
}

func (a *attacker) edits(ctx context.Context) {
	text := "title: Long\nsteps:\n" + strings.Repeat("  - timeout: N-1 # once more\n", 14_000)
	crew(ctx, 32, func(int) error {
		return a.tried(ctx, "edits", a.ask(ctx, http.MethodPost, "/api/edit", "", map[string]any{"source": text}, nil))
	})
}

func (a *attacker) knocks(ctx context.Context) {
	crew(ctx, 64, func(int) error {
		_, err := a.start(ctx, map[string]any{})
		_ = a.tried(ctx, "answers", err) // who has been turned away asks again at once
		return nil
	})
}
