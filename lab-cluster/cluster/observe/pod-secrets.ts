// The Secrets whose values must not appear in what we quote about a pod.
import type { Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { StoreObserver } from './observe-store.ts';
import { secretTextsOf } from '../../explain/judge/secret-texts.ts';
import { dataEntriesOf } from '../../api/core/pod/variables/variables.ts';

/**
 * All of its namespace, and every version of those that it uses: a container keeps a value after its Secret has changed or gone.
 * The list ends with the pod itself, because the names of its images are public.
 */
export function secretsAround(store: StoreObserver, subject: KubeObject | undefined, stored: readonly KubeObject[]): readonly KubeObject[] {
  const namespace = subject?.metadata.namespace;
  const names = new Set(subject?.kind === 'Pod' ? usedSecrets(subject as Pod) : []);
  const secrets = [
    ...stored.filter(({ metadata }) => metadata.namespace === namespace),
    ...[...names].flatMap((name) => store.versionsOf(`secrets/${namespace}/${name}`).flatMap(({ value }) => value ?? [])),
  ];
  return [...secrets, ...secrets.flatMap((secret) => servicesNamedIn(store, secret)), ...(subject?.kind === 'Pod' ? [subject] : [])];
}

/** The filter shows the host of an address only if it gets the Service of that name. */
function servicesNamedIn(store: StoreObserver, secret: KubeObject): readonly KubeObject[] {
  return secretTextsOf(secret).hosts.flatMap((host) => {
    const [name, namespace = secret.metadata.namespace] = host.split('.');
    return store.versionsOf(`services/${namespace}/${name}`).find(({ value }) => value !== undefined)?.value ?? [];
  });
}

function usedSecrets({ spec: { containers, initContainers = [], ephemeralContainers = [], volumes = [] } }: Pod): readonly string[] {
  return [
    ...[...containers, ...initContainers, ...ephemeralContainers]
      .flatMap(dataEntriesOf)
      .flatMap(({ object }) => (object.kind === 'Secret' ? object.name : [])),
    ...volumes.flatMap(({ secret, projected }) => projected?.sources?.map((source) => source.secret?.name) ?? secret?.secretName),
  ].filter((name) => name !== undefined);
}
