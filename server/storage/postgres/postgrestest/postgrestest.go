// Package postgrestest runs a private PostgreSQL server for tests and benchmarks. It uses the
// installed PostgreSQL programs with a temporary directory and a Unix socket, and does not touch
// any system service.
//
// A test calls [Start] and then [Server.CreateDatabase] for each database that it needs.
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

	"raftplay/tests/testenv"
)

// Password is the password of the server's only user, raftplay.
const Password = "a secret: 'quoted'"

// Server is a PostgreSQL server that listens on a Unix socket in its temporary directory.
type Server struct {
	dir       string
	procAttr  *syscall.SysProcAttr // credentials of the user that runs PostgreSQL; nil for the current user
	cmd       *exec.Cmd
	stderr    bytes.Buffer
	exited    chan struct{} // closed when the server process has exited
	databases atomic.Int64  // number of databases created so far
}

// Start starts a server that is stopped when the test ends. If PostgreSQL is not installed, Start
// ends the test with [testenv.MissingTool].
func Start(t testing.TB) *Server {
	t.Helper()
	for _, name := range []string{"initdb", "postgres"} {
		if _, err := findProgram(name); err != nil {
			testenv.MissingTool(t, "PostgreSQL's "+name+" program", "postgresql")
		}
	}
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

// Open initializes a database cluster and starts a server on it. The caller must call Close.
func Open() (*Server, error) {
	dir, err := os.MkdirTemp("", "pg") // short name, because the length of a socket path is limited
	if err != nil {
		return nil, err
	}
	s := &Server{dir: dir}
	if err := s.initCluster(); err != nil {
		err = fmt.Errorf("cannot start PostgreSQL for testing (apt-get install postgresql): %w", err)
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

// Close kills the server and deletes its directory.
func (s *Server) Close() error {
	if s.cmd != nil {
		s.Kill()
	}
	return os.RemoveAll(s.dir)
}

// initCluster creates a database cluster in the server's directory, and starts the server on it.
func (s *Server) initCluster() error {
	passwordFile := filepath.Join(s.dir, "password")
	if err := os.WriteFile(passwordFile, []byte(Password), 0o600); err != nil {
		return err
	}
	if os.Getuid() == 0 { // PostgreSQL refuses to run as root
		if err := s.runAsUser("postgres", s.dir, passwordFile); err != nil {
			return err
		}
	}

	initdb, err := s.command("initdb", "-D", s.dataDir(), "-U", "raftplay", "-A", "scram-sha-256",
		"--pwfile="+passwordFile, "-E", "UTF8", "--locale=C", "--no-sync", "--no-instructions")
	if err != nil {
		return err
	}
	if output, err := initdb.CombinedOutput(); err != nil {
		return fmt.Errorf("%w: %s", err, output)
	}
	return s.Run()
}

func (s *Server) dataDir() string { return filepath.Join(s.dir, "data") }

// runAsUser makes later commands run as the named user, and gives that user ownership of files.
func (s *Server) runAsUser(name string, files ...string) error {
	account, err := user.Lookup(name)
	if err != nil {
		return err
	}
	uid, uidErr := strconv.Atoi(account.Uid)
	gid, gidErr := strconv.Atoi(account.Gid)
	err = errors.Join(uidErr, gidErr)
	for _, file := range files {
		err = errors.Join(err, os.Chown(file, uid, gid))
	}
	s.procAttr = attributesOfUser(uid, gid)
	return err
}

// command returns a command that runs one of PostgreSQL's programs as the server's user.
func (s *Server) command(name string, args ...string) (*exec.Cmd, error) {
	program, err := findProgram(name)
	if err != nil {
		return nil, err
	}
	cmd := exec.Command(program, args...)
	cmd.Dir = s.dir
	cmd.SysProcAttr = s.procAttr
	cmd.Env = append(os.Environ(), "LC_ALL=C")
	return cmd, nil
}

// debianBinDirs matches the directories in which Debian installs PostgreSQL's server programs.
// They are not on the PATH.
var debianBinDirs = "/usr/lib/postgresql/*/bin"

// findProgram returns the path of a PostgreSQL program. It searches the PATH first, and then the
// newest version in debianBinDirs.
func findProgram(name string) (string, error) {
	program, err := exec.LookPath(name)
	if found, _ := filepath.Glob(filepath.Join(debianBinDirs, name)); err != nil && len(found) > 0 {
		return found[len(found)-1], nil
	}
	return program, err
}

// Run starts the server on its existing data. Extra settings have the form "-c", "name=value". By
// default fsync is off, because no test simulates a power failure.
func (s *Server) Run(settings ...string) error {
	args := []string{
		"-D", s.dataDir(),
		"-k", s.dir, // the directory of the Unix socket
		"-c", "listen_addresses=", // no TCP
		"-c", "max_connections=60",
		"-c", "fsync=off",
		"-c", "full_page_writes=off",
	}
	cmd, err := s.command("postgres", append(args, settings...)...)
	if err != nil {
		return err
	}

	s.stderr.Reset()
	cmd.Stderr = &s.stderr
	if err := cmd.Start(); err != nil {
		return err
	}

	s.cmd = cmd
	s.exited = make(chan struct{})
	go func() {
		_ = cmd.Wait() // the exit status does not matter
		close(s.exited)
	}()
	return s.waitUntilReady()
}

// waitUntilReady blocks until the server accepts a connection or exits.
func (s *Server) waitUntilReady() error {
	for {
		conn, err := connect(s.Address("postgres"))
		if err == nil {
			return conn.Close(context.Background())
		}
		select {
		case <-s.exited:
			return fmt.Errorf("PostgreSQL exited during startup: %s", s.stderr.Bytes())
		case <-time.After(10 * time.Millisecond):
		}
	}
}

// Stop performs a fast shutdown, which disconnects all clients as a restart does.
func (s *Server) Stop() { s.signalAndWait(syscall.SIGINT) }

// Kill performs an immediate shutdown, so the next start needs crash recovery.
func (s *Server) Kill() { s.signalAndWait(syscall.SIGQUIT) }

func (s *Server) signalAndWait(signal os.Signal) {
	_ = s.cmd.Process.Signal(signal) // fails only if the process has already exited
	<-s.exited
}

// CreateDatabase creates an empty database and returns its URL. It fails the test on error.
func (s *Server) CreateDatabase(t testing.TB) string {
	t.Helper()
	address, err := s.NewDatabase()
	if err != nil {
		t.Fatal(err)
	}
	return address
}

// NewDatabase creates an empty database and returns its URL. It is for callers that have no
// testing.TB.
func (s *Server) NewDatabase() (address string, err error) {
	name := fmt.Sprint("test", s.databases.Add(1))
	return s.Address(name), execSQL(s.Address("postgres"), "CREATE DATABASE "+name)
}

// Address returns the URL of the named database, without the password.
func (s *Server) Address(database string) string {
	return "postgres://raftplay@/" + database + "?" + url.Values{"host": {s.dir}}.Encode()
}

// Exec executes SQL in the database at address. It fails the test on error.
func (s *Server) Exec(t testing.TB, address, sql string, args ...any) {
	t.Helper()
	if err := execSQL(address, sql, args...); err != nil {
		t.Fatal(err)
	}
}

// execSQL executes sql on a new connection to the database at address.
func execSQL(address, sql string, args ...any) error {
	conn, err := connect(address)
	if err != nil {
		return err
	}
	_, err = conn.Exec(context.Background(), sql, args...)
	return errors.Join(err, conn.Close(context.Background()))
}

// connect opens a connection to the database at address, using [Password].
func connect(address string) (*pgx.Conn, error) {
	config, err := pgx.ParseConfig(address)
	if err != nil {
		return nil, err
	}
	config.Password = Password
	return pgx.ConnectConfig(context.Background(), config)
}
