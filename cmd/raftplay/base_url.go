package main

import (
	"errors"
	"net/url"
	"path"
	"strings"

	"github.com/urfave/cli/v3"
)

// normalizedValue is the value of a string flag that is validated and converted to a standard form.
type normalizedValue struct {
	value     *string
	normalize func(string) (string, error)
}

func (v normalizedValue) Get() any       { return *v.value }
func (v normalizedValue) String() string { return "" }

// Set stores the standard form of text.
func (v normalizedValue) Set(text string) (err error) {
	*v.value, err = v.normalize(text)
	return err
}

// baseURLFlag returns a flag that takes the address of a Raftplay site or server, and stores it in
// base with a trailing slash.
func baseURLFlag(name string, base *string, usage string) cli.Flag {
	return &cli.GenericFlag{Name: name, Value: normalizedValue{base, normalizeBaseURL}, Usage: usage}
}

// publicURLFlag returns the --public-url flag, which stores its value in base.
func publicURLFlag(base *string) cli.Flag {
	return baseURLFlag("public-url", base,
		"point shared links to the Raftplay site or server at `URL`, such as https://example.edu/raft/")
}

// normalizeBaseURL validates the address of a Raftplay site or server. It returns the address as a
// browser would show it, with a trailing slash.
func normalizeBaseURL(text string) (string, error) {
	u, err := url.Parse(text)
	switch {
	case err != nil || !isHTTP(u) || u.Hostname() == "":
		return "", errors.New("expected an http or https URL, such as https://example.edu/raft/")
	case u.User != nil:
		return "", errors.New("remove the user name and password, because every link would contain them")
	case strings.ContainsAny(text, "?#"):
		return "", errors.New("remove the part that starts with ? or #")
	case path.Ext(u.Path) == ".html":
		return "", errors.New("remove " + path.Base(u.Path) + ", because the URL must name the site's directory")
	}

	defaultPort := map[string]string{"http": ":80", "https": ":443"}[u.Scheme]
	u.Host = strings.TrimSuffix(strings.ToLower(u.Host), defaultPort)
	return strings.TrimRight(u.String(), "/") + "/", nil
}

// isHTTP reports whether u is an http or https URL.
func isHTTP(u *url.URL) bool {
	return u.Scheme == "http" || u.Scheme == "https"
}
