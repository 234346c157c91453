package class

import (
	"strings"
	"testing"

	"raftplay/server/api"
)

// A class with corrupted entries opens read-only and explains how to continue. A class with a
// corrupted header cannot be opened.
func TestCorruptedClassIsReadOnly(t *testing.T) {
	registries, store := newRegistries(t, 2)
	code, key := createClass(t, registries[0])
	withClass(t, registries[0], code, func(c *Class) {
		for _, name := range []string{"Lynx", "Kiwi"} {
			if _, err := c.Join("", Applicant{Name: name}); err != nil {
				t.Fatal(err)
			}
		}
	})
	store.lost = -1
	if _, _, err := registries[1].Connect("", code, key); api.CodeOf(err) != api.Internal || !strings.Contains(err.Error(), "create a new class") {
		t.Errorf("corrupted header: error = %v", err)
	}
	store.lost = 1
	m, _, err := registries[1].Connect("", code, key)
	if err != nil {
		t.Fatal(err)
	}
	defer m.Leave()
	const wantMessage = "the latest changes were lost. The class is now read-only"
	m.Refresh()
	if f := string(m.Next()); !strings.Contains(f, wantMessage) || !strings.Contains(f, `"students":1`) {
		t.Errorf("unexpected teacher frame: %s", f)
	}
	if _, err := m.class.Join("", Applicant{Name: "Newt"}); err == nil || !strings.Contains(err.Error(), wantMessage) {
		t.Errorf("joining a corrupted class: error = %v", err)
	}
	if err := m.class.Delete(key); err != nil {
		t.Errorf("cannot end a corrupted class: %v", err)
	}
}

func TestGradebookWithLostChangesSaysThatItIsIncomplete(t *testing.T) {
	registries, store := newRegistries(t, 2)
	code, key := createClass(t, registries[0])
	withClass(t, registries[0], code, func(c *Class) {
		for _, name := range []string{"Lynx", "Kiwi"} {
			if _, err := c.Join("", Applicant{Name: name}); err != nil {
				t.Fatal(err)
			}
		}
	})

	store.lost = 1
	withClass(t, registries[1], code, func(c *Class) {
		book, err := c.Gradebook(key, 0)
		if err != nil {
			t.Fatal(err)
		}

		var forImport, details, asJSON strings.Builder
		if err := book.WriteCSV(&forImport); err == nil || !strings.Contains(err.Error(), "backup") {
			t.Errorf("WriteCSV wrote %q with error %v, want the advice to restore a backup", &forImport, err)
		}

		err = book.WriteDetailedCSV(&details)
		firstLine, rows, _ := strings.Cut(details.String(), "\n")
		if err != nil || !strings.Contains(firstLine, "INCOMPLETE") || !strings.Contains(rows, "Lynx") {
			t.Errorf("WriteDetailedCSV wrote %q with error %v, want a warning and the intact rows", &details, err)
		}

		if err := book.WriteJSON(&asJSON); err != nil || !strings.Contains(asJSON.String(), `"incomplete":true`) {
			t.Errorf("WriteJSON wrote %q with error %v, want an incomplete gradebook", &asJSON, err)
		}
	})
}
