// Publish runs the Go benchmarks and writes their results into the tables in docs/performance.md,
// labeled with the commit and the machine. Run it from the root of the repository, on an idle
// machine and with no uncommitted changes:
//
//	go run ./tests/bench/publish
package main

import (
	"fmt"
	"log"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
)

const documentPath = "docs/performance.md"

// benchmarks lists the arguments of each "go test" command that produces published figures.
var benchmarks = [][]string{
	{"./tests/bench", "-bench", "AgainstEtcd", "-benchtime", "60x", "-count", "5"},
	{"./tests/bench", "-bench", "Commit/nodes=3/outstanding=64/impl=journal|Memory|Seek|Fork", "-benchtime", "300ms", "-count", "3"},
	{"./raft/modelcheck", "-bench", "Throughput", "-benchtime", "1x", "-count", "3"},
	{"./raft/puzzle", "-bench", "Figure7", "-benchtime", "300ms", "-count", "3"},
}

func main() {
	log.SetFlags(0)
	log.SetPrefix("publish: ")
	if run("git", "status", "--porcelain", "--", "*.go", "go.mod") != "" {
		log.Fatal("commit your changes first, so that the tables can name the code that they measure")
	}
	var output string
	for _, args := range benchmarks {
		output += run("go", append([]string{"test", "-run", "^$"}, args...)...)
	}
	document, err := os.ReadFile(documentPath)
	if err != nil {
		log.Fatal(err)
	}
	label := fmt.Sprintf("Measured at commit `%s` with %s on %d %s cores.\n",
		strings.TrimSpace(run("git", "rev-parse", "--short", "HEAD")), runtime.Version(), runtime.NumCPU(), runtime.GOARCH)
	updated, err := fillTables(string(document), parseResults(output), label)
	if err == nil {
		err = os.WriteFile(documentPath, []byte(updated), 0o666)
	}
	if err != nil {
		log.Fatal(err)
	}
}

// run returns the standard output of a command. It exits the program if the command fails.
func run(name string, args ...string) string {
	cmd := exec.Command(name, args...)
	cmd.Stderr = os.Stderr
	output, err := cmd.Output()
	if err != nil {
		log.Fatalf("%s: %v\n%s", cmd, err, output)
	}
	return string(output)
}

// metric identifies one figure that a benchmark reports. The name has no "Benchmark" prefix.
type metric struct{ name, unit string }

// results holds the values of each metric, one for each run of its benchmark.
type results map[metric][]float64

var resultLine = regexp.MustCompile(`(?m)^Benchmark(\S+?)(?:-\d+)?\s+\d+\s+(.*)$`)

// parseResults reads the output of "go test -bench".
func parseResults(output string) results {
	r := results{}
	for _, match := range resultLine.FindAllStringSubmatch(output, -1) {
		for fields := strings.Fields(match[2]); len(fields) >= 2; fields = fields[2:] {
			if value, err := strconv.ParseFloat(fields[0], 64); err == nil {
				m := metric{match[1], fields[1]}
				r[m] = append(r[m], value)
			}
		}
	}
	return r
}

// fillTables replaces the text between each pair of markers in document with a table of results,
// followed by label. It returns an error if a marker or a result is missing.
func fillTables(document string, r results, label string) (_ string, err error) {
	// cell formats the median and the range of a metric, after dividing its values by scale.
	cell := func(name, unit string, scale float64, decimals int) string {
		values := slices.Sorted(slices.Values(r[metric{name, unit}]))
		if len(values) == 0 {
			err = fmt.Errorf("benchmark %s did not report %s", name, unit)
			return ""
		}
		format := func(i int) string { return strconv.FormatFloat(values[i]/scale, 'f', decimals, 64) }
		if low, high := format(0), format(len(values)-1); low != high {
			return fmt.Sprintf("%s (%s–%s)", format(len(values)/2), low, high)
		}
		return format(0)
	}
	etcd := [][]string{{"Configuration", "3 nodes, 1 outstanding", "3 nodes, 64 outstanding", "5 nodes, 1 outstanding", "5 nodes, 64 outstanding"}}
	for _, c := range []struct{ title, name string }{
		{"Protocol only", "nodes"}, {"Simulated cluster", "cluster"}, {"With the journal", "journal"}, {"With the journal and invariant checks", "invariants"},
	} {
		row := []string{fmt.Sprintf("%s (`%s`)", c.title, c.name)}
		for _, workload := range []string{"3/outstanding=1", "3/outstanding=64", "5/outstanding=1", "5/outstanding=64"} {
			row = append(row, cell("AgainstEtcd/nodes="+workload, c.name+"-entries/etcd", 1, 2))
		}
		etcd = append(etcd, row)
	}
	checker := [][]string{{"Nodes", "Million transitions per second", "Heap per state, in bytes"}}
	for _, nodes := range []string{"3", "5"} {
		name := "Throughput/" + nodes + "_nodes"
		checker = append(checker, []string{nodes, cell(name, "transitions/s", 1e6, 1), cell(name, "bytes/state", 1, 0)})
	}
	puzzle := [][]string{
		{"Task", "Milliseconds"},
		{"Decide whether the logs can occur", cell("Figure7/occurrence", "ns/op", 1e6, 2)},
		{"Build the run that produces them", cell("Figure7/witness", "ns/op", 1e6, 2)},
		{"Answer all questions", cell("Figure7/answers", "ns/op", 1e6, 2)},
	}
	for name, rows := range map[string][][]string{"etcd": etcd, "checker": checker, "puzzle": puzzle, "journal": {
		{"Measurement", "Result"},
		{"Bytes allocated per message", cell("Commit/nodes=3/outstanding=64/impl=journal", "B/msg", 1, 0)},
		{"Bytes retained per event", cell("Memory", "B/event", 1, 0)},
		{"Milliseconds to seek to any event", cell("Seek", "ns/op", 1e6, 2)},
		{"Milliseconds to create a branch at any event", cell("Fork", "ns/op", 1e6, 2)},
	}} {
		start, end := fmt.Sprintf("<!-- begin generated table: %s -->\n", name), "<!-- end generated table -->"
		before, rest, _ := strings.Cut(document, start)
		_, after, found := strings.Cut(rest, end)
		if !found {
			return "", fmt.Errorf("%s lacks the markers for the table %q", documentPath, name)
		}
		document = before + start + "\n" + formatTable(rows) + "\n" + label + "\n" + end + after
	}
	return document, err
}

// formatTable formats rows as a Markdown table. The first row is the header.
func formatTable(rows [][]string) (table string) {
	for i, row := range rows {
		table += "| " + strings.Join(row, " | ") + " |\n"
		if i == 0 {
			table += strings.Repeat("|---", len(row)) + "|\n"
		}
	}
	return table
}
