-- Version 1 of the schema defines the tables and the functions that write to them.
--
-- Every writer first calls raftplay.tick, which locks the only row of raftplay.store until the transaction
-- ends. This serializes the writes of all replicas and rules out deadlocks. It costs little, because
-- PostgreSQL already serializes the commits of transactions that send notifications.
--
-- A write function returns '' on success, and otherwise a key of statusErrors in writer.go. A parameter named
-- most is the store's capacity in bytes, and a parameter named request is an idempotency token.
--
-- Older replicas continue to run during a rolling upgrade, so a later migration must not change these
-- functions.

CREATE SCHEMA raftplay;

CREATE TABLE raftplay.store ( -- has exactly one row
	version       integer NOT NULL, -- schema version
	clock         bigint NOT NULL, -- total microseconds for which a replica has been running
	seen          timestamptz NOT NULL, -- wall-clock time of the last update of clock
	sessions      bigint NOT NULL,
	session_bytes bigint NOT NULL,
	blobs         bigint NOT NULL,
	blob_bytes    bigint NOT NULL,
	removed       bigint NOT NULL -- number of sessions pruned or evicted since raftplay.removed was last called
);
INSERT INTO raftplay.store VALUES (1, 0, now(), 0, 0, 0, 0, 0);

CREATE TABLE raftplay.sessions (
	id      bytea PRIMARY KEY,
	holder  bytea NOT NULL,
	entries integer NOT NULL, -- number of entries, excluding the head
	bytes   bigint NOT NULL,
	used    bigint NOT NULL, -- last use on the store's clock; unique per session
	sum     bytea NOT NULL -- checksum of the last entry
) WITH (fillfactor = 80);
CREATE INDEX sessions_used ON raftplay.sessions (used);
CREATE INDEX sessions_held ON raftplay.sessions (holder, used);

CREATE TABLE raftplay.holders (
	holder bytea PRIMARY KEY,
	bytes  bigint NOT NULL -- total size of the owner's sessions
) WITH (fillfactor = 80);
CREATE INDEX holders_bytes ON raftplay.holders (bytes);

CREATE TABLE raftplay.entries ( -- entries are indexed from 0, and the head has index -1
	session bytea NOT NULL,
	at      integer NOT NULL,
	token   bigint NOT NULL, -- idempotency token of the request that wrote the entry
	sum     bytea NOT NULL, -- checksum chained over this entry and all earlier entries
	entry   bytea NOT NULL,
	PRIMARY KEY (session, at)
);

CREATE TABLE raftplay.blobs (
	id   bytea PRIMARY KEY,
	sum  bytea NOT NULL,
	blob bytea NOT NULL
);

-- chain returns the checksum of an entry, given the checksum of the preceding entry, or '' for a head or
-- blob. The checksum covers the entry's position and all earlier entries, so it detects altered and missing
-- rows.
CREATE FUNCTION raftplay.chain(before bytea, session bytea, at integer, entry bytea) RETURNS bytea
LANGUAGE sql IMMUTABLE PARALLEL SAFE AS $$
	SELECT substring(sha256(before || int4send(at) || int4send(length(session)) || session || entry) FROM 1 FOR 8)
$$;

-- weight returns the number of bytes charged for a head, entry or blob, including a fixed overhead for keys
-- and indexes.
CREATE FUNCTION raftplay.weight(what bytea) RETURNS bigint
LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT length(what)::bigint + 64';

-- tick locks the store and advances its strictly increasing clock. One tick adds at most two minutes, so
-- neither downtime nor a change of the system clock ages sessions. A running replica prunes every minute,
-- which advances the clock at its normal rate.
CREATE FUNCTION raftplay.tick() RETURNS bigint
LANGUAGE sql AS $$
	UPDATE raftplay.store SET seen = clock_timestamp(),
		clock = clock + greatest(1, least(120000000, extract(epoch FROM clock_timestamp() - seen) * 1000000))::bigint
	RETURNING clock
$$;

-- tell notifies the other replicas that a session has changed. The payload is the session ID in hex and the
-- sender's application_name, separated by a space.
CREATE FUNCTION raftplay.tell(session bytea) RETURNS void
LANGUAGE sql AS $$
	SELECT pg_notify('raftplay', encode(session, 'hex') || ' ' || current_setting('application_name'))
$$;

-- weigh adds more bytes to the usage of the owner who and of the store, and adds more_sessions to the session
-- count.
CREATE FUNCTION raftplay.weigh(who bytea, more bigint, more_sessions integer) RETURNS void
LANGUAGE sql AS $$
	UPDATE raftplay.store SET sessions = sessions + more_sessions, session_bytes = session_bytes + more;
	INSERT INTO raftplay.holders AS h VALUES (who, more) ON CONFLICT (holder) DO UPDATE SET bytes = h.bytes + more;
	DELETE FROM raftplay.holders WHERE holder = who AND bytes <= 0;
