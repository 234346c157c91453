//go:build unix && !linux

package process

import (
	"fmt"
	"os/exec"
	"strings"
	"time"
)

// sampleInterval is long because each sample starts a process.
const sampleInterval = 2 * time.Second

// usage asks ps, because macOS offers this information only through a C library. If ps fails, only
// the wall-clock limit applies.
func (g *group) usage() usage {
	var total usage
	table, _ := exec.Command("/bin/ps", "-A", "-o", "pgid=", "-o", "rss=", "-o", "time=").Output()
	for line := range strings.Lines(string(table)) {
		var pgid int
		var kibibytes int64
		var minutes, seconds float64
		_, err := fmt.Sscanf(strings.TrimSpace(line), "%d %d %f:%f", &pgid, &kibibytes, &minutes, &seconds)
		if err == nil && pgid == g.pid {
			total.memoryBytes += kibibytes << 10
			total.cpuTime += time.Duration((60*minutes + seconds) * float64(time.Second))
		}
	}
	return total
}
