package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aymanbagabas/go-udiff"

	"raftplay/scenarios"
	"raftplay/tests/testenv"
)

// output runs a command and returns its standard output. A nil env inherits the environment.
func output(t *testing.T, env []string, name string, args ...string) string {
	t.Helper()
	command := exec.Command(name, args...)
	command.Env = env
	var stderr strings.Builder
	command.Stderr = &stderr
	stdout, err := command.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s", command, err, &stderr)
	}
	return string(stdout)
}

func TestLibraryScenariosHaveSameHashesAndLinksInWebAssembly(t *testing.T) {
	testenv.SkipIfShort(t)
	testenv.RequireTool(t, "node", "nodejs")
	var native strings.Builder
	if err := writeFingerprints(&native); err != nil {
		t.Fatal(err)
	}
	if got, want := strings.Count(native.String(), "\n"), len(scenarios.List()); got != want || got == 0 {
		t.Fatalf("got %d fingerprints for %d scenarios", got, want)
	}

	module := filepath.Join(t.TempDir(), "fingerprints.wasm")
	output(t, append(os.Environ(), "GOOS=js", "GOARCH=wasm"), "go", "build", "-trimpath", "-ldflags=-s -w", "-o", module, ".")
	runner := filepath.Join(strings.TrimSpace(output(t, nil, "go", "env", "GOROOT")), "lib", "wasm", "wasm_exec_node.js")
	// The runner copies the environment into a small buffer, so pass only PATH.
	wasm := output(t, []string{"PATH=" + os.Getenv("PATH")}, "node", "--stack-size=8192", runner, module)
	if diff := udiff.Unified("native", "WebAssembly", native.String(), wasm); diff != "" {
		t.Errorf("scenarios play differently in WebAssembly:\n%s", diff)
	}
}