$$;

-- remove deletes a session's record and all of its entries.
CREATE FUNCTION raftplay.remove(session_id bytea) RETURNS void
LANGUAGE plpgsql AS $$
DECLARE
	gone raftplay.sessions;
BEGIN
	DELETE FROM raftplay.sessions WHERE id = session_id RETURNING * INTO gone;
	IF FOUND THEN
		PERFORM raftplay.weigh(gone.holder, -gone.bytes, -1);
		PERFORM raftplay.tell(session_id);
	END IF;
	DELETE FROM raftplay.entries WHERE session = session_id;
END $$;

-- next returns the session to evict next, which is the least recently used session. If some owner uses more
-- than 1/16 of the capacity, it prefers the sessions of the largest owner. It returns NULL if there is no
-- session other than written.
CREATE FUNCTION raftplay.next(most bigint, written bytea) RETURNS bytea
LANGUAGE sql AS $$
	SELECT coalesce(
		(SELECT id FROM raftplay.sessions WHERE id IS DISTINCT FROM written AND holder =
			(SELECT holder FROM raftplay.holders WHERE bytes > most / 16 ORDER BY bytes DESC LIMIT 1) ORDER BY used LIMIT 1),
		(SELECT id FROM raftplay.sessions WHERE id IS DISTINCT FROM written ORDER BY used LIMIT 1))
$$;

-- make_room evicts sessions until the given number of additional bytes fits. It never evicts the session
-- written, and returns false if eviction cannot free enough space.
CREATE FUNCTION raftplay.make_room(more bigint, most bigint, written bytea) RETURNS boolean
LANGUAGE plpgsql AS $$
DECLARE
	kept raftplay.store;
	victim bytea;
BEGIN
	LOOP
		SELECT * INTO kept FROM raftplay.store;
		IF kept.blob_bytes + more > most THEN
			RETURN false;
		ELSIF kept.blob_bytes + kept.session_bytes + more <= most THEN
			RETURN true;
		END IF;
		victim := raftplay.next(most, written);
		IF victim IS NULL THEN
			RETURN false;
		END IF;
		PERFORM raftplay.retire(victim);
	END LOOP;
END $$;

-- retire evicts a session and counts it for the result of raftplay.removed.
CREATE FUNCTION raftplay.retire(session_id bytea) RETURNS void
LANGUAGE sql AS $$
	SELECT raftplay.remove(session_id);
	UPDATE raftplay.store SET removed = removed + 1;
$$;

CREATE FUNCTION raftplay.create_session(session_id bytea, who bytea, head bytea, request bigint, most bigint) RETURNS text
LANGUAGE plpgsql AS $$
DECLARE
	now bigint := raftplay.tick();
	bytes bigint := raftplay.weight(head);
	sum bytea := raftplay.chain('', session_id, -1, head);
BEGIN
	IF EXISTS (SELECT FROM raftplay.entries WHERE session = session_id AND at = -1 AND token = request) THEN
		RETURN '';
	ELSIF EXISTS (SELECT FROM raftplay.sessions WHERE id = session_id) THEN
		RETURN 'exists';
	ELSIF EXISTS (SELECT FROM raftplay.entries WHERE session = session_id) THEN
		RETURN 'damage';
	ELSIF NOT raftplay.make_room(bytes, most, session_id) THEN
		RETURN 'full';
	END IF;
	INSERT INTO raftplay.sessions VALUES (session_id, who, 0, bytes, now, sum);
	INSERT INTO raftplay.entries VALUES (session_id, -1, request, sum, head);
	PERFORM raftplay.weigh(who, bytes, 1);
	RETURN '';
END $$;

CREATE FUNCTION raftplay.append(session_id bytea, place integer, what bytea, request bigint, most bigint) RETURNS text
LANGUAGE plpgsql AS $$
DECLARE
	now bigint := raftplay.tick();
	more bigint := raftplay.weight(what);
	kept raftplay.sessions;
