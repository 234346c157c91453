//go:build !linux

package fairshare

import "runtime"

// breathe lets others have the processor.
func breathe() { runtime.Gosched() }
