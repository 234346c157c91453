package record

import (
	"errors"
	"testing"
)

func TestDecodeChecksTheVersionBeforeTheContent(t *testing.T) {
	for data, want := range map[string]error{
		`{"name":7}`:               ErrUnsupportedVersion,
		`{"version":2,"name":7}`:   ErrUnsupportedVersion,
		`{"version":3,"name":"a"}`: nil,
		`{"version":4,"name":"a"}`: nil,
		`{"version":5,"name":7}`:   ErrUnsupportedVersion,
	} {
		var v struct{ Name string }
		err := Decode([]byte(data), 4, &v)
		if !errors.Is(err, want) {
			t.Errorf("%s: got error %v, want %v", data, err, want)
		}
		if decoded := v.Name == "a"; decoded != (want == nil) {
			t.Errorf("%s: got the name %q", data, v.Name)
		}
	}
}

func TestCorruptedRecordIsNotBlamedOnAnotherBuild(t *testing.T) {
	for _, data := range []string{``, `{"version":3`, `{"version":3,"name":7}`} {
		var v struct{ Name string }
		if err := Decode([]byte(data), FirstVersion, &v); err == nil || errors.Is(err, ErrUnsupportedVersion) {
			t.Errorf("%q: got error %v", data, err)
		}
	}
}
