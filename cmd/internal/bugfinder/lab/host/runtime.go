package host

import (
	"sync"
	"unsafe"
)

// The Go runtime has promised to keep the following functions (go.dev/issue/67401).

//go:linkname profilerLabels runtime/pprof.runtime_getProfLabel
func profilerLabels() unsafe.Pointer

//go:linkname currentThread runtime.getm
func currentThread() *thread

//go:linkname cheaprand runtime.cheaprand
func cheaprand() uint32

//go:linkname procPin runtime.procPin
func procPin() int

//go:linkname procUnpin runtime.procUnpin
func procUnpin()

// thread is the memory of the runtime's record of an operating system thread. The array is only an
// upper bound on the record's size.
type thread [512]uint32

// selectState returns the words of a thread that hold the generator with which a select statement
// chooses among ready cases. Their position depends on the Go version, so selectState finds the
// first words that change on every call of the generator. It returns nil if setting those words does
// not determine the generator's output.
var selectState = sync.OnceValue(func() []int {
	words := make([]int, 0, 2)
	growStack()
	procPin()
	defer procUnpin()
	m := currentThread()

	// A word belongs to the generator if it changes in several calls in a row.
	changes := func(i int) bool {
		for range 4 {
			before := m[i]
			cheaprand()
			if m[i] == before {
				return false
			}
		}
		return true
	}
	for i := range len(m) - 1 {
		if changes(i) {
			words = append(words, i)
			if changes(i + 1) {
				words = append(words, i+1)
			}
			break
		}
	}

	// Restoring the words must repeat the generator's output.
	saved := [2]uint32{}
	for k, i := range words {
		saved[k] = m[i]
	}
	first := cheaprand()
	for k, i := range words {
		m[i] = saved[k]
	}
	if cheaprand() != first {
		return nil
	}
	return words
})

// seedSelect determines the choice of the next select statement on the calling goroutine. Go has no
// supported way to do so. If selectState has failed, the choice stays random, and the simulator
// reports a replay that differs as nondeterminism.
func seedSelect(seed uint64) {
	words := selectState()
	growStack()

	// Pinning keeps the goroutine on this thread while it writes the seed, 32 bits to each word.
	procPin()
	m := currentThread()
	for k, i := range words {
		m[i] = uint32(seed >> (32 * k))
	}
	procUnpin()
}

// growStack ensures that the next few calls need not grow the stack, which draws random numbers.
//
//go:noinline
func growStack() {
	var frame [2048]byte
	touch(&frame)
}

//go:noinline
func touch(frame *[2048]byte) { frame[0] = 1 }