BEGIN
	SELECT * INTO kept FROM raftplay.sessions WHERE id = session_id;
	IF NOT FOUND THEN
		RETURN CASE WHEN EXISTS (SELECT FROM raftplay.entries WHERE session = session_id) THEN 'damage' ELSE 'none' END;
	ELSIF kept.entries <> place THEN
		RETURN CASE WHEN EXISTS (SELECT FROM raftplay.entries WHERE session = session_id AND at = place AND token = request) THEN '' ELSE 'conflict' END;
	ELSIF EXISTS (SELECT FROM raftplay.entries WHERE session = session_id AND at = place) THEN
		RETURN 'damage';
	ELSIF NOT raftplay.make_room(more, most, session_id) THEN
		RETURN 'full';
	END IF;
	kept.sum := raftplay.chain(kept.sum, session_id, place, what);
	INSERT INTO raftplay.entries VALUES (session_id, place, request, kept.sum, what);
	IF now - kept.used >= 60000000 THEN -- avoid updating two indexes for every entry
		UPDATE raftplay.sessions SET used = now WHERE id = session_id;
	END IF;
	UPDATE raftplay.sessions SET entries = place + 1, bytes = bytes + more, sum = kept.sum WHERE id = session_id;
	PERFORM raftplay.weigh(kept.holder, more, 0);
	PERFORM raftplay.tell(session_id);
	RETURN '';
END $$;

CREATE FUNCTION raftplay.touch(ids bytea[]) RETURNS text
LANGUAGE plpgsql AS $$
DECLARE
	now bigint;
	session_id bytea;
BEGIN
	FOREACH session_id IN ARRAY ids LOOP
		now := raftplay.tick();
		UPDATE raftplay.sessions SET used = now WHERE id = session_id;
	END LOOP;
	RETURN '';
END $$;

CREATE FUNCTION raftplay.delete_session(session_id bytea) RETURNS text
LANGUAGE plpgsql AS $$
BEGIN
	PERFORM raftplay.tick();
	PERFORM raftplay.remove(session_id);
	RETURN '';
END $$;

CREATE FUNCTION raftplay.put(blob_id bytea, what bytea, most bigint) RETURNS text
LANGUAGE plpgsql AS $$
DECLARE
	more bigint := raftplay.weight(what);
	kept raftplay.blobs;
BEGIN
	PERFORM raftplay.tick();
	SELECT * INTO kept FROM raftplay.blobs WHERE id = blob_id;
	IF FOUND AND kept.sum = raftplay.chain('', blob_id, 0, kept.blob) THEN
		RETURN CASE WHEN kept.blob = what THEN '' ELSE 'exists' END;
	ELSIF FOUND THEN -- replace the corrupt copy
		DELETE FROM raftplay.blobs WHERE id = blob_id;
		UPDATE raftplay.store SET blobs = blobs - 1, blob_bytes = blob_bytes - raftplay.weight(kept.blob);
	END IF;
	IF (SELECT blob_bytes FROM raftplay.store) + more > most / 2 OR NOT raftplay.make_room(more, most, NULL) THEN
		RETURN 'full';
	END IF;
	INSERT INTO raftplay.blobs VALUES (blob_id, raftplay.chain('', blob_id, 0, what), what);
	UPDATE raftplay.store SET blobs = blobs + 1, blob_bytes = blob_bytes + more;
	RETURN '';
END $$;

-- prune removes up to 64 sessions that have been idle for more than unused microseconds or that exceed the
-- capacity. It returns 'more' if further sessions may remain to be removed.
CREATE FUNCTION raftplay.prune(unused bigint, most bigint) RETURNS text
LANGUAGE plpgsql AS $$
DECLARE
	since bigint := raftplay.tick() - unused;
	victim bytea;
BEGIN
	FOR i IN 1..64 LOOP
		SELECT id INTO victim FROM raftplay.sessions WHERE used < since ORDER BY used LIMIT 1;
		IF NOT FOUND AND (SELECT session_bytes + blob_bytes > most FROM raftplay.store) THEN
			victim := raftplay.next(most, NULL);
		END IF;
		IF victim IS NULL THEN
			RETURN '';
		END IF;
		PERFORM raftplay.retire(victim);
	END LOOP;
	RETURN 'more';
END $$;

-- removed returns the number of sessions pruned or evicted since the previous call.
CREATE FUNCTION raftplay.removed() RETURNS text
LANGUAGE plpgsql AS $$
DECLARE
	sessions bigint;
BEGIN
	PERFORM raftplay.tick();
	SELECT removed INTO sessions FROM raftplay.store;
	UPDATE raftplay.store SET removed = 0;
	RETURN sessions;
END $$;

-- count recomputes the usage counters from the tables, because disk corruption may have removed rows.
CREATE FUNCTION raftplay.count() RETURNS text
LANGUAGE plpgsql AS $$
BEGIN
	PERFORM raftplay.tick();
	DELETE FROM raftplay.holders;
	INSERT INTO raftplay.holders SELECT holder, sum(bytes) FROM raftplay.sessions GROUP BY holder;
	UPDATE raftplay.store SET (sessions, session_bytes) = (SELECT count(*), coalesce(sum(bytes), 0) FROM raftplay.sessions),
		(blobs, blob_bytes) = (SELECT count(*), coalesce(sum(raftplay.weight(blob)), 0) FROM raftplay.blobs);
	RETURN '';
END $$;
