package classapi_test

import (
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"raftplay/server/api"
	"raftplay/server/class"
	"raftplay/web/webtest"
)

// joinWithSchoolID joins a class that asks for IDs.
func joinWithSchoolID(s *webtest.Server, code, name, schoolID string) (joined class.JoinResult) {
	s.T.Helper()
	s.MustDecode(http.MethodPost, "/api/classes/"+code+"/students", "", class.Applicant{Name: name, SchoolID: schoolID}, http.StatusCreated, &joined)
	return joined
}

func TestPendingDeviceSeesNothingUntilItIsApproved(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.CreateClass(`{"title":"Week 5","requireSchoolId":true}`)
	ada := joinWithSchoolID(s, keys.Class, "Ada Byron", "id-ada")
	teacher, phone := s.ConnectToClass(keys.Class, keys.Key), s.ConnectToClass(keys.Class, ada.Key)
	pending := joinWithSchoolID(s, keys.Class, "Stranger", "ID-ADA")
	laptop := s.ConnectToClass(keys.Class, pending.Key)
	phone.ReadUntil(func() bool { return strings.Contains(phone.LastFrame["class"], "pendingDevices") })
	if seen := fmt.Sprint(pending, laptop.LastFrame); strings.Contains(seen, "Ada") || strings.Contains(phone.LastFrame["class"], "Stranger") {
		t.Errorf("a name has leaked to the device (%s) or to the student (%s)", seen, phone.LastFrame["class"])
	}
	if status, text := s.Request(http.MethodGet, "/api/classes/"+keys.Class+"/gradebook", pending.Key, nil); status != http.StatusUnprocessableEntity {
		t.Errorf("the pending device got the gradebook: status %d, %s", status, text)
	}
	device := regexp.MustCompile(`"device":(\d+)`).FindStringSubmatch(phone.LastFrame["class"])[1]
	teacher.MustCall(`{"do":"approve-devices","devices":[` + device + `]}`) // This skips the row, because the phone is online.
	phone.MustCall(`{"do":"approve-device","device":` + device + `}`)
	if why, code := laptop.WaitClosed(); code != api.CloseRestart {
		t.Errorf("the approved device was not told to reconnect: close code %d, %s", code, why)
	}
	s.ConnectToClass(keys.Class, pending.Key).MustCall(`{"do":"raise-hand","up":true}`)
	phone.ReadUntil(func() bool { return phone.Class.Self.HandRaised })
}

func TestMovingARowEndsAllAccessOfItsDevices(t *testing.T) {
	s := webtest.NewServer(t, nil)
	keys := s.CreateClass(`{"title":"Week 5"}`)
	teacher := s.ConnectToClass(keys.Class, keys.Key)
	first, second := s.JoinClassAs(keys.Class, "Lynx").Key, s.JoinClassAs(keys.Class, "Lynx").Key
	stage, own := s.StartAsMember(keys.Class+"."+keys.Key), s.StartAsMember(keys.Class+"."+second)
	teacher.MustCall(`{"do":"merge","studentId":2,"into":1}`)
	ways := [][2]string{
		{stage.Session, keys.Class + "." + first + "." + stage.ViewKey}, {stage.Session, keys.Class + "." + second + "." + stage.ViewKey},
		{stage.Session, stage.ViewKey}, {own.Session, own.Key}, {own.Session, own.ViewKey},
	}
	var open []*webtest.SessionClient
	for _, way := range ways {
		open = append(open, s.Open(way[0], way[1], nil))
	}
	device := s.ConnectToClass(keys.Class, second)
	ownerKey := teacher.MustCall(`{"do":"move","studentId":1}`).Key
	for i, way := range ways {
		for _, p := range []*webtest.SessionClient{open[i], s.SendHello(way[0], way[1])} {
			if why, code := p.WaitClosed(); code != api.CloseNotAllowed {
				t.Errorf("connection %d: close code %d, %s", i, code, why)
			}
		}
	}
	reloaded := &webtest.ClassClient{Conn: s.DialAt("/api/classes/" + keys.Class + "/live"), T: t}
	reloaded.Write(map[string]any{"do": "hello", "version": api.Version, "key": first})
	for _, m := range []*webtest.ClassClient{device, reloaded} {
		if why, code := m.WaitClosed(); code != api.CloseNotAllowed || !strings.Contains(why, "has moved") {
			t.Errorf("class connection: close code %d, %s", code, why)
		}
	}
	if status, text := s.Request(http.MethodGet, "/api/classes/"+keys.Class+"/gradebook", first, nil); status != http.StatusForbidden {
		t.Errorf("the former key got the gradebook: status %d, %s", status, text)
	}
	if self := s.ConnectToClass(keys.Class, ownerKey).Class.Self; self.Name != "Lynx" || self.Waiting {
		t.Errorf("the owner is %+v", self)
	}
	s.Open(stage.Session, keys.Class+"."+ownerKey+"."+stage.ViewKey, nil)
}
