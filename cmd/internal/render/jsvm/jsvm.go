// Package jsvm runs the front end's JavaScript modules in the QuickJS interpreter. It lets the
// command line reuse the browser's code for diagrams and explanations, so both produce the same
// output.
//
// Describe a JavaScript function with [Function], and run it on a journal with [Function.Invoke].
// To process a long journal in parts, use [Function.Open].
package jsvm

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"time"

	"modernc.org/quickjs"

	"raftplay/raft/trace"
	"raftplay/static"
)

// These constants limit the resources of one call.
const (
	maxMemory = 512 << 20 // interpreter memory limit in bytes
	maxTime   = 30 * time.Second
)

// Function describes a call into a front-end module.
type Function struct {
	Module string // path of the module relative to static/, such as "js/model/why/causes.js"
	// Call is a JavaScript function expression that takes the journal, the request and the module's
	// exports. It throws a RangeError to report an invalid request.
	Call string
}

// bootstrapScript imports the module and defines the global function that Go calls. That function
// returns JSON with either the result or an error message.
const bootstrapScript = `
Promise.all([import('./js/model/journal/journal.js'), import('./%s')]).then(
  ([{ Journal }, module]) => {
    const call = %s
    let journal
    globalThis.invoke = (nodes, events, request) => {
      journal ??= new Journal(nodes)
      journal.append(JSON.parse(events))
      try {
        return JSON.stringify({ result: call(journal, JSON.parse(request), module) })
      } catch (error) {
        if (!(error instanceof RangeError)) throw error
        return JSON.stringify({ error: error.message })
      }
    }
  },
  error => { globalThis.invoke = () => { throw error } },
)`

// Invoke calls the function with journal and the JSON form of request, and decodes its return value
// into result. It returns an error if the function throws or exceeds the time or memory limit.
func (f Function) Invoke(journal *trace.Journal, request, result any) error {
	interpreter, err := f.Open(journal)
	if err != nil {
		return err
	}
	defer interpreter.Close()
	return interpreter.Invoke(journal.Len(), request, result)
}

// Interpreter calls a [Function] repeatedly on a growing part of one journal. The script's state
// lasts from one call to the next.
type Interpreter struct {
	vm      *quickjs.VM
	journal *trace.Journal
	sent    int // the number of events that the script has
}

// Open loads the function's module. The caller must close the interpreter.
func (f Function) Open(journal *trace.Journal) (*Interpreter, error) {
	vm, err := f.newVM()
	if err != nil {
		return nil, fmt.Errorf("loading the JavaScript modules: %w", err)
	}
	return &Interpreter{vm: vm, journal: journal}, nil
}

// Close releases the interpreter's memory.
func (i *Interpreter) Close() error { return i.vm.Close() }

// Invoke is like [Function.Invoke], but the script's journal has only the events through upTo.
func (i *Interpreter) Invoke(upTo int, request, result any) error {
	events := i.takeUnsentEvents(upTo)
	requestJSON, err := json.Marshal(request)
	if err != nil {
		return fmt.Errorf("encoding the request: %w", err)
	}

	returned, err := i.vm.Call("invoke", i.journal.Nodes(), string(events), string(requestJSON))
	if err != nil {
		return fmt.Errorf("the script failed or exceeded its limit of %s or %d MB: %w", maxTime, maxMemory>>20, err)
	}
	text, ok := returned.(string)
	if !ok {
		return errors.New("the script returned no result")
	}

	// Unmarshal decodes into the pointer that Result already holds.
	reply := struct{ Result, Error any }{Result: result}
	if err := json.Unmarshal([]byte(text), &reply); err != nil {
		return fmt.Errorf("decoding the script's result: %w", err)
	}
	if reply.Error != nil {
		return fmt.Errorf("%v", reply.Error)
	}
	return nil
}

// takeUnsentEvents returns a JSON array of the events through upTo that the script lacks, and counts them as sent.
func (i *Interpreter) takeUnsentEvents(upTo int) []byte {
	events := []byte{'['}
	for ; i.sent < upTo; i.sent++ {
		if len(events) > 1 {
			events = append(events, ',')
		}
		events = i.journal.Event(i.sent + 1).AppendJSON(events)
	}
	return append(events, ']')
}

// newVM returns an interpreter with the module loaded. Scripts can import the front end's files but
// have no other access to the system.
func (f Function) newVM() (*quickjs.VM, error) {
	vm, err := quickjs.NewVM()
	if err != nil {
		return nil, err
	}
	vm.SetMemoryLimit(maxMemory)
	if err := errors.Join(vm.SetEvalTimeout(maxTime), f.loadModule(vm)); err != nil {
		return nil, errors.Join(err, vm.Close())
	}
	return vm, nil
}

// loadModule imports the function's module into vm from the embedded front end, and defines the global invoke function.
func (f Function) loadModule(vm *quickjs.VM) error {
	readModule := func(_ *quickjs.VM, name string) (string, error) {
		text, err := fs.ReadFile(static.Files, name)
		return string(text), err
	}
	resolveImport := func(_ *quickjs.VM, importer, name string) (string, error) {
		return path.Join(path.Dir(importer), name), nil
	}
	vm.SetModuleLoader(readModule, resolveImport)

	if _, err := vm.Eval(fmt.Sprintf(bootstrapScript, f.Module, f.Call), quickjs.EvalGlobal); err != nil {
		return err
	}
	_, err := vm.ExecutePendingJobs() // dynamic imports resolve asynchronously
	return err
}
