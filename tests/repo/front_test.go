package repo

import (
	"go/types"
	"slices"
	"strings"
	"testing"
)

// frontPackages run in the front of a hosted server, where nothing can stop a parser or a simulation that a
// client has started. Package web/library runs there too, but handles only the operator's content.
var frontPackages = []string{
	"server/access", "server/class", "server/link/shortlink", "web/isolation/pool",
	"web", "web/assets", "web/auth", "web/backend", "web/classapi", "web/isolation/dispatch", "web/guard", "web/httpio",
	"web/qrcode", "web/sessionapi", "web/socket", "web/isolation/wire",
}

// workerPackages are the packages that the front must not import.
var workerPackages = []string{"server/replay", "server/player", "server/session", "web/runapi", "web/standalone", "web/isolation/worker"}

// simulationPackages parse or simulate. The front may use their types, but may call only their functions in allowedInFront.
var simulationPackages = []string{
	"raft/engine", "raft/experiment", "raft/modelcheck", "raft/puzzle", "raft/sim", "raft/sim/startpoint",
	"raft/why/checklist", "raft/why/stall", "raft/why/violation",
	"scenarios/lang", "scenarios/lang/edit", "scenarios/lang/yaml", "server/link", "server/search",
}

// allowedInFront maps a package and a function that it calls to the reason why a client cannot make that call expensive.
var allowedInFront = map[string]string{
	"web/httpio calls (scenarios/lang.ParseError).Error": "it formats an error",

	"server/class calls raft/puzzle.Parse":           "it reads a teacher's lists of terms from one frame, and solves nothing",
	"server/class calls (raft/puzzle.Puzzle).String": "it formats the result of Parse",
}

func TestFrontNeitherParsesNorSimulates(t *testing.T) {
	loaded, err := loadPackages()
	if err != nil {
		t.Fatal(err)
	}
	found := map[string]bool{}
	for _, dir := range frontPackages {
		p := loaded[dir]
		if p == nil {
			t.Errorf("%s does not exist: remove it from frontPackages", dir)
			continue
		}
		for _, forbidden := range workerPackages {
			if p.Imports[module+forbidden] != nil {
				t.Errorf("%s imports %s: pass the work to the backend instead", dir, forbidden)
			}
		}
		for name, used := range p.TypesInfo.Uses {
			function, isFunction := used.(*types.Func)
			if !isFunction || !isSimulationFunction(function) {
				continue
			}
			call := dir + " calls " + strings.ReplaceAll(function.FullName(), module, "")
			if found[call] = true; allowedInFront[call] == "" {
				t.Errorf("%s: %s: pass the work to the backend, or add the call to allowedInFront", p.Fset.Position(name.Pos()), call)
			}
		}
	}
	for call := range allowedInFront {
		if !found[call] {
			t.Errorf("it is no longer true that %s: remove it from allowedInFront", call)
		}
	}
}

func isSimulationFunction(f *types.Func) bool {
	return f.Pkg() != nil && slices.Contains(simulationPackages, strings.TrimPrefix(f.Pkg().Path(), module))
}
