// The manifest of a story's workload `web`, as its user has it at one time.
import { type PodPart, SERVE, shell, type StoryKind } from './planted-faults.ts';

export interface Draft {
  readonly kind: StoryKind;
  /** Further fields of the workload's spec. */
  readonly spec: object;
  readonly parts: readonly PodPart[];
  readonly image: string;
  /** The value of the variable EDIT. */
  readonly edit: number;
}

type Fields = Readonly<Record<string, unknown>>;

export const DISK = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
const labels = { app: 'web' };

/** The pods of a Job and a single pod cannot be updated. */
export function rollsOut(kind: StoryKind): boolean {
  return kind !== 'Job' && kind !== 'Pod';
}

export function writeCommand(verb: string, manifest: object): string {
  return `echo '${JSON.stringify(manifest)}' | kubectl ${verb} -f -`;
}

export function updateCommand(draft: Draft): string {
  return writeCommand(rollsOut(draft.kind) ? 'apply' : 'replace --force', draftManifest(draft));
}

export function draftManifest(draft: Draft): object {
  const { kind, spec } = draft;
  const metadata = { name: 'web', labels };
  const template = { metadata: { labels }, spec: draftPod(draft) };
  if (kind === 'Pod') return { apiVersion: 'v1', kind, metadata, spec: template.spec };
  if (kind === 'Job') return { apiVersion: 'batch/v1', kind, metadata, spec: { ...spec, template } };
  return { apiVersion: 'apps/v1', kind, metadata, spec: { ...spec, selector: { matchLabels: labels }, template } };
}

function draftPod({ kind, parts, image, edit }: Draft): Fields {
  const plain = {
    name: 'app',
    image,
    ...shell(kind === 'Job' ? 'sleep 12' : SERVE),
    env: [{ name: 'EDIT', value: String(edit) }],
    envFrom: [{ configMapRef: { name: 'settings' } }],
  };
  const app = parts.reduce<Fields>((fields, part) => extended(fields, part.app), plain);
  return parts.reduce<Fields>((fields, part) => extended(fields, part.pod), {
    terminationGracePeriodSeconds: 3,
    containers: [app],
  });
}

function extended(fields: Fields, more: Fields = {}): Fields {
  const added = Object.entries(more).map(([name, value]) => {
    const old = fields[name];
    return [name, Array.isArray(old) && name !== 'command' ? old.concat(value) : value] as const;
  });
  return { ...fields, ...Object.fromEntries(added) };
}
