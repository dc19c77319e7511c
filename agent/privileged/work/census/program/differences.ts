// Finds the differences between the lists that no client has caused. A name is its parent's gfid and its last part, so the rename of a
// directory changes only one. Directories (mode >> 12 = 4) are on every subvolume.

/** A statement ends with a semicolon at the end of a line. */
export const differences = `
CREATE INDEX before_by_name ON before (parent, name);
CREATE INDEX after_by_name ON after (parent, name);
CREATE INDEX changes_by_name ON changes (parent, name);
CREATE INDEX changes_by_gfid ON changes (gfid, kind);

CREATE TABLE differences (kind, parent, name, detail, PRIMARY KEY (kind, parent, name) ON CONFLICT IGNORE) WITHOUT ROWID;

CREATE VIEW staying AS SELECT * FROM after WHERE subvolume NOT IN (SELECT subvolume FROM bricks WHERE is_leaving);

-- A file that is still on a leaving brick is not missing: the search of that brick stops the removal. That search ignores directories.
CREATE TABLE missing AS
SELECT * FROM before b
WHERE NOT EXISTS (SELECT 1 FROM staying a WHERE (a.parent, a.name, a.gfid) = (b.parent, b.name, b.gfid))
  AND NOT EXISTS (SELECT 1 FROM after a WHERE (a.parent, a.name, a.gfid) = (b.parent, b.name, b.gfid) AND a.mode >> 12 != 4)
  AND NOT EXISTS (
    SELECT 1 FROM changes c WHERE (c.parent, c.name) = (b.parent, b.name)
      AND c.kind = iif(c.gfid = b.gfid, 'renamed-from', 'renamed-to'));

CREATE VIEW deletions AS SELECT * FROM changes WHERE kind = 'deleted';

INSERT INTO differences
SELECT 'lost', parent, name, 'was on subvolume ' || subvolume FROM missing m
WHERE NOT EXISTS (SELECT 1 FROM deletions d WHERE (d.parent, d.name, d.gfid) = (m.parent, m.name, m.gfid));

-- A crash can turn a moved file back into a link file. The next lookup deletes that, and is logged like the deletion by a user.
INSERT INTO differences
SELECT 'doubtful', parent, name, 'was on subvolume ' || m.subvolume
FROM missing m JOIN deletions d USING (parent, name, gfid)
WHERE m.mode >> 12 != 4
GROUP BY parent, name, gfid
HAVING min(d.subvolume != m.subvolume) AND max(d.subvolume IN (SELECT subvolume FROM bricks WHERE has_restarted));

-- One file on two subvolumes, under any of its names.
INSERT INTO differences
SELECT 'doubled', parent, name, 'on subvolumes ' || subvolumes FROM staying JOIN (
  SELECT gfid, group_concat(DISTINCT subvolume) AS subvolumes FROM staying WHERE mode >> 12 != 4
  GROUP BY gfid HAVING min(subvolume) < max(subvolume)) USING (gfid);

-- Two files of one name, unless a client has replaced it between the lists of their subvolumes.
INSERT INTO differences
SELECT 'doubled', parent, name, 'on subvolumes ' || group_concat(DISTINCT subvolume) FROM staying a
GROUP BY parent, name
HAVING min(gfid) < max(gfid) AND NOT EXISTS (SELECT 1 FROM changes c WHERE (c.parent, c.name) = (a.parent, a.name));

CREATE VIEW kept AS
SELECT a.*, b.size AS old_size, printf('had owner %d:%d, mode %o, %d bytes%s', b.uid, b.gid, b.mode & 4095, b.size,
  iif(a.extras = b.extras, '', ', other ACLs, attributes or target')) AS detail
FROM staying a CROSS JOIN before b USING (parent, name, gfid);

-- The changelog lacks fallocate, so a file may grow without a record.
INSERT INTO differences
SELECT 'changed', parent, name, detail FROM kept k
WHERE size < old_size AND NOT EXISTS (SELECT 1 FROM changes c WHERE c.gfid = k.gfid AND c.kind = 'written');

-- Clients also copy the attributes of directories between subvolumes, and can get them wrong. So these are listed despite a record.
INSERT INTO differences
SELECT iif(is_logged, 'directories', 'changed'), parent, name, detail FROM (
  SELECT *, EXISTS (SELECT 1 FROM changes c WHERE c.gfid = k.gfid AND c.kind IN ('attributes', 'created')) AS is_logged FROM kept k
  WHERE NOT EXISTS (
    SELECT 1 FROM before b WHERE (b.parent, b.name, b.mode, b.uid, b.gid, b.extras) = (k.parent, k.name, k.mode, k.uid, k.gid, k.extras)))
WHERE NOT is_logged OR mode >> 12 = 4;

CREATE TABLE places AS
SELECT gfid, 0 AS age, parent, name FROM after WHERE mode >> 12 = 4
UNION SELECT gfid, 1, parent, name FROM before WHERE mode >> 12 = 4;
CREATE INDEX places_by_gfid ON places (gfid, age);`;
