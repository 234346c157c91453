package main

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/fstest"
)

// repository is a small model of this repository.
var repository = map[string]string{
	"go.mod":                 "module example.org/m\ngo 1.26",
	"core/core.go":           `package core`,
	"core/core_test.go":      `package core`,
	"access/access.go":       `package access; import _ "example.org/m/core"`,
	"web/web.go":             `package web; import (_ "example.org/m/access"; _ "example.org/m/static"; _ "example.org/m/deleted")`,
	"web/web_test.go":        `package web; import _ "example.org/m/helper"; const guide = "../docs/api.md"`,
	"helper/helper.go":       `package helper`,
	"cmd/main.go":            `package main; import _ "example.org/m/web"`,
	"big/big.go":             `package big`,
	"big/big_test.go":        `package big_test; import (_ "example.org/m/core"; _ "example.org/m/extra"); const script = "../tests/claims/main.js"`,
	"root.go":                "package m\nimport _ \"embed\"\n//go:embed README.md\nvar Text string",
	"README.md":              "",
	"guides/guides.go":       `package guides; import _ "example.org/m"`,
	"extra/extra.go":         `package extra`,
	"static/static.go":       "package static\nimport \"embed\"\n//go:embed css *.html\nvar Files embed.FS",
	"static/index.html":      "",
	"static/css/a.css":       "",
	"tests/repo/doc_test.go": `package repo; const root = "../.."`,

	"static/js/model.js":            `import { a } from './util/text.js'`,
	"static/js/util/text.js":        `/** @typedef {import('../view.js').View} View */`,
	"static/js/view.js":             `import './model.js'`,
	"static/js/caption.js":          "",
	"static/js/lazy.js":             "",
	"static/js/share/dialog.js":     "",
	"static/js/util/page.js":        "",
	"tests/e2e/share.test.js":       "",
	"tests/e2e/shared-view.test.js": "",
	"tests/claims/main.js":          `import '../../static/js/caption.js'`,
	"tests/js/helper.js":            "import '../../static/js/model.js'\nread(`lessons/${name}.yaml`)",
	"tests/js/model.test.js":        `import './helper.js'`,
	"tests/js/text.test.js":         `import '../../static/js/util/text.js'; await import('../../static/js/lazy.js'); import './deleted.js'`,
	"tests/e2e/page.test.js":        `import '../../static/js/view.js'`,
}

// runOn returns the output for a change to files.
func runOn(t *testing.T, files map[string]string, changed string) string {
	t.Helper()
	root, tree := t.TempDir(), fstest.MapFS{}
	for name, text := range files {
		tree[name] = &fstest.MapFile{Data: []byte(text)}
	}
	if err := os.CopyFS(root, tree); err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	if err := run(root, strings.NewReader(changed), &out); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestDependentsAreSelectedNearestFirst(t *testing.T) {
	for _, c := range []struct{ name, changed, want string }{
		{"package without tests", "access/access.go", "go ./access; go ./web; go ./cmd"},
		{"smaller test first", "core/core.go", "go ./core; go ./access ./big; go ./web; go ./cmd"},
		{"nearest of two changes", "core/core.go\nweb/web.go", "go ./core ./web; go ./access ./big ./cmd"},
		{"import of a test, which importers do not inherit", "helper/helper.go", "go ./helper; go ./web"},
		{"import of an external test", "extra/extra.go", "go ./extra; go ./big"},
		{"test file", "core/core_test.go", "go ./core"},
		{"test data", "core/testdata/solution/raft.go", "go ./core"},
		{"deleted package", "deleted/deleted.go", "go ./web; go ./cmd"},
		{"embedded folder", "static/css/deleted.css", "go ./static; go ./web; go ./cmd"},
		{"embedded pattern", "static/index.html", "go ./static; go ./web; go ./cmd"},
		{"file that the root package embeds", "README.md", "go ./.; go ./guides"},
		{"file that a Go test reads", "docs/api.md", "go ./web"},
		{"module that a Go test runs", "static/js/caption.js", "go ./static; go ./big"},
		{"imported module", "static/js/util/text.js", "go ./static; js tests/js/text.test.js; js tests/js/model.test.js"},
		{"importers before readers", "static/index.html\ntests/js/helper.js", "go ./static; js tests/js/model.test.js; go ./web; go ./cmd"},
		{"dynamic import", "static/js/lazy.js", "go ./static; js tests/js/text.test.js"},
		{"import of a type", "static/js/view.js", "go ./static; e2e tests/browsers/chromium.test.js"},
		{"view in a folder with browser tests", "static/js/share/dialog.js", "go ./static; e2e tests/e2e/share.test.js tests/e2e/shared-view.test.js"},
		{"view with a browser test", "static/js/util/page.js", "go ./static; e2e tests/e2e/page.test.js"},
		{"browser test", "tests/e2e/page.test.js\ntests/e2e/deleted.test.js", "e2e tests/e2e/page.test.js"},
		{"deleted module", "tests/js/deleted.js", "js tests/js/text.test.js"},
		{"unit test", "tests/js/model.test.js", "js tests/js/model.test.js"},
		{"folder that a helper reads", "lessons/first.yaml", "js tests/js/model.test.js"},
		{"npm dependency", "package-lock.json", "js tests/js/text.test.js tests/js/model.test.js"},
	} {
		t.Run(c.name, func(t *testing.T) {
			want := strings.ReplaceAll(c.want, "; ", "\n") + "\ngo ./tests/repo\n"
			if got := runOn(t, repository, c.changed); got != want {
				t.Errorf("got:\n%swant:\n%s", got, want)
			}
		})
	}
}

func TestNoChangeSelectsNothing(t *testing.T) {
	if got := runOn(t, repository, "\n"); got != "" {
		t.Errorf("got %q", got)
	}
}

func TestNewGoDependencySelectsEveryPackageInSmallBatches(t *testing.T) {
	files := map[string]string{"go.mod": repository["go.mod"], "static/js/main.js": "", "tests/js/helper.js": ""}
	for i := range maxBatchSize + 1 {
		files[fmt.Sprintf("p%d/p.go", i)] = "package p"
	}
	const want = "go ./p0 ./p1 ./p2 ./p3 ./p4 ./p5 ./p6 ./p7\ngo ./p8\n"
	if got := runOn(t, files, "go.sum"); got != want {
		t.Errorf("got:\n%swant:\n%s", got, want)
	}
}
