-- Version 4 makes a write compare the chained checksum of the preceding entry as well as the index. After a
-- failover to a lagging standby, the same index can belong to a different history.

-- first_sum is the checksum that an entry had before its first rewrite, or NULL if it was never rewritten. It
-- lets a replica tell a rewrite from a different history. A trigger sets it, because older replicas call
-- raftplay.rewrite directly.
ALTER TABLE raftplay.entries ADD COLUMN first_sum bytea;

CREATE FUNCTION raftplay.save_first_sum() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
	NEW.first_sum := coalesce(OLD.first_sum, OLD.sum);
	RETURN NEW;
END $$;

CREATE TRIGGER save_first_sum BEFORE UPDATE OF sum ON raftplay.entries
	FOR EACH ROW EXECUTE FUNCTION raftplay.save_first_sum();

-- checksum_at returns, in hex, the checksum that an entry had when it was first written. It returns NULL if the
-- entry does not exist.
CREATE FUNCTION raftplay.checksum_at(session_id bytea, place integer) RETURNS text
LANGUAGE plpgsql AS $$
BEGIN
	RETURN (SELECT encode(coalesce(first_sum, sum), 'hex') FROM raftplay.entries WHERE session = session_id AND at = place);
END $$;

-- write_after appends the last element of texts at index place, provided that previous is '' or the checksum of
-- the preceding entry. Any other elements of texts replace the existing entries. It returns the checksum of the
-- new entry on success, and otherwise a key of statusErrors in writer.go.
CREATE FUNCTION raftplay.write_after(session_id bytea, place integer, previous text, texts bytea[], request bigint, most bigint) RETURNS text
LANGUAGE plpgsql AS $$
DECLARE
	status text;
BEGIN
	PERFORM FROM raftplay.store FOR UPDATE; -- take the writers' lock before comparing
	IF previous <> '' AND previous <> raftplay.checksum_at(session_id, place - 1) THEN
		RETURN 'conflict';
	ELSIF cardinality(texts) = 1 THEN
		status := raftplay.append(session_id, place, texts[1], request, most);
	ELSE
		status := raftplay.rewrite(session_id, texts, request, most);
	END IF;
	RETURN CASE status WHEN '' THEN raftplay.checksum_at(session_id, place) ELSE status END;
END $$;

UPDATE raftplay.store SET version = 4;
