//go:build !linux

package fairshare

import "runtime"

// yieldCPU yields to other goroutines.
func yieldCPU() { runtime.Gosched() }
