-- Version 100 of the schema defines the tables and the functions that write to them.
--
-- Every writer first calls raftplay.tick, which locks the only row of raftplay.store until the transaction
-- ends. This serializes the writes of all replicas and rules out deadlocks. It costs little, because
-- PostgreSQL already serializes the commits of transactions that send notifications.
--
-- A write function returns '' on success, and otherwise a key of statusErrors in writer.go. A parameter named
-- capacity is the store's capacity in bytes, and a parameter named request_token is an idempotency token.
--
-- Older replicas continue to run during a rolling upgrade, so a later migration must not change these
-- functions' parameters or results.

CREATE SCHEMA raftplay;

CREATE TABLE raftplay.store ( -- has exactly one row
	version          integer NOT NULL, -- schema version
	clock            bigint NOT NULL, -- total microseconds for which a replica has been running
	clock_updated_at timestamptz NOT NULL, -- wall-clock time of the last update of clock
	sessions         bigint NOT NULL,
	session_bytes    bigint NOT NULL,
	blobs            bigint NOT NULL,
	blob_bytes       bigint NOT NULL,
	removed          bigint NOT NULL -- number of sessions pruned or evicted since raftplay.take_removed_count was last called
);
INSERT INTO raftplay.store VALUES (100, 0, now(), 0, 0, 0, 0, 0);

CREATE TABLE raftplay.sessions (
	id        bytea PRIMARY KEY,
	owner     bytea NOT NULL,
	entries   integer NOT NULL, -- number of entries, excluding the head
	bytes     bigint NOT NULL,
	last_used bigint NOT NULL, -- last use on the store's clock; unique per session
	sum       bytea NOT NULL -- checksum of the last entry
) WITH (fillfactor = 80);
CREATE INDEX sessions_last_used ON raftplay.sessions (last_used);
CREATE INDEX sessions_owner ON raftplay.sessions (owner, last_used);

CREATE TABLE raftplay.owners (
	owner bytea PRIMARY KEY,
	bytes bigint NOT NULL -- total size of the owner's sessions
) WITH (fillfactor = 80);
CREATE INDEX owners_bytes ON raftplay.owners (bytes);

CREATE TABLE raftplay.entries ( -- entries are indexed from 0, and the head has index -1
	session     bytea NOT NULL,
	entry_index integer NOT NULL,
	token       bigint NOT NULL, -- idempotency token of the request that wrote the entry
	sum         bytea NOT NULL, -- checksum chained over this entry and all earlier entries
	entry       bytea NOT NULL,
	first_sum   bytea, -- checksum before the first rewrite, or NULL if the entry was never rewritten
	PRIMARY KEY (session, entry_index)
);

CREATE TABLE raftplay.blobs (
	id   bytea PRIMARY KEY,
	sum  bytea NOT NULL,
	blob bytea NOT NULL
);

-- presence holds presence records, such as the list of students connected to a class. Replicas republish them
-- continually, so the table is unlogged and PostgreSQL may empty it after a crash. Presence updates do not
-- take the writers' lock.
CREATE UNLOGGED TABLE raftplay.presence (
	id           bytea NOT NULL,
	replica      text NOT NULL, -- application_name of the publishing replica
	published_at timestamptz NOT NULL,
	data         bytea NOT NULL,
	PRIMARY KEY (id, replica)
) WITH (fillfactor = 50);

-- is_pinned reports whether an owner's ID starts with storage.PinnedPrefix.
CREATE FUNCTION raftplay.is_pinned(owner_id bytea) RETURNS boolean
LANGUAGE sql IMMUTABLE PARALLEL SAFE AS $$ SELECT owner_id >= '+'::bytea AND owner_id < ','::bytea $$;

CREATE INDEX sessions_unpinned ON raftplay.sessions (last_used) WHERE NOT raftplay.is_pinned(owner);

