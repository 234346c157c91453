package main

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"strings"

	"github.com/kballard/go-shellquote"
	"github.com/urfave/cli/v3"

	"raftplay/raft/external/etcd"
	"raftplay/raft/external/process"
	"raftplay/raft/external/protocol"
)

// implementationOptions holds the flags that select a Raft implementation. They are the only way to
// start a program, so they must never be read from a file, a link or the environment.
type implementationOptions struct {
	name    string // The value of --impl.
	command string // The value of --exec.
	labDir  string // The value of --lab.
	strict  bool   // If strict is true, a program's replies must not have unknown fields.
}

func (o *implementationOptions) flags() []cli.Flag {
	return []cli.Flag{
		&cli.StringFlag{Name: "impl", Destination: &o.name,
			Usage: "run the built-in Raft implementation `NAME`, such as etcd"},
		&cli.StringFlag{Name: "exec", Destination: &o.command,
			Usage: "start `COMMAND` for each node, such as 'python3 node.py'; it must speak the node protocol, and it runs with your permissions"},
		&cli.StringFlag{Name: "lab", Destination: &o.labDir,
			Usage: "build and run the solution to the MIT 6.5840 Raft lab in `DIR`; it runs with your permissions"},
	}
}

// setFlags returns the names of the flags that have a value.
func (o *implementationOptions) setFlags() []string {
	var names []string
	for _, flag := range [][2]string{{"--impl", o.name}, {"--exec", o.command}, {"--lab", o.labDir}} {
		if flag[1] != "" {
			names = append(names, flag[0])
		}
	}
	return names
}

// nodeSource creates the nodes of the implementation that the flags select.
type nodeSource struct {
	name    string // The implementation's name. It contains no command or path, because links include it.
	newNode func() (protocol.Node, error)
	close   func() // Deletes temporary files. The caller must close its nodes first.
}

// openNodes returns the selected implementation's nodes, after building them if necessary. The
// caller must close the result.
func (o *implementationOptions) openNodes(ctx context.Context) (*nodeSource, error) {
	if set := o.setFlags(); len(set) > 1 {
		return nil, fmt.Errorf("%s cannot be combined with %s", set[0], set[1])
	}
	if o.command != "" {
		command, err := parseCommand(o.command)
		if err != nil {
			return nil, err
		}
		command.Strict = o.strict
		return &nodeSource{name: "program", newNode: func() (protocol.Node, error) { return process.Start(command) }, close: func() {}}, nil
	}
	if o.name == etcd.Name {
		return &nodeSource{name: etcd.Name, newNode: func() (protocol.Node, error) { return etcd.New(), nil }, close: func() {}}, nil
	}
	return nil, errors.New("select an implementation with --impl, --exec or --lab")
}

// parseCommand splits the value of --exec into words as a POSIX shell does, but expands nothing.
func parseCommand(text string) (process.Command, error) {
	words, err := shellquote.Split(text)
	if err != nil {
		return process.Command{}, fmt.Errorf("--exec: %s", strings.ToLower(err.Error()))
	}
	if len(words) == 0 {
		return process.Command{}, errors.New("--exec: the command is empty; pass one such as 'python3 node.py'")
	}
	if _, err := exec.LookPath(words[0]); err != nil {
		return process.Command{}, fmt.Errorf("--exec: cannot run %q: %w", words[0], errors.Unwrap(err))
	}
	return process.Command{Path: words[0], Args: words[1:]}, nil
}
