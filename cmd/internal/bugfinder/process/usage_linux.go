package process

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/prometheus/procfs"
)

const sampleInterval = 250 * time.Millisecond

func (g *group) usage() usage {
	var total usage
	addUsage(&total, g.pid)
	return total
}

// addUsage adds the usage of a process and its descendants to total.
func addUsage(total *usage, pid int) {
	proc, err := procfs.NewProc(pid)
	if err != nil {
		return
	}
	stat, err := proc.Stat()
	if err != nil {
		return
	}

	const clockTick = 10 * time.Millisecond // Linux reports times in this unit on every architecture that Go supports.
	ownTicks := int(stat.UTime + stat.STime)
	reapedChildrenTicks := stat.CUTime + stat.CSTime
	total.cpuTime += time.Duration(ownTicks+reapedChildrenTicks) * clockTick
	total.memoryBytes += int64(stat.RSS) * int64(os.Getpagesize())

	for _, child := range listChildren(pid) {
		addUsage(total, child)
	}
}

// listChildren returns the IDs of the children of a process, which /proc lists separately for each of its threads.
func listChildren(pid int) (pids []int) {
	files, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/children", pid))
	for _, file := range files {
		children, _ := os.ReadFile(file)
		for field := range strings.FieldsSeq(string(children)) {
			if child, err := strconv.Atoi(field); err == nil {
				pids = append(pids, child)
			}
		}
	}
	return pids
}
