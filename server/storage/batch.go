package storage

// DrainBatch returns first followed by the values that are ready on queue, up to maxSize values in
// total. It never blocks. Writers use it for group commit, so that concurrent writes share one disk
// sync.
func DrainBatch[T any](first T, queue <-chan T, maxSize int) []T {
	batch := []T{first}
	for len(batch) < maxSize {
		select {
		case next := <-queue:
			batch = append(batch, next)
		default:
			return batch
		}
	}
	return batch
}
