//go:build unix

package main

import (
	"errors"
	"os"
	"strings"
	"syscall"
	"testing"
)

func TestVerifyNeverWritesThroughSymlink(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFiles(t, ".", map[string]string{"course/a.yaml": lesson, "notes": "my work"})
	if err := os.Symlink("../notes", "course/a.table"); err != nil {
		t.Fatal(err)
	}
	if out, stderr, status := raftplay("", "verify", "course", "--update"); status != exitFailure || !strings.Contains(out, "a.table is not a regular file") {
		t.Errorf("status %d: %s%s", status, out, stderr)
	}
	if text, err := os.ReadFile("notes"); string(text) != "my work" {
		t.Errorf("the link's target now holds %q (error: %v)", text, err)
	}
}

func TestVerifyContinuesAfterFIFOsAndDanglingSymlinks(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFiles(t, ".", map[string]string{"t.yaml": lesson, "z.yaml": lesson})
	if err := errors.Join(os.Symlink("missing", "d.yaml"), syscall.Mkfifo("p.yaml", 0o644), syscall.Mkfifo("t.table", 0o644)); err != nil {
		t.Fatal(err)
	}
	out, stderr, status := raftplay("", "verify", ".")
	for _, want := range []string{"FAIL  d.yaml", "FAIL  p.yaml", "FAIL  t.yaml", "ok    z.yaml"} {
		if status != exitFailure || !strings.Contains(out, want) {
			t.Errorf("want %q, got status %d: %s%s", want, status, out, stderr)
		}
	}
}
