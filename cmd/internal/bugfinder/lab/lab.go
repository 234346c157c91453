// Package lab builds a solution to the MIT 6.5840 (formerly 6.824) Raft lab, or to PingCAP's TinyKV
// course, into a program that speaks the node protocol.
//
// [Build] copies the Raft package and the packages that it imports, inserts calls to package host
// without changing any line number, and compiles the copy with the installed Go toolchain. It never
// writes to the student's directory. It uses the student's own copy of the course's packages, and
// recognizes the layout by what is there: a module, a GOPATH tree, or a tree with relative imports.
package lab

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"go/version"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"time"

	"raftplay/cmd/internal/bugfinder/process"
	"raftplay/raft/nodeproto"
)

// CompileError means that the student's code does not compile, even without Raftplay's changes.
type CompileError struct {
	Output string // Output is the compiler's output, with the absolute paths of the student's files.
}

func (e *CompileError) Error() string { return "your code does not compile:\n" + e.Output }

// CacheVariable names the environment variable that overrides the directory for built programs. The
// default is raftplay/lab in the user's cache directory.
const CacheVariable = "RAFTPLAY_LAB_CACHE"

// cacheLifetime is how long an unused program and its log files stay in the cache.
const cacheLifetime = 24 * time.Hour

// Build compiles the solution that [Detect] finds in dir, and returns the command that runs one node.
// It returns a [*CompileError] if the solution does not compile. The go command may download the
// modules that the solution requires, unless they are in its vendor directory. For TinyKV, Build also starts one node.
func Build(ctx context.Context, dir string) (process.Command, error) {
	layout, err := Detect(dir)
	if err != nil {
		return process.Command{}, err
	}
	if err := checkToolchain(ctx); err != nil {
		return process.Command{}, err
	}
	command, err := buildSolution(ctx, layout, false)
	// Students compile only with "go test", so their code may use a declaration in a test file.
	if failure := (*CompileError)(nil); errors.As(err, &failure) && strings.Contains(failure.Output, "undefined") {
		if command, err := buildSolution(ctx, layout, true); err == nil {
			return command, nil
		}
	}
	if ctx.Err() != nil {
		return process.Command{}, ctx.Err()
	}
	if err == nil && layout.TinyKV {
		err = checkSetup(command)
	}
	return command, err
}

// checkSetup starts a node, and returns the host's advice if it cannot drive the solution. It leaves other failures to the first real start.
func checkSetup(command process.Command) error {
	node, err := process.Start(command)
	if err != nil {
		return err
	}
	defer node.Close()
	_, err = node.Handle(&nodeproto.Request{Op: nodeproto.Start, Version: nodeproto.Version, ID: 1, Peers: []int{1, 2, 3}})
	if failure := (*process.Error)(nil); errors.As(err, &failure) && len(failure.Debug) > 0 {
		if _, advice, found := strings.Cut(failure.Debug[len(failure.Debug)-1], "lab host: "); found {
			return errors.New("your code compiles, but is not ready for Raftplay: " + advice)
		}
	}
	return nil
}

func checkToolchain(ctx context.Context) error {
	output, err := runGo(ctx, os.TempDir(), "env", "GOVERSION")
	if err != nil {
		return fmt.Errorf("cannot run the go command, which builds the lab; install Go from https://go.dev/dl/: %w", err)
	}
	if installed, _, _ := strings.Cut(output, " "); version.IsValid(installed) && version.Compare(installed, hostGoVersion) < 0 {
		return fmt.Errorf("building the lab needs %s or later, but %s is installed; upgrade from https://go.dev/dl/ (your go.mod can stay as it is)",
			hostGoVersion, installed)
	}
	return nil
}

func buildSolution(ctx context.Context, layout *Layout, withTests bool) (process.Command, error) {
	s, err := load(layout, withTests)
	if err != nil {
		return process.Command{}, err
	}
	command, err := s.buildInstrumented(ctx)
	if err != nil {
		// The student's own errors take precedence, and only an unmodified copy gives their columns.
		if own := s.compileUnmodified(ctx); own != nil {
			return process.Command{}, own
		}
	}
	return command, err
}

func (s *solution) buildInstrumented(ctx context.Context) (command process.Command, err error) {
	if s.malformed {
		return command, errors.New("the solution uses syntax that this version of Raftplay cannot parse")
	}
	if err := s.checkInterface(); err != nil {
		return command, err
	}
	files, err := s.copyFiles(true)
	if err != nil {
		return command, err
	}
	if err := s.addHost(files); err != nil {
		return command, err
	}
	dir, err := cacheEntry(files)
	if err != nil {
		return command, fmt.Errorf("cannot create the build directory; set %s to a writable directory: %w", CacheVariable, err)
	}
	program := filepath.Join(dir, "node")
	if runtime.GOOS == "windows" {
		program += ".exe"
	}
	// The go command skips the linker if the program is up to date.
	err = s.compile(ctx, files, "-ldflags=-s -w", "-o", program, "./"+addedDir)
	if failure := (*CompileError)(nil); errors.As(err, &failure) {
		return command, fmt.Errorf("your code compiles, but Raftplay's instrumented copy of it does not; "+
			"unless you have changed the course's interfaces, this is a limitation of Raftplay:\n%s", failure.Output)
	}
	return process.Command{Path: program, Dir: dir, Env: []string{"GOMAXPROCS=1"}}, err
}

