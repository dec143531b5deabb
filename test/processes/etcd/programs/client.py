"""Exercises the Python package etcd3 against HOST PORT."""

import sys

import etcd3

client = etcd3.client(sys.argv[1], int(sys.argv[2]))
events, cancel = client.watch_prefix("py/")
lease = client.lease(600)
client.put("py/a", "1", lease=lease)
client.put("py/b", "2")
assert [value for value, _ in client.get_prefix("py/", sort_order="descend")] == [b"2", b"1"]
assert client.replace("py/b", "2", "3") and not client.replace("py/b", "2", "4")
assert lease.refresh()[0].TTL == 600 and list(lease.keys) == [b"py/a"]
lease.revoke()
assert [next(events).value for _ in range(4)] == [b"1", b"2", b"3", b""]
cancel()
with client.lock("py") as lock:
    assert lock.is_acquired()
assert not lock.is_acquired()
assert client.status().leader.name in [member.name for member in client.members]
assert client.delete_prefix("py/").deleted == 1
print("ok")
