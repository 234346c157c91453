// Package postgrestest starts a PostgreSQL for tests and measurements: from the system's package, in a directory
// of its own, at a Unix socket there. No service of the system has to do with it.
package postgrestest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
)

// Password is that of the one user, who is called raftplay.
const Password = "a secret: 'quoted'"

// Server is a PostgreSQL that listens at a socket in its directory.
type Server struct {
	dir  string
	as   *syscall.SysProcAttr // whoever it runs as
	runs *exec.Cmd
	said bytes.Buffer
	over chan struct{} // closed when it has ended
	made atomic.Int64  // databases
}

// Start starts a server that ends with the test.
func Start(t testing.TB) *Server {
	t.Helper()
	s, err := Open()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	return s
}

// Open makes a database cluster and starts a server there.
func Open() (*Server, error) {
	dir, err := os.MkdirTemp("", "pg") // the path of a socket must be short
	if err != nil {
		return nil, err
	}
	s := &Server{dir: dir}
	if err := s.begin(); err != nil {
		return nil, errors.Join(fmt.Errorf("there is no PostgreSQL for the tests (apt-get install postgresql): %w", err), s.Close())
	}
	return s, nil
}

// Close ends the server, and leaves nothing of it.
func (s *Server) Close() error {
	if s.runs != nil {
		s.Kill()
	}
	return os.RemoveAll(s.dir)
}

func (s *Server) begin() error {
	secret := filepath.Join(s.dir, "password")
	if err := os.WriteFile(secret, []byte(Password), 0o600); err != nil {
		return err
	}
	if os.Getuid() == 0 { // PostgreSQL does not run as root
		if err := s.become("postgres", s.dir, secret); err != nil {
			return err
		}
	}
	made, err := s.command("initdb", "-D", s.data(), "-U", "raftplay", "-A", "scram-sha-256", "--pwfile="+secret, "-E", "UTF8", "--locale=C", "--no-sync", "--no-instructions")
	if err != nil {
		return err
	}
	if said, err := made.CombinedOutput(); err != nil {
		return fmt.Errorf("%w: %s", err, said)
	}
	return s.Run()
}

func (s *Server) data() string { return filepath.Join(s.dir, "data") }

// become has the server run as another user, who gets some files.
func (s *Server) become(name string, files ...string) error {
	who, err := user.Lookup(name)
	if err != nil {
		return err
	}
	uid, uidErr := strconv.Atoi(who.Uid)
	gid, gidErr := strconv.Atoi(who.Gid)
	err = errors.Join(uidErr, gidErr)
	for _, file := range files {
		err = errors.Join(err, os.Chown(file, uid, gid))
	}
	s.as = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}}
	return err
}

// command returns one of PostgreSQL's programs: the newest that is there. Debian has them beside the path.
func (s *Server) command(name string, args ...string) (*exec.Cmd, error) {
	program, err := exec.LookPath(name)
	if found, _ := filepath.Glob("/usr/lib/postgresql/*/bin/" + name); err != nil && len(found) > 0 {
		program, err = found[len(found)-1], nil
	}
	if err != nil {
		return nil, err
	}
	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.SysProcAttr, cmd.Env = s.dir, s.as, append(os.Environ(), "LC_ALL=C")
	return cmd, nil
}

// Run starts the server again where it was, with some more settings, as "-c", "name=value". It does not wait for the disk: no
// test lets the power fail.
func (s *Server) Run(settings ...string) error {
	cmd, err := s.command("postgres", append([]string{"-D", s.data(), "-k", s.dir, "-c", "listen_addresses=", "-c", "max_connections=60", "-c", "fsync=off", "-c", "full_page_writes=off"}, settings...)...)
	if err != nil {
		return err
	}
	s.said.Reset()
	cmd.Stderr = &s.said
	if err := cmd.Start(); err != nil {
		return err
	}
	s.runs, s.over = cmd, make(chan struct{})
	go func() {
		_ = cmd.Wait() // however it ends
		close(s.over)
	}()
	return s.ready()
}

// ready waits until the server lets somebody in.
func (s *Server) ready() error {
	for {
		conn, err := connect(s.Address("postgres"))
		if err == nil {
			return conn.Close(context.Background())
		}
		select {
		case <-s.over:
			return fmt.Errorf("it ends at once: %s", s.said.Bytes())
		case <-time.After(10 * time.Millisecond):
		}
	}
}

// Stop ends the server as a restart does: whoever is connected is sent away.
func (s *Server) Stop() { s.end(syscall.SIGINT) }

// Kill ends the server in the middle of whatever it does.
func (s *Server) Kill() { s.end(syscall.SIGQUIT) }

func (s *Server) end(how os.Signal) {
	_ = s.runs.Process.Signal(how) // it may have ended
	<-s.over
}

// Database makes a new database, and returns its address.
func (s *Server) Database(t testing.TB) string {
	t.Helper()
	address, err := s.Make()
	if err != nil {
		t.Fatal(err)
	}
	return address
}

// Make makes a new database, and returns its address.
func (s *Server) Make() (address string, err error) {
	name := fmt.Sprint("test", s.made.Add(1))
	return s.Address(name), do(s.Address("postgres"), "CREATE DATABASE "+name)
}

// Address returns the address of a database. The password is not in it.
func (s *Server) Address(database string) string {
	return "postgres://raftplay@/" + database + "?" + url.Values{"host": {s.dir}}.Encode()
}

// Do executes SQL in the database at an address.
func (s *Server) Do(t testing.TB, address, sql string, args ...any) {
	t.Helper()
	if err := do(address, sql, args...); err != nil {
		t.Fatal(err)
	}
}

func do(address, sql string, args ...any) error {
	conn, err := connect(address)
	if err != nil {
		return err
	}
	_, err = conn.Exec(context.Background(), sql, args...)
	return errors.Join(err, conn.Close(context.Background()))
}

func connect(address string) (*pgx.Conn, error) {
	config, err := pgx.ParseConfig(address)
	if err != nil {
		return nil, err
	}
	config.Password = Password
	return pgx.ConnectConfig(context.Background(), config)
}
