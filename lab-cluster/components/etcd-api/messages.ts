// The messages and methods of etcd's v3 API, with the names and numbers of their fields. The TypeScript types follow
// from this table.
// Models api/etcdserverpb/rpc.proto and api/mvccpb/kv.proto.

/** `int` is for numbers that stay below 2⁵³, such as revisions, and for enumerations. */
export const MESSAGES = {
  Empty: {},
  Header: { cluster_id: '1 uint64', member_id: '2 uint64', revision: '3 int', raft_term: '4 int' },
  HeaderOnly: { header: '1 Header' },
  KeyValue: {
    key: '1 bytes',
    create_revision: '2 int',
    mod_revision: '3 int',
    version: '4 int',
    value: '5 bytes',
    lease: '6 int64',
  },
  RangeRequest: {
    key: '1 bytes',
    range_end: '2 bytes',
    limit: '3 int',
    revision: '4 int',
    sort_order: '5 int',
    sort_target: '6 int',
    serializable: '7 bool',
    keys_only: '8 bool',
    count_only: '9 bool',
    min_mod_revision: '10 int',
    max_mod_revision: '11 int',
    min_create_revision: '12 int',
    max_create_revision: '13 int',
  },
  RangeResponse: { header: '1 Header', kvs: '2 KeyValue[]', more: '3 bool', count: '4 int' },
  PutRequest: {
    key: '1 bytes',
    value: '2 bytes',
    lease: '3 int64',
    prev_kv: '4 bool',
    ignore_value: '5 bool',
    ignore_lease: '6 bool',
  },
  PutResponse: { header: '1 Header', prev_kv: '2 KeyValue' },
  DeleteRequest: { key: '1 bytes', range_end: '2 bytes', prev_kv: '3 bool' },
  DeleteResponse: { header: '1 Header', deleted: '2 int', prev_kvs: '3 KeyValue[]' },
  RequestOp: { range: '1 RangeRequest', put: '2 PutRequest', delete: '3 DeleteRequest', txn: '4 TxnRequest' },
  ResponseOp: { range: '1 RangeResponse', put: '2 PutResponse', delete: '3 DeleteResponse', txn: '4 TxnResponse' },
  Compare: {
    result: '1 int',
    target: '2 int',
    key: '3 bytes',
    version: '4 int',
    create_revision: '5 int',
    mod_revision: '6 int',
    value: '7 bytes',
    lease: '8 int64',
    range_end: '64 bytes',
  },
  TxnRequest: { compare: '1 Compare[]', success: '2 RequestOp[]', failure: '3 RequestOp[]' },
  TxnResponse: { header: '1 Header', succeeded: '2 bool', responses: '3 ResponseOp[]' },
  RevisionRequest: { revision: '1 int' },
  WatchRequest: { create: '1 WatchCreate', cancel: '2 WatchCancel', progress: '3 Empty' },
  WatchCreate: {
    key: '1 bytes',
    range_end: '2 bytes',
    start_revision: '3 int',
    progress_notify: '4 bool',
    filters: '5 int[]',
    prev_kv: '6 bool',
    watch_id: '7 int64',
    fragment: '8 bool',
  },
  WatchCancel: { watch_id: '1 int64' },
  Event: { type: '1 int', kv: '2 KeyValue', prev_kv: '3 KeyValue' },
  WatchResponse: {
    header: '1 Header',
    watch_id: '2 int64',
    created: '3 bool',
    canceled: '4 bool',
    compact_revision: '5 int',
    cancel_reason: '6 string',
    fragment: '7 bool',
    events: '11 Event[]',
  },
  LeaseGrantRequest: { TTL: '1 int', ID: '2 int64' },
  LeaseRequest: { ID: '1 int64', keys: '2 bool' },
  LeaseResponse: { header: '1 Header', ID: '2 int64', TTL: '3 int' },
  LeaseTimeResponse: { header: '1 Header', ID: '2 int64', TTL: '3 int', grantedTTL: '4 int', keys: '5 bytes[]' },
  /** Also the form of a lease in a snapshot. */
  Lease: { ID: '1 int64', TTL: '2 int' },
  LeasesResponse: { header: '1 Header', leases: '2 Lease[]' },
  Member: { ID: '1 uint64', name: '2 string', peerURLs: '3 string[]', clientURLs: '4 string[]', isLearner: '5 bool' },
  MemberAddRequest: { peerURLs: '1 string[]', isLearner: '2 bool' },
  MemberAddResponse: { header: '1 Header', member: '2 Member', members: '3 Member[]' },
  MemberRequest: { ID: '1 uint64' },
  MemberListRequest: { linearizable: '1 bool' },
  MembersResponse: { header: '1 Header', members: '2 Member[]' },
  AlarmRequest: { action: '1 int', memberID: '2 uint64', alarm: '3 int' },
  Alarm: { memberID: '1 uint64', alarm: '2 int' },
  AlarmResponse: { header: '1 Header', alarms: '2 Alarm[]' },
  StatusResponse: {
    header: '1 Header',
    version: '2 string',
    dbSize: '3 int',
    leader: '4 uint64',
    raftIndex: '5 int',
    raftTerm: '6 int',
    raftAppliedIndex: '7 int',
    errors: '8 string[]',
    dbSizeInUse: '9 int',
    isLearner: '10 bool',
    storageVersion: '11 string',
    dbSizeQuota: '12 int',
    downgradeInfo: '13 Empty',
  },
  HashResponse: { header: '1 Header', hash: '2 int', compact_revision: '3 int', hash_revision: '4 int' },
  SnapshotResponse: { header: '1 Header', remaining_bytes: '2 int', blob: '3 bytes', version: '4 string' },
} as const;

