//go:build unix

package main

import (
	"bufio"
	"io"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/kballard/go-shellquote"

	"raftplay/cmd/internal/bugfinder/lab/labtest"
)

// newPipe creates a named pipe in dir, and returns its path and a function that waits for a line from it.
func newPipe(t *testing.T, dir string) (path string, readLine func() string) {
	path = filepath.Join(dir, "pipe")
	if err := syscall.Mkfifo(path, 0o600); err != nil {
		t.Fatal(err)
	}
	return path, func() string {
		line, _ := os.ReadFile(path)
		return strings.TrimSpace(string(line))
	}
}

// writeScript writes an executable shell script.
func writeScript(t *testing.T, path, script string) {
	if err := os.WriteFile(path, []byte("#!/bin/sh\n"+script+"\n"), 0o700); err != nil {
		t.Fatal(err)
	}
}

func TestInterruptEndsAHungNodeOrBuildAndLeavesNothingBehind(t *testing.T) {
	dir, temporary := t.TempDir(), t.TempDir()
	pipe, readLine := newPipe(t, dir)
	hang := "echo $$ >" + shellquote.Join(pipe) + "; exec sleep 1000"
	writeScript(t, filepath.Join(dir, "go"), `[ "$1" = build ] || exit 0; mkdir "${GOTMPDIR:-$TMPDIR}/go-build"; `+hang)
	solution := labtest.Adapter(t)
	for _, args := range [][]string{
		{"check", "--no-save", "--exec", shellquote.Join("sh", "-c", hang)},
		{"check", "--no-save", solution},
		{"conformance", "--lab", solution},
	} {
		cmd := exec.Command(executable(t), args...)
		cmd.Env = append(os.Environ(), "TMPDIR="+temporary, "RAFTPLAY_LAB_CACHE="+dir, "PATH="+dir+":"+os.Getenv("PATH"))
		var output strings.Builder
		cmd.Stdout, cmd.Stderr = &output, &output
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		first, _, _ := strings.Cut(readLine(), "\n") // Several nodes can write to the pipe at the same time.
		pid, _ := strconv.Atoi(first)
		cmd.Process.Signal(os.Interrupt)
		cmd.Wait()
		left, _ := os.ReadDir(temporary)
		if cmd.ProcessState.ExitCode() != exitUsage || syscall.Kill(pid, 0) == nil || len(left) > 0 || strings.Contains(output.String(), "did not reply") {
			t.Errorf("%q: %v, and the files %v remain after\n%s", args, cmd.ProcessState, left, &output)
		}
	}
}

func TestSecondInterruptEndsACheckThatIsStuck(t *testing.T) {
	cmd := exec.Command(executable(t), "check", "--no-save", "--impl", "etcd", "--random-steps", "1000000000")
	// The report cannot be printed, because the pipe is full.
	reader, writer, _ := os.Pipe()
	defer reader.Close()
	go writer.Write(make([]byte, 16<<20))
	cmd.Stdout = writer
	stderr, _ := cmd.StderrPipe()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	bufio.NewReader(stderr).ReadString('\n')
	cmd.Process.Signal(os.Interrupt)
	cmd.Process.Signal(syscall.SIGTERM) // Two pending signals of one kind would be merged.
	if cmd.Wait(); cmd.ProcessState.ExitCode() != exitUsage {
		t.Errorf("the check ended with %v", cmd.ProcessState)
	}
}

func TestTheTokenIsNotAnArgumentOfTheBrowser(t *testing.T) {
	dir := t.TempDir()
	pipe, readLine := newPipe(t, dir)
	for _, launcher := range []string{"xdg-open", "open"} {
		writeScript(t, filepath.Join(dir, launcher), `echo "$@" >`+shellquote.Join(pipe))
	}
	t.Setenv("PATH", dir)
	const address = "http://127.0.0.1:1/?token=SECRET#/debug"
	cleanUp := openBrowser(address, true, slog.New(slog.NewTextHandler(io.Discard, nil)))
	file := strings.TrimPrefix(readLine(), "file://")
	page, _ := os.ReadFile(file)
	if info, err := os.Stat(file); err != nil || info.Mode().Perm() != 0o600 || !strings.Contains(string(page), address) {
		t.Errorf("the browser opened %s, which holds %q: %v", file, page, err)
	}
	cleanUp()
	if _, err := os.Stat(file); err == nil {
		t.Errorf("%s was not deleted", file)
	}
}
