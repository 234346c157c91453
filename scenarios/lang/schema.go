package lang

import (
	"bytes"
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"

	"raftplay/raft"
	"raftplay/scenarios/lang/yaml"
)

//go:generate go run ../../cmd/raftplay schema -o ../schema.json

// SchemaComment is the prefix of the first-line comment that tells YAML editors where to find the
// JSON Schema.
const SchemaComment = "# yaml-language-server: $schema="

// schema is a JSON Schema or a subschema.
type schema map[string]any

// Schema returns the JSON Schema for scenario files, which editors use for completion and
// validation.
//
// The schema is derived from the parser: each parse function is called with probe values and
// reports what it accepts (see [yamlReader.schemaOf]). [Parse] rejects everything that the schema
// rejects, and it also performs checks that a schema cannot express.
func Schema() []byte {
	reader := &yamlReader{definitions: schema{}}
	s := scenarioReader{yamlReader: reader, nodes: raft.MaxNodes, clientCount: raft.MaxClients}
	out := s.schemaOf(func(v yaml.Value) { s.parseScenario(v) })
	out["$schema"] = "http://json-schema.org/draft-07/schema#"
	out["title"] = "Raftplay scenario"
	out["definitions"] = s.definitions
	s.defineSteps()

	var text bytes.Buffer
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", " ")
	if err := encoder.Encode(out); err != nil {
		panic(err) // a schema contains only JSON-encodable values
	}
	return text.Bytes()
}

// defineSteps adds the definitions for each step's value, for a step, and for a step under
// "rejected".
func (s *scenarioReader) defineSteps() {
	steps := schema{}
	var alone []string // steps that can be written without a value
	add := func(name, description string, read func(yaml.Value)) {
		value := s.schemaOf(read)
		if slices.ContainsFunc(schemaAlternatives(value), isNull) {
			alone = append(alone, name)
		}
		s.definitions[name+"-step"] = value
		steps[name] = withDescription(refTo(name+"-step"), description)
	}

	for _, spec := range stepSpecs {
		add(spec.name, describeKey("a step", spec.name), func(v yaml.Value) { s.parseAction(spec, v, &Step{}) })
	}
	actions := maps.Clone(steps) // Only actions can be rejected.

	add("expect", "Asserts conditions on the cluster at this point.", func(v yaml.Value) { s.parseExpect(v, "expect") })
	add("repeat", describeKey("a step", "repeat"), func(v yaml.Value) { s.parseRepeat(v) })
	add("question", "Asks the reader a question at this point.", func(v yaml.Value) { s.parseQuestion(v) })
	readTask := func(v yaml.Value) { s.parseTaskStep(v, &Step{}) }
	add("task", "Lets the reader reach a goal by acting on the cluster.", readTask)

	s.definitions["note"] = noteSchema()
	s.definitions["response"] = responseSchema()
	s.definitions["step-name"] = stepNameSchema()
	s.definitions["step"] = stepSchema(steps, alone)
	s.definitions["rejected-step"] = rejectedStepSchema(actions, alone)
}

// stepSchema returns the schema of a step, which is either one of bareNames or a mapping with one key of steps.
func stepSchema(steps schema, bareNames []string) schema {
	// A validator reports the errors of every branch of a failed "anyOf", but only those of the
	// branch that "if" selects.
	asName := conditional(enumSchema(stepNames()...), enumSchema(bareNames...), refTo("step-name"))
	asMapping := schema{
		"type":          "object",
		"properties":    steps,
		"propertyNames": refTo("step-name"),
		"minProperties": 1,
		"maxProperties": 1,
	}
	return conditional(schema{"type": "string"}, asName, asMapping)
}

// rejectedStepSchema returns the schema of a step under "rejected", which is either one of bareNames or a mapping with
// a key of actions and an optional reason.
func rejectedStepSchema(actions schema, bareNames []string) schema {
	reason := withDescription(enumSchema(stepRejectionCodes()...), describeKey("expect", "rejected"))
	properties := schema{"reason": reason}
	maps.Copy(properties, actions)

	return anyOf(enumSchema(bareNames...), schema{
		"type":                 "object",
		"properties":           properties,
		"additionalProperties": false,
		"minProperties":        1,
		"maxProperties":        2,
	})
}

// stepNameSchema returns the schema of a step's name. JSON Schema has no portable way to customize
// an error message, so the schema requires a name that is one typo away from a step to equal the
// step's name. A validator then reports, for example, that the value must be "timeout". For any
// other unknown name, it lists all steps.
func stepNameSchema() schema {
	var corrections []schema
	var typos []schema
	for _, name := range stepNames() {
		misspelled := schema{"pattern": typoPattern(name)}
		corrections = append(corrections, schema{"if": misspelled, "then": schema{"const": name}})
		typos = append(typos, misspelled)
	}
	all := enumSchema(stepNames()...)
	return schema{"if": all, "else": conditional(anyOf(typos...), schema{"allOf": corrections}, all)}
}

