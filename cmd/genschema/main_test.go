package main

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
)

// The committed JavaScript modules must match the current Go tables.
func TestGeneratedModulesAreCurrent(t *testing.T) {
	for name, want := range generateModules() {
		got, err := os.ReadFile(filepath.Join("../../static/js/model/schema", name))
		if err != nil || !bytes.Equal(got, want) {
			t.Errorf("static/js/model/schema/%s is out of date (error: %v); run go generate ./...", name, err)
		}
	}
}

func TestGeneratedOpenAPISchemasAreCurrent(t *testing.T) {
	document, err := os.ReadFile("../../web/openapi.yaml")
	if err != nil || !bytes.HasSuffix(document, generateOpenAPISchemas()) {
		t.Errorf("web/openapi.yaml is out of date (error: %v); run go generate ./...", err)
	}
}
