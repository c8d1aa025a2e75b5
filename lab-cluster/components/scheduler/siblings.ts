// Finds the selector for a pod's related pods: those of its Services and its owner. Default topology spread uses it.
// Models pkg/scheduler/framework/plugins/helper/spread.go DefaultSelector.
import { replicaSets } from '../../api/apps/replica-set/kind.ts';
import { statefulSets } from '../../api/apps/stateful-set/kind.ts';
import { replicationControllers } from '../../api/core/replication-controller/kind.ts';
import { services } from '../../api/core/service/kind.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { LabelSelector } from '../../api/shared/selectors/label-selector.ts';
import { controllerOf } from '../../api/shared/object/object.ts';
import { matchesLabels } from '../../api/shared/selectors/selector.ts';
import type { Client } from '../client/client.ts';
import { createInformer } from '../client/informer.ts';
import type { Sim, Task } from '../../base/sim/sim.ts';

/** Each run of a CronJob is a new owner. */
const MAX_SELECTORS = 1_000;

export class Siblings {
  readonly #services;
  readonly #replicaSets;
  readonly #statefulSets;
  readonly #replicationControllers;
  /** The selectors computed since the last change, by the uid of the pods' owner. */
  readonly #selectors = new Map<string, LabelSelector | undefined>();

  constructor(sim: Sim, client: Client) {
    this.#services = createInformer(sim, client, services);
    this.#replicaSets = createInformer(sim, client, replicaSets);
    this.#statefulSets = createInformer(sim, client, statefulSets);
    this.#replicationControllers = createInformer(sim, client, replicationControllers);
    this.#services.addIndex('namespace', (service) => [service.metadata.namespace ?? '']);
    const forget = (): void => this.#selectors.clear();
    this.#services.handle({ add: forget, update: forget, delete: forget });
    // The selectors of these two never change.
    this.#replicaSets.handle({ add: forget, delete: forget });
    this.#statefulSets.handle({ add: forget, delete: forget });
    this.#replicationControllers.handle({ add: forget, update: forget, delete: forget });
    for (const informer of this.#informers) informer.start();
  }

  get #informers() {
    return [this.#services, this.#replicaSets, this.#statefulSets, this.#replicationControllers] as const;
  }

  *waitForSync(): Task<void> {
    for (const informer of this.#informers) yield* informer.waitForSync();
  }

  /** Undefined if the pod has no related pods. */
  selectorFor(pod: Pod): LabelSelector | undefined {
    const owner = controllerOf(pod);
    if (owner === undefined) return this.#computeSelector(pod, undefined);
    // All pods of an owner have the same template, so they share the selector.
    if (this.#selectors.has(owner.uid)) return this.#selectors.get(owner.uid);
    const selector = this.#computeSelector(
      pod,
      this.#selectorOf(owner.kind, `${pod.metadata.namespace ?? ''}/${owner.name}`),
    );
    if (this.#selectors.size === MAX_SELECTORS) this.#selectors.clear();
    this.#selectors.set(owner.uid, selector);
    return selector;
  }

  #selectorOf(kind: string, key: string): LabelSelector | undefined {
    switch (kind) {
      case 'ReplicaSet':
        return this.#replicaSets.get(key)?.spec.selector;
      case 'StatefulSet':
        return this.#statefulSets.get(key)?.spec.selector;
      case 'ReplicationController': {
        const matchLabels = this.#replicationControllers.get(key)?.spec.selector;
        return matchLabels === undefined ? undefined : { matchLabels };
      }
      default:
        return undefined;
    }
  }

  #computeSelector(pod: Pod, own: LabelSelector | undefined): LabelSelector | undefined {
    let matchLabels: Record<string, string> | undefined;
    for (const service of this.#services.byIndex('namespace', pod.metadata.namespace ?? '')) {
      if (matchesLabels(service.spec.selector, pod.metadata.labels))
        matchLabels = { ...matchLabels, ...service.spec.selector };
    }
    if (own === undefined) return matchLabels === undefined ? undefined : { matchLabels };
    const expressions = own.matchExpressions === undefined ? {} : { matchExpressions: own.matchExpressions };
    return { matchLabels: { ...matchLabels, ...own.matchLabels }, ...expressions };
  }
}
