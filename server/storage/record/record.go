// Package record decodes the JSON records that Raftplay stores, such as the header of a session or a
// class. Every record is an object whose "version" key holds the version of its format.
package record

import (
	"encoding/json"
	"errors"
	"fmt"
)

// FirstVersion is the version of every kind of record in release 1.0. Development builds wrote
// lower versions, or none.
const FirstVersion = 3

// These errors report a record that is intact, but that this program cannot read. The caller must
// leave such a record as it is.
var (
	ErrDevelopmentBuild = errors.New("it comes from a development build of Raftplay before release 1.0")
	ErrNewerRelease     = errors.New("it comes from a newer release of Raftplay")
)

// Decode stores the record in data in the value that v points to. The record's version must be from
// [FirstVersion] to latest. Otherwise, the error wraps [ErrDevelopmentBuild] or [ErrNewerRelease].
func Decode(data []byte, latest int, v any) error {
	var stamp struct {
		Version int `json:"version"`
	}
	if err := json.Unmarshal(data, &stamp); err != nil {
		return err
	}
	switch {
	case stamp.Version < FirstVersion:
		return ErrDevelopmentBuild
	case stamp.Version > latest:
		return fmt.Errorf("%w (its format version is %d, but this program reads at most %d)", ErrNewerRelease, stamp.Version, latest)
	}
	return json.Unmarshal(data, v)
}

// IsUnsupported reports whether err describes a record from a development build or a newer release.
func IsUnsupported(err error) bool {
	return errors.Is(err, ErrDevelopmentBuild) || errors.Is(err, ErrNewerRelease)
}
