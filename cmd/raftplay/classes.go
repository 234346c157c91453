package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"

	"github.com/urfave/cli/v3"

	"raftplay/server/class"
)

func newClassesCommand() *cli.Command {
	return &cli.Command{
		Name:      "classes",
		Usage:     "Manage a server's classes, teacher links and short links",
		ArgsUsage: "ACTION [CODE|LINK]...",
		Description: `The action "list" lists the classes of a running server, starting with the largest. ` +
			`"delete CODE..." permanently deletes classes together with their grades. ` +
			"Connected members are told that their class has been deleted.\n\n" +
			`If a teacher link is lost or stolen, "new-link CODE" prints a new one. ` +
			`The old link stops working at once, ` +
			"and students keep their access and grades.\n\n" +
			`"list-short" lists the 1,000 largest short links, ` +
			`and "delete-short LINK..." permanently deletes short links. ` +
			"LINK is a short link or the ID at its end.\n\n" +
			operatorHelp,
		Metadata: exampleMetadata(
			"raftplay classes list --data ~/raftplay",
			"raftplay classes new-link KQMRWF",
			"raftplay classes delete KQMRWF",
			"raftplay classes delete-short https://raft.example.org/s/mfrggzdfmztwq2lk",
			"raftplay classes list --server http://127.0.0.1:9000",
		),
		Flags:  operatorFlags(),
		Action: runClasses,
	}
}

// runClasses performs the action that the first argument names on a running server.
func runClasses(ctx context.Context, cmd *cli.Command) error {
	client, err := newOperatorClient(cmd)
	if err != nil {
		return err
	}

	action, args := cmd.Args().First(), cmd.Args().Tail()
	switch {
	case action == "list" && len(args) == 0:
		return client.listClasses(ctx, cmd.Writer)
	case action == "new-link" && len(args) == 1:
		return client.replaceTeacherLink(ctx, cmd.Writer, args[0])
	case action == "delete" && len(args) > 0:
		return client.deleteClasses(ctx, cmd.Writer, args)
	case action == "list-short" && len(args) == 0:
		return client.listLinks(ctx, cmd.Writer)
	case action == "delete-short" && len(args) > 0:
		return client.deleteLinks(ctx, cmd.Writer, args)
	}
	return usageErrorf(cmd,
		`expected "list", "new-link CODE", "delete CODE...", "list-short" or "delete-short LINK..."`)
}

// listClasses writes a table of the server's classes to w.
func (c operatorClient) listClasses(ctx context.Context, w io.Writer) error {
	body, err := c.send(ctx, http.MethodGet, "classes")
	if err != nil {
		return err
	}
	var summaries []class.Summary
	if err := json.Unmarshal(body, &summaries); err != nil {
		return fmt.Errorf("%s did not return a list of classes: %w", c.baseURL, err)
	}

	const secondsPerDay = 24 * 60 * 60
	table := newTableWriter(w)
	fmt.Fprintln(table, "CODE\tSTUDENTS\tSIZE\tDAYS UNUSED\tTITLE")
	for _, s := range summaries {
		title := fmt.Sprintf("%q", s.Title) // Quoting keeps a title from controlling the terminal.
		if s.Error != "" {
			title = "(" + s.Error + ")"
		}
		kilobytes := roundUpToKilobytes(s.Bytes)
		fmt.Fprintf(table, "%s\t%d\t%d KB\t%d\t%s\n",
			s.Class, s.Students, kilobytes, s.IdleSeconds/secondsPerDay, title)
	}
	return table.Flush()
}

// parseClassCode returns the canonical form of a typed class code.
func parseClassCode(typed string) (string, error) {
	code := class.NormalizeCode(typed)
	if code == "" {
		return "", fmt.Errorf(`invalid class code %q; see "raftplay classes list" for the codes`, typed)
	}
	return code, nil
}

// replaceTeacherLink replaces the teacher link of a class, and prints the new link.
func (c operatorClient) replaceTeacherLink(ctx context.Context, w io.Writer, typedCode string) error {
	code, err := parseClassCode(typedCode)
	if err != nil {
		return err
	}

	body, err := c.send(ctx, http.MethodPost, "classes/"+code+"/teacher-link")
	if err != nil {
		return fmt.Errorf("cannot replace the teacher link of %s: %w", code, err)
	}
	var response struct{ Link string }
	if err := json.Unmarshal(body, &response); err != nil || response.Link == "" {
		return fmt.Errorf("%s did not return a teacher link", c.baseURL)
	}

	fmt.Fprintf(w, "The old teacher link of class %s no longer works. "+
		"Give this link only to the teacher:\n\n    %s\n\n", code, response.Link)
	fmt.Fprintln(w, "If Raftplay is at another address, open that address, choose Teach, and paste the link there.")
	return nil
}

// deleteClasses deletes the classes in order, and stops at the first error.
func (c operatorClient) deleteClasses(ctx context.Context, w io.Writer, typedCodes []string) error {
	for _, typed := range typedCodes {
		code, err := parseClassCode(typed)
		if err != nil {
			return err
		}
		if _, err := c.send(ctx, http.MethodDelete, "classes/"+code); err != nil {
			return fmt.Errorf("cannot delete %s: %w", code, err)
		}
		fmt.Fprintf(w, "Deleted class %s.\n", code)
	}
	return nil
}
