// Package record decodes the JSON records that Raftplay stores, such as the header of a session or a
// class. Every record is an object whose "version" key holds the version of its format.
package record

import (
	"encoding/json"
	"errors"
	"fmt"
)

// FirstVersion is the version of every kind of record in release 1.0.
const FirstVersion = 3

// ErrUnsupportedVersion reports a record that is intact, but that this program cannot read. The caller
// must leave such a record as it is.
var ErrUnsupportedVersion = errors.New("it has an unsupported version")

// Decode stores the record in data in the value that v points to. The record's version must be from
// [FirstVersion] to latest. Otherwise, the error wraps [ErrUnsupportedVersion].
func Decode(data []byte, latest int, v any) error {
	var stamp struct {
		Version int `json:"version"`
	}
	if err := json.Unmarshal(data, &stamp); err != nil {
		return err
	}
	if stamp.Version < FirstVersion || stamp.Version > latest {
		return fmt.Errorf("%w (format %d, but this program uses format %d)",
			ErrUnsupportedVersion, stamp.Version, latest)
	}
	return json.Unmarshal(data, v)
}
