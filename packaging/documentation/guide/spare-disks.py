#!/usr/bin/python3
# A disk provider that assigns spare disks. List them in FILE, in lines such as: gluster1 WD-1234 4000787030016
import json
import sys
from pathlib import Path

FILE = Path("/var/lib/mortar-coordinator/spare-disks")  # SERVER SERIAL BYTES [NAME]
request = json.load(sys.stdin)
action, name, server, size = (request.get(key) for key in ("action", "name", "server", "sizeBytes"))
disks = [line.split() for line in FILE.read_text().splitlines() if line.strip()]
if action == "list":
    print(json.dumps({"disks": [{"name": d[3], "server": d[0], "serial": d[1], "sizeBytes": int(d[2])} for d in disks if d[3:]]}))
    sys.exit()
if action == "enlarge":
    sys.exit("a physical disk cannot be enlarged")
if action == "create" and not any(name in d[3:] for d in disks):
    spare = [d for d in disks if d[0] == server and int(d[2]) >= size and not d[3:]]
    if not spare:
        sys.exit(f"{server} has no spare disk of {size} bytes")
    spare[0].append(name)
new = FILE.with_suffix(".new")
new.write_text("".join(" ".join(d[:3] if action == "remove" and name in d[3:] else d) + "\n" for d in disks))
new.replace(FILE)
