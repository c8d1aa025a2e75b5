3:
  right:
    - etcdctl get color --rev $(etcdctl get color -w json | jq '.kvs[0].create_revision') --print-value-only
    - etcdctl get color --rev $(etcdctl get color -w json | jq '.kvs[0].create_revision') -w fields
  wrong:
    - etcdctl put color red; etcdctl get color
