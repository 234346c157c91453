package sentence

import "testing"

func TestCapitalizeChangesOnlyTheFirstLetter(t *testing.T) {
	for text, want := range map[string]string{"": "", "the client": "The client", "N-1": "N-1", "élan": "Élan", "“set x”": "“set x”", "\xffa": "\xffa"} {
		if got := Capitalize(text); got != want {
			t.Errorf("Capitalize(%q) = %q, want %q", text, got, want)
		}
	}
}

func TestAClauseKeepsTheCapitalOfANodeName(t *testing.T) {
	for text, want := range map[string]string{"": "", "Restart N-1.": "restart N-1", "N-1 votes twice.": "N-1 votes twice", "No node wins": "no node wins"} {
		if got := ToClause(text); got != want {
			t.Errorf("ToClause(%q) = %q, want %q", text, got, want)
		}
	}
}
