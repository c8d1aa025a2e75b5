// What a client did before it sent anything. That leaves no span, so it is read from the marks on the stored objects.
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { SpanTree } from './span-tree.ts';

/** Kustomize writes its hash with these characters. */
const HASH_SUFFIX = /-[24-9bcdfghkmt]{10}$/;

interface ClientWork {
  /** A clause. */
  readonly fact: string;
  readonly note: string;
}

/** `name` is that of the action. */
export function clientWork(tree: SpanTree, name = ''): ClientWork | undefined {
  const created = tree
    .userWrites()
    .filter(({ verb, object }) => verb === 'create' && /^(?:secrets|configmaps|jobs)\//.test(object))
    .flatMap((write) => tree.versions(write).after ?? []);
  const works = created.map((object) =>
    name.startsWith('helm ') ? release(object, name) : (generated(object) ?? manualRun(object)),
  );
  return works.find(Boolean);
}

function release({ kind, metadata: { labels } }: KubeObject, command: string): ClientWork | undefined {
  if (kind !== 'Secret' || labels?.['owner'] !== 'helm') return undefined;
  const origin = command.startsWith('helm rollback ') ? 'Helm reuses earlier manifests' : 'Helm rendered the chart';
  return {
    fact: `${origin} as revision ${labels['version']} of the release`,
    note: 'It records each revision in a Secret.',
  };
}

function generated({ kind, metadata: { name } }: KubeObject): ClientWork | undefined {
  if (kind === 'Job' || !HASH_SUFFIX.test(name) || !/[a-z]/.test(name.slice(-10))) return undefined;
  return {
    fact: `the name of ${kind} ${name} ends in a hash`,
    note: 'Kustomize hashes the content, and puts that name into all references.',
  };
}

function manualRun({ metadata: { annotations, ownerReferences } }: KubeObject): ClientWork | undefined {
  const owner = ownerReferences?.find(({ kind }) => kind === 'CronJob');
  if (owner === undefined || annotations?.['cronjob.kubernetes.io/instantiate'] !== 'manual') return undefined;
  return {
    fact: `the Job is a copy of the template of CronJob ${owner.name}`,
    note: 'It does not wait for the schedule.',
  };
}
