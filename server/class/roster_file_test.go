package class

import (
	"encoding/csv"
	"fmt"
	"slices"
	"strings"
	"testing"

	utf "golang.org/x/text/encoding/unicode"
)

const canvasRoster = "\ufeffStudent,ID,SIS User ID,SIS Login ID,Section,Name,Midterm (41),Final Score\r\n" +
	",,,,,,Manual Posting,\r\n" +
	"    Points Possible,,,,,,100.00,(read only)\r\n" +
	"\"Byron, Ada\",71,020001,abyron,A and B,private note,87.50,87.50\r\n" +
	"\"Ng, Ben\",72,020002,bng,A,,EX,\r\n" +
	"\"Student, Test\",99,,0123456789abcdef0123456789abcdef01234567,A,,,\r\n"

const moodleRoster = `"First name","Last name","ID number",Institution,Department,"Email address","Quiz: Week 1 (Real)","Last downloaded from this course"
Ada,Byron,20001,,Math,ada@example.edu,87.50,1790000000
=Ben,Ng,,,,ben@example.edu,-,1790000000
`

func encodeUTF16(text string) string {
	encoded, _ := utf.UTF16(utf.LittleEndian, utf.UseBOM).NewEncoder().String(text)
	return encoded
}

// readableRosters maps a file to its stored headings, the chosen ID column and the students.
var readableRosters = map[string]string{
	canvasRoster: "Student|ID|SIS User ID|SIS Login ID|Section by SIS User ID: Byron, Ada (020001); Ng, Ben (020002)",
	moodleRoster: "First name|Last name|ID number|Institution|Department|Email address by Email address: Ada Byron (ada@example.edu); =Ben Ng (ben@example.edu)",

	"LastName;FirstName;ID;SIS User ID;SIS Login ID;Integration ID;Root Account;Section;Exam (4)\n    Points Possible;;;;;;;;10,00\n" +
		"Byron;Ada;71;1;ab;x;example.edu;A;7,50\nStudent;Test;9;;t;;;A;": "LastName|FirstName|ID|SIS User ID|SIS Login ID|Integration ID|Root Account|Section" +
		" by SIS User ID: Ada Byron (1)",
	"Student,ID,SIS Login ID,Section\nAda,71,ab,A": "Student|ID|SIS Login ID|Section by SIS Login ID: Ada (ab)",
	"Vorname;Nachname;ID-Nummer;Institution;Abteilung;E-Mail-Adresse;Kurs gesamt (Punkte)\nJ\xfcrgen;Wei\xdf;7;;;j@example.de;1,5": "Vorname|Nachname|" +
		"ID-Nummer|Institution|Abteilung|E-Mail-Adresse by ID-Nummer: Jürgen Weiß (7)",
	encodeUTF16("Name\tGroup project\tStudent ID\r\n李雷\t9\t007\r\n"): "Name|Student ID by Student ID: 李雷 (007)",
	"\nID,Name\r1,Ada,,\r\r2\r": "ID|Name by ID: Ada (1); 2",

	"20001 Ada Byron\n\nBen Ng, 20002\n20003\tCleo\tO'Neil\n": " by ID: Ada Byron (20001); Ben Ng (20002); Cleo O'Neil (20003)",
	"20001 Das, Priya Kumari\nNeves, Maria das, 20002\n":      " by ID: Das, Priya Kumari (20001); Neves, Maria das (20002)",
	"abyron\n20002,\n": " by ID: abyron; 20002",
	"Ada Byron <ada@example.edu>;\nben@example.edu": " by Email: Ada Byron (ada@example.edu); ben@example.edu",
}

// previewRoster returns the effect of importing text into an empty class with at most three students.
func previewRoster(text string) (changes RosterChanges, err error) {
	file, err := parseRoster([]byte(text), 3)
	if err == nil {
		_, err = replaceRoster{file: file, maxStudents: 3, changes: &changes}.buildEntry(newState(Header{}), teacherID)
	}
	return changes, err
}

func TestRosterFormatsAreRecognized(t *testing.T) {
	for text, want := range readableRosters {
		changes, err := previewRoster(text)
		got := fmt.Sprintf("%s by %s: %s", strings.Join(changes.Headings, "|"), changes.IDColumn, strings.Join(changes.Added, "; "))
		if err != nil || got != want {
			t.Errorf("%q is read as %q (error %v), want %q", text, got, err, want)
		}
	}
}

// invalidRosters maps a file to the start of its error message.
var invalidRosters = map[string]string{
	" \n":                         "the roster lists no students",
	"ID,Name\n":                   "the roster lists no students",
	"PK\x03\x04\x00":              "the roster is not a text file",
	"Name,Score\nAda,1":           `the roster has no IDs under the heading "ID"`,
	"ID,Name\nab1,Ada\n\nAB1,Ben": `line 4: "ID" is AB1, as on line 2`,
	"ID,Name\n1,Ada\n,Ben":        `line 3: "ID" is empty`,
	"ID,Name\n#1,Ada":             `line 2: "ID" is "#1", but a student ID must`,
	"ID,Name\n2.0001E+11,Ada":     "line 2: a spreadsheet has rounded",
	"ID,Name\n1,Byron, Ada":       "line 2: there are more cells than headings",
	"ID,Name\n1,\"Ada\n2,Ben":     "line 2: a quotation mark",
	"1 Ada\nBen Ng":               "line 2: the student's ID is not clear",
	"1 Ada 87":                    "line 1: the student's ID is not clear",
	"1 Ada\u202e":                 "line 1: a name must have",
	"1\n2\n3\n4":                  "the class would have 4 students",
	"1\n2\n3\n4\n5":               "line 5: a class can have at most 3 students",
	strings.Repeat("7", 401):      "line 1: a cell is longer",

	"Nr,Navn,A,B,C,D,Sum (%)\n1,Ada,1,2,3,4,10": "line 2: the columns are not recognized",
}

func TestRosterErrorsNameTheLine(t *testing.T) {
	for text, want := range invalidRosters {
		if _, err := previewRoster(text); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%q: error = %v, want %q", text, err, want)
		}
	}
}

// FuzzRoster checks that every accepted roster gives an export with one unambiguous row per student.
func FuzzRoster(f *testing.F) {
	for _, seeds := range []map[string]string{readableRosters, invalidRosters} {
		for text := range seeds {
			f.Add(text)
		}
	}
	f.Fuzz(func(t *testing.T, text string) {
		if _, err := previewRoster(text); err != nil {
			return
		}
		tc := newTestClass(t)
		changes := tc.importRoster(text, "")
		if got := len(tc.indexBySchoolID()); got != changes.Students {
			t.Errorf("%d students have %d IDs", changes.Students, got)
		}
		records, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(tc.exportCSV(), "\ufeff"))).ReadAll()
		records = slices.DeleteFunc(records, func(cells []string) bool { return strings.TrimSpace(cells[0]) == "Points Possible" })
		if err != nil || len(records) != changes.Students+1 {
			t.Errorf("the export of %d students is %q (error %v)", changes.Students, records, err)
		}
		if again := tc.importRoster(text, ""); again.Matched != changes.Students {
			t.Errorf("importing the roster again has the effect %+v", again)
		}
	})
}
