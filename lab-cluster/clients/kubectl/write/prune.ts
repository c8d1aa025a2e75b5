// Finds the objects that an earlier apply created and that the manifests no longer contain.
// Models kubectl/pkg/cmd/apply/prune.go.
import type { Task } from '../../../base/sim/sim.ts';
import { lastApplied } from '../apply-object.ts';
import { fetchQuery, itemsOf, requestOf, type Target } from '../cli/builder.ts';
import type { Context } from '../cli/context.ts';
import { resourceOfKind } from '../cli/discovery.ts';
import { fail } from '../cli/errors.ts';
import type { Flags } from '../cli/flags.ts';
import type { Manifest } from './targets.ts';

export const pruneFlags = {
  prune: { type: 'boolean', help: 'Also delete applied objects that match -l or --all and are not in the files.' },
  'prune-allowlist': { type: 'array', help: 'A kind that --prune may delete, such as core/v1/ConfigMap.' },
} as const satisfies Flags;

const USUAL_KINDS = [
  ...'ConfigMap Endpoints Namespace PersistentVolumeClaim PersistentVolume Pod ReplicationController Secret Service'
    .split(' ')
    .map((kind) => `core/v1/${kind}`),
  'batch/v1/Job',
  'batch/v1/CronJob',
  'networking.k8s.io/v1/Ingress',
  ...['DaemonSet', 'Deployment', 'ReplicaSet', 'StatefulSet'].map((kind) => `apps/v1/${kind}`),
];

export function* findPrunable(
  ctx: Context,
  manifests: readonly Manifest[],
  {
    selector,
    'prune-allowlist': allowed,
  }: { readonly selector: string; readonly 'prune-allowlist': readonly string[] },
): Task<readonly Target[]> {
  const resources = [];
  for (const text of allowed.length > 0 ? allowed : USUAL_KINDS) {
    const [group, version = '', kind = '', ...rest] = text.split('/');
    if (kind === '' || rest.length > 0)
      fail(`invalid GroupVersionKind format: ${text}, please follow <group/version/kind>`);
    const apiVersion = group === 'core' ? version : `${group}/${version}`;
    resources.push(
      (yield* resourceOfKind(ctx, apiVersion, kind)) ??
        fail(`no matches for kind "${kind}" in version "${apiVersion}"`),
    );
  }
  const namespaces = new Set(manifests.flatMap(({ namespace }) => namespace ?? []).sort());
  const found: Target[] = [];
  for (const namespace of [...namespaces, undefined])
    for (const resource of resources.filter(({ namespaced }) => namespaced === (namespace !== undefined))) {
      const query = { resource, namespace, name: undefined };
      for (const object of itemsOf(query, yield* fetchQuery(ctx, query, requestOf(query, { selector })))) {
        const { name, annotations } = object.metadata;
        const isWanted = manifests.some(
          (one) =>
            one.resource.group === resource.group &&
            one.resource.kind === resource.kind &&
            one.namespace === namespace &&
            one.name === name,
        );
        if (annotations?.[lastApplied] !== undefined && !isWanted) found.push({ ...query, name, object });
      }
    }
  return found;
}