/**
 * For each method: its service, its request and its response. `replies` has several responses, and `both` also several
 * requests.
 */
export const METHODS = {
  Range: ['KV', 'RangeRequest', 'RangeResponse'],
  Put: ['KV', 'PutRequest', 'PutResponse'],
  DeleteRange: ['KV', 'DeleteRequest', 'DeleteResponse'],
  Txn: ['KV', 'TxnRequest', 'TxnResponse'],
  Compact: ['KV', 'RevisionRequest', 'HeaderOnly'],
  Watch: ['Watch', 'WatchRequest', 'WatchResponse', 'both'],
  LeaseGrant: ['Lease', 'LeaseGrantRequest', 'LeaseResponse'],
  LeaseRevoke: ['Lease', 'LeaseRequest', 'HeaderOnly'],
  LeaseKeepAlive: ['Lease', 'LeaseRequest', 'LeaseResponse', 'both'],
  LeaseTimeToLive: ['Lease', 'LeaseRequest', 'LeaseTimeResponse'],
  LeaseLeases: ['Lease', 'Empty', 'LeasesResponse'],
  MemberAdd: ['Cluster', 'MemberAddRequest', 'MemberAddResponse'],
  MemberRemove: ['Cluster', 'MemberRequest', 'MembersResponse'],
  MemberPromote: ['Cluster', 'MemberRequest', 'MembersResponse'],
  MemberList: ['Cluster', 'MemberListRequest', 'MembersResponse'],
  Alarm: ['Maintenance', 'AlarmRequest', 'AlarmResponse'],
  Status: ['Maintenance', 'Empty', 'StatusResponse'],
  Defragment: ['Maintenance', 'Empty', 'HeaderOnly'],
  Hash: ['Maintenance', 'Empty', 'HashResponse'],
  HashKV: ['Maintenance', 'RevisionRequest', 'HashResponse'],
  Snapshot: ['Maintenance', 'Empty', 'SnapshotResponse', 'replies'],
  MoveLeader: ['Maintenance', 'MemberRequest', 'HeaderOnly'],
} as const;

/** The values of enumerations, in the order of their numbers. */
export const SORT_ORDERS = ['NONE', 'ASCEND', 'DESCEND'] as const;
export const SORT_TARGETS = ['KEY', 'VERSION', 'CREATE', 'MODIFY', 'VALUE'] as const;
export const COMPARE_RESULTS = ['=', '>', '<', '!='] as const;
export const COMPARE_TARGETS = ['version', 'createRevision', 'modRevision', 'value', 'lease'] as const;
export const EVENT_TYPES = ['PUT', 'DELETE'] as const;
export const ALARM_ACTIONS = ['list', 'activate', 'deactivate'] as const;
export const ALARM_TYPES = ['NONE', 'NOSPACE', 'CORRUPT'] as const;

/** Data with one character for each byte. */
export type Bytes = string;

/** A number, or decimal digits if a number cannot hold the value. So messages are plain JSON. */
export type Int64 = number | string;

export function int64Of(value: bigint): Int64 {
  return Number.isSafeInteger(Number(value)) ? Number(value) : String(value);
}

export type MessageName = keyof typeof MESSAGES;

interface Scalars {
  int: number;
  int64: Int64;
  uint64: Int64;
  bool: boolean;
  bytes: Bytes;
  string: Bytes;
}

type Value<Type> = Type extends `${infer Item}[]`
  ? readonly Value<Item>[]
  : Type extends keyof Scalars
    ? Scalars[Type]
    : Type extends MessageName
      ? Message<Type>
      : never;

/** As in protobuf, an absent field has the value 0, false or empty. */
export type Message<Name extends MessageName> = {
  readonly [Field in keyof (typeof MESSAGES)[Name]]?:
    | ((typeof MESSAGES)[Name][Field] extends `${number} ${infer Type}` ? Value<Type> : never)
    | undefined;
};

export type Method = keyof typeof METHODS;
export type RequestOf<M extends Method> = Message<(typeof METHODS)[M][1]>;
export type ResponseOf<M extends Method> = Message<(typeof METHODS)[M][2]>;