-- is_ordinary reports whether an owner's ID starts with neither storage.PinnedPrefix nor storage.PreferredPrefix.
CREATE FUNCTION raftplay.is_ordinary(owner_id bytea) RETURNS boolean
LANGUAGE sql IMMUTABLE PARALLEL SAFE AS $$ SELECT substring(owner_id FROM 1 FOR 1) NOT IN ('+'::bytea, '!'::bytea) $$;

CREATE INDEX sessions_ordinary ON raftplay.sessions (last_used) WHERE raftplay.is_ordinary(owner);

-- chain_checksum returns the checksum of an entry, given the checksum of the preceding entry, or '' for a head or
-- blob. The checksum covers the entry's position and all earlier entries, so it detects altered and missing
-- rows.
CREATE FUNCTION raftplay.chain_checksum(previous_sum bytea, session bytea, entry_index integer, entry bytea) RETURNS bytea
LANGUAGE sql IMMUTABLE PARALLEL SAFE AS $$
	SELECT substring(sha256(previous_sum || int4send(entry_index) || int4send(length(session)) || session || entry) FROM 1 FOR 8)
$$;

-- charged_bytes returns the number of bytes charged for a head, entry or blob, including a fixed overhead for keys
-- and indexes.
CREATE FUNCTION raftplay.charged_bytes(content bytea) RETURNS bigint
LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT length(content)::bigint + 64';

-- tick locks the store and advances its strictly increasing clock. One tick adds at most two minutes, so
-- neither downtime nor a change of the system clock ages sessions. A running replica prunes every minute,
-- which advances the clock at its normal rate.
CREATE FUNCTION raftplay.tick() RETURNS bigint
LANGUAGE sql AS $$
	UPDATE raftplay.store SET clock_updated_at = clock_timestamp(),
		clock = clock + greatest(1, least(120000000, extract(epoch FROM clock_timestamp() - clock_updated_at) * 1000000))::bigint
	RETURNING clock
$$;

-- notify_changed notifies the other replicas that a session has changed. The payload is the session ID in hex and the
-- sender's application_name, separated by a space.
CREATE FUNCTION raftplay.notify_changed(session bytea) RETURNS void
LANGUAGE sql AS $$
	SELECT pg_notify('raftplay', encode(session, 'hex') || ' ' || current_setting('application_name'))
$$;

-- add_usage adds extra_bytes to the usage of the owner owner_id and of the store, and adds extra_sessions to the session
-- count.
CREATE FUNCTION raftplay.add_usage(owner_id bytea, extra_bytes bigint, extra_sessions integer) RETURNS void
LANGUAGE sql AS $$
	UPDATE raftplay.store SET sessions = sessions + extra_sessions, session_bytes = session_bytes + extra_bytes;
	INSERT INTO raftplay.owners AS h VALUES (owner_id, extra_bytes) ON CONFLICT (owner) DO UPDATE SET bytes = h.bytes + extra_bytes;
	DELETE FROM raftplay.owners WHERE owner = owner_id AND bytes <= 0;
$$;

-- remove_session deletes a session's record and all of its entries.
CREATE FUNCTION raftplay.remove_session(session_id bytea) RETURNS void
LANGUAGE plpgsql AS $$
DECLARE
	deleted raftplay.sessions;
BEGIN
	DELETE FROM raftplay.sessions WHERE id = session_id RETURNING * INTO deleted;
	IF FOUND THEN
		PERFORM raftplay.add_usage(deleted.owner, -deleted.bytes, -1);
		PERFORM raftplay.notify_changed(session_id);
	END IF;
	DELETE FROM raftplay.entries WHERE session = session_id;
END $$;

-- pinned_bytes returns the total size of the pinned sessions.
CREATE FUNCTION raftplay.pinned_bytes() RETURNS bigint
LANGUAGE sql AS 'SELECT coalesce(sum(bytes), 0)::bigint FROM raftplay.owners WHERE raftplay.is_pinned(owner)';

