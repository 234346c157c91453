package classapi_test

import (
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/go-chi/chi/v5"

	"raftplay/server/api"
	"raftplay/web/classapi"
	"raftplay/web/webtest"
)

// role is a client's relation to a class.
type role string

const (
	asTeacher        role = "the teacher"
	asStudent        role = "a student"
	asPreview        role = "the teacher's preview"
	asWaitingStudent role = "a student who awaits admission"
	asPendingDevice  role = "a device that awaits approval"
	asRemovedStudent role = "a removed student"
	asFormerTeacher  role = "the holder of a replaced teacher link"
	asOtherTeacher   role = "the teacher of another class"
	asOperator       role = "the operator"
	asStranger       role = "a client without a key"
)

var everyRole = []role{
	asStranger, asOtherTeacher, asFormerTeacher, asRemovedStudent, asPendingDevice, asWaitingStudent, asPreview, asStudent, asOperator, asTeacher,
}

const liveRoute = "GET /api/classes/{code}/live"

// allowedRoles says who may use each route and each WebSocket request of a class. Anything that it does not list is for the
// teacher only, so a new route or request fails the tests until it is either protected or listed.
var allowedRoles = map[string][]role{
	"GET /c/{code}":                     everyRole,
	"GET /c/{code}/":                    everyRole,
	"GET /api/classes/{code}":           everyRole,
	"POST /api/classes/{code}/students": everyRole,

	liveRoute:                           {asTeacher, asStudent, asPreview, asWaitingStudent, asPendingDevice},
	"GET /api/classes/{code}/gradebook": {asTeacher, asStudent, asPreview},

	"POST /api/classes":                              {asOperator},
	"GET /api/operator/classes":                      {asOperator},
	"DELETE /api/operator/classes/{code}":            {asOperator},
	"POST /api/operator/classes/{code}/teacher-link": {asOperator},

	"leave":           {asStudent, asPreview, asWaitingStudent, asPendingDevice},
	"name":            {asStudent, asWaitingStudent},
	"school-id":       {asStudent, asWaitingStudent},
	"raise-hand":      {asStudent, asPreview},
	"answer":          {asStudent, asPreview},
	"own-run":         {asStudent, asPreview},
	"lesson-progress": {asStudent, asPreview},
	"submit":          {asStudent, asPreview},
	"approve-device":  {asTeacher, asStudent, asPreview},
	"reject-device":   {asTeacher, asStudent, asPreview},
}

func (r role) mayUse(routeOrRequest string) bool {
	if roles, isListed := allowedRoles[routeOrRequest]; isListed {
		return slices.Contains(roles, r)
	}
	return r == asTeacher
}

// classmate is both the name and the school ID of a student whom only the teacher may see.
const classmate = "okapi"

// startServerWithOperator starts a server that has an operator's secret.
func startServerWithOperator(t *testing.T) *webtest.Server {
	t.Helper()
	s := webtest.NewServer(t, nil)
	s.Restart(func(c *webtest.Config) { c.OperatorSecret = webtest.OperatorSecret })
	return s
}

// createClassWithRole returns the code of a new class, and the key of a client that has role r in it.
func createClassWithRole(s *webtest.Server, r role) (code, key string) {
	s.T.Helper()
	keys := s.CreateClass(`{"title":"Week 5","requireSchoolId":true}`)
	teacher := s.ConnectToClass(keys.Class, keys.Key)
	defer teacher.Close()
	joinWithSchoolID(s, keys.Class, classmate, classmate)
	// A student may supply a school ID only if the class asks for one and has none.
	joinWithoutSchoolID := func() string {
		teacher.MustCall(`{"do":"require-school-id","on":false}`)
		joined := s.JoinClassAs(keys.Class, "Lynx")
		teacher.MustCall(`{"do":"require-school-id","on":true}`)
		return joined.Key
	}
	switch r {
	case asTeacher:
		key = keys.Key
	case asStudent:
		key = joinWithoutSchoolID()
	case asPreview:
		key = teacher.MustCall(`{"do":"preview"}`).Key
	case asWaitingStudent:
		teacher.MustCall(`{"do":"join-policy","joinPolicy":"approval"}`)
		key = joinWithoutSchoolID()
	case asPendingDevice:
		joinWithSchoolID(s, keys.Class, "Lynx", "lynx")
		key = joinWithSchoolID(s, keys.Class, "Lynx", "lynx").Key
	case asRemovedStudent:
		joined := joinWithSchoolID(s, keys.Class, "Lynx", "lynx")
		teacher.MustCall(`{"do":"remove","studentId":` + strconv.Itoa(joined.StudentID) + `}`)
		key = joined.Key
	case asFormerTeacher:
		s.MustDecode(http.MethodPost, "/api/operator/classes/"+keys.Class+"/teacher-link", webtest.OperatorSecret, "{}", http.StatusOK, new(any))
		key = keys.Key
	case asOtherTeacher:
		key = s.CreateClass(`{"title":"Other"}`).Key
	case asOperator:
		key = webtest.OperatorSecret
	case asStranger:
	}
	return keys.Class, key
}

