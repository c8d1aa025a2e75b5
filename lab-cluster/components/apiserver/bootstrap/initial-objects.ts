// Creates objects that the API server keeps about itself: an APIService for each group version, the default
// configuration of priority and fairness, and the address range of Services. Models
// kube-aggregator/pkg/controllers/autoregister, apiserver/pkg/apis/flowcontrol/bootstrap and
// pkg/controlplane/controller/defaultservicecidr.
// Simplified: writes all objects at once directly into the store, while upstream sends a request for each and
// reconciles them later. The address range has its finalizer from the start, while upstream's controller adds it.
import { apiServices, AUTOMANAGED, LOCALLY_AVAILABLE } from '../../../api/apiregistration/api-service/kind.ts';
import { builtInCatalogOf } from '../../../api/catalog.ts';
import type { Kind } from '../../../api/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { kindOf } from '../../../api/registry.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { newAuthenticationMap, storedAuthenticationMap } from './authentication-map.ts';
import { fairnessObjects, type InitialObject } from './initial-fairness.ts';
import { withIdentity } from './with-identity.ts';
import { registryKey } from '../storage/registry-key.ts';
import type { Server } from '../server-state.ts';

/** The priority of the group among all groups, and of the version within its group. */
const PRIORITIES: Readonly<Record<string, readonly [group: number, version: number]>> = {
  v1: [18_000, 1],
  'apps/v1': [17_800, 15],
  'events.k8s.io/v1': [17_750, 15],
  'authentication.k8s.io/v1': [17_700, 15],
  'authorization.k8s.io/v1': [17_600, 15],
  'autoscaling/v1': [17_500, 15],
  'autoscaling/v2': [17_500, 30],
  'batch/v1': [17_400, 15],
  'certificates.k8s.io/v1': [17_300, 15],
  'networking.k8s.io/v1': [17_200, 15],
  'policy/v1': [17_100, 15],
  'rbac.authorization.k8s.io/v1': [17_000, 15],
  'storage.k8s.io/v1': [16_800, 15],
  'admissionregistration.k8s.io/v1': [16_700, 15],
  'apiextensions.k8s.io/v1': [16_700, 15],
  'scheduling.k8s.io/v1': [16_600, 15],
  'coordination.k8s.io/v1': [16_500, 15],
  'node.k8s.io/v1': [16_300, 15],
  'discovery.k8s.io/v1': [16_200, 15],
  'flowcontrol.apiserver.k8s.io/v1': [16_100, 21],
  'resource.k8s.io/v1': [16_200, 21],
  'storagemigration.k8s.io/v1': [15_800, 15],
};

/**
 * Creates all missing objects in one write. Those of the provider are created only in a new cluster, because users may
 * delete them. Returns false if it failed. Needs a complete watch cache.
 */
export function* ensureInitialObjects(server: Server, ctx: Context): Task<boolean> {
  const now = server.sim.clock.timestamp;
  const missing: KubeObject[] = [];
  const range = serviceRange(server.settings.serviceRange, now);
  const rangeKind = kindOf(range.apiVersion, range.kind);
  const isNew =
    rangeKind !== undefined &&
    server.cache.get(rangeKind, registryKey(rangeKind, undefined, range.metadata.name)) === undefined;
  for (const object of [
    ...apiServiceObjects(builtInCatalogOf(server.release).kinds, now),
    ...fairnessObjects(now),
    range,
    ...(isNew ? server.providerObjects : []),
  ]) {
    const kind = kindOf(object.apiVersion, object.kind);
    if (kind === undefined || server.cache.get(kind, registryKey(kind, undefined, object.metadata.name)) !== undefined)
      continue;
    missing.push(withIdentity(streamOf(server, object), object));
  }
  if (isNew && storedAuthenticationMap(server) === undefined) missing.push(newAuthenticationMap(server));
  return missing.length === 0 || (yield* server.storage.writeMany(ctx, missing, [])).ok;
}

/**
 * In 1.34, one APIService draws its uid from a stream of its own. Otherwise the seeds of teachers' lessons would give
 * other names and nodes.
 */
function streamOf({ sim, release }: Server, { metadata }: InitialObject): Sim {
  return metadata.name === 'v1.resource.k8s.io' && release.minor === '1.34' ? sim.child('AllApiServicesAtStart') : sim;
}

function apiServiceObjects(kinds: readonly Kind[], now: string): readonly InitialObject[] {
  return [...new Set(kinds.map(({ apiVersion }) => apiVersion))].flatMap((apiVersion) => {
    const priorities = PRIORITIES[apiVersion];
    if (priorities === undefined) return [];
    const [version = '', group = ''] = apiVersion.split('/').toReversed();
    const ofSpec = {
      ...(group === '' ? {} : { 'f:group': {} }),
      'f:groupPriorityMinimum': {},
      'f:version': {},
      'f:versionPriority': {},
    };
    const fieldsV1 = { 'f:metadata': { 'f:labels': { '.': {}, [`f:${AUTOMANAGED}`]: {} } }, 'f:spec': ofSpec };
    const owner = { manager: 'kube-apiserver', operation: 'Update', apiVersion: apiServices.apiVersion, time: now };
    const managedFields = [{ ...owner, fieldsType: 'FieldsV1', fieldsV1 }];
    return [
      {
        apiVersion: 'apiregistration.k8s.io/v1',
        kind: 'APIService',
        metadata: { name: `${version}.${group}`, labels: { [AUTOMANAGED]: 'onstart' }, managedFields },
        spec: {
          ...(group === '' ? {} : { group }),
          version,
          groupPriorityMinimum: priorities[0],
          versionPriority: priorities[1],
        },
        status: { conditions: [{ type: 'Available', lastTransitionTime: now, ...LOCALLY_AVAILABLE }] },
      },
    ];
  });
}

function serviceRange(cidr: string, now: string): InitialObject {
  const ready = {
    type: 'Ready',
    status: 'True',
    reason: '',
    message: 'Kubernetes Service CIDR is ready',
    lastTransitionTime: now,
  };
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'ServiceCIDR',
    metadata: { name: 'kubernetes', finalizers: ['networking.k8s.io/service-cidr-finalizer'] },
    spec: { cidrs: [cidr] },
    status: { conditions: [ready] },
  };
}
