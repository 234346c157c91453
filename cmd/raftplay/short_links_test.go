package main

import (
	"errors"
	"strings"
	"testing"

	"raftplay/server/storage/sqlite"
	"raftplay/tests/testenv"
	"raftplay/web"
	"raftplay/web/webtest"
)

func TestOperatorDeletesShortLinkWithTokenFile(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Setenv(web.OperatorSecretVariable, "")
	const id = "mfrggzdfmztwq2lk"
	dir := t.TempDir()
	store, err := sqlite.Open(dir, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(store.Put(id, []byte("run")), store.Close()); err != nil {
		t.Fatal(err)
	}
	server := webtest.StartProcess(t, executable(t), "--data", dir)
	if _, stderr, exit := raftplay("", "classes", "delete-short", id, "--server", server.URL); exit == exitOK || !strings.Contains(stderr, "--data") {
		t.Errorf("without the token: exit status %d, %s", exit, stderr)
	}
	if out, stderr, _ := raftplay("", "classes", "list-short", "--server", server.URL, "--data", dir); !strings.Contains(out, id+"  1 KB") {
		t.Errorf("the list does not have the link: %s%s", out, stderr)
	}
	for _, want := range []string{"Deleted short link " + id, "no short link"} {
		out, stderr, _ := raftplay("", "classes", "delete-short", server.URL+"/s/"+id, "--server", server.URL, "--data", dir)
		if !strings.Contains(out+stderr, want) {
			t.Errorf("got %s%s, want %q", out, stderr, want)
		}
	}
}
