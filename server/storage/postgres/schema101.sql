-- Version 101 of the schema, which is that of release 1.0, keeps pinned sessions from expiring.

DROP INDEX raftplay.sessions_last_used; -- prune now uses sessions_unpinned

-- prune removes up to 64 unpinned sessions that have been idle for more than max_idle microseconds or that exceed the
-- capacity. It returns 'more' if further sessions may remain to be removed.
CREATE OR REPLACE FUNCTION raftplay.prune(max_idle bigint, capacity bigint) RETURNS text
LANGUAGE plpgsql AS $$
DECLARE
	since bigint := raftplay.tick() - max_idle;
	victim bytea;
BEGIN
	FOR i IN 1..64 LOOP
		SELECT id INTO victim FROM raftplay.sessions WHERE last_used < since AND NOT raftplay.is_pinned(owner) ORDER BY last_used LIMIT 1;
		IF NOT FOUND AND (SELECT session_bytes + blob_bytes > capacity FROM raftplay.store) THEN
			victim := raftplay.next_victim(capacity, NULL);
		END IF;
		IF victim IS NULL THEN
			RETURN '';
		END IF;
		PERFORM raftplay.evict_session(victim);
	END LOOP;
	RETURN 'more';
END $$;
