-- Version 3 adds rewrite, which replaces all of a session's entries and appends the last element of texts.
-- Existing entries retain their idempotency tokens, because the requests that appended them may still be
-- retried.
CREATE FUNCTION raftplay.rewrite(session_id bytea, texts bytea[], request bigint, most bigint) RETURNS text
LANGUAGE plpgsql AS $$
DECLARE
	place integer := coalesce(cardinality(texts), 0) - 1; -- index of the new entry
	now bigint := raftplay.tick();
	kept raftplay.sessions;
	more bigint;
BEGIN
	SELECT * INTO kept FROM raftplay.sessions WHERE id = session_id;
	IF kept.entries IS DISTINCT FROM place THEN
		RETURN raftplay.append(session_id, place, '', request, most); -- append returns the error status, or '' for a retried request
	END IF;
	SELECT sum(raftplay.weight(what)) INTO more FROM unnest(texts) AS what;
	more := more - (SELECT coalesce(sum(raftplay.weight(entry)), 0) FROM raftplay.entries WHERE session = session_id AND at >= 0);
	IF more > 0 AND NOT raftplay.make_room(more, most, session_id) THEN
		RETURN 'full';
	END IF;
	more := more - raftplay.weight(texts[place + 1]);
	SELECT sum INTO kept.sum FROM raftplay.entries WHERE session = session_id AND at = -1;
	FOR i IN 0..place - 1 LOOP
		kept.sum := raftplay.chain(kept.sum, session_id, i, texts[i + 1]);
		UPDATE raftplay.entries SET sum = kept.sum, entry = texts[i + 1] WHERE session = session_id AND at = i;
		IF NOT FOUND THEN
			RAISE EXCEPTION 'entry % is missing', i USING ERRCODE = 'data_corrupted';
		END IF;
	END LOOP;
	UPDATE raftplay.sessions SET bytes = bytes + more, sum = kept.sum WHERE id = session_id;
	PERFORM raftplay.weigh(kept.holder, more, 0);
	RETURN raftplay.append(session_id, place, texts[place + 1], request, most);
END $$;

UPDATE raftplay.store SET version = 3;
