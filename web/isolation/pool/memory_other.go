//go:build !linux

package pool

import "github.com/shirou/gopsutil/v4/process"

// privateBytes returns the resident memory of p. It includes the program's code, which this system
// does not report separately.
func privateBytes(p *process.Process) (int64, error) {
	memory, err := p.MemoryInfo()
	if err != nil {
		return 0, err
	}
	return int64(memory.RSS), nil
}