// typoPattern returns a regular expression that matches the name of a step with one letter added,
// removed or replaced, or with two adjacent letters swapped.
func typoPattern(name string) string {
	forms := append(transpositions(name), name+".")
	for i := range len(name) {
		forms = append(forms, name[:i]+"(.?|."+name[i:i+1]+")"+name[i+1:])
	}
	return "^(" + strings.Join(forms, "|") + ")$"
}

func conditional(condition, then, otherwise schema) schema {
	return schema{"if": condition, "then": then, "else": otherwise}
}

// oneOrListOf returns the schema of a list of items, or of a single item without the list.
func oneOrListOf(item schema) schema {
	return conditional(schema{"type": []string{"object", "string"}}, item, listSchema(item))
}

// schemaOf returns the schema of the values that the parse function read accepts. It calls read
// with an empty probe value of each kind and collects the schemas that read reports.
func (r *yamlReader) schemaOf(read func(yaml.Value)) schema {
	var all []schema
	for _, kind := range []yaml.Kind{yaml.Scalar, yaml.List, yaml.Mapping, yaml.Empty} {
		for _, reported := range r.probe(kind, read) {
			isDuplicate := slices.ContainsFunc(all, func(s schema) bool { return reflect.DeepEqual(reported, s) })
			if !isDuplicate {
				all = append(all, reported)
			}
		}
	}

	if item, ok := structuredListItem(all); ok {
		return oneOrListOf(item)
	}
	return anyOf(all...)
}

// probe calls read with a probe of the given kind, and returns the schemas of what it accepts. It discards all of the
// reader's errors.
func (r *yamlReader) probe(kind yaml.Kind, read func(yaml.Value)) []schema {
	var reported []schema
	r.errs = nil
	read(yaml.Value{Kind: kind, Annotation: &reported})
	isSilentlyAccepted := len(reported) == 0 && len(r.errs) == 0
	r.errs = nil

	if kind == yaml.Empty && isSilentlyAccepted {
		return []schema{{"type": "null"}}
	}
	return reported
}

// structuredListItem reports whether the alternatives are a step or a mapping, and a list of such
// values. If so, it returns the schema of one value.
func structuredListItem(alternatives []schema) (item schema, ok bool) {
	i := slices.IndexFunc(alternatives, func(s schema) bool { return s["type"] == "array" })
	if len(alternatives) != 2 || i < 0 {
		return nil, false
	}

	item = alternatives[1-i] // the other alternative
	isListOfItem := reflect.DeepEqual(alternatives[i], listSchema(item))
	isStructured := item["type"] == "object" || reflect.DeepEqual(item, refTo("step"))
	return item, isListOfItem && isStructured
}

// isProbe reports whether v is a dummy value that [yamlReader.schemaOf] passes to a parse function to
// discover which values the function accepts.
func isProbe(v yaml.Value) bool { return v.Annotation != nil }

// reportedSchemas returns the list in which the probe v collects schemas.
func reportedSchemas(v yaml.Value) *[]schema { return v.Annotation.(*[]schema) }

// reportSchema tells the JSON Schema generator that the calling parse function accepts values that
// match s. It does so only if v is a probe (see [yamlReader.schemaOf]), and it reports whether v is a
// probe.
func reportSchema(v yaml.Value, s schema) bool {
	if isProbe(v) {
		*reportedSchemas(v) = append(*reportedSchemas(v), s)
	}
	return isProbe(v)
}

// isKeyword reports whether v is the given keyword. During JSON Schema generation, it adds the
// keyword to the schema and returns false.
func isKeyword(v yaml.Value, word string) bool {
	return !reportSchema(v, enumSchema(word)) && v.Kind == yaml.Scalar && v.Text == word
}

// markRequired marks keys as required in the JSON Schema of the mapping v. It has no effect outside
// schema generation.
func markRequired(v yaml.Value, keys ...string) {
	if isProbe(v) && v.Kind == yaml.Mapping && len(keys) > 0 {
		(*reportedSchemas(v))[len(*reportedSchemas(v))-1]["required"] = keys
	}
}

// markRequiredUnless is like [markRequired] for keys that may be omitted if the mapping has
// the key other.
func markRequiredUnless(v yaml.Value, other string, keys ...string) {
	if isProbe(v) && v.Kind == yaml.Mapping && len(keys) > 0 {
		mapping := (*reportedSchemas(v))[len(*reportedSchemas(v))-1]
		mapping["if"], mapping["else"] = schema{"required": []string{other}}, schema{"required": keys}
	}
}

// deferParse returns a parse function that stores its value in *saved, so that the caller can parse
// it later. During JSON Schema generation, the function also calls read immediately.
func deferParse(saved *yaml.Value, read func(yaml.Value)) func(yaml.Value) {
	return func(v yaml.Value) {
		*saved = v
		if isProbe(v) {
			read(v)
		}
	}
}

// parseForSchemaOnly returns a parse function that calls read only during JSON Schema generation.
// It is used for keys whose real values are parsed in an earlier pass.
func parseForSchemaOnly(read func(yaml.Value)) func(yaml.Value) {
	return deferParse(new(yaml.Value), read)
}

