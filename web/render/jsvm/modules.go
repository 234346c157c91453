// Package jsvm runs the page's own modules without a browser, over a run's
// journal: what they draw and say is written once, and is the same everywhere.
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

// What one call may take.
const (
	maxMemory = 512 << 20 // bytes, of the interpreter
	maxTime   = 30 * time.Second
)

// Function is a function of the page.
type Function struct {
	Module string // the file that has it, from static/: "js/model/causes.js"
	// Call is JavaScript: a function of the journal, of what is asked, and of all that
	// the module exports. It throws a RangeError for what cannot be answered.
	Call string
}

// program gives Go one function to call: its answer is that of the page's function,
// or why there is none.
const program = `
Promise.all([import('./js/model/journal.js'), import('./%s')]).then(
  ([{ Journal }, module]) => {
    const call = %s
    globalThis.ask = (nodes, events, asked) => {
      const journal = new Journal(nodes)
      journal.append(JSON.parse(events))
      try {
        return JSON.stringify({ answer: call(journal, JSON.parse(asked), module) })
      } catch (error) {
        if (!(error instanceof RangeError)) throw error
        return JSON.stringify({ error: error.message })
      }
    }
  },
  error => { globalThis.ask = () => { throw error } },
)`

// Ask calls the function and stores what it returns in the value that answer points
// to. The error tells what the function cannot answer, or that it took too much.
func (f Function) Ask(journal *trace.Journal, asked, answer any) error {
	events := []byte{'['}
	for e := range journal.Events(0) {
		if e.Seq > 1 {
			events = append(events, ',')
		}
		events = e.AppendJSON(events)
	}
	events = append(events, ']')
	question, err := json.Marshal(asked)
	if err != nil {
		return fmt.Errorf("what is asked has no JSON: %w", err)
	}
	vm, err := f.start()
	if err != nil {
		return fmt.Errorf("the page's modules do not start: %w", err)
	}
	defer vm.Close()
	returned, err := vm.Call("ask", journal.Nodes(), string(events), string(question))
	if err != nil {
		return fmt.Errorf("it takes more than %s or %d MB, or fails: %w", maxTime, maxMemory>>20, err)
	}
	text, ok := returned.(string)
	if !ok {
		return errors.New("the page's modules gave no answer")
	}
	result := struct{ Answer, Error any }{Answer: answer}
	if err := json.Unmarshal([]byte(text), &result); err != nil {
		return fmt.Errorf("the answer of the page's modules is not as it should be: %w", err)
	}
	if result.Error != nil {
		return fmt.Errorf("%v", result.Error)
	}
	return nil
}

// start returns an interpreter with the program in it, and nothing of the outside
// but the page's files.
func (f Function) start() (*quickjs.VM, error) {
	vm, err := quickjs.NewVM()
	if err != nil {
		return nil, err
	}
	vm.SetMemoryLimit(maxMemory)
	if err := errors.Join(vm.SetEvalTimeout(maxTime), f.load(vm)); err != nil {
		return nil, errors.Join(err, vm.Close())
	}
	return vm, nil
}

func (f Function) load(vm *quickjs.VM) error {
	vm.SetModuleLoader(
		func(_ *quickjs.VM, name string) (string, error) {
			text, err := fs.ReadFile(static.Files, name)
			return string(text), err
		},
		func(_ *quickjs.VM, base, name string) (string, error) { return path.Join(path.Dir(base), name), nil },
	)
	if _, err := vm.Eval(fmt.Sprintf(program, f.Module, f.Call), quickjs.EvalGlobal); err != nil {
		return err
	}
	_, err := vm.ExecutePendingJobs() // modules are loaded asynchronously
	return err
}
