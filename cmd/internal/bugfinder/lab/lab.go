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

	command, err := buildSolution(ctx, layout, skipTestFiles)

	// Students compile only with "go test", so their code may use a declaration in a test file. If including those
	// files does not help, the first error stands.
	failure, isCompileError := errors.AsType[*CompileError](err)
	if isCompileError && strings.Contains(failure.Output, "undefined") {
		withTests, retryErr := buildSolution(ctx, layout, includeTestFiles)
		if retryErr == nil {
			return withTests, nil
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

// checkSetup starts a node, and returns the host's advice if it cannot drive the solution. It leaves other failures
// to the first real start.
func checkSetup(command process.Command) error {
	node, err := process.Start(command)
	if err != nil {
		return err
	}
	defer node.Close()

	start := &nodeproto.Request{Op: nodeproto.Start, Version: nodeproto.Version, ID: 1, Peers: []int{1, 2, 3}}
	_, err = node.Handle(start)
	failure, ok := errors.AsType[*process.Error](err)
	if !ok || len(failure.Debug) == 0 {
		return nil
	}

	// The host prints its reason just before it exits.
	lastLine := failure.Debug[len(failure.Debug)-1]
	if _, advice, found := strings.Cut(lastLine, "lab host: "); found {
		return errors.New("your code compiles, but is not ready for Raftplay: " + advice)
	}
	return nil
}

// checkToolchain returns an error if the go command is missing, or is known to be too old for the host.
func checkToolchain(ctx context.Context) error {
	output, err := runGo(ctx, os.TempDir(), "env", "GOVERSION")
	if err != nil {
		return fmt.Errorf("cannot run the go command, which builds the lab; install Go from https://go.dev/dl/: %w",
			err)
	}

	installed, _, _ := strings.Cut(output, " ")
	if version.IsValid(installed) && version.Compare(installed, hostGoVersion) < 0 {
		return fmt.Errorf("building the lab needs %s or later, but %s is installed; upgrade from https://go.dev/dl/ (your go.mod can stay as it is)",
			hostGoVersion, installed)
	}
	return nil
}

// buildSolution builds the program for one node. If withTests is set, it includes the Raft package's test files.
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

// instrumentedTree returns the files of a module that consists of the instrumented solution and the host.
func (s *solution) instrumentedTree() (tree, error) {
	if s.malformed {
		return nil, errors.New("the solution uses syntax that this version of Raftplay cannot parse")
	}
	if err := s.checkInterface(); err != nil {
		return nil, err
	}

	const instrumented = true
	files, err := s.copyFiles(instrumented)
	if err != nil {
		return nil, err
	}
	if err := s.addHost(files); err != nil {
		return nil, err
	}
	return files, nil
}

// buildInstrumented compiles the solution and the host into a cached program, and returns the command that runs it. Its
// errors assume that the unmodified solution compiles, which the caller must check.
func (s *solution) buildInstrumented(ctx context.Context) (process.Command, error) {
	files, err := s.instrumentedTree()
	if err != nil {
		return process.Command{}, err
	}

	dir, err := cacheEntry(files)
	if err != nil {
		return process.Command{}, fmt.Errorf("cannot create the build directory; set %s to a writable directory: %w",
			CacheVariable, err)
	}
	program := filepath.Join(dir, "node")
	if runtime.GOOS == "windows" {
		program += ".exe"
	}

	// The go command skips the linker if the program is up to date.
	err = s.compile(ctx, files, "-ldflags=-s -w", "-o", program, "./"+addedDir)
	if failure, ok := errors.AsType[*CompileError](err); ok {
		return process.Command{}, fmt.Errorf("your code compiles, but Raftplay's instrumented copy of it does not; "+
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
	if err := files.writeInto(dir); err != nil {
		return err
	}

	mode := "-mod=mod"
	if s.usesVendor() {
		mode = "-mod=vendor"
	}
	arguments = append([]string{"build", "-trimpath", "-buildvcs=false", mode}, arguments...)
	output, err := runGo(ctx, dir, arguments...)
	if _, hasFailed := errors.AsType[*exec.ExitError](err); !hasFailed {
		return err // The build has succeeded, or the go command could not be run.
	}

	isDownloadFailure := moduleLookup.MatchString(output) && !compilerHeading.MatchString(output)
	if isDownloadFailure {
		return fmt.Errorf("cannot download the modules that your code requires; check your network connection, GOPROXY and import paths, "+
			"or run \"go mod download\" in %s when you are online:\n%s", s.Root, output)
	}
	return &CompileError{Output: s.restorePaths(output)}
}

// writeInto writes the files of t below dir.
func (t tree) writeInto(dir string) error {
	for name, data := range t {
		target := filepath.Join(dir, name)
		mkdirErr := os.MkdirAll(filepath.Dir(target), 0o700)
		writeErr := os.WriteFile(target, data, 0o600)
		if err := errors.Join(mkdirErr, writeErr); err != nil {
			return err
		}
	}
	return nil
}

// restorePaths replaces the paths of the copy in the compiler's output with the absolute paths of the student's files.
func (s *solution) restorePaths(output string) string {
	originalNames := strings.NewReplacer("_test"+testFileSuffix, "_test.go", renamedVendor, "vendor")
	return sourcePosition.ReplaceAllStringFunc(output, func(position string) string {
		match := sourcePosition.FindStringSubmatch(position)
		indent, name := match[1], match[2]
		if !filepath.IsLocal(name) {
			return position // The file is not part of the copy.
		}
		return indent + filepath.Join(s.Root, originalNames.Replace(name)) + ":"
	})
}

// runGo runs the go command in dir and returns its combined output. It overrides the settings that
// would select a workspace, another platform or the race detector.
func runGo(ctx context.Context, dir string, arguments ...string) (string, error) {
	command := exec.Command("go", arguments...)
	command.Dir = dir
	command.Env = append(command.Environ(),
		"GO111MODULE=on", "GOWORK=off", "GOFLAGS=-buildvcs=false", "GOOS=", "GOARCH=",
		"GOTMPDIR="+dir, // A killed go command does not delete its temporary files.
	)

	var output strings.Builder
	command.Stdout, command.Stderr = &output, &output
	err := process.Run(ctx, command)
	return strings.TrimSpace(output.String()), err
}

// cacheEntry returns the directory for the program that is built from files. Its name is a hash of
// the files, so a new build never replaces a program that an earlier check is still running.
func cacheEntry(files tree) (string, error) {
	const hashBytes = 12
	hash := sha256.New()
	for _, name := range slices.Sorted(maps.Keys(files)) {
		fmt.Fprintf(hash, "%q %d %s", name, len(files[name]), files[name])
	}
	entryName := fmt.Sprintf("%s%x", cachePrefix, hash.Sum(nil)[:hashBytes])

	cache := cacheDir()
	dir, err := filepath.Abs(filepath.Join(cache, entryName))
	if err != nil {
		return "", err
	}

	now := time.Now()
	pruneCache(cache, now)
	mkdirErr := os.MkdirAll(dir, 0o700)
	touchErr := os.Chtimes(dir, now, now) // This marks the entry as used.
	return dir, errors.Join(mkdirErr, touchErr)
}

// cacheDir returns the directory for built programs, which may not exist yet.
func cacheDir() string {
	if dir := os.Getenv(CacheVariable); dir != "" {
		return dir
	}

	base, err := os.UserCacheDir()
	if err != nil {
		base = os.TempDir()
	}
	return filepath.Join(base, "raftplay", "lab")
}

// pruneCache deletes Raftplay's entries in the directory cache that have not been used for cacheLifetime.
func pruneCache(cache string, now time.Time) {
	entries, _ := os.ReadDir(cache) // The cache does not exist before the first build.
	for _, entry := range entries {
		info, err := entry.Info()
		isExpired := err == nil && now.Sub(info.ModTime()) > cacheLifetime
		if isExpired && strings.HasPrefix(entry.Name(), cachePrefix) {
			_ = os.RemoveAll(filepath.Join(cache, entry.Name())) // The next build tries again.
		}
	}
}

// cachePrefix marks the directories that Raftplay may delete from the cache.
const cachePrefix = "raftplay-node-"
