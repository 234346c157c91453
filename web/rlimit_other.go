//go:build !unix

package web

// maxOpenFiles returns a generous default on systems that do not report a limit on open files.
func maxOpenFiles() int { return 2 * maxConcurrentRequests }
