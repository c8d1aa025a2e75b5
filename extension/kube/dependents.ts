// Finds the objects that the cluster deletes together with an object: those that it owns, directly or not, and the
// content of a namespace or of a custom resource.
import type { KubeObject } from '../../lab-cluster/index.ts';
import { type ObjectRef, refText, storedResources } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { LiveStore } from './live-store.ts';
import { keyText, refOf } from './owners.ts';
import { customPlurals, isCustomObject, resourceByPlural } from './resources.ts';

/** The cluster writes and deletes these objects itself, and they contain no data of the user. */
const bookkeeping: ReadonlySet<string> = new Set([
  'events',
  'endpoints',
  'endpointslices',
  'leases',
  'controllerrevisions',
]);
const builtIn = storedResources.map(({ plural }) => plural).filter((plural) => !bookkeeping.has(plural));

/** A running cluster lists its objects much sooner. One that stops meanwhile never does. */
const timeoutMs = 3000;

/** Returns the dependents of all these objects, each once, without the objects themselves. */
export async function findDependents(store: LiveStore, refs: readonly ObjectRef[]): Promise<readonly ObjectRef[]> {
  const plurals = [...builtIn, ...customPlurals()];
  const held = store.hold(...plurals);
  try {
    await untilListed(store, plurals);
    return dependentsOf(store, refs, plurals);
  } finally {
    held.dispose();
  }
}

function dependentsOf(store: LiveStore, refs: readonly ObjectRef[], plurals: readonly string[]): readonly ObjectRef[] {
  const namespaced = plurals.filter((plural) => resourceByPlural(plural)?.namespaced);
  const known = new Set(refs.map(refText));
  const found: ObjectRef[] = [];
  const queue = refs.flatMap((ref) => store.get(ref.plural, keyText(ref)) ?? []);
  for (let object = queue.shift(); object !== undefined; object = queue.shift()) {
    for (const [plural, dependent] of directDependents(store, object, namespaced)) {
      const ref = refOf(plural, dependent);
      if (known.has(refText(ref))) continue;
      known.add(refText(ref));
      found.push(ref);
      queue.push(dependent);
    }
  }
  return found;
}

function directDependents(
  store: LiveStore,
  owner: KubeObject,
  namespaced: readonly string[],
): readonly (readonly [string, KubeObject])[] {
  const { metadata } = owner;
  const kind = isCustomObject(owner) ? '' : owner.kind;
  const all = (
    from: readonly string[],
    list: (plural: string) => readonly KubeObject[],
  ): (readonly [string, KubeObject])[] =>
    from.flatMap((plural) => list(plural).map((object) => [plural, object] as const));
  if (kind === 'Namespace')
    return all(namespaced, (plural) => store.inNamespace(plural, metadata.name)).filter(
      ([, object]) => !isDefaultObject(object),
    );
  if (kind === 'CustomResourceDefinition') return all([metadata.name], (plural) => store.list(plural));
  if (kind === 'Node') return all(['pods'], () => store.onNode(metadata.name));
  return all(namespaced, (plural) => store.ownedBy(plural, metadata.uid));
}

/** The cluster creates these objects in every namespace. */
function isDefaultObject({ kind, metadata }: KubeObject): boolean {
  return (
    (kind === 'ConfigMap' && metadata.name === 'kube-root-ca.crt') ||
    (kind === 'ServiceAccount' && metadata.name === 'default')
  );
}

function untilListed(store: LiveStore, plurals: readonly string[]): Promise<void> {
  const isDone = (): boolean => plurals.every((plural) => store.isListed(plural));
  return new Promise((resolve) => {
    if (isDone()) return resolve();
    const finish = (): void => {
      clearTimeout(timer);
      subscription.dispose();
      resolve();
    };
    const subscription = store.onListed(() => {
      if (isDone()) finish();
    });
    const timer = setTimeout(finish, timeoutMs);
  });
}
