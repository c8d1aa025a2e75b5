// The Secrets whose values must not appear in what we quote about a pod.
import type { Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { StoreObserver } from './observe-store.ts';
import { dataEntriesOf } from '../../api/core/pod/variables/variables.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';

const WORKLOADS: readonly unknown[] = ['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job'];

/**
 * All of its namespace, and every version of those that it uses: a container keeps a value after its Secret has changed
 * or gone. The list ends with the pod itself, because its name, images and mount paths are public.
 */
export function secretsAround(
  store: StoreObserver,
  subject: KubeObject | undefined,
  stored: readonly KubeObject[],
): readonly KubeObject[] {
  const namespace = subject?.metadata.namespace;
  const names = new Set(usedSecrets(podSpecOf(subject)));
  const secrets = [
    ...stored.filter(({ metadata }) => metadata.namespace === namespace),
    ...[...names].flatMap((name) =>
      store.versionsOf(`secrets/${namespace}/${name}`).flatMap(({ value }) => value ?? []),
    ),
  ];
  return [...secrets, ...(subject?.kind === 'Pod' ? [subject] : [])];
}

/** The answer about a workload quotes its pods. */
function podSpecOf(subject: KubeObject | undefined): Pod['spec'] | undefined {
  if (subject?.kind === 'Pod') return (subject as Pod).spec;
  return WORKLOADS.includes(subject?.kind)
    ? (valueAt(subject, ['spec', 'template', 'spec']) as Pod['spec'])
    : undefined;
}

function usedSecrets(spec: Pod['spec'] | undefined): readonly string[] {
  const { containers = [], initContainers = [], ephemeralContainers = [], volumes = [] } = spec ?? {};
  return [
    ...[...containers, ...initContainers, ...ephemeralContainers]
      .flatMap(dataEntriesOf)
      .flatMap(({ object }) => (object.kind === 'Secret' ? object.name : [])),
    ...volumes.flatMap(
      ({ secret, projected }) => projected?.sources?.map((source) => source.secret?.name) ?? secret?.secretName,
    ),
  ].filter((name) => name !== undefined);
}
