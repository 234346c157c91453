package repo

import (
	"go/ast"
	"go/types"
	"reflect"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"
	"golang.org/x/tools/go/types/typeutil"

	"raftplay/tests/testenv"
)

// plainNumbers lists the named integer types that are quantities or identifiers, and so may be numbers in a request.
var plainNumbers = []string{"raft.Index", "raft.NodeID", "raft.RequestID", "raft.Term", "raft/trace.MessageID"}

// convertedFields lists the fields that raft/sim/action_json.go converts to lists and names.
var convertedFields = []string{"raft/sim.Action.Groups", "raft/sim.Action.Nodes", "raft/sim.StopCondition.Type"}

// bodyDecoders gives the position of the destination among the arguments of each function that decodes a request body.
var bodyDecoders = map[string]int{"ReadJSON": 1, "readJSON": 2, "servePuzzle": 3}

// frameDecoders lists the functions that decode a request frame into their type argument.
var frameDecoders = []string{"DecodeFrame", "decodeClassFrame"}

func TestNoRequestTakesABitmaskOrAnEnumerationNumber(t *testing.T) {
	testenv.SkipIfSample(t)
	loaded, err := loadPackages()
	if err != nil {
		t.Fatal(err)
	}
	fields := map[string]types.Type{}
	for _, p := range loaded {
		for _, request := range findRequestTypes(t, p) {
			collectJSONFields(request, fields)
		}
	}

	for name, fieldType := range fields {
		basic, isBasic := fieldType.Underlying().(*types.Basic)
		isNamedInteger := isBasic && basic != fieldType && basic.Info()&types.IsInteger != 0
		isAllowed := slices.Contains(plainNumbers, shortTypeName(fieldType)) || slices.Contains(convertedFields, name)
		if isNamedInteger && !isAllowed {
			t.Errorf("%s takes a %s as a number: use a list or a name, or add the type to plainNumbers", name, fieldType)
		}
	}
	samples := []string{"raft.EditedEntry.Term", "raft/modelcheck.Budget.Drops", "server/class.SetTitle.Title"}
	for _, name := range slices.Concat(convertedFields, samples) {
		if fields[name] == nil {
			t.Errorf("the test did not reach %s", name)
		}
	}
}

func shortTypeName(t types.Type) string { return strings.TrimPrefix(t.String(), module) }

// findRequestTypes returns the types into which p decodes request bodies and frames.
func findRequestTypes(t *testing.T, p *packages.Package) (requests []types.Type) {
	for _, file := range p.Syntax {
		for _, declaration := range file.Decls {
			if isRequestDecoder(declaration) {
				continue
			}
			for node := range ast.Preorder(declaration) {
				request := findDecodedType(p.TypesInfo, node)
				if request == nil {
					continue
				}
				if types.IsInterface(request) {
					t.Errorf("%s: add this function to bodyDecoders or frameDecoders", p.Fset.Position(node.Pos()))
				}
				requests = append(requests, request)
			}
		}
	}
	return requests
}

func isRequestDecoder(declaration ast.Decl) bool {
	function, isFunction := declaration.(*ast.FuncDecl)
	if !isFunction {
		return false
	}
	_, decodesBody := bodyDecoders[function.Name.Name]
	return decodesBody || slices.Contains(frameDecoders, function.Name.Name)
}

// findDecodedType returns the type into which node decodes a request, or nil if node does not use a decoder.
func findDecodedType(info *types.Info, node ast.Node) types.Type {
	switch node := node.(type) {
	case *ast.Ident:
		if slices.Contains(frameDecoders, node.Name) {
			return info.Instances[node].TypeArgs.At(0)
		}
	case *ast.CallExpr:
		callee := typeutil.StaticCallee(info, node)
		if callee == nil || !strings.HasPrefix(callee.Pkg().Path(), module+"web") {
			return nil
		}
		if position, decodesBody := bodyDecoders[callee.Name()]; decodesBody {
			return info.TypeOf(node.Args[position])
		}
	}
	return nil
}

// collectJSONFields adds the innermost element type of each field that JSON can set in a t, at any depth.
func collectJSONFields(t types.Type, fields map[string]types.Type) {
	t = innermostElement(t)
	object, isStruct := t.Underlying().(*types.Struct)
	if !isStruct {
		return
	}
	for i := range object.NumFields() {
		field := object.Field(i)
		name := shortTypeName(t) + "." + field.Name()
		isDecoded := (field.Exported() || field.Embedded()) && reflect.StructTag(object.Tag(i)).Get("json") != "-"
		if isDecoded && fields[name] == nil {
			fields[name] = innermostElement(field.Type())
			collectJSONFields(field.Type(), fields)
		}
	}
}

// innermostElement strips pointers, slices, arrays and maps from t.
func innermostElement(t types.Type) types.Type {
	if container, ok := t.Underlying().(interface{ Elem() types.Type }); ok {
		return innermostElement(container.Elem())
	}
	return types.Unalias(t)
}
