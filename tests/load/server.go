package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/goccy/go-yaml"
	"github.com/prometheus/procfs"
)

// settings are how compose.yaml runs the server: it is measured as it is hosted.
type settings struct {
	flags       []string
	environment []string
	memory      uint64 // bytes, with more it would be killed
}

// ownFlags are set for each measurement; the file's are for its own network.
var ownFlags = []string{"-addr", "-host", "-data"}

// readSettings reads them from the text of compose.yaml.
func readSettings(text []byte) (settings, error) {
	var file struct {
		Services struct {
			Raftplay struct {
				Command     []string
				Environment map[string]string
				Memory      string `yaml:"mem_limit"`
			}
		}
	}
	if err := yaml.Unmarshal(text, &file); err != nil {
		return settings{}, err
	}
	var s settings
	for _, flag := range file.Services.Raftplay.Command {
		if name, _, _ := strings.Cut(flag, "="); strings.HasPrefix(flag, "-") && !slices.Contains(ownFlags, name) {
			s.flags = append(s.flags, flag)
		}
	}
	for name, value := range file.Services.Raftplay.Environment {
		s.environment = append(s.environment, name+"="+value)
	}
	gigabytes, err := strconv.ParseUint(strings.TrimSuffix(file.Services.Raftplay.Memory, "g"), 10, 16)
	if err != nil || len(s.flags) == 0 || len(s.environment) == 0 {
		return s, errors.New("it lacks raftplay's flags, environment or mem_limit, in gigabytes")
	}
	s.memory = gigabytes << 30
	return s, nil
}

// build builds the server from this module into a directory, and returns its path.
func build(ctx context.Context, dir string) (string, error) {
	program := filepath.Join(dir, "raftplay")
	out, err := exec.CommandContext(ctx, "go", "build", "-o", program, "raftplay/cmd/raftplay").CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("the server cannot be built: %w: %s", err, out)
	}
	return program, nil
}

// process is a server in a process of its own.
type process struct {
	base *url.URL
	cmd  *exec.Cmd
	dir  string // of its data, "" if they are not in a directory of its own
}

// launch starts a server at a free port of loopback, with more flags, and a data directory of its own.
func launch(program string, s settings, more []string) (*process, error) {
	dir, err := os.MkdirTemp("", "raftplay-load-")
	if err != nil {
		return nil, err
	}
	p, err := begin(program, s.environment, slices.Concat([]string{"-addr=127.0.0.1:0", "-data=" + dir}, s.flags, more))
	if err != nil {
		_ = os.RemoveAll(dir) // nothing depends on it
		return nil, err
	}
	p.dir = dir
	return p, nil
}

// begin starts a server, and waits until it serves.
func begin(program string, environment, flags []string) (*process, error) {
	p := &process{cmd: exec.Command(program, append([]string{"serve"}, flags...)...)}
	p.cmd.Env = append(os.Environ(), environment...)
	said := &strings.Builder{}
	p.cmd.Stderr = said
	out, err := p.cmd.StdoutPipe()
	if err == nil {
		err = p.cmd.Start()
	}
	if err != nil {
		return nil, err
	}
	lines := bufio.NewReader(out)
	line, _ := lines.ReadString('\n') // what there is of it
	address, is := strings.CutPrefix(strings.TrimSpace(line), "Raftplay is at ")
	if p.base, err = url.Parse(address); err != nil || !is {
		p.stop()
		return nil, fmt.Errorf("the server does not start: %s%s", line, said)
	}
	go func() { _, _ = io.Copy(io.Discard, lines) }()
	return p, nil
}

// mostMemory returns how much memory the server has had at most, in bytes; 0 if the
// system does not tell.
func (p *process) mostMemory() uint64 {
	proc, err := procfs.NewProc(p.cmd.Process.Pid)
	if err != nil {
		return 0
	}
	status, err := proc.NewStatus()
	if err != nil {
		return 0
	}
	return status.VmHWM
}

// kill ends the server in the middle of whatever it does.
func (p *process) kill() {
	_ = p.cmd.Process.Kill() // it may have ended
	_ = p.cmd.Wait()         // however it ended
}

// stop ends the server and removes its data.
func (p *process) stop() {
	_ = p.cmd.Process.Signal(os.Interrupt) // it may have ended
	late := time.AfterFunc(10*time.Second, func() { _ = p.cmd.Process.Kill() })
	_ = p.cmd.Wait() // however it ended
	late.Stop()
	_ = os.RemoveAll(p.dir) // nothing depends on it
}