// mappingSchema returns the JSON Schema of a mapping with the given keys. The what argument names
// the mapping and is used to look up the keys' descriptions.
func (r *yamlReader) mappingSchema(what string, keys []keySpec) schema {
	properties := schema{}
	for _, k := range keys {
		keySchema := r.schemaOf(k.read)
		// Expectation keys are shared by several mappings, so define them once.
		if slices.Equal(keyTables[what], expectTables) {
			keySchema = r.addDefinition(k.name+"-expected", keySchema)
		}
		properties[k.name] = withDescription(keySchema, describeKey(what, k.name))
	}

	out := schema{"type": "object", "properties": properties, "additionalProperties": false}
	if what == "rules" { // shared by the cluster-wide rules and the per-node overrides
		return r.addDefinition(what, out)
	}
	return out
}

// nodeMappingSchema returns the schema of a mapping whose keys are node names or one of others.
func (r *yamlReader) nodeMappingSchema(what string, read func(yaml.Value), others []keySpec) schema {
	out := r.mappingSchema(what, others)
	out["patternProperties"] = schema{nodePattern: r.schemaOf(read)}
	return out
}

// These regular expressions describe node names, ranges and quantities in the JSON Schema. Each
// accepts at least everything that the parser accepts.
const (
	nodePattern     = `^((N-)?0*([1-9]|1[0-5])|leader|follower|answer)$`
	rangePattern    = `^\s*[0-9]+\s*(-\s*[0-9]+\s*)?$`
	quantityPattern = `^(at least |at most )?\s*[0-9]+\s*(-\s*[0-9]+\s*)?$`
)

var boolSchema = schema{"type": []string{"boolean", "string"}, "pattern": "^(true|false)$"}

// nodeSchema returns the schema of a node's name or number.
func (r *yamlReader) nodeSchema() schema {
	names := enumSchema(append(nodeNames(), leaderSelector, followerSelector, downSelector)...)
	others := schema{
		"type":    []string{"string", "integer"},
		"pattern": nodePattern,
		"minimum": 1,
		"maximum": raft.MaxNodes,
	}
	return r.addDefinition("node", anyOf(names, others))
}

// addDefinition stores s under name in the JSON Schema's definitions and returns a reference to it.
// It panics if name already has a different definition.
func (r *yamlReader) addDefinition(name string, s schema) schema {
	if was, known := r.definitions[name]; known && !reflect.DeepEqual(was, s) {
		panic("conflicting schema definitions for " + name)
	}
	r.definitions[name] = s
	return refTo(name)
}

func nodeNames() []string {
	var names []string
	for _, id := range raft.FirstNodes(raft.MaxNodes).IDs() {
		names = append(names, id.String())
	}
	return names
}

// numberSchema returns the schema of an integer from low to high, which may be quoted. A non-empty
// pattern replaces the syntax of the string form, for example to allow ranges.
func numberSchema(low, high uint64, pattern string) schema {
	const exact = 1 << 53 // larger integers lose precision in JSON
	if pattern == "" {
		pattern = "^[0-9]+$"
	}
	s := schema{"type": []string{"integer", "string"}, "minimum": low, "pattern": pattern}
	if high < exact {
		s["maximum"] = high
	}
	return s
}

// textSchema returns the schema of free text. It includes numbers and booleans, because YAML reads
// unquoted text such as 12 as those types.
func textSchema(maxLength int) schema {
	return schema{"type": []string{"string", "number", "boolean"}, "maxLength": maxLength}
}

func patternSchema(pattern string) schema { return schema{"type": "string", "pattern": pattern} }

// enumSchema returns the schema of one of the given keywords. Numeric keywords, such as behavior
// versions, are also accepted as numbers.
func enumSchema(words ...string) schema {
	var all []any
	for _, w := range words {
		if decimalPattern.MatchString(w) {
			all = append(all, json.Number(w))
		}
		all = append(all, w)
	}
	return schema{"enum": all}
}

// decimalSchema returns the schema of a decimal number from low to high, which may be quoted.
func decimalSchema(low, high string) schema {
	return schema{
		"type":    []string{"number", "string"},
		"minimum": json.Number(low),
		"maximum": json.Number(high),
		"pattern": decimalPattern.String(),
	}
}

func listSchema(items schema) schema { return schema{"type": "array", "items": items} }

// refTo returns a reference to the named definition. The name must not contain spaces, because
// editors display it as a type name.
func refTo(name string) schema { return schema{"$ref": "#/definitions/" + name} }

func anyOf(all ...schema) schema {
	if len(all) == 1 {
		return all[0]
	}
	return schema{"anyOf": all}
}

func schemaAlternatives(s schema) []schema {
	if all, ok := s["anyOf"].([]schema); ok {
		return all
	}
	return []schema{s}
}

func isNull(s schema) bool { return s["type"] == "null" }

// withDescription returns a copy of s with the given description, or s itself if the description is
// empty.
func withDescription(s schema, description string) schema {
	if description == "" {
		return s
	}
	s = maps.Clone(s)
	s["description"] = description
	return s
}
