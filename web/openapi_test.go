package web_test

import (
	"encoding/json"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
	"github.com/santhosh-tekuri/jsonschema/v6"

	"raftplay/raft"
	"raftplay/raft/export"
	"raftplay/raft/sim"
	"raftplay/raft/trace"
	"raftplay/scenarios"
	"raftplay/scenarios/lang"
	"raftplay/web"
	"raftplay/web/webtest"
)

type jsonObject = map[string]any

// toJSONObject returns v as a client sees it after decoding its JSON.
func toJSONObject(t *testing.T, v any) (object jsonObject) {
	t.Helper()
	text, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(text, &object); err != nil {
		t.Fatal(err)
	}
	return object
}

// forEachObject calls visit for every object in a JSON value, innermost first.
func forEachObject(value any, visit func(jsonObject)) {
	switch v := value.(type) {
	case []any:
		for _, item := range v {
			forEachObject(item, visit)
		}
	case jsonObject:
		for _, item := range v {
			forEachObject(item, visit)
		}
		visit(v)
	}
}

func parseOpenAPI(t *testing.T) (document, schemas jsonObject) {
	t.Helper()
	if err := yaml.Unmarshal(web.OpenAPI, &document); err != nil {
		t.Fatal(err)
	}
	return document, document["components"].(jsonObject)["schemas"].(jsonObject)
}

// compileStrictSchema compiles a variant of the named schema that rejects undocumented keys and kinds.
func compileStrictSchema(t *testing.T, name string) *jsonschema.Schema {
	t.Helper()
	document, schemas := parseOpenAPI(t)
	forEachObject(schemas, func(schema jsonObject) {
		if schema["type"] == "object" && schema["additionalProperties"] == nil {
			schema["additionalProperties"] = false
		}
		if values, found := schema["x-extensible-enum"]; found {
			schema["enum"] = values
		}
	})

	const url = "urn:raftplay:openapi"
	compiler := jsonschema.NewCompiler()
	if err := compiler.AddResource(url, document); err != nil {
		t.Fatal(err)
	}
	return compiler.MustCompile(url + "#/components/schemas/" + name)
}

func TestOpenAPIDescribesTheExportOfEveryScenario(t *testing.T) {
	schema := compileStrictSchema(t, "Export")
	for _, name := range scenarios.List() {
		t.Run(name, func(t *testing.T) {
			scenario, err := lang.Load(name)
			if err != nil {
				t.Fatal(err)
			}
			for _, run := range scenario.Runs() {
				if err := schema.Validate(playAndExport(t, run)); err != nil {
					t.Errorf("%.1000s", err)
				}
			}
		})
	}
}

func playAndExport(t *testing.T, scenario *lang.Scenario) jsonObject {
	t.Helper()
	player, err := scenario.Play()
	if err != nil {
		t.Fatal(err)
	}
	text, err := export.Export("json", scenario.ExportDocument(player.Run()), 0)
	if err != nil {
		t.Fatal(err)
	}
	return toJSONObject(t, json.RawMessage(text))
}

// A client that validates responses must keep working when a later release adds a field.
func TestOpenAPIResponsesAllowNewFields(t *testing.T) {
	document, schemas := parseOpenAPI(t)
	visited := map[string]bool{}
	var requireOpen func(name string, value any)
	requireOpen = func(name string, value any) {
		forEachObject(value, func(schema jsonObject) {
			if schema["additionalProperties"] == false {
				t.Errorf("%s forbids additional properties, but it is part of a response", name)
			}
			ref, _ := schema["$ref"].(string)
			if target, found := strings.CutPrefix(ref, "#/components/schemas/"); found && !visited[target] {
				visited[target] = true
				requireOpen(target, schemas[target])
			}
		})
	}
	forEachObject(document, func(object jsonObject) {
		operation, _ := object["operationId"].(string)
		requireOpen(operation, object["responses"])
	})
}

