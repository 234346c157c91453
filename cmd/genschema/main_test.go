package main

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
)

// The page's schema says what the tables of the engine say today.
func TestSchemaIsCurrent(t *testing.T) {
	for name, want := range files() {
		got, err := os.ReadFile(filepath.Join("../../static/js/model", name))
		if err != nil || !bytes.Equal(got, want) {
			t.Errorf("static/js/model/%s is not current (%v): run go generate ./...", name, err)
		}
	}
}
