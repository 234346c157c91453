package report

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"raftplay/cmd/internal/bugfinder"
	"raftplay/server/storage/record"
)

// History stores the open findings of one implementation between checks.
type History struct {
	file  string
	Saved []bugfinder.Saved // Saved holds the findings that the next check should retry.
}

// historyVersion is the format version of the file that stores a [History].
const historyVersion = record.FirstVersion

// storedHistory is the content of that file. The JSON keys are a stored format, so they must not change.
type storedHistory struct {
	Version  int               `json:"version"`
	Findings []bugfinder.Saved `json:"findings"`
}

// OpenHistory reads the history of the implementation that key identifies from the directory dir.
// A missing or corrupted history is empty, because the search can find the bugs again. OpenHistory
// returns an error if the history has an unsupported version, so that the file is not overwritten.
func OpenHistory(dir, key string) (*History, error) {
	name := fmt.Sprintf("%.12x.json", sha256.Sum256([]byte(key)))
	h := &History{file: filepath.Join(dir, name)}

	data, _ := os.ReadFile(h.file) // Decode rejects the empty content of a file that cannot be read.
	var stored storedHistory
	err := record.Decode(data, historyVersion, &stored)
	if bytes.HasPrefix(data, []byte("[")) { // A bare list of findings has no version, but it is not corrupted.
		err = record.ErrUnsupportedVersion
	}

	if errors.Is(err, record.ErrUnsupportedVersion) {
		return nil, fmt.Errorf("%s cannot be used because %w: delete that file to save findings again", h.file, err)
	}
	if err == nil {
		h.Saved = stored.Findings
	}
	return h, nil
}

// Update saves the findings in result and forgets those that are fixed or obsolete. It keeps the
// earlier findings that the check did not retry. It returns an error if the file cannot be written.
func (h *History) Update(result *bugfinder.Result) error {
	var open []bugfinder.Saved
	for _, f := range result.Findings {
		open = append(open, f.Saved)
	}
	for _, old := range h.Saved {
		isObsolete := slices.ContainsFunc(result.Retried, func(r bugfinder.Retried) bool {
			return r.ID == old.ID && r.IsObsolete
		})
		isListed := slices.ContainsFunc(open, func(s bugfinder.Saved) bool { return s.ID == old.ID })
		if !isFixed(old.ID, result) && !isObsolete && !isListed {
			open = append(open, old)
		}
	}

	h.Saved = open
	return h.write()
}

// write stores h.Saved in the history's file, or deletes the file if there are no findings.
func (h *History) write() error {
	if len(h.Saved) == 0 {
		if err := os.Remove(h.file); !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		return nil
	}

	data, err := json.Marshal(storedHistory{Version: historyVersion, Findings: h.Saved})
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(h.file), 0o700); err != nil {
		return err
	}
	return os.WriteFile(h.file, data, 0o600)
}
