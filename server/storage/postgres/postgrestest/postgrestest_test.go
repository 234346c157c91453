package postgrestest

import (
	"fmt"
	"runtime"
	"strings"
	"testing"
)

// outcomeRecorder records how a helper ends a test, without ending the real test.
type outcomeRecorder struct {
	testing.TB
	outcome string
}

func (r *outcomeRecorder) Skipf(format string, args ...any) {
	r.outcome = "skip: " + fmt.Sprintf(format, args...)
	runtime.Goexit()
}

func (r *outcomeRecorder) Fatalf(format string, args ...any) {
	r.outcome = "fail: " + fmt.Sprintf(format, args...)
	runtime.Goexit()
}

func TestStartSkipsWithoutPostgreSQLUnlessToolsAreRequired(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	original := debianBinDirs
	debianBinDirs = t.TempDir()
	t.Cleanup(func() { debianBinDirs = original })

	for requireTools, want := range map[string]string{"": "skip: ", "1": "fail: "} {
		t.Setenv("RAFTPLAY_ALL_TESTS", requireTools)
		recorder := &outcomeRecorder{TB: t}
		done := make(chan struct{})
		go func() {
			defer close(done)
			Start(recorder)
		}()
		<-done
		if got := recorder.outcome; !strings.HasPrefix(got, want) || !strings.Contains(got, "apt-get install postgresql") {
			t.Errorf("with RAFTPLAY_ALL_TESTS=%q the outcome is %q, want %q and the package to install", requireTools, got, want)
		}
	}
}
