package host

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"reflect"
	"runtime/pprof"
	"slices"
	"strings"
	"time"
	"unsafe"

	"raftplay/raft/nodeproto"
)

// One process serves many runs, and a node restarts within its process. This file initializes the solution's packages
// again each time that a node boots, so that their variables start as they would in a new process. It does so inside
// the bubble, where a package's channels, timers, start times and goroutines belong to the node.

// packageVariable is a package-level variable of the solution.
type packageVariable struct {
	label    string // label is the name and the position, such as "serial (raft.go:61)".
	value    reflect.Value
	isZeroed bool // isZeroed is true if the declaration has no initializer.

	original     reflect.Value // original is a shallow copy of the value that Go's own initialization gave.
	originalText string        // originalText also describes the data to which original refers.
}

// initializer is an init function, or the expression that gives some package-level variables their first values.
type initializer struct {
	order    int
	position string
	run      func()
}

var (
	packageVariables []*packageVariable
	initializers     []initializer
	// leftovers describes the variables that the last boot could not reset, or is empty.
	leftovers string

	// initLabels marks the goroutines that Go's own initialization started, and initKey is their key in tasks.
	initLabels = pprof.WithLabels(context.Background(), pprof.Labels("task", "init"))
	initKey    unsafe.Pointer
	// isReinitialized is true once the node has its own copies of those goroutines. It and initKey are guarded by mu.
	isReinitialized bool
)

// AddVariable registers the package-level variable at pointer. label gives its name and position. isZeroed must be
// true unless an initializer that is passed to [AddInitializer] assigns the variable.
func AddVariable(label string, pointer any, isZeroed bool) {
	v := &packageVariable{label: label, value: reflect.ValueOf(pointer).Elem(), isZeroed: isZeroed}
	packageVariables = append(packageVariables, v)
}

// AddInitializer registers a function that repeats the initializer or the init function at position, such as
// "raft.go:61". [ResetPackages] calls these functions by increasing order.
func AddInitializer(order int, position string, run func()) {
	initializers = append(initializers, initializer{order, position, run})
	slices.SortFunc(initializers, func(a, b initializer) int { return cmp.Compare(a.order, b.order) })
}

// ResetPackages initializes the solution's packages again. A node must call it on one of its goroutines before it
// creates the solution's Raft. If an initializer cannot run twice, the variables get their first values back
// instead, but the maps and other data to which they refer keep their contents. [Leftovers] then names the
// variables that are affected.
func ResetPackages() {
	for _, v := range packageVariables {
		if !v.original.IsValid() { // The first call saves the values from Go's own initialization.
			v.original = reflect.New(v.value.Type()).Elem()
			v.original.Set(v.value)
		}
		if v.isZeroed {
			v.value.SetZero()
		}
	}
	leftovers = ""
	if len(initializers) == 0 {
		return
	}

	flag.CommandLine = flag.NewFlagSet("node", flag.ContinueOnError) // Defining a flag twice would panic.
	for _, step := range initializers {
		if succeeded := step.try(); !succeeded {
			restoreOriginals(step.position)
			return
		}
	}

	// The node now has its own copies of the packages' goroutines, so the original ones must end.
	mu.Lock()
	defer mu.Unlock()
	isReinitialized = true
}

// try runs the initializer, and reports whether it neither panicked nor tried to end the process.
func (i initializer) try() (succeeded bool) {
	t := waitForTurn()
	t.isInitializing = true
	defer func() {
		t.isInitializing = false
		succeeded = recover() == nil
	}()
	i.run()
	return true
}

// restoreOriginals gives the variables their first values, because the initializer at position has failed.
func restoreOriginals(position string) {
	var labels []string
	for _, v := range packageVariables {
		v.value.Set(v.original)

		// The copy is shallow, so a change in the text shows that the data behind it has changed.
		text := format(v.value)
		v.originalText = cmp.Or(v.originalText, text)
		readsWallClock := v.value.Type() == reflect.TypeFor[time.Time]() && !v.value.IsZero()
		if text != v.originalText || readsWallClock {
			labels = append(labels, v.label)
		}
	}

	if len(labels) > 0 {
		leftovers = fmt.Sprintf("Raftplay cannot reset the package-level state in %s, because the initialization at %s fails if it runs twice; "+
			"move that state into your Raft struct", strings.Join(labels, ", "), position)
	}
}

// Leftovers returns the variable [nodeproto.LeftoverState] if the last call of [ResetPackages] left state behind.
func Leftovers() []nodeproto.Variable {
	if leftovers == "" {
		return nil
	}
	return []nodeproto.Variable{{Name: nodeproto.LeftoverState, Value: leftovers}}
}

// runInitGoroutine runs f, a goroutine that the solution started while Go initialized the process. Each node
// starts its own copy of f. After that, this goroutine ends at its next hook, or it would use the node's
// variables outside the simulation.
func runInitGoroutine(f func()) {
	pprof.SetGoroutineLabels(initLabels)
	mu.Lock()
	initKey = profilerLabels()
	mu.Unlock()
	waitForTurn()
	f()
}

// isRetired reports whether the calling goroutine must end, as [runInitGoroutine] describes. The caller must hold mu.
func isRetired() bool { return isReinitialized && initKey != nil && profilerLabels() == initKey }
