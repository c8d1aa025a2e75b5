// Checks that a cluster has the desired state (replicas, owners, endpoints) once it is idle after all killed processes
// were restarted.
import type { Deployment } from '../../api/apps/deployment/types.ts';
import type { ReplicaSet } from '../../api/apps/replica-set/kind.ts';
import { isPodReady, isPodTerminal } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { Service } from '../../api/core/service/types.ts';
import type { EndpointSlice } from '../../api/discovery/endpoint-slice/types.ts';
import { controllerOf, type KubeObject } from '../../api/shared/object/object.ts';
import { type CountedWorkload, workloadCounts } from '../../explain/view-model/workload-counts.ts';
import { type CheckerFactory, type World, objectsOf } from './checker.ts';

export const convergence: CheckerFactory = () => ({
  name: 'a cluster has the desired state after all killed processes were restarted',
  onSettled: (world) => [
    ...deployments(world),
    ...others(world),
    ...replicaSets(world),
    ...orphans(world),
    ...services(world),
  ],
});

function deployments(world: World): string[] {
  return objectsOf<Deployment>(world, 'deployments')
    .filter((deployment) => {
      const { status, spec } = deployment;
      const replicas = spec.replicas ?? 1;
      return (
        (status?.readyReplicas ?? 0) !== replicas ||
        (status?.updatedReplicas ?? 0) !== replicas ||
        (status?.replicas ?? 0) !== replicas
      );
    })
    .map(
      (deployment) =>
        `deployment ${deployment.metadata.name}: wants ${deployment.spec.replicas}, has ${JSON.stringify(deployment.status)}`,
    );
}

function others(world: World): string[] {
  const workloads = ['statefulsets', 'daemonsets'].flatMap((plural) =>
    objectsOf<CountedWorkload & KubeObject>(world, plural),
  );
  return workloads
    .filter((workload) => {
      const { wanted, ready, total, updated, toUpdate } = workloadCounts(workload);
      return ready !== wanted || total !== wanted || updated < toUpdate;
    })
    .map(({ kind, metadata, status }) => `${kind} ${metadata.name}: has ${JSON.stringify(status)}`);
}

function replicaSets(world: World): string[] {
  const pods = objectsOf<Pod>(world, 'pods').filter((pod) => !isPodTerminal(pod));
  return objectsOf<ReplicaSet>(world, 'replicasets')
    .map((set) => ({ set, owned: pods.filter((pod) => controllerOf(pod)?.uid === set.metadata.uid).length }))
    .filter(({ set, owned }) => owned !== (set.spec.replicas ?? 1))
    .map(({ set, owned }) => `replicaset ${set.metadata.name}: wants ${set.spec.replicas}, owns ${owned}`);
}

/** Pods whose owner no longer exists. */
function orphans(world: World): string[] {
  const uids = new Set<string>();
  for (const byName of world.objects.values()) for (const object of byName.values()) uids.add(object.metadata.uid);
  return objectsOf<Pod>(world, 'pods')
    .filter((pod) => (pod.metadata.ownerReferences ?? []).some((owner) => !uids.has(owner.uid)))
    .map((pod) => `pod ${pod.metadata.name}: its owner is gone`);
}

/** Services whose EndpointSlices differ from the ready pods that the Service selects. */
function services(world: World): string[] {
  const slices = objectsOf<EndpointSlice>(world, 'endpointslices');
  const broken: string[] = [];
  for (const service of objectsOf<Service>(world, 'services')) {
    const { selector } = service.spec;
    if (selector === undefined || Object.keys(selector).length === 0) continue;
    const { name, namespace } = service.metadata;
    const expected = objectsOf<Pod>(world, 'pods')
      .filter(
        (pod) =>
          pod.metadata.namespace === namespace &&
          Object.entries(selector).every(([key, value]) => pod.metadata.labels?.[key] === value),
      )
      .filter((pod) => isPodReady(pod) && pod.metadata.deletionTimestamp === undefined)
      .map((pod) => pod.status.podIP ?? '')
      .sort();
    const found = slices
      .filter(
        (slice) =>
          slice.metadata.namespace === namespace && slice.metadata.labels?.['kubernetes.io/service-name'] === name,
      )
      .flatMap((slice) => slice.endpoints ?? [])
      .filter((endpoint) => endpoint.conditions?.ready === true)
      .flatMap((endpoint) => endpoint.addresses)
      .sort();
    if (expected.join() !== found.join())
      broken.push(`service ${name}: endpoints [${found.join(' ')}], ready pods [${expected.join(' ')}]`);
  }
  return broken;
}
