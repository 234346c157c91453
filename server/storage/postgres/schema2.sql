-- What servers tell each other of the moment, such as who is in a class. None of it is kept: it is told again all the time, takes no
-- lock that who writes waits for, and PostgreSQL may forget it when it is killed.

CREATE UNLOGGED TABLE raftplay.news (
	id     bytea NOT NULL,
	server text NOT NULL, -- that tells it
	told   timestamptz NOT NULL,
	news   bytea NOT NULL,
	PRIMARY KEY (id, server)
) WITH (fillfactor = 50);

-- meet has a server tell what it knows in the place of what it told before, and returns what others have told in so many microseconds.
CREATE FUNCTION raftplay.meet(what bytea, me text, mine bytea, recent bigint) RETURNS SETOF bytea
LANGUAGE sql AS $$
	INSERT INTO raftplay.news VALUES (what, me, clock_timestamp(), mine)
		ON CONFLICT (id, server) DO UPDATE SET told = excluded.told, news = excluded.news;
	SELECT news FROM raftplay.news
		WHERE id = what AND server <> me AND told > clock_timestamp() - recent * interval '1 microsecond' ORDER BY server
$$;

-- forget removes what was told more than so many microseconds ago.
CREATE FUNCTION raftplay.forget(recent bigint) RETURNS text
LANGUAGE plpgsql AS $$
BEGIN
	DELETE FROM raftplay.news WHERE told < clock_timestamp() - recent * interval '1 microsecond';
	RETURN '';
END $$;

UPDATE raftplay.store SET version = 2;