-- exceeds_pinned_quota reports whether owner_id is pinned and has no room for extra_bytes, as defined by storage.FitsPinned.
CREATE FUNCTION raftplay.exceeds_pinned_quota(owner_id bytea, extra_bytes bigint, capacity bigint) RETURNS boolean
LANGUAGE plpgsql AS $$
BEGIN
	IF NOT raftplay.is_pinned(owner_id) THEN
		RETURN false;
	END IF;
	RETURN raftplay.pinned_bytes() + 2 * coalesce((SELECT bytes FROM raftplay.owners WHERE owner = owner_id), 0) + 3 * extra_bytes > capacity / 8 * 3;
END $$;

-- next_victim returns the session to evict next under the policy of storage.Store. It returns NULL if there is no
-- unpinned session other than keep_id.
CREATE FUNCTION raftplay.next_victim(capacity bigint, keep_id bytea) RETURNS bytea
LANGUAGE sql AS $$
	SELECT coalesce(
		(SELECT id FROM raftplay.sessions WHERE id IS DISTINCT FROM keep_id AND owner =
			(SELECT owner FROM raftplay.owners WHERE bytes > capacity / 16 AND raftplay.is_ordinary(owner) ORDER BY bytes DESC LIMIT 1) ORDER BY last_used LIMIT 1),
		(SELECT id FROM raftplay.sessions WHERE id IS DISTINCT FROM keep_id AND raftplay.is_ordinary(owner) ORDER BY last_used LIMIT 1),
		(SELECT id FROM raftplay.sessions WHERE id IS DISTINCT FROM keep_id AND owner =
			(SELECT owner FROM raftplay.owners WHERE bytes > capacity / 16 AND NOT raftplay.is_pinned(owner) AND NOT raftplay.is_ordinary(owner)
				ORDER BY bytes DESC LIMIT 1) ORDER BY last_used LIMIT 1),
		(SELECT id FROM raftplay.sessions WHERE id IS DISTINCT FROM keep_id AND NOT raftplay.is_pinned(owner) ORDER BY last_used LIMIT 1))
$$;

-- make_room evicts sessions until the given number of additional bytes fits. It never evicts the session
-- keep_id, and returns false if eviction cannot free enough space.
CREATE FUNCTION raftplay.make_room(extra_bytes bigint, capacity bigint, keep_id bytea) RETURNS boolean
LANGUAGE plpgsql AS $$
DECLARE
	stored raftplay.store;
	victim bytea;
BEGIN
	LOOP
		SELECT * INTO stored FROM raftplay.store;
		IF stored.blob_bytes + stored.session_bytes + extra_bytes <= capacity THEN
			RETURN true;
		ELSIF stored.blob_bytes + raftplay.pinned_bytes() + extra_bytes > capacity THEN
			RETURN false;
		END IF;
		victim := raftplay.next_victim(capacity, keep_id);
		IF victim IS NULL THEN
			RETURN false;
		END IF;
		PERFORM raftplay.evict_session(victim);
	END LOOP;
END $$;

-- evict_session evicts a session and counts it for the result of raftplay.take_removed_count.
CREATE FUNCTION raftplay.evict_session(session_id bytea) RETURNS void
LANGUAGE sql AS $$
	SELECT raftplay.remove_session(session_id);
	UPDATE raftplay.store SET removed = removed + 1;
$$;

CREATE FUNCTION raftplay.create_session(session_id bytea, owner_id bytea, head bytea, request_token bigint, capacity bigint) RETURNS text
LANGUAGE plpgsql AS $$
DECLARE
	now bigint := raftplay.tick();
	bytes bigint := raftplay.charged_bytes(head);
	sum bytea := raftplay.chain_checksum('', session_id, -1, head);
BEGIN
	IF EXISTS (SELECT FROM raftplay.entries WHERE session = session_id AND entry_index = -1 AND token = request_token) THEN
		RETURN '';
	ELSIF EXISTS (SELECT FROM raftplay.sessions WHERE id = session_id) THEN
		RETURN 'exists';
	ELSIF EXISTS (SELECT FROM raftplay.entries WHERE session = session_id) THEN
		RETURN 'corrupt';
	ELSIF raftplay.exceeds_pinned_quota(owner_id, bytes, capacity) THEN
		RETURN 'full';
	ELSIF NOT raftplay.make_room(bytes, capacity, session_id) THEN
		RETURN 'full';
	END IF;
	INSERT INTO raftplay.sessions VALUES (session_id, owner_id, 0, bytes, now, sum);
	INSERT INTO raftplay.entries VALUES (session_id, -1, request_token, sum, head);
	PERFORM raftplay.add_usage(owner_id, bytes, 1);
	RETURN '';
