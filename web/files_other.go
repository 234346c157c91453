//go:build !unix

package web

// mostFiles returns how many the program may have open, where the system has no limit to tell.
func mostFiles() int { return 2 * requestsAtOnce }
