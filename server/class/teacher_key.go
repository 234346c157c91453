package class

import (
	"crypto/rand"
	"crypto/subtle"
	"slices"

	"raftplay/server/api"
	"raftplay/server/fairshare"
)

// The teacher link holds the teacher's key, which is the only way to control a class. The class records
// whether the teacher has saved the link, and the server's operator can replace a key that was lost or stolen.

var errTeacherKeyReplaced = api.Errorf(api.Forbidden,
	"the server's operator has replaced the teacher link; open the class with the new link")

// teacherKeyState holds what a class knows about the teacher's key besides its current value.
type teacherKeyState struct {
	isTeacherLinkSaved bool     // whether the teacher has confirmed that the current link is saved
	formerTeacherKeys  []string // keys that were replaced, which grant nothing
}

// ConfirmLinkSaved is the teacher's confirmation that the teacher link is saved outside the browser.
type ConfirmLinkSaved struct{ teacherOnly }

func (ConfirmLinkSaved) buildEntry(s *State, _ int) (Entry, error) {
	return buildToggleEntry(s.isTeacherLinkSaved, Entry{Do: entryLinkSaved, On: true})
}

// teacherKeyRequest replaces the teacher's key. No frame decodes to it, so only the operator can send it.
type teacherKeyRequest struct{ teacherOnly }

func (teacherKeyRequest) buildEntry(*State, int) (Entry, error) {
	return Entry{Do: entryTeacherKey, Key: rand.Text()}, nil
}

// ReplaceTeacherKey gives the class with the given code a new teacher's key, and returns that key. The
// previous key loses the class and its sessions on all replicas. The caller must check that the client is the operator.
func (reg *Registry) ReplaceTeacherKey(client fairshare.Owner, code string) (key string, err error) {
	var entry Entry
	err = reg.WithClass(client, code, func(c *Class) (err error) {
		entry, err = c.executeRequest(teacherID, teacherKeyRequest{})
		return err
	})
	if err != nil {
		return "", err
	}
	return entry.Key, nil
}

// setTeacherKey replaces the teacher's key with one whose link has not been saved yet.
func (s *State) setTeacherKey(key string) {
	s.formerTeacherKeys = append(s.formerTeacherKeys, s.Key)
	s.Key = key
	s.isTeacherLinkSaved = false
}

// isFormerTeacherKey reports whether key was the teacher's key until the operator replaced it.
func (s *State) isFormerTeacherKey(key string) bool {
	return slices.ContainsFunc(s.formerTeacherKeys, func(former string) bool {
		return subtle.ConstantTimeCompare([]byte(key), []byte(former)) == 1
	})
}
