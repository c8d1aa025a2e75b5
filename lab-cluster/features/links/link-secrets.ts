// Finds the parts of a link that its author may not want to publish. A password in an unusual place stays unnoticed.
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { SavedState } from '../../cluster/saved/saved-state.ts';
import type { Link } from './link-format.ts';
import { activeUndos, backupsOf } from '../../cluster/faults/backups.ts';
import { isSavedLog } from '../../cluster/saved/saved-logs.ts';
import { NODE } from '../../cluster/saved/saved-volumes.ts';
import type { SavedEntry } from '../../unix/files/saved-entries.ts';

const SECRETS = '/registry/secrets/';
/** The folders with a node's own files, which always mention passwords and keys. */
const OF_SYSTEM = /^\/(?:etc|usr|s?bin|root|opt\/cni|var\/lib\/(?:kubelet|etcd[^/]*|dpkg|apt))(?:\/|$)/;
const LOOKS_SECRET =
  /\bkind\W{1,8}Secret\b|secretGenerator|create secret|PRIVATE KEY|(?:docker|podman|registry) login|passw(?:or)?d|(?:\b|_)(?:token|api.?key)["']? ?[:=]/i;

/** `states`: those that the link holds. */
export function secretsIn(
  { files, commands, history }: Link,
  states: readonly SavedState[],
  cluster: Cluster,
): readonly string[] {
  const backups = [...backupsOf(cluster.parts), ...activeUndos(cluster.parts.kernel)];
  // Old versions and backups keep the content of a deleted Secret.
  const keys = [
    ...states.flatMap(({ etcd }) => [...etcd.keys, ...(etcd.history?.versions ?? [])]),
    ...backups.flatMap((backup) => backup.keys),
  ];
  const stored = keys.filter(({ key }) => key.startsWith(SECRETS));
  const volumes = states.flatMap((state) => Object.entries(state.volumes));
  const ofPods = volumes.flatMap(([name, entries]) => (name.startsWith(NODE) ? [] : entries));
  const ofNodes = volumes.flatMap(([name, entries]) =>
    name.startsWith(NODE) ? entries.filter(([path]) => !OF_SYSTEM.test(path)) : [],
  );
  const logs = states.flatMap((state) =>
    Object.entries(state.files).flatMap(([name, text]) => (isSavedLog(name) ? [text] : [])),
  );
  const names = new Set([
    ...cluster.parts.store.listAt('secrets').map(({ metadata }) => `${metadata.namespace}/${metadata.name}`),
    ...stored.map(({ key }) => key.slice(SECRETS.length)),
  ]);
  const found = [
    ...[...names].map((name) => `Secret ${name}`),
    ...Object.entries(files).flatMap(([path, text]) => (LOOKS_SECRET.test(text) ? [`the file ${path}`] : [])),
    ...(ofPods.some(looksSecret) ? ['a file in a volume'] : []),
    ...(ofNodes.some(looksSecret) ? ['a file on a node'] : []),
    ...(logs.some((text) => LOOKS_SECRET.test(text)) ? ['a log'] : []),
    ...(commands.some((line) => LOOKS_SECRET.test(line)) ? ['a command'] : []),
  ];
  return LOOKS_SECRET.test(JSON.stringify(history?.inputs ?? [], withoutBigInts))
    ? [...found, 'an earlier request']
    : found;
}

function looksSecret(entry: SavedEntry): boolean {
  return LOOKS_SECRET.test(entry[0]) || LOOKS_SECRET.test(entry[6]);
}

function withoutBigInts(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? undefined : value;
}
