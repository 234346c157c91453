package sanitize

import (
	"strings"
	"testing"
)

// Names of people pass, in whatever script they are written, and so do emoji.
func TestNamesOfPeople(t *testing.T) {
	for _, name := range []string{
		"main", "O’Brien", "Renée", "Rene\u0301e", "Nguyễn Thị Ánh", "Nguye\u0302\u0303n", "Łukasz Żółć", "Þórður", "Ἀριστοτέλης", "Фёдор", "Աննա", "გიორგი",
		"محمد", "مُحَمَّد", "می\u200cخواهم", "רָחֵל", "בְּרֵאשִׁ֖ית", "अर्जुन", "क्\u200dष", "র\u200d্যাম", "சுப்பிரமணியன்", "ශ්\u200dරී ලංකා", "สมชาย", "ผู้ใหญ่", "བསྒྲུབས", "ខ្មែរ", "မြန်မာ",
		"ᠮᠣᠩᠭᠣᠯ", "王小明", "田中さん", "김민준", "葛\U000e0100城", "ⴰⵎⴰⵣⵉⵖ", "ሰላም", "ߒߞߏ", "term 3 → N-2 (§5.4)", "x²", "½", "a b",
		"👩\u200d💻", "👨\u200d👩\u200d👧\u200d👦", "🧑🏽\u200d🚀", "❤\ufe0f", "❤\ufe0f\u200d🔥", "1\ufe0f\u20e3", "🇩🇪", "🏴\U000e0067\U000e0062\U000e0065\U000e006e\U000e0067\U000e007f", "🏳\ufe0f\u200d🌈",
	} {
		if !Line(name) {
			t.Errorf("%s (%+q) is no name, but %+q is", name, name, Clean(name))
		}
	}
}

// What cannot be seen, or hides what others wrote, is not allowed in a line, and taken out of a
// longer text.
func TestWhatNobodySees(t *testing.T) {
	for text, clean := range map[string]string{
		"main\u200b":      "main",    // zero-width space
		"ma\u200din":      "main",    // a joiner where nothing is joined
		"ma\u200cin":      "main",    //
		"😀\u200dmain":     "😀main",   //
		"\ufeffmain":      "main",    // byte order mark
		"ma\u00adin":      "main",    // soft hyphen
		"main\ufe0f":      "main",    // a selector without a choice
		"ma\u034fin":      "main",    // grapheme joiner
		"main\u2060":      "main",    // word joiner
		"\u202eniam":      "niam",    // from right to left
		"a\u2066b\u2069c": "abc",     // isolates
		"a\u200eb\u200fc": "abc",     // marks of direction
		"main\u3164":      "main",    // Hangul filler
		"main\u2800":      "main",    // a sign without dots
		"main\U000e0041":  "main",    // a tag without a flag
		"\u0301main":      "main",    // a mark on what stands before
		"a \u0301b":       "a b",     //
		"bell\a":          "bell",    //
		"del\x7f":         "del",     //
		"\x1b[31mred":     "[31mred", //
		"half \xff":       "half ",   // no UTF-8
		"\ue000private":   "private", //
		"a\u2028b\u2029c": "abc",     // line and paragraph separators
		"Z" + marks(40):   "Z" + marks(mostMarks),
		"Za" + marks(5):   "Za" + marks(4),
		"می\u200c\u200cخ": "می\u200cخ", // two joiners for one
		"محمد\u200d":      "محمد",      // a joiner at the end
		"❤\ufe0f\ufe0f":   "❤\ufe0f",   //
	} {
		if Line(text) || Clean(text) != clean {
			t.Errorf("%+q becomes %+q, not %+q; it is a line: %t", text, Clean(text), clean, Line(text))
		}
	}
	for _, empty := range []string{"", " ", "\u00a0", "\u3000 ", "one\ntwo", "one\ttwo"} {
		if Line(empty) {
			t.Errorf("%q is a line to read", empty)
		}
	}
	if text := "Two lines,\n\tand a third:\r\n“…”"; Clean(text) != text {
		t.Errorf("%q becomes %q", text, Clean(text))
	}
}

func marks(n int) string { return strings.Repeat("\u0301", n) }