END $$;

CREATE FUNCTION raftplay.append(session_id bytea, new_index integer, content bytea, request_token bigint, capacity bigint) RETURNS text
LANGUAGE plpgsql AS $$
DECLARE
	now bigint := raftplay.tick();
	extra_bytes bigint := raftplay.charged_bytes(content);
	stored raftplay.sessions;
BEGIN
	SELECT * INTO stored FROM raftplay.sessions WHERE id = session_id;
	IF NOT FOUND THEN
		RETURN CASE WHEN EXISTS (SELECT FROM raftplay.entries WHERE session = session_id) THEN 'corrupt' ELSE 'not-found' END;
	ELSIF stored.entries <> new_index THEN
		RETURN CASE WHEN EXISTS (SELECT FROM raftplay.entries WHERE session = session_id AND entry_index = new_index AND token = request_token) THEN '' ELSE 'conflict' END;
	ELSIF EXISTS (SELECT FROM raftplay.entries WHERE session = session_id AND entry_index = new_index) THEN
		RETURN 'corrupt';
	ELSIF NOT raftplay.make_room(extra_bytes, capacity, session_id) THEN
		RETURN 'full';
	END IF;
	stored.sum := raftplay.chain_checksum(stored.sum, session_id, new_index, content);
	INSERT INTO raftplay.entries VALUES (session_id, new_index, request_token, stored.sum, content);
	IF now - stored.last_used >= 60000000 THEN -- avoid updating two indexes for every entry
		UPDATE raftplay.sessions SET last_used = now WHERE id = session_id;
	END IF;
	UPDATE raftplay.sessions SET entries = new_index + 1, bytes = bytes + extra_bytes, sum = stored.sum WHERE id = session_id;
	PERFORM raftplay.add_usage(stored.owner, extra_bytes, 0);
	PERFORM raftplay.notify_changed(session_id);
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
		UPDATE raftplay.sessions SET last_used = now WHERE id = session_id;
	END LOOP;
	RETURN '';
END $$;

CREATE FUNCTION raftplay.delete_session(session_id bytea) RETURNS text
LANGUAGE plpgsql AS $$
BEGIN
	PERFORM raftplay.tick();
	PERFORM raftplay.remove_session(session_id);
	RETURN '';
END $$;

CREATE FUNCTION raftplay.put_blob(blob_id bytea, content bytea, capacity bigint) RETURNS text
LANGUAGE plpgsql AS $$
DECLARE
	extra_bytes bigint := raftplay.charged_bytes(content);
	stored raftplay.blobs;
BEGIN
	PERFORM raftplay.tick();
	SELECT * INTO stored FROM raftplay.blobs WHERE id = blob_id;
	IF FOUND AND stored.sum = raftplay.chain_checksum('', blob_id, 0, stored.blob) THEN
		RETURN CASE WHEN stored.blob = content THEN '' ELSE 'exists' END;
	ELSIF FOUND THEN -- replace the corrupt copy
		DELETE FROM raftplay.blobs WHERE id = blob_id;
		UPDATE raftplay.store SET blobs = blobs - 1, blob_bytes = blob_bytes - raftplay.charged_bytes(stored.blob);
	END IF;
	IF (SELECT blob_bytes FROM raftplay.store) + extra_bytes > capacity / 2 OR NOT raftplay.make_room(extra_bytes, capacity, NULL) THEN
		RETURN 'full';
	END IF;
	INSERT INTO raftplay.blobs VALUES (blob_id, raftplay.chain_checksum('', blob_id, 0, content), content);
	UPDATE raftplay.store SET blobs = blobs + 1, blob_bytes = blob_bytes + extra_bytes;
	RETURN '';