func (s *solution) compileUnmodified(ctx context.Context) error {
	files, err := s.copyFiles(false)
	if err != nil {
		return err
	}
	return s.compile(ctx, files, "-o", os.DevNull, "./"+s.relative(s.RaftDir))
}

// sourcePosition matches the relative path at the start of a line of the go command's output.
var sourcePosition = regexp.MustCompile(`(?m)^(\s*)([^\s:#][^\n:]*\.go):`)

// The go command fetches all modules before it runs the compiler, whose output for each package has a
// heading. A build that looked up a module and has no such heading therefore failed to download one.
var (
	moduleLookup    = regexp.MustCompile(`(?m)^go: (downloading |finding module |\S+@v\S+( requires$|: ))`)
	compilerHeading = regexp.MustCompile(`(?m)^# `)
)

// compile writes files to a temporary directory and runs "go build" there. With -trimpath, Go's
// build cache does not depend on that directory, so only changed packages are compiled again.
func (s *solution) compile(ctx context.Context, files tree, arguments ...string) error {
	dir, err := os.MkdirTemp("", "raftplay-lab-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	for name, data := range files {
		name = filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o700), os.WriteFile(name, data, 0o600)); err != nil {
			return err
		}
	}
	mode := "-mod=mod"
	if s.usesVendor() {
		mode = "-mod=vendor"
	}
	output, err := runGo(ctx, dir, append([]string{"build", "-trimpath", "-buildvcs=false", mode}, arguments...)...)
	if exit := (*exec.ExitError)(nil); !errors.As(err, &exit) {
		return err
	}
	if moduleLookup.MatchString(output) && !compilerHeading.MatchString(output) {
		return fmt.Errorf("cannot download the modules that your code requires; check your network connection, GOPROXY and import paths, "+
			"or run \"go mod download\" in %s when you are online:\n%s", s.Root, output)
	}
	return &CompileError{sourcePosition.ReplaceAllStringFunc(output, func(position string) string {
		match := sourcePosition.FindStringSubmatch(position)
		indent, name := match[1], match[2]
		if !filepath.IsLocal(name) {
			return position
		}
		original := strings.NewReplacer("_test"+testFileSuffix, "_test.go", renamedVendor, "vendor").Replace(name)
		return indent + filepath.Join(s.Root, original) + ":"
	})}
}

// runGo runs the go command in dir and returns its combined output. It overrides the settings that
// would select a workspace, another platform or the race detector.
func runGo(ctx context.Context, dir string, arguments ...string) (string, error) {
	command := exec.Command("go", arguments...)
	command.Dir = dir
	command.Env = append(command.Environ(), "GO111MODULE=on", "GOWORK=off", "GOFLAGS=-buildvcs=false", "GOOS=", "GOARCH=")
	command.Env = append(command.Env, "GOTMPDIR="+dir) // A killed go command does not delete its temporary files.
	var output strings.Builder
	command.Stdout, command.Stderr = &output, &output
	err := process.Run(ctx, command)
	return strings.TrimSpace(output.String()), err
}

// cacheEntry returns the directory for the program that is built from files. Its name is a hash of
// the files, so a new build never replaces a program that an earlier check is still running.
func cacheEntry(files tree) (string, error) {
	cache := os.Getenv(CacheVariable)
	if cache == "" {
		base, err := os.UserCacheDir()
		if err != nil {
			base = os.TempDir()
		}
		cache = filepath.Join(base, "raftplay", "lab")
	}
	hash := sha256.New()
	for _, name := range slices.Sorted(maps.Keys(files)) {
		fmt.Fprintf(hash, "%q %d %s", name, len(files[name]), files[name])
	}
	dir, err := filepath.Abs(filepath.Join(cache, fmt.Sprintf("%s%x", cachePrefix, hash.Sum(nil)[:12])))
	if err != nil {
		return "", err
	}
	now := time.Now()
	entries, _ := os.ReadDir(cache) // The cache does not exist before the first build.
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil && strings.HasPrefix(entry.Name(), cachePrefix) && now.Sub(info.ModTime()) > cacheLifetime {
			_ = os.RemoveAll(filepath.Join(cache, entry.Name())) // The next build tries again.
		}
	}
	return dir, errors.Join(os.MkdirAll(dir, 0o700), os.Chtimes(dir, now, now))
}

// cachePrefix marks the directories that Raftplay may delete from the cache.
const cachePrefix = "raftplay-node-"
