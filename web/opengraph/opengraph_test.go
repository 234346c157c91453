package opengraph

import (
	"fmt"
	"image/png"
	"strings"
	"testing"

	"raftplay"
)

const document = `<title>"A" &amp; B</title><meta name="description" content="x &lt; y">`

func TestTagsRepeatTheDocumentAndAreEscaped(t *testing.T) {
	got := string(InsertInto([]byte(document), `https://example.edu/a"b/`))
	for _, want := range []string{
		document,
		`"og:title" content="&#34;A&#34; &amp; B"`,
		`"og:description" content="x &lt; y"`,
		`"og:image" content="https://example.edu/a&#34;b/` + ImagePath + `"`,
	} {
		if !strings.Contains(got, want) {
			t.Errorf("the document lacks %s:\n%s", want, got)
		}
	}
}

func TestImageHasTheSizeThatTheTagsState(t *testing.T) {
	file, err := raftplay.Documentation.Open(ImagePath)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	image, err := png.DecodeConfig(file)
	if err != nil {
		t.Fatal(err)
	}
	got := string(InsertInto([]byte(document), ""))
	for property, pixels := range map[string]int{"width": image.Width, "height": image.Height} {
		if want := fmt.Sprintf(`"og:image:%s" content="%d"`, property, pixels); !strings.Contains(got, want) {
			t.Errorf("the document lacks %s:\n%s", want, got)
		}
	}
}
