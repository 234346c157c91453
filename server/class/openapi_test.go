package class

import (
	"encoding/json"
	"maps"
	"os"
	"path"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/goccy/go-yaml"
)

// openAPISchema is the part of a schema in web/openapi.yaml that says which keys a value has.
type openAPISchema struct {
	Ref        string                    `yaml:"$ref"`
	OneOf      []*openAPISchema          `yaml:"oneOf"`
	Items      *openAPISchema            `yaml:"items"`
	Properties map[string]*openAPISchema `yaml:"properties"`
}

// openAPISchemas holds the named schemas of web/openapi.yaml.
type openAPISchemas map[string]*openAPISchema

// listKeys returns the keys of s at every depth, each as a path that starts with prefix.
func (all openAPISchemas) listKeys(prefix string, s *openAPISchema) (keys []string) {
	if s.Ref != "" {
		return all.listKeys(prefix, all[path.Base(s.Ref)])
	}
	if s.Items != nil {
		return all.listKeys(prefix, s.Items)
	}
	for _, alternative := range s.OneOf {
		keys = append(keys, all.listKeys(prefix, alternative)...)
	}
	for name, property := range s.Properties {
		keys = append(keys, prefix+name)
		keys = append(keys, all.listKeys(prefix+name+".", property)...)
	}
	return keys
}

// listJSONKeys returns the keys that the JSON of a type can have at every depth, each as a path that starts with prefix.
func listJSONKeys(prefix string, t reflect.Type) (keys []string) {
	if slices.Contains([]reflect.Kind{reflect.Pointer, reflect.Slice, reflect.Array}, t.Kind()) {
		return listJSONKeys(prefix, t.Elem())
	}
	if t.Kind() != reflect.Struct || t == reflect.TypeFor[time.Time]() {
		return nil
	}
	for field := range t.Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		switch {
		case field.Anonymous && name == "":
			keys = append(keys, listJSONKeys(prefix, field.Type)...)
		case field.IsExported() && name != "-":
			keys = append(keys, prefix+name)
			keys = append(keys, listJSONKeys(prefix+name+".", field.Type)...)
		}
	}
	return keys
}

// This test is not with the other OpenAPI tests in package web, because the gradebook's types are not exported.
func TestOpenAPIListsEveryKeyOfTheGradebook(t *testing.T) {
	text, err := os.ReadFile("../../web/openapi.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var document struct {
		Components struct{ Schemas openAPISchemas }
	}
	if err := yaml.Unmarshal(text, &document); err != nil {
		t.Fatal(err)
	}
	schemas := document.Components.Schemas
	documented := schemas.listKeys("", schemas["Gradebook"])

	// The enclosing object has no type, so take its keys from an example that has all of them.
	tc := newTestClass(t)
	tc.State.Roster = &Roster{Headings: canvasHeadings}
	tc.State.incomplete = true
	var example map[string]any
	if err := json.Unmarshal([]byte(written(t, newGradebook(tc.State, true, 0).WriteJSON)), &example); err != nil {
		t.Fatal(err)
	}
	sent := slices.Concat(slices.Collect(maps.Keys(example)),
		listJSONKeys("columns.", reflect.TypeFor[column]()),
		listJSONKeys("rows.", reflect.TypeFor[gradebookRow]()))

	for _, key := range sent {
		if !slices.Contains(documented, key) {
			t.Errorf("the gradebook has the key %s: describe it in web/openapi.yaml", key)
		}
	}
	for _, key := range documented {
		if !slices.Contains(sent, key) {
			t.Errorf("web/openapi.yaml describes the key %s, but the gradebook lacks it", key)
		}
	}
}
