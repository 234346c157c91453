package repo

import (
	"os"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"
)

func TestNoticesCoverEveryLinkedModule(t *testing.T) {
	notices := readFile(t, "web/site/third-party-notices.txt")
	modules := map[string]bool{}
	for _, target := range []struct{ os, arch, program string }{
		{"linux", "amd64", "./cmd/raftplay"},
		{"darwin", "arm64", "./cmd/raftplay"},
		{"windows", "amd64", "./cmd/raftplay"},
		{"js", "wasm", "./cmd/wasm/..."},
	} {
		program, err := packages.Load(&packages.Config{
			Mode: packages.NeedImports | packages.NeedDeps | packages.NeedModule,
			Env:  append(os.Environ(), "CGO_ENABLED=0", "GOOS="+target.os, "GOARCH="+target.arch),
		}, target.program)
		if err != nil {
			t.Fatal(err)
		}
		for p := range packages.Postorder(program) {
			for _, err := range p.Errors {
				t.Errorf("%s/%s: %v", target.os, target.arch, err)
			}
			if p.Module != nil && !p.Module.Main {
				modules[p.Module.Path+" "+p.Module.Version] = true
			}
		}
	}
	if len(modules) < 20 {
		t.Fatalf("only %d modules were found, so the test checked the wrong packages", len(modules))
	}
	for name := range modules {
		if !strings.Contains(notices, "\n"+name+" (") {
			t.Errorf("%s has no license notice: run .config/update-notices", name)
		}
	}
}
