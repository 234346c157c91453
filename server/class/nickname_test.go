package class

import "testing"

func TestLookAlikeNicknamesAreNumbered(t *testing.T) {
	for _, c := range []struct {
		first, second string
		alike         bool
	}{
		{"Anna", "\u0410nna", true}, {"bob", "\u0412OB", true}, {"Alice", "AIice", true}, {"ALICE", "AIice", true}, {"Ian", "ian", true},
		{"Bill", "Bi11", true}, {"Tom", "T0m", true}, {"Mia", "rnia", true}, {"Zoe", "\u0396\u03bfe", true}, {"Max", "Ｍａｘ", true},
		{"Zoë", "Zoe\u0308", true}, {"Max", "𝐌𝐚𝐱", true}, {"Jo ☀", "Jo ☀\ufe0f", true},
		{"Anna", "Anne", false}, {"Eli", "Ell", false}, {"Zoe", "Zoë", false}, {"王伟", "王芳", false},
	} {
		for _, names := range [][2]string{{c.first, c.second}, {c.second, c.first}} {
			tc := newTestClass(t)
			tc.mustDo(tc.mustJoin("x"), SetNickname{Name: names[0]})
			want := names[1]
			if c.alike {
				want += " 2"
			}
			if got := tc.Student(tc.mustJoin(names[1])).Name; got != want {
				t.Errorf("after %+q, %+q joined as %+q, want %+q", names[0], names[1], got, want)
			}
		}
	}
}
