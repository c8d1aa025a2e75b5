// Compares a namespace before and after a change. The same code reads the real cluster and the simulated one.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { isEqual, valueAt } from '../../clients/kubectl/values.ts';

/** Each list has `Kind/name`. Empty lists are left out. */
export type Observed = Partial<
  Record<'rejected' | 'deleted' | 'recreated' | 'podsReplaced' | 'created' | 'updated', readonly string[]>
>;

/** By the name of the change, and then by tool. */
export interface Recording {
  readonly versions: Readonly<Record<string, string>>;
  readonly changes: Record<string, Record<string, Observed & { readonly error?: string }>>;
}

const COLLECTIONS = {
  'api/v1': 'configmaps secrets services persistentvolumeclaims pods',
  'apis/apps/v1': 'deployments statefulsets daemonsets replicasets controllerrevisions',
  'apis/batch/v1': 'jobs cronjobs',
  'apis/autoscaling/v2': 'horizontalpodautoscalers',
  'apis/policy/v1': 'poddisruptionbudgets',
  'apis/rbac.authorization.k8s.io/v1': 'rolebindings',
};

export async function objectsIn(
  namespace: string,
  get: (path: string) => Promise<unknown>,
): Promise<readonly KubeObject[]> {
  const paths = Object.entries({ ...COLLECTIONS, [`apis/${namespace}.example.com/v1`]: 'boats' }).flatMap(
    ([group, plurals]) => plurals.split(' ').map((plural) => `/${group}/namespaces/${namespace}/${plural}`),
  );
  const lists = await Promise.all([...paths, '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'].map(get));
  return (lists as readonly { readonly kind?: string; readonly items?: readonly KubeObject[] }[])
    .flatMap(({ kind = '', items = [] }) => items.map((item) => ({ ...item, kind: kind.replace(/List$/, '') })))
    .filter(({ metadata }) => metadata.namespace !== undefined || metadata.name === `boats.${namespace}.example.com`)
    .filter(
      ({ metadata }) => metadata.deletionTimestamp === undefined && !/^(?:sh\.helm\.|kube-root-ca)/.test(metadata.name),
    );
}

export function observed(
  before: readonly KubeObject[],
  after: readonly KubeObject[],
  rejected: readonly string[],
): Observed {
  const byName = (objects: readonly KubeObject[]): ReadonlyMap<string, KubeObject> =>
    new Map(
      objects.flatMap((each) => (each.metadata.ownerReferences ? [] : [[`${each.kind}/${each.metadata.name}`, each]])),
    );
  const [old, next] = [byName(before), byName(after)];
  const both = [...old.keys()].filter((name) => next.has(name));
  const lasting = both.filter((name) => old.get(name)?.metadata.uid === next.get(name)?.metadata.uid);
  // The scheduler may change the spec of a pod meanwhile.
  const contentOf = (object: KubeObject | undefined): unknown =>
    ['spec', 'data', 'roleRef', 'type'].map((field) =>
      valueAt(object, object?.kind === 'Pod' ? [field, 'containers'] : [field]),
    );
  const revisions = (objects: readonly KubeObject[], name: string): number =>
    objects.filter(
      ({ kind, metadata }) => kind !== 'Pod' && metadata.ownerReferences?.[0]?.uid === old.get(name)?.metadata.uid,
    ).length;
  const lists = {
    rejected: [...new Set(rejected)],
    deleted: [...old.keys()].filter((name) => !next.has(name)),
    recreated: both.filter((name) => !lasting.includes(name)),
    podsReplaced: lasting.filter((name) => revisions(after, name) > revisions(before, name)),
    created: [...next.keys()].filter((name) => !old.has(name)),
    updated: lasting.filter((name) => !isEqual(contentOf(old.get(name)), contentOf(next.get(name)))),
  };
  return Object.fromEntries(
    Object.entries(lists).flatMap(([key, names]) => (names.length === 0 ? [] : [[key, names.toSorted()]])),
  );
}
