// Package auth parses the keys that clients send, and identifies the members of classes.
package auth

import (
	"net/http"
	"strings"

	"raftplay/web/httpio"
)

// Credentials are the keys that a client sends as a bearer token or in the hello frame of a session.
type Credentials struct {
	Class, MemberKey string // Class and MemberKey are empty unless the client identifies itself as a class member.
	Key              string // Key is the key of the session or class that the request is for.
}

// ParseCredentials parses a token of the form KEY, CODE.MEMBERKEY or CODE.MEMBERKEY.KEY.
func ParseCredentials(token string) Credentials {
	code, rest, found := strings.Cut(token, ".")
	if !found {
		return Credentials{Key: token}
	}
	memberKey, key, _ := strings.Cut(rest, ".")
	return Credentials{Class: code, MemberKey: memberKey, Key: key}
}

// RequestCredentials returns the credentials in the Authorization header of r.
func RequestCredentials(r *http.Request) Credentials { return ParseCredentials(httpio.BearerToken(r)) }
