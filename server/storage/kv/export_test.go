package kv

// NewMemoryDatabase returns an empty database that is not safe for concurrent use.
func NewMemoryDatabase() Database { return new(memory) }
