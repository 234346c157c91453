package repo

import (
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"

	"raftplay/tests/testenv"
)

// hostingGuides maps each Compose file to the guide that describes it.
var hostingGuides = map[string]string{
	"deploy/compose.yaml":         "docs/self-hosting.md",
	"deploy/compose.cluster.yaml": "docs/server-reference.md",
}

// Compose recreates a container if its environment changes, but not if the content of its inline config does.
func TestProxyEnvironmentHasEveryVariableOfCaddyfile(t *testing.T) {
	for file := range hostingGuides {
		var compose struct {
			Services struct {
				Proxy struct{ Environment map[string]string }
			}
			Configs struct{ Caddyfile struct{ Content string } }
		}
		if err := yaml.Unmarshal([]byte(readFile(t, file)), &compose); err != nil {
			t.Fatal(err)
		}
		variables := regexp.MustCompile(`\$\{?(\w+)`).FindAllStringSubmatch(compose.Configs.Caddyfile.Content, -1)
		if len(variables) == 0 {
			t.Errorf("%s: found no variable in the Caddyfile", file)
		}
		for _, variable := range variables {
			if name := variable[1]; compose.Services.Proxy.Environment[name] != "${"+name+"}" {
				t.Errorf("%s: add %s to the proxy's environment, so that changing it recreates the proxy", file, name)
			}
		}
	}
}

// A new version can change the Caddyfile, which only a new container receives.
func TestUpgradesRecreateProxy(t *testing.T) {
	recreatesProxy := regexp.MustCompile(`(?m)^docker compose .*up .*--force-recreate( proxy)?$`)
	for _, guide := range hostingGuides {
		_, upgrade, _ := strings.Cut(readFile(t, guide), "git pull\n")
		if upgrade, _, _ = strings.Cut(upgrade, "```"); !recreatesProxy.MatchString(upgrade) {
			t.Errorf("%s: no command after \"git pull\" recreates the proxy", guide)
		}
	}
}

// createdFile captures the name of a file that a shell command writes to the current directory,
// which the guides mount in containers as /backup.
var createdFile = regexp.MustCompile(`(?:> |/dev/null |/backup/|\| sqlite3 )([\w.][\w.-]*)`)

// listPrivateFiles returns the secrets and backups that the hosting guides create, in both
// directories in which the guides run commands.
func listPrivateFiles(t *testing.T) (files []string) {
	t.Helper()
	for _, guide := range hostingGuides {
		for _, command := range listCommands(readFile(t, guide)) {
			for _, match := range createdFile.FindAllStringSubmatch(command, -1) {
				files = append(files, match[1], "deploy/"+match[1])
			}
		}
	}
	slices.Sort(files)
	if files = slices.Compact(files); len(files) < 10 {
		t.Fatalf("found only the files %q", files)
	}
	return files
}

func TestGitIgnoresSecretsAndBackups(t *testing.T) {
	testenv.RequireTool(t, "git", "git")
	// Use a new repository, because a source archive has none.
	dir := t.TempDir()
	if out, err := exec.Command("git", "init", dir).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	if err := os.WriteFile(filepath.Join(dir, ".gitignore"), []byte(readFile(t, ".gitignore")), 0o644); err != nil {
		t.Fatal(err)
	}
	for _, file := range listPrivateFiles(t) {
		if err := exec.Command("git", "-C", dir, "-c", "core.excludesFile=", "check-ignore", file).Run(); err != nil {
			t.Errorf("add %s to .gitignore (git check-ignore: %v)", file, err)
		}
	}
}

func TestDockerIgnoresSecretsAndBackups(t *testing.T) {
	patterns := strings.Fields(readFile(t, ".dockerignore"))
	if patterns[0] != "*" {
		t.Fatal(".dockerignore must start with *, so that it admits only the files that it lists")
	}
	for _, file := range listPrivateFiles(t) {
		for _, pattern := range patterns {
			admitted, isException := strings.CutPrefix(pattern, "!")
			matchesFile, _ := path.Match(admitted, file) // Docker itself rejects a malformed pattern.
			if isException && (matchesFile || admitted == path.Dir(file)) {
				t.Errorf("the line %s of .dockerignore admits %s", pattern, file)
			}
		}
	}
}
