package pool

import "github.com/shirou/gopsutil/v4/process"

func init() {
	process.EnableBootTimeCache(true) // Otherwise every measurement reads several more files.
}

// privateBytes returns the resident memory of p that is not backed by a file.
func privateBytes(p *process.Process) (int64, error) {
	memory, err := p.MemoryInfoEx()
	if err != nil {
		return 0, err
	}
	return int64(memory.RSS) - int64(memory.Shared), nil
}
