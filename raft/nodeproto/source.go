package nodeproto

import _ "embed"

// Source is the Go source code of the protocol's types, which package lab compiles into the host.
//
//go:embed protocol.go
var Source string
