package repo

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// serverOnlyMessages lists the messages that mention a server although their code is part of a static
// site. Each entry is part of a message, under the reason why it cannot mislead a visitor of the site.
var serverOnlyMessages = []string{
	// These explain that a feature needs a server, or lead to the one that the site names.
	"exists only in the browser or on the server", "opens only on the server that stores its run",
	"Open a copy on the server", "Open on the server",
	// A site offers no short links, live links or classes.
	"belongs to this server", "the server’s storage is unavailable", "the server could not store the short link",
	"This server stores the run", "the server runs on localhost", "until this server stops", "any other run on this server",
	"on the same network as this server", "This server holds classes only in memory", "the person who runs this server",
	"If the server’s address changes", "on the server’s computer", "until the server stops", "the server has not accepted it",
	// A site has no network between the page and the simulator, and accepts every host.
	"Cannot reach the server", "a URL on this server",
	// The only user of a site is exempt from the limits for each client.
	"your IP address is",
	// A site never shuts down, and it always has the model checker.
	"the server is restarting", "disabled on this server", "turned off on this server",
}

var (
	commentPattern = regexp.MustCompile(`(?s:/\*\*.*?\*/)|(?m:(^|\s)//.*)`)
	serverPattern  = regexp.MustCompile(`(?i)\b(the|this|our|another|internal) server\b|\bIP address`)
)

// A static site runs the server's code in the browser, so a message of that code must make sense
// without a server.
func TestMessagesOfAStaticSiteDoNotBlameAServer(t *testing.T) {
	used := map[string]bool{}
	for _, file := range listSiteSources(t) {
		for line := range strings.Lines(commentPattern.ReplaceAllString(readFile(t, file), "")) {
			if !serverPattern.MatchString(line) {
				continue
			}
			if i := slices.IndexFunc(serverOnlyMessages, func(text string) bool { return strings.Contains(line, text) }); i >= 0 {
				used[serverOnlyMessages[i]] = true
			} else {
				t.Errorf("%s mentions a server; write \"the simulator\", or add the message to serverOnlyMessages:\n%s", file, line)
			}
		}
	}
	for _, text := range serverOnlyMessages {
		if !used[text] {
			t.Errorf("no message contains %q; remove it from serverOnlyMessages", text)
		}
	}
}

// listSiteSources returns the files of the front end and of the WebAssembly program. It omits the
// core, where a server is a member of a Raft cluster.
func listSiteSources(t *testing.T) (files []string) {
	t.Helper()
	list := exec.Command("go", "list", "-deps", "-f", `{{range .GoFiles}}{{$.ImportPath}}/{{.}} {{end}}`, "./cmd/wasm")
	list.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	out, err := list.Output()
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range strings.Fields(string(out)) {
		if file, ok := strings.CutPrefix(file, module); ok && !strings.HasPrefix(file, "raft/") {
			files = append(files, file)
		}
	}
	err = filepath.WalkDir("static/js", func(file string, _ fs.DirEntry, err error) error {
		if filepath.Ext(file) == ".js" {
			files = append(files, file)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}
