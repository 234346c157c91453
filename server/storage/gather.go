package storage

// Gather returns the first of what is asked for with those that wait behind it, so many at most: they are kept
// together, and wait for the disk once.
func Gather[T any](first T, more <-chan T, most int) []T {
	batch := []T{first}
	for len(batch) < most {
		select {
		case next := <-more:
			batch = append(batch, next)
		default:
			return batch
		}
	}
	return batch
}
