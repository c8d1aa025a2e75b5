// Finds the parts of a link that its author may not want to publish.
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { SavedState } from '../../cluster/saved/saved-state.ts';
import type { Link } from './link-format.ts';
import { activeUndos, backupsOf } from '../../cluster/faults/backups.ts';
import { isSavedLog } from '../../cluster/saved/saved-logs.ts';
import { NODE } from '../../cluster/saved/saved-volumes.ts';
import type { SavedEntry } from '../../unix/files/saved-entries.ts';
import { filesThatLookSecret, LOOKS_SECRET } from './secret-text.ts';
import { secretsOutside, sentSecrets } from './secrets-outside-files.ts';

const SECRETS = '/registry/secrets/';
/** The folders with a node's own files, which always mention passwords and keys. */
const OF_SYSTEM = /^\/(?:etc|usr|s?bin|root|opt\/cni|var\/lib\/(?:kubelet|etcd[^/]*|dpkg|apt))(?:\/|$)/;

export interface LinkSecrets {
  /** Where the link has something that may be secret, such as `Secret default/db`. */
  readonly secrets: readonly string[];
  /** The Secrets with content that none of the link's files has, such as `default/db`. */
  readonly secretsOutsideFiles: readonly string[];
}

/** `states`: those that the link holds. */
export function secretsIn(
  { files, commands, history }: Link,
  states: readonly SavedState[],
  cluster: Cluster,
): LinkSecrets {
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
  const versions = [
    ...cluster.parts.store
      .listAt('secrets')
      .map((content) => ({ namespace: content.metadata.namespace ?? '', name: content.metadata.name, content })),
    ...stored.map(({ key, value }) => {
      const [namespace = '', name = ''] = key.slice(SECRETS.length).split('/');
      // The version that records a deletion has no value.
      return { namespace, name, content: value ?? {} };
    }),
  ];
  const names = new Set(versions.map(({ namespace, name }) => `${namespace}/${name}`));
  const inputs = history?.inputs ?? [];
  const secrets = [
    ...[...names].map((name) => `Secret ${name}`),
    ...filesThatLookSecret(files).map((path) => `the file ${path}`),
    ...(ofPods.some(looksSecret) ? ['a file in a volume'] : []),
    ...(ofNodes.some(looksSecret) ? ['a file on a node'] : []),
    ...(logs.some((text) => LOOKS_SECRET.test(text)) ? ['a log'] : []),
    ...(commands.some((line) => LOOKS_SECRET.test(line)) ? ['a command'] : []),
    ...(LOOKS_SECRET.test(JSON.stringify(inputs, withoutBigInts)) ? ['an earlier request'] : []),
  ];
  return { secrets, secretsOutsideFiles: secretsOutside(files, [...versions, ...sentSecrets(inputs)]) };
}

function looksSecret(entry: SavedEntry): boolean {
  return LOOKS_SECRET.test(entry[0]) || LOOKS_SECRET.test(entry[6]);
}

function withoutBigInts(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? undefined : value;
}