END $$;

CREATE FUNCTION raftplay.delete_blob(blob_id bytea) RETURNS text
LANGUAGE plpgsql AS $$
DECLARE
	freed_bytes bigint;
BEGIN
	PERFORM raftplay.tick();
	DELETE FROM raftplay.blobs WHERE id = blob_id RETURNING raftplay.charged_bytes(blob) INTO freed_bytes;
	IF FOUND THEN
		UPDATE raftplay.store SET blobs = blobs - 1, blob_bytes = blob_bytes - freed_bytes;
	END IF;
	RETURN '';
END $$;

-- prune removes up to 64 sessions that have been idle for more than max_idle microseconds or that exceed the
-- capacity. It returns 'more' if further sessions may remain to be removed.
CREATE FUNCTION raftplay.prune(max_idle bigint, capacity bigint) RETURNS text
LANGUAGE plpgsql AS $$
DECLARE
	since bigint := raftplay.tick() - max_idle;
	victim bytea;
BEGIN
	FOR i IN 1..64 LOOP
		SELECT id INTO victim FROM raftplay.sessions WHERE last_used < since ORDER BY last_used LIMIT 1;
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

-- take_removed_count returns the number of sessions pruned or evicted since the previous call.
CREATE FUNCTION raftplay.take_removed_count() RETURNS text
LANGUAGE plpgsql AS $$
DECLARE
	sessions bigint;
BEGIN
	PERFORM raftplay.tick();
	SELECT removed INTO sessions FROM raftplay.store;
	UPDATE raftplay.store SET removed = 0;
	RETURN sessions;
END $$;

-- recount_usage recomputes the usage counters from the tables, because disk corruption may have removed rows.
CREATE FUNCTION raftplay.recount_usage() RETURNS text
LANGUAGE plpgsql AS $$
BEGIN
	PERFORM raftplay.tick();
	DELETE FROM raftplay.owners;
	INSERT INTO raftplay.owners SELECT owner, sum(bytes) FROM raftplay.sessions GROUP BY owner;
	UPDATE raftplay.store SET (sessions, session_bytes) = (SELECT count(*), coalesce(sum(bytes), 0) FROM raftplay.sessions),
		(blobs, blob_bytes) = (SELECT count(*), coalesce(sum(raftplay.charged_bytes(blob)), 0) FROM raftplay.blobs);
	RETURN '';
END $$;

-- exchange_presence replaces the presence record of replica_name for record_id, and returns the records that other
-- replicas published for that ID in the last max_age microseconds.
CREATE FUNCTION raftplay.exchange_presence(record_id bytea, replica_name text, content bytea, max_age bigint) RETURNS SETOF bytea
LANGUAGE sql AS $$
	INSERT INTO raftplay.presence VALUES (record_id, replica_name, clock_timestamp(), content)
		ON CONFLICT (id, replica) DO UPDATE SET published_at = excluded.published_at, data = excluded.data;
	SELECT data FROM raftplay.presence
		WHERE id = record_id AND replica <> replica_name AND published_at > clock_timestamp() - max_age * interval '1 microsecond' ORDER BY replica
$$;

-- prune_presence deletes the presence records that are more than max_age microseconds old.
CREATE FUNCTION raftplay.prune_presence(max_age bigint) RETURNS text
LANGUAGE plpgsql AS $$
BEGIN
	DELETE FROM raftplay.presence WHERE published_at < clock_timestamp() - max_age * interval '1 microsecond';
	RETURN '';
END $$;

-- rewrite replaces all of a session's entries and appends the last element of texts.
-- Existing entries retain their idempotency tokens, because the requests that appended them may still be
-- retried.
CREATE FUNCTION raftplay.rewrite(session_id bytea, texts bytea[], request_token bigint, capacity bigint) RETURNS text
LANGUAGE plpgsql AS $$
DECLARE
	new_index integer := coalesce(cardinality(texts), 0) - 1; -- index of the new entry
	now bigint := raftplay.tick();
	stored raftplay.sessions;
	extra_bytes bigint;
