package nodeproto

import "errors"

// ErrHung is wrapped by the error of a [Node] that has exceeded its time limit for a request.
var ErrHung = errors.New("the program did not reply")
