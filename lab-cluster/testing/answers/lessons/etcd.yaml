1:
  harmless:
    "etcdctl: drop --keys-only": The keys are also shown with their values.
3:
  right:
    - etcdctl get color --rev $(etcdctl get color -w json | jq '.kvs[0].create_revision') --print-value-only
    - etcdctl get color --rev $(etcdctl get color -w json | jq '.kvs[0].create_revision') -w fields
  wrong:
    - etcdctl put color red; etcdctl get color
  harmless:
    "etcdctl: drop": The first command only shows the revisions.
