#!/usr/bin/python3
# A disk provider that assigns spare disks. List them in FILE, in lines such as: gluster1 WD-1234 4000787030016
import json, os, sys

FILE = "/var/lib/mortar-coordinator/spare-disks"  # SERVER SERIAL BYTES [NAME]
request = json.load(sys.stdin)
action, name, server, size = (request.get(key) for key in ("action", "name", "server", "sizeBytes"))
disks = [line.split() for line in open(FILE) if line.strip()]
if action == "list":
    used = [{"name": d[3], "server": d[0], "serial": d[1], "sizeBytes": int(d[2])} for d in disks if d[3:]]
    print(json.dumps({"disks": used}))
    sys.exit()
if action == "enlarge": sys.exit("a physical disk cannot be enlarged")
if action == "remove": disks = [d[:3] if name in d[3:] else d for d in disks]
if action == "create" and not any(name in d[3:] for d in disks):
    spare = [d for d in disks if d[0] == server and int(d[2]) >= size and not d[3:]]
    if not spare: sys.exit(f"{server} has no spare disk of {size} bytes")
    spare[0].append(name)
with open(FILE + ".new", "w") as file:
    file.writelines(" ".join(d) + "\n" for d in disks)
os.replace(FILE + ".new", FILE)
