// Everything that other folders run of this one. Most clusters need none of it, so `load-etcd-api.ts` loads it on first
// use.
import { openCall } from './call.ts';
import { CommandLine } from './programs/command-line.ts';
import { runEtcdctl } from './programs/etcdctl.ts';
import { restoredContent, runEtcdutl, statusText } from './programs/etcdutl.ts';
import { savedDataOf } from './snapshot/saved-snapshot.ts';
import { readSnapshot } from './snapshot/snapshot-file.ts';
import { keyBytes, valueBytes } from './stored-values.ts';

export const etcdApi = {
  openCall,
  runEtcdctl,
  runEtcdutl,
  CommandLine,
  statusText,
  restoredContent,
  readSnapshot,
  savedDataOf,
  keyBytes,
  valueBytes,
} as const;
