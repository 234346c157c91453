-- Version 2 adds presence records, such as the list of students connected to a class. Replicas republish them
-- continually, so the table is unlogged and PostgreSQL may empty it after a crash. Presence updates do not
-- take the writers' lock.

CREATE UNLOGGED TABLE raftplay.news (
	id     bytea NOT NULL,
	server text NOT NULL, -- application_name of the publishing replica
	told   timestamptz NOT NULL,
	news   bytea NOT NULL,
	PRIMARY KEY (id, server)
) WITH (fillfactor = 50);

-- meet replaces the presence record of replica me for the ID what, and returns the records that other
-- replicas published for that ID in the last recent microseconds.
CREATE FUNCTION raftplay.meet(what bytea, me text, mine bytea, recent bigint) RETURNS SETOF bytea
LANGUAGE sql AS $$
	INSERT INTO raftplay.news VALUES (what, me, clock_timestamp(), mine)
		ON CONFLICT (id, server) DO UPDATE SET told = excluded.told, news = excluded.news;
	SELECT news FROM raftplay.news
		WHERE id = what AND server <> me AND told > clock_timestamp() - recent * interval '1 microsecond' ORDER BY server
$$;

-- forget deletes the presence records that are more than recent microseconds old.
CREATE FUNCTION raftplay.forget(recent bigint) RETURNS text
LANGUAGE plpgsql AS $$
BEGIN
	DELETE FROM raftplay.news WHERE told < clock_timestamp() - recent * interval '1 microsecond';
	RETURN '';
END $$;

UPDATE raftplay.store SET version = 2;
