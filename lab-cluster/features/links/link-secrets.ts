// Finds the parts of a link that its author may not want to publish. A password in an unusual place stays unnoticed.
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { SavedState } from '../../cluster/saved/saved-state.ts';
import type { Link } from './link-format.ts';

const SECRETS = '/registry/secrets/';
const LOOKS_SECRET =
  /\bkind\W{1,8}Secret\b|secretGenerator|create secret|PRIVATE KEY|(?:docker|podman|registry) login|passw(?:or)?d|(?:\b|_)(?:token|api.?key)["']? ?[:=]/i;

export function secretsIn({ files, commands, history }: Link, cluster: Cluster): readonly string[] {
  const { etcd } = (history?.start as SavedState | undefined) ?? {};
  // Old versions keep the content of a deleted Secret.
  const stored = [...(etcd?.keys ?? []), ...(etcd?.history?.versions ?? [])].filter(({ key }) => key.startsWith(SECRETS));
  const names = new Set([
    ...cluster.parts.store.listAt('secrets').map(({ metadata }) => `${metadata.namespace}/${metadata.name}`),
    ...stored.map(({ key }) => key.slice(SECRETS.length)),
  ]);
  const found = [
    ...[...names].map((name) => `Secret ${name}`),
    ...Object.entries(files).flatMap(([path, text]) => (LOOKS_SECRET.test(text) ? [`the file ${path}`] : [])),
    ...(commands.some((line) => LOOKS_SECRET.test(line)) ? ['a command'] : []),
  ];
  return LOOKS_SECRET.test(JSON.stringify(history?.inputs ?? [], withoutBigInts)) ? [...found, 'an earlier request'] : found;
}

function withoutBigInts(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? undefined : value;
}