BEGIN
	SELECT * INTO stored FROM raftplay.sessions WHERE id = session_id;
	IF stored.entries IS DISTINCT FROM new_index THEN
		RETURN raftplay.append(session_id, new_index, '', request_token, capacity); -- append returns the error status, or '' for a retried request
	END IF;
	SELECT sum(raftplay.charged_bytes(content)) INTO extra_bytes FROM unnest(texts) AS content;
	extra_bytes := extra_bytes - (SELECT coalesce(sum(raftplay.charged_bytes(entry)), 0) FROM raftplay.entries WHERE session = session_id AND entry_index >= 0);
	IF extra_bytes > 0 AND NOT raftplay.make_room(extra_bytes, capacity, session_id) THEN
		RETURN 'full';
	END IF;
	extra_bytes := extra_bytes - raftplay.charged_bytes(texts[new_index + 1]);
	SELECT sum INTO stored.sum FROM raftplay.entries WHERE session = session_id AND entry_index = -1;
	FOR i IN 0..new_index - 1 LOOP
		stored.sum := raftplay.chain_checksum(stored.sum, session_id, i, texts[i + 1]);
		UPDATE raftplay.entries SET first_sum = coalesce(first_sum, sum), sum = stored.sum, entry = texts[i + 1]
			WHERE session = session_id AND entry_index = i;
		IF NOT FOUND THEN
			RAISE EXCEPTION 'entry % is missing', i USING ERRCODE = 'data_corrupted';
		END IF;
	END LOOP;
	UPDATE raftplay.sessions SET bytes = bytes + extra_bytes, sum = stored.sum WHERE id = session_id;
	PERFORM raftplay.add_usage(stored.owner, extra_bytes, 0);
	RETURN raftplay.append(session_id, new_index, texts[new_index + 1], request_token, capacity);
END $$;

-- checksum_at returns, in hex, the checksum that an entry had when it was first written. It returns NULL if the
-- entry does not exist. That checksum lets a replica tell a rewrite from a different history.
CREATE FUNCTION raftplay.checksum_at(session_id bytea, wanted_index integer) RETURNS text
LANGUAGE plpgsql AS $$
BEGIN
	RETURN (SELECT encode(coalesce(first_sum, sum), 'hex') FROM raftplay.entries WHERE session = session_id AND entry_index = wanted_index);
END $$;

-- write_after appends the last element of texts at new_index, provided that previous is '' or the checksum of
-- the preceding entry. Any other elements of texts replace the existing entries. It returns the checksum of the
-- new entry on success, and otherwise a key of statusErrors in writer.go. The index alone would not suffice,
-- because after a failover to a lagging standby, the same index can belong to a different history.
CREATE FUNCTION raftplay.write_after(session_id bytea, new_index integer, previous text, texts bytea[], request_token bigint, capacity bigint) RETURNS text
LANGUAGE plpgsql AS $$
DECLARE
	status text;
BEGIN
	PERFORM FROM raftplay.store FOR UPDATE; -- take the writers' lock before comparing
	IF previous <> '' AND previous <> raftplay.checksum_at(session_id, new_index - 1) THEN
		RETURN 'conflict';
	ELSIF cardinality(texts) = 1 AND EXISTS (SELECT FROM raftplay.sessions WHERE id = session_id AND entries = new_index
		AND raftplay.exceeds_pinned_quota(owner, raftplay.charged_bytes(texts[1]), capacity)) THEN
		RETURN 'full';
	ELSIF cardinality(texts) = 1 THEN
		status := raftplay.append(session_id, new_index, texts[1], request_token, capacity);
	ELSE
		status := raftplay.rewrite(session_id, texts, request_token, capacity);
	END IF;
	RETURN CASE status WHEN '' THEN raftplay.checksum_at(session_id, new_index) ELSE status END;
END $$;
