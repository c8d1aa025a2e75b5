// Finds the parts of a link that its author may not want to publish. A password in an unusual place stays unnoticed.
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { SavedState } from '../../cluster/saved/saved-state.ts';
import type { Link } from './link-format.ts';
import { activeUndos, backupsOf } from '../../cluster/faults/backups.ts';
import { EMPTY_DIR } from '../../cluster/saved/saved-empty-dirs.ts';
import { DISK, NODE } from '../../cluster/saved/saved-volumes.ts';
import type { SavedFiles } from '../../components/node/saved-files.ts';
import { OF_SYSTEM } from '../../components/node/saved-host-files.ts';

const SECRETS = '/registry/secrets/';
const LOOKS_SECRET =
  /\bkind\W{1,8}Secret\b|secretGenerator|create secret|PRIVATE KEY|(?:docker|podman|registry) login|passw(?:or)?d|(?:\b|_)(?:token|api.?key)["']? ?[:=]/i;

export function secretsIn({ files, commands, history, result }: Link, cluster: Cluster): readonly string[] {
  const states = [history?.start, result?.state].filter((state) => state !== undefined) as SavedState[];
  const backups = [...backupsOf(cluster.parts), ...activeUndos(cluster.parts.kernel)];
  // Old versions and backups keep the content of a deleted Secret.
  const keys = [
    ...states.flatMap(({ etcd }) => [...etcd.keys, ...(etcd.history?.versions ?? [])]),
    ...backups.flatMap((backup) => backup.keys),
  ];
  const stored = keys.filter(({ key }) => key.startsWith(SECRETS));
  const volumes = states
    .flatMap((state) => Object.entries(state.files))
    .filter(([name]) => name.startsWith(DISK) || name.startsWith(EMPTY_DIR));
  const names = new Set([
    ...cluster.parts.store.listAt('secrets').map(({ metadata }) => `${metadata.namespace}/${metadata.name}`),
    ...stored.map(({ key }) => key.slice(SECRETS.length)),
  ]);
  const found = [
    ...[...names].map((name) => `Secret ${name}`),
    ...Object.entries(files).flatMap(([path, text]) => (LOOKS_SECRET.test(text) ? [`the file ${path}`] : [])),
    ...(volumes.some(([, text]) => LOOKS_SECRET.test(text)) ? ['a file in a volume'] : []),
    ...(states.some(hasSecretOnNode) ? ['a file on a node'] : []),
    ...(commands.some((line) => LOOKS_SECRET.test(line)) ? ['a command'] : []),
  ];
  return LOOKS_SECRET.test(JSON.stringify(history?.inputs ?? [], withoutBigInts)) ? [...found, 'an earlier request'] : found;
}

/** The system's own files always mention passwords and keys. */
function hasSecretOnNode({ files }: SavedState): boolean {
  const entries = Object.entries(files).flatMap(([name, text]) => (name.startsWith(NODE) ? (JSON.parse(text) as SavedFiles) : []));
  return entries.some((entry) => !OF_SYSTEM.test(entry[0]) && LOOKS_SECRET.test(entry[6]));
}

function withoutBigInts(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? undefined : value;
}
