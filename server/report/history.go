package report

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"raftplay/raft/finder"
)

// History stores the open findings of one implementation between checks.
type History struct {
	file  string
	Saved []finder.Saved // Saved holds the findings that the next check should retry.
}

// OpenHistory reads the history of the implementation that key identifies from the directory dir.
// A missing or unreadable history is empty, because the search can find the bugs again.
func OpenHistory(dir, key string) *History {
	h := &History{file: filepath.Join(dir, fmt.Sprintf("%.12x.json", sha256.Sum256([]byte(key))))}
	if data, err := os.ReadFile(h.file); err == nil && json.Unmarshal(data, &h.Saved) != nil {
		h.Saved = nil
	}
	return h
}

// Update saves the findings in result and forgets those that are fixed or obsolete. It keeps the
// earlier findings that the check did not retry. It returns an error if the file cannot be written.
func (h *History) Update(result *finder.Result) error {
	var open []finder.Saved
	for _, f := range result.Findings {
		open = append(open, f.Saved)
	}
	for _, old := range h.Saved {
		isObsolete := slices.ContainsFunc(result.Retried, func(r finder.Retried) bool { return r.ID == old.ID && r.IsObsolete })
		if !isFixed(old.ID, result) && !isObsolete && !slices.ContainsFunc(open, func(s finder.Saved) bool { return s.ID == old.ID }) {
			open = append(open, old)
		}
	}
	h.Saved = open
	if len(open) == 0 {
		if err := os.Remove(h.file); !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		return nil
	}
	data, err := json.Marshal(open)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(h.file), 0o700); err != nil {
		return err
	}
	return os.WriteFile(h.file, data, 0o600)
}
