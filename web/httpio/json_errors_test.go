package httpio

import (
	"encoding/json"
	"strings"
	"testing"

	"raftplay/server/session"
)

// Decoding errors name the JSON key and the expected JSON type instead of Go types.
func TestJSONErrorsUseJSONTerms(t *testing.T) {
	type inner struct {
		Nodes uint8    `json:"nodes"`
		Names []string `json:"names"`
	}
	type Outer struct {
		Depth int `json:"depth"`
	}
	for text, want := range map[string]string{
		`[]`:                         "the top-level value is an array, but must be an object",
		`{"at":"7"}`:                 "at is a string, but must be an integer",
		`{"at":1.5}`:                 "at is 1.5, but must be an integer",
		`{"config":{"nodes":-1}}`:    "config.nodes is -1, but must be an integer from 0 to 255",
		`{"config":{"names":"N-1"}}`: "config.names is a string, but must be an array",
		`{"config":{"names":[{}]}}`:  "config.names is an object, but must be a string",
		`{"short":1}`:                "short is a number, but must be true or false",
		`{"depth":"7"}`:              "depth is a string, but must be an integer",
		`{"at":`:                     "the input ends in the middle of a value",
		``:                           "the input is empty",
	} {
		var to struct {
			Outer
			At     int    `json:"at"`
			Short  *bool  `json:"short"`
			Config *inner `json:"config"`
		}
		err := json.NewDecoder(strings.NewReader(text)).Decode(&to)
		if err == nil {
			t.Fatalf("%s: got no error, want %q", text, want)
		}
		// Since Go 1.27, the path includes the index of an array's element.
		if got := strings.Replace(describeJSONError(err), "names.0", "names", 1); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestErrorForARequestIDNamesTheAcceptedTypes(t *testing.T) {
	for text, want := range map[string]string{
		`{"after":true}`:   "after is a bool, but must be an integer",
		`{"after":"last"}`: "after is a string, but must be an integer",
		`{"id":true}`:      "is a bool, but must be an integer",
	} {
		if _, err := DecodeFrame[session.RequestHead]([]byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got error %v, want %q", text, err, want)
		}
	}
}
