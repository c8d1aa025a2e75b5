// The commands and flags of the real etcdctl and etcdutl that ours lack. testing/real-commands/ checks that none is
// forgotten.
import type { Gap } from '../../../base/text/commands/gaps.ts';

export const etcdctlGaps: readonly Gap[] = [
  {
    commands: ['auth', 'role', 'user'],
    advice: 'this etcd has no users or roles. Clients authenticate with --cert and --key',
  },
  { commands: ['check'], advice: 'use "etcdctl endpoint health" or "etcdctl endpoint status"' },
  {
    commands: ['downgrade', 'make-mirror'],
    advice: 'copy the data with "etcdctl snapshot save" and "etcdutl snapshot restore"',
  },
  { commands: ['member update'], advice: 'remove the member, and add it with the new address' },
  {
    commands: [''],
    flags: '--discovery-srv -d --discovery-srv-name --insecure-discovery',
    advice: 'name the members with --endpoints',
  },
  { commands: [''], flags: '--max-request-bytes --max-recv-bytes', advice: 'leave it out' },
  { commands: ['snapshot restore'], flags: '--wal-dir --initial-memory-map-size', advice: 'leave it out' },
  {
    commands: ['watch'],
    flags: '--interactive -i --progress-notify',
    advice: 'leave it out, and name the key on the command line',
  },
];

export const etcdutlGaps: readonly Gap[] = [
  { commands: ['defrag'], advice: 'run "etcdctl defrag" while the member is up' },
  { commands: ['hashkv'], advice: 'use "etcdctl endpoint hashkv"' },
  { commands: ['completion', 'migrate'], advice: '"etcdutl --help" lists the commands that work' },
  { commands: ['snapshot restore'], flags: '--wal-dir --initial-memory-map-size', advice: 'leave it out' },
];