// listClassRoutes returns the method and the pattern of every route that concerns classes.
func listClassRoutes(t *testing.T) (routes []string) {
	t.Helper()
	err := chi.Walk(webtest.NewServer(t, nil).Router(), func(method, pattern string, _ http.Handler, _ ...func(http.Handler) http.Handler) error {
		if strings.Contains(pattern, "/classes") || strings.Contains(pattern, "{code}") {
			routes = append(routes, method+" "+pattern)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return routes
}

// tryRoute reports whether the server refuses key on a route, and returns its response.
func tryRoute(s *webtest.Server, route, code, key string) (isRefused bool, response string) {
	s.T.Helper()
	method, path, _ := strings.Cut(strings.ReplaceAll(route, "{code}", code), " ")
	if route == liveRoute {
		client := &webtest.ClassClient{Conn: s.DialAt(path), T: s.T, LastFrame: map[string]string{}}
		defer client.Close()
		client.Write(map[string]any{"do": "hello", "version": api.Version, "key": key})
		kind := client.Read().Type
		return kind == "goodbye", client.LastFrame[kind]
	}
	status, text := s.Request(method, path, key, "{}")
	mustWait := status == http.StatusUnprocessableEntity && strings.Contains(text, "still waiting for approval")
	return status == http.StatusForbidden || mustWait, text
}

// tryRequest reports whether the server refuses a WebSocket request because of its sender, and returns the latest frames.
// The server checks the sender before the fields, so the request need not be valid.
func tryRequest(s *webtest.Server, do, code, key string) (isRefused bool, response string) {
	s.T.Helper()
	client := s.ConnectToClass(code, key)
	defer client.Close()
	request := map[string]any{"id": 1, "do": do}
	if do == "submit" {
		request["link"] = ""
	}
	client.Write(request)
	for {
		f := client.Read()
		if slices.Contains([]string{"done", "rejected", "goodbye"}, f.Type) {
			return f.Code == api.Forbidden, fmt.Sprint(client.LastFrame)
		}
	}
}

func TestEveryClassRouteAndRequestIsOpenToExactlyItsRoles(t *testing.T) {
	routes, requests := listClassRoutes(t), classapi.ListRequests()
	for name := range allowedRoles {
		if !slices.Contains(routes, name) && !slices.Contains(requests, name) {
			t.Errorf("allowedRoles lists %q, which does not exist", name)
		}
	}
	for _, name := range slices.Concat(routes, requests) {
		try, roles := tryRoute, everyRole
		if slices.Contains(requests, name) {
			try, roles = tryRequest, allowedRoles[liveRoute] // The other roles cannot connect.
		}
		for _, r := range roles {
			t.Run(name+" from "+string(r), func(t *testing.T) {
				s := startServerWithOperator(t)
				code, key := createClassWithRole(s, r)
				isRefused, response := try(s, name, code, key)
				if isRefused == r.mayUse(name) {
					t.Errorf("refused = %t, want %t: %s", isRefused, !isRefused, response)
				}
				if r != asTeacher && strings.Contains(strings.ToLower(response), classmate) {
					t.Errorf("the response names a classmate: %s", response)
				}
			})
		}
	}
}
