package main

import (
	"errors"
	"fmt"
	"log/slog"
	"net"
	"strings"
	"syscall"
)

// windowsAddressInUse is WSAEADDRINUSE, which Windows returns instead of EADDRINUSE.
const windowsAddressInUse = syscall.Errno(10048)

// listen opens a TCP listener on address. If the address is in use, the error
// says whether the process that holds it is another Raftplay server.
func listen(address string, log *slog.Logger) (net.Listener, error) {
	listener, err := net.Listen("tcp", address)
	switch {
	case err == nil:
		return &loggingListener{Listener: listener, log: log}, nil
	case !errors.Is(err, syscall.EADDRINUSE) && !errors.Is(err, windowsAddressInUse):
		return nil, err
	}

	owner := "another program"
	if checkHealth("http://"+address) == nil {
		owner = "another Raftplay server"
	}
	return nil, fmt.Errorf("%s is already listening on %s; stop it, or pass --addr 127.0.0.1:0 to use any free port",
		owner, address)
}

// browserAddress returns the HOST:PORT at which a browser can reach a server that listens on address
// and also accepts hosts. An unspecified IP address, such as [::], cannot be opened, so it is replaced
// by the first host that is accepted on the same port, or else by the loopback address.
func browserAddress(address string, hosts []string) string {
	ip, port, _ := net.SplitHostPort(address)
	if !net.ParseIP(ip).IsUnspecified() {
		return address
	}

	for _, host := range hosts {
		name, hostPort, err := net.SplitHostPort(host)
		if err != nil {
			name, hostPort = strings.Trim(host, "[]"), "80"
		}
		if hostPort == port || hostPort == "*" {
			return net.JoinHostPort(name, port)
		}
	}
	return net.JoinHostPort("127.0.0.1", port)
}

// loggingListener logs when Accept starts to fail and when it recovers. The HTTP
// server retries failed calls, so the operator would otherwise not notice that
// clients cannot connect.
type loggingListener struct {
	net.Listener
	log     *slog.Logger
	failing bool // True if the last Accept call failed. It prevents logging the same failure repeatedly.
}

// Accept waits for and returns the next connection.
func (l *loggingListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	switch {
	case err == nil && l.failing:
		l.log.Info("accepting connections again")
		l.failing = false
	case err == nil || l.failing || errors.Is(err, net.ErrClosed):
		// Nothing has changed since the last call, or the server is shutting down.
	case errors.Is(err, syscall.EMFILE), errors.Is(err, syscall.ENFILE):
		l.log.Error("cannot accept connections: too many open files; raise the limit with ulimit -n", "cause", err)
		l.failing = true
	default:
		l.log.Error("cannot accept connections", "cause", err)
		l.failing = true
	}
	return conn, err
}
