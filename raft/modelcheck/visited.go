package modelcheck

import (
	"math/bits"
	"slices"
)

// shardCount is the number of shards in the visited set. Workers update different shards in
// parallel.
const shardCount = 16

// visitedShard is one shard of the set of visited states. It is an ordered hash table of
// fingerprints with linear probing. A state takes at most 40 bytes including its parent edge, even
// while the table grows. Growth reuses the old pages, because leaving them to the garbage collector
// could double the memory use.
type visitedShard struct {
	// pages holds the slots of the hash table. Each fingerprint is in the slot that it hashes to,
	// or in the nearest possible slot after it, and empty slots are zero. Fingerprints are sorted
	// by their second word and then their first, so a failed lookup can stop early.
	pages []fingerprintPage
	// homeSlots is the number of slots that fingerprints can hash to. Overflow slots follow them,
	// and the very last slot is always empty.
	homeSlots    uint64
	len          uint32
	yield        func()   // called periodically while the table grows
	prefetchSink uint64   // never read; prevents the compiler from removing the loads in prefetch
	_            [64]byte // padding against false sharing with the next shard
}

const (
	slotsPerPage = 1 << 12
	// overflowSlots is the number of extra slots at the end of the table, into which linear probing can spill.
	overflowSlots = 64
)

// fingerprintPage is a slice rather than a pointer to an array. Indexing through such a pointer
// loads the start of the array as a nil check, which costs a cache miss.
type fingerprintPage []fingerprint

// bytes returns the memory that the shard's pages take.
func (v *visitedShard) bytes() int { return len(v.pages) * slotsPerPage * sizeOf[fingerprint]() }

func (v *visitedShard) slotAt(slot uint64) *fingerprint {
	return &v.pages[slot/slotsPerPage][slot%slotsPerPage]
}

func (v *visitedShard) homeSlot(fp fingerprint) uint64 {
	home, _ := bits.Mul64(fp.second, v.homeSlots)
	return home
}

// prefetchBatch is the number of fingerprints that are prefetched at once.
const prefetchBatch = 64

// addAll adds the fingerprints to the set, and zeroes those in the slice that were already present.
func (v *visitedShard) addAll(fingerprints []fingerprint) {
	for batch := range slices.Chunk(fingerprints, prefetchBatch) {
		v.prefetch(batch)
		for i, fp := range batch {
			if !v.add(fp) {
				batch[i] = fingerprint{}
			}
		}
	}
}

// prefetch loads the home slots of a batch of fingerprints into the CPU cache. It computes all
// addresses first and then reads them in a tight loop, so that the cache misses overlap.
func (v *visitedShard) prefetch(fingerprints []fingerprint) {
	if v.len == 0 {
		return
	}

	// A probe may run into the next cache line, so each fingerprint loads both ends of a line's worth of slots.
	const slotsPerCacheLine = 4
	var slots [2 * prefetchBatch]*fingerprint
	for i, fp := range fingerprints {
		home := v.homeSlot(fp)
		slots[2*i] = v.slotAt(home)
		slots[2*i+1] = v.slotAt(home + slotsPerCacheLine - 1)
	}

	fetched := uint64(0)
	for _, slot := range slots[:2*len(fingerprints)] {
		fetched += slot.second
	}
	v.prefetchSink = fetched // Storing the sum keeps the compiler from removing the loads.
}

// find returns the slot where a fingerprint is stored or belongs, and whether it is present.
func (v *visitedShard) find(fp fingerprint) (slot uint64, present bool) {
	// The entries are sorted and the last slot is always empty, so the probe stops within the table.
	for slot = v.homeSlot(fp); ; slot++ {
		entry := v.slotAt(slot)
		isAtOrAfter := entry.second > fp.second || (entry.second == fp.second && entry.first >= fp.first)
		if isAtOrAfter || *entry == (fingerprint{}) {
			return slot, *entry == fp
		}
	}
}

// has reports whether the set contains the fingerprint.
func (v *visitedShard) has(fp fingerprint) bool {
	if v.len == 0 {
		return false
	}
	_, present := v.find(fp)
	return present
}

// add inserts a fingerprint and reports whether it was new.
func (v *visitedShard) add(fp fingerprint) (added bool) {
	if uint64(v.len) >= v.homeSlots/5*4 { // The table is 80% full.
		v.grow()
	}
	slot, present := v.find(fp)
	if present {
		return false
	}

	// To keep the order, shift the entries from here to the next empty slot up by one.
	for ; fp != (fingerprint{}); slot++ {
		entry := v.slotAt(slot)
		fp, *entry = *entry, fp
	}

	// The last slot must stay empty, because it ends every probe.
	if v.isFull() {
		v.grow()
	}
	v.len++
	return true
}

// isFull reports whether the last slot is occupied.
func (v *visitedShard) isFull() bool {
	return *v.slotAt(uint64(len(v.pages))*slotsPerPage - 1) != (fingerprint{})
}

// grow enlarges the table. The fingerprints stay in order, so one pass is enough, and
// each old page is reused as soon as it has been read.
func (v *visitedShard) grow() {
	const growthPercent = 40
	old := v.pages
	pageCount := len(old) + max(1, len(old)*growthPercent/100)
	v.pages = make([]fingerprintPage, 0, pageCount+1)
	v.homeSlots = uint64(pageCount)*slotsPerPage - overflowSlots

	var free []fingerprintPage
	var nextSlot uint64
	contents := make(fingerprintPage, slotsPerPage)
	for _, page := range old {
		v.yield()

		// Read from a copy, so that the page itself can already receive fingerprints.
		copy(contents, page)
		clear(page)
		free = append(free, page)

		for _, fp := range contents {
			if fp == (fingerprint{}) {
				continue
			}
			// Each fingerprint goes to its home slot, or else directly after the previous fingerprint.
			nextSlot = max(nextSlot, v.homeSlot(fp))
			for nextSlot >= uint64(len(v.pages))*slotsPerPage {
				free = v.addPage(free)
			}
			*v.slotAt(nextSlot) = fp
			nextSlot++
		}
	}

	// The table needs all of its home slots, and its last slot must be empty.
	for len(v.pages) < pageCount || v.isFull() {
		free = v.addPage(free)
	}
}

// addPage appends an empty page to the table. It takes the page from free if possible, and returns the rest of free.
func (v *visitedShard) addPage(free []fingerprintPage) []fingerprintPage {
	if len(free) == 0 {
		v.pages = append(v.pages, make(fingerprintPage, slotsPerPage))
		return free
	}
	last := len(free) - 1
	v.pages = append(v.pages, free[last])
	return free[:last]
}

// recentCache is a direct-mapped cache of the states that one worker generated most recently.
// Independent steps often reach the same state in quick succession, so this cache avoids most
// lookups in the much larger visited set.
type recentCache []fingerprint

const recentCacheSize = 1 << 13

// checkAndAdd adds a fingerprint to the cache and reports whether it was already there. A nil cache
// always reports false.
func (c recentCache) checkAndAdd(fp fingerprint) (present bool) {
	if len(c) == 0 {
		return false
	}
	slot := &c[fp.first%recentCacheSize]
	present = *slot == fp
	*slot = fp
	return present
}
