// Everything that other folders run of this one. Most clusters need none of it, so `load-etcd-api.ts` loads it on first use.
import { openCall } from './call.ts';
import { savedDataOf } from './snapshot/saved-snapshot.ts';
import { readSnapshot } from './snapshot/snapshot-file.ts';

export const etcdApi = { openCall, readSnapshot, savedDataOf } as const;
