package raftplay

import (
	"go/types"
	"maps"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"
)

// forTests are names that only tests, benchmarks and programs of the tests use, or
// libraries by interfaces that they keep to themselves, each with its reason. Packages whose names end in test are for tests. Everything
// else the program uses: what nothing uses, in ./check deadcode finds.
var forTests = map[string]string{
	"raft/sim.New":             "clusters without a journal, for searches and benchmarks",
	"raft/trace.NotesOf":       "tests make events",
	"raft.ProfileNamed":        "tests and benchmarks take a profile by its name",
	"raft/sim.Cluster.Now":     "tests of the clock",
	"raft/sim.Cluster.Observe": "tests look at servers",
	"raft/engine.Replaying":    "implementations that cannot be copied: one in the tests of sim",
	"scenarios.Player.Results": "tests of expectations",
	"web.pacedWriter.Unwrap":   "net/http asks writers for what they wrap",
	"web.guest.CloseWrite":     "net/http asks connections for it",
}

// declared returns the functions, methods, types, constants and variables of a
// package, by their names.
func declared(p *packages.Package) map[string]types.Object {
	found := map[string]types.Object{}
	room := strings.TrimPrefix(p.PkgPath, module)
	for _, name := range p.Types.Scope().Names() {
		o := p.Types.Scope().Lookup(name)
		if name != "main" && name != "_" {
			found[room+"."+name] = o
		}
		named, isType := o.Type().(*types.Named)
		if _, defines := o.(*types.TypeName); !defines || !isType {
			continue
		}
		for m := range named.Methods() {
			found[room+"."+name+"."+m.Name()] = m
		}
	}
	return found
}

// interfaces returns all interfaces of the program and of what it imports itself, by the
// names of their methods.
func interfaces(loaded map[string]*packages.Package) map[string][]*types.Interface {
	found := map[string][]*types.Interface{}
	packages.Visit(slices.Collect(maps.Values(loaded)), nil, func(p *packages.Package) {
		if p.Types == nil {
			return // nothing of ours imports it
		}
		for _, name := range p.Types.Scope().Names() {
			if _, defines := p.Types.Scope().Lookup(name).(*types.TypeName); !defines {
				continue
			}
			if i, is := p.Types.Scope().Lookup(name).Type().Underlying().(*types.Interface); is {
				for m := range i.Methods() {
					found[m.Name()] = append(found[m.Name()], i)
				}
			}
		}
	})
	found["Error"] = append(found["Error"], types.Universe.Lookup("error").Type().Underlying().(*types.Interface))
	return found
}

// Whatever is declared is used outside of tests, or has its reason.
func TestNothingIsThereForTestsAlone(t *testing.T) {
	loaded, err := load()
	if err != nil {
		t.Fatal(err)
	}
	used := map[types.Object]bool{}
	for _, p := range loaded {
		for _, o := range p.TypesInfo.Uses {
			if f, is := o.(*types.Func); is {
				o = f.Origin()
			}
			used[o] = true
		}
	}
	known, having := interfaces(loaded), carriers(loaded)
	listed := map[string]bool{}
	for _, p := range loaded {
		if strings.HasSuffix(p.Name, "test") {
			continue
		}
		for name, o := range declared(p) {
			if used[o] || fitsAny(having[o], known[o.Name()]) {
				continue
			}
			if listed[name] = true; forTests[name] == "" {
				t.Errorf("%s: %s is used nowhere outside of tests: remove it, or give a reason", p.Fset.Position(o.Pos()), name)
			}
		}
	}
	for name := range forTests {
		if !listed[name] {
			t.Errorf("%s is used, or is gone: take it off the list", name)
		}
	}
}

// carriers returns the types that have a method, their own or one of what they
// embed.
func carriers(loaded map[string]*packages.Package) map[types.Object][]types.Type {
	found := map[types.Object][]types.Type{}
	for _, p := range loaded {
		for _, name := range p.Types.Scope().Names() {
			if _, defines := p.Types.Scope().Lookup(name).(*types.TypeName); !defines {
				continue
			}
			carrier := types.NewPointer(p.Types.Scope().Lookup(name).Type())
			for m := range types.NewMethodSet(carrier).Methods() {
				found[m.Obj()] = append(found[m.Obj()], carrier)
			}
		}
	}
	return found
}

// fitsAny reports whether one of the types has all methods of one of the interfaces.
func fitsAny(all []types.Type, interfaces []*types.Interface) bool {
	return slices.ContainsFunc(all, func(t types.Type) bool {
		return slices.ContainsFunc(interfaces, func(i *types.Interface) bool { return types.Implements(t, i) })
	})
}
