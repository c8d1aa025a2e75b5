// Gives the path of a request its view of a cluster.
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf, keyOf, type KubeObject } from '../../../api/shared/object/object.ts';
import { slot } from '../../../base/sim/machine.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import { withoutCutValuesOf } from '../../../explain/judge/hidden-secrets.ts';
import type { PathSource } from '../../../explain/request-flow/path/path-source.ts';
import { lookKey } from '../../../pictures/legend/looks.ts';
import type { Cluster } from '../../cluster-types.ts';
import { localNode } from '../../presets/local-cluster.ts';
import { flowSource } from '../flow-source.ts';
import { secretsAround } from '../pod-secrets.ts';
import { RequestEnds } from './request-ends.ts';

export function pathSource(cluster: Cluster, atUs: Micros): PathSource {
  const { store, machines } = cluster.parts;
  const ends = new RequestEnds(store, atUs);
  const known = new Map<string, unknown>();
  const lookOf = (pod: Pod): ReturnType<PathSource['lookOf']> => {
    const { namespace = '', name } = (ends.ownersOf(keyOf(pod)).at(-1) ?? pod).metadata;
    const { all } = cluster.diagrams.looks;
    // Workloads get their looks with their first picture.
    if (!all.has(lookKey(namespace, name))) slot(known, 'picture', () => cluster.picture());
    return { workload: name, colour: 1, ...all.get(lookKey(namespace, name)) };
  };
  return {
    ...flowSource(cluster),
    listAt: <T extends KubeObject>(plural: string, timeUs: Micros) =>
      slot(known, `${plural} ${store.revisionAt(timeUs)}`, () => store.listAt<T>(plural, timeUs)),
    nodes: machines.nodes.map((node) => ({
      name: node.name,
      address: node.address,
      isWorker: machines.workers.includes(node) || machines.workers.length === 0,
    })),
    lookOf: (pod) =>
      controllerOf(pod)?.kind === 'ReplicaSet'
        ? slot(known, controllerOf(pod)?.uid ?? '', () => lookOf(pod))
        : lookOf(pod),
    serviceOf: (request) => ends.serviceOf(request),
    backendOf: (request) => ends.backendOf(request),
    mappedPort: (node, port) =>
      localNode(machines.local, node)?.ports?.find(({ containerPort }) => containerPort === port)?.hostPort,
    masked: (pod, text) => withoutCutValuesOf(secretsAround(store, store.objectAt(`pods/${pod}`, atUs), []), text),
  };
}