func TestOpenAPIOperationsHaveUniqueIDs(t *testing.T) {
	document, _ := parseOpenAPI(t)
	used := map[string]bool{}
	for path, operations := range document["paths"].(jsonObject) {
		for method, operation := range operations.(jsonObject) {
			if method == "parameters" {
				continue
			}
			id, _ := operation.(jsonObject)["operationId"].(string)
			if id == "" || used[id] {
				t.Errorf("%s %s needs a unique operationId, but has %q", method, path, id)
			}
			used[id] = true
		}
	}
}

// The reader of a served document does not have the repository.
func TestOpenAPINamesNoSourceFiles(t *testing.T) {
	relativePath := regexp.MustCompile("[ (`]\\w[\\w/-]*\\.(go|js|md)\\b")
	if files := relativePath.FindAll(web.OpenAPI, -1); files != nil {
		t.Errorf("openapi.yaml refers to %s", files)
	}
}

// fillZeroFields gives a nonzero value to each field of the struct at pointer that has none.
func fillZeroFields(pointer any) {
	for _, field := range reflect.ValueOf(pointer).Elem().Fields() {
		if !field.IsZero() {
			continue
		}
		switch field.Kind() {
		case reflect.Bool:
			field.SetBool(true)
		case reflect.String:
			field.SetString("x")
		case reflect.Pointer:
			field.Set(reflect.New(field.Type().Elem()))
		case reflect.Slice:
			field.Set(reflect.MakeSlice(field.Type(), 1, 1))
		default:
			field.Set(reflect.ValueOf(2).Convert(field.Type()))
		}
	}
}

func TestOpenAPIListsTheFieldsOfEveryVerb(t *testing.T) {
	_, schemas := parseOpenAPI(t)
	table := schemas["Action"].(jsonObject)["description"].(string)
	rowPattern, word := regexp.MustCompile("(?m)^\\| `(\\w+)` \\|(.*?\\|.*?)\\|"), regexp.MustCompile(`\w+`)
	documented := map[sim.Verb][]string{}
	for _, row := range rowPattern.FindAllStringSubmatch(table, -1) {
		documented[sim.Verb(row[1])] = append(word.FindAllString(row[2], -1), "do", "unrecorded")
	}
	if len(documented) != len(sim.Verbs) {
		t.Errorf("%d verbs are documented, want %d", len(documented), len(sim.Verbs))
	}

	for _, verb := range sim.Verbs {
		action := sim.Action{Do: verb}
		fillZeroFields(&action)
		used := slices.Sorted(maps.Keys(toJSONObject(t, action.Normalize())))
		slices.Sort(documented[verb])
		if !slices.Equal(documented[verb], used) {
			t.Errorf("%s: documented fields are %v, but it takes %v", verb, documented[verb], used)
		}
	}
}

// The library's exports lack some keys, such as debug.
func TestOpenAPIListsEveryKeyOfAnEvent(t *testing.T) {
	event := &trace.Event{
		Changes:     []trace.Change{{Field: trace.Role}},
		Writes:      []trace.Write{{Key: "x"}, {Request: 1}},
		NewMessages: []trace.Message{{Message: &raft.Message{Type: raft.RequestVote}}},
		Notes:       trace.NotesOf(raft.FreeTextNote("x")),
	}
	fillZeroFields(event)
	sent := slices.Sorted(maps.Keys(toJSONObject(t, event)))

	_, schemas := parseOpenAPI(t)
	documented := slices.Sorted(maps.Keys(schemas["Event"].(jsonObject)["properties"].(jsonObject)))
	if !slices.Equal(documented, sent) {
		t.Errorf("documented keys are %v, but an event has %v", documented, sent)
	}
}

func TestOpenAPIExampleActionsSucceedInOrder(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.Start("{}")
	p := s.Open(keys.Session, keys.Key, nil)
	schema := compileStrictSchema(t, "Action")
	length := 3 // Each node has a start event.
	_, schemas := parseOpenAPI(t)
	for _, action := range schemas["Action"].(jsonObject)["examples"].([]any) {
		if err := schema.Validate(action); err != nil {
			t.Error(err)
		}
		done := p.Call(jsonObject{"do": "act", "branch": 1, "at": length, "action": action})
		p.RequireDone(done)
		length = done.Length
	}
}
