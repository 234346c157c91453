// Package testenv decides whether a test can run in the current environment, and
// isolates tests that measure the heap. Only tests and test helpers import it.
package testenv

import (
	"os"
	"os/exec"
	"strings"
	"testing"
)

// requireTools names the environment variable that turns a missing tool into a
// test failure. The check script sets it, so that no test is skipped unnoticed.
const requireTools = "RAFTPLAY_REQUIRE_TOOLS"

// SkipIfShort skips a slow test under go test -short. The check script also
// passes -short to the race detector and to the 32-bit build, so a test that
// looks for data races must not call SkipIfShort.
func SkipIfShort(t testing.TB) {
	t.Helper()
	if testing.Short() {
		t.Skip("skipping a slow test in -short mode")
	}
}

// SkipUnlessLong skips a test that measures CPU time or heap size, unless [IsLong] is true.
func SkipUnlessLong(t testing.TB) {
	t.Helper()
	if !IsLong {
		t.Skip("this test measures CPU time or heap size, so it needs -tags long")
	}
}

// MissingTool ends a test that needs a program that is not installed. It skips
// the test, or fails it if RAFTPLAY_REQUIRE_TOOLS is set. debianPackage names
// the package that provides the program.
func MissingTool(t testing.TB, program, debianPackage string) {
	t.Helper()
	end := t.Skipf
	if os.Getenv(requireTools) != "" {
		end = t.Fatalf
	}
	end("this test needs %s (apt-get install %s)", program, debianPackage)
}

// RequireTool calls [MissingTool] unless program is on the PATH.
func RequireTool(t testing.TB, program, debianPackage string) {
	t.Helper()
	if _, err := exec.LookPath(program); err != nil {
		MissingTool(t, program, debianPackage)
	}
}

// Python returns the path of the Python interpreter, or calls [MissingTool]. It bypasses the wrapper
// script of a version manager such as pyenv, which takes several times as long to start as Python itself.
func Python(t testing.TB) string {
	t.Helper()
	RequireTool(t, "python3", "python3")
	path, err := exec.Command("python3", "-c", "import sys; print(sys.executable)").Output()
	if err != nil {
		t.Fatalf("python3: %v", err)
	}
	return strings.TrimSpace(string(path))
}
