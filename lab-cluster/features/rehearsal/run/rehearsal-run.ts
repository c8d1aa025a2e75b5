// A run of a rehearsal, with the actions and waits of which scenarios are made.
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf, type KubeObject } from '../../../api/shared/object/object.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { stringAt } from '../../../clients/kubectl/values.ts';
import type { Application } from '../../../manifests/application/application.ts';
import { grouped } from '../../../manifests/application/surroundings.ts';
import { type Workload, workloadOf } from '../../../manifests/application/workload.ts';
import type { ClusterOptions } from '../../../cluster/cluster-types.ts';
import { createCluster } from '../../../cluster/create-cluster.ts';
import type { StoreObserver } from '../../../cluster/observe/observe-store.ts';
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import { isDone, isSettled } from '../../../explain/judge/settled/workload-state.ts';
import { Run } from '../../runner/run.ts';
import {
  storeKeyOf,
  until,
  untilProgramsRun,
  untilSettled,
  type Wait,
  type WaitEnd,
  type Watched,
} from '../../runner/waiting.ts';
import type { ObjectChange, RehearsalRequest, Variation } from '../rehearsal-types.ts';
import { TrialInstaller } from '../../runner/install.ts';
import type { Release } from '../../../manifests/project/release.ts';
import type { Size } from '../release/sizing.ts';
import type { Disturbance, Symptom } from './symptom.ts';
import { isUnschedulable } from './workloads.ts';

export interface Setup extends Pick<RehearsalRequest, 'leftOut' | 'needs' | 'composed' | 'choice'> {
  readonly release: Release;
  readonly previous: Release | undefined;
  readonly size: Size;
  readonly images: readonly ImageDefinition[];
  /** The findings that the user accepts. */
  readonly ignored: readonly string[];
  /** Local images and the default StorageClass get stand-ins, as in `kubelab try`. A milestone gets none. */
  readonly suppliesPlatform?: true;
  /** The repairs to prove. */
  readonly changes: readonly ObjectChange[];
}

export class RehearsalRun extends Run {
  readonly setup: Setup;
  readonly variation: Variation;
  readonly options: ClusterOptions;
  readonly store: StoreObserver;
  /** In an upgrade: the workloads as they ran before. */
  previous: readonly Workload[] = [];
  /** The keys of the objects that an upgrade has deleted, also if it has created them again. */
  readonly deleted = new Set<string>();
  readonly assumptions = new Set<string>();
  /** The keys of the application's objects, and of those that scenarios leave out because they have failed. */
  readonly applied = new Set<string>();
  readonly failed = new Set<string>();
  /** The UIDs of the pods whose programs the run has made hang. The kubelet was right to restart those. */
  readonly hungPods = new Set<unknown>();
  /** The machines that are off. */
  readonly deadNodes = new Set<string>();
  disturbance: Disturbance = 'none';
  hasSentRequests = false;
  readonly report: (symptom: Symptom) => void;
  /** Called after each virtual second. */
  onSecond: (() => void) | undefined;
  #installer: TrialInstaller | undefined;
  #cordoned: KubeObject[] = [];
  #pods: { readonly revision: number; readonly byOwner: ReadonlyMap<string, readonly Pod[]> } | undefined;
  readonly #owners = new Map<string | undefined, string>();

  constructor(setup: Setup, variation: Variation, report: (symptom: Symptom) => void) {
    const options = {
      ...setup.size,
      ...setup.choice,
      seed: variation.seed,
      timing: variation.timing,
      images: setup.images,
    };
    super(createCluster(options));
    this.setup = setup;
    this.variation = variation;
    this.report = report;
    this.options = options;
    this.store = this.cluster.parts.store;
  }

  /**
   * It remembers what each tool has applied. Its first use comes after the cluster's start, and before the stand-ins.
   */
  get installer(): TrialInstaller {
    return (this.#installer ??= new TrialInstaller(this.cluster, this.api, (us) => {
      this.cluster.runUntil(us);
      this.onSecond?.();
      // The tool would wait in vain for a pod that only the scenario keeps from its node.
      if (this.#cordoned.length > 0 && this.store.listAt<Pod>('pods').some(isUnschedulable)) this.uncordon();
    }));
  }

  get application(): Application {
    return this.cluster.parts.application.at();
  }

  /** The application's objects that have not failed, as they are now. */
  get objects(): readonly KubeObject[] {
    return [...this.applied].flatMap((key) => (this.failed.has(key) ? [] : (this.store.objectAt(key) ?? [])));
  }

  /** Those of them whose pods keep running. */
  get workloads(): readonly Workload[] {
    const all = this.objects.flatMap((object) => workloadOf(object) ?? []);
    return all.filter(
      ({ object, spec }) => spec.restartPolicy === 'Always' && valueAt(object, ['spec', 'replicas']) !== 0,
    );
  }

  get nodes(): readonly string[] {
    return this.cluster.parts.machines.workers.map(({ name }) => name);
  }

  /** `plural/namespace/name` */
  keyOf(object: KubeObject): string {
    return storeKeyOf(this.cluster, object);
  }

  /** The key of the workload that the user wrote. */
  ownerOf(object: KubeObject): string {
    const { uid, namespace } = object.metadata;
    const known = this.#owners.get(uid);
    if (known !== undefined) return known;
    const key = this.keyOf(object);
    const reference = this.applied.has(key) ? undefined : controllerOf(object);
    const owner = reference && this.store.objectAt(`${reference.kind.toLowerCase()}s/${namespace}/${reference.name}`);
    const found = owner === undefined ? key : this.ownerOf(owner);
    this.#owners.set(uid, found);
    return found;
  }

  podsOf({ object }: Pick<Workload, 'object'>): readonly Pod[] {
    const { revision } = this.store;
    if (this.#pods?.revision !== revision)
      this.#pods = { revision, byOwner: grouped(this.store.listAt<Pod>('pods'), (pod) => [this.ownerOf(pod)]) };
    return this.#pods.byOwner.get(this.keyOf(object)) ?? [];
  }

  /** The URL of a pod, a node or a workload. */
  pathOf({ apiVersion, kind, metadata: { namespace, name } }: KubeObject): string {
    return `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}${namespace === undefined ? '' : `/namespaces/${namespace}`}/${kind.toLowerCase()}s/${name}`;
  }

  patch(object: KubeObject, body: object): void {
    const headers = { 'content-type': 'application/strategic-merge-patch+json' };
    this.send({ method: 'PATCH', path: this.pathOf(object), headers, body }, object);
  }

  delete(pod: Pod): void {
    this.send({ method: 'DELETE', path: this.pathOf(pod) }, pod);
  }

  /** Returns the body of the response. */
  send(request: ApiRequest, object?: KubeObject): unknown {
    const { code = 500, body } = this.api.requestNow(request) ?? {};
    if (code >= 300) this.onRefusal(stringAt(body, 'message') ?? 'it got no answer', object);
    return body;
  }

  protected onRefusal(error: string, object: KubeObject | undefined): void {
    this.report({ type: 'untried', object, obstacle: { name: 'request-rejected', error } });
  }

  /** False if the pod stays, as it does when a budget protects it. */
  evict(pod: Pod): boolean {
    const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: pod.metadata.name } };
    const { code = 500 } = this.api.requestNow({ method: 'POST', path: `${this.pathOf(pod)}/eviction`, body }) ?? {};
    return code < 300 || code === 404;
  }

  cordon(names: readonly (string | undefined)[]): void {
    this.#cordoned = this.store.listAt('nodes').filter(({ metadata }) => names.includes(metadata.name));
    for (const node of this.#cordoned) this.patch(node, { spec: { unschedulable: true } });
  }

  uncordon(): void {
    for (const node of this.#cordoned.splice(0)) this.patch(node, { spec: { unschedulable: null } });
  }

  wait(seconds: number): void {
    for (let passed = 0; passed < seconds; passed++) {
      this.cluster.runUntil(this.cluster.nowUs + 1_000_000);
      this.onSecond?.();
    }
  }

  /** Yields after each second, for as long as the pods make progress. */
  whileProgressing(): Iterable<void> {
    return this.#seconds(until(this.#watched(this.workloads), () => false));
  }

  /** Waits until the condition holds, or until the pods make no more progress. */
  waitUntil(isReached: () => boolean): void {
    for (const _ of this.whileProgressing()) if (isReached()) return;
  }

  waitForPrograms(): void {
    Array.from(this.#seconds(untilProgramsRun(this.#watched(this.workloads))));
  }

  /** A Job, or a pod that runs once, takes part only in the start. */
  waitForJobs(): void {
    const jobs = this.objects
      .flatMap((object) => workloadOf(object) ?? [])
      .filter(({ spec }) => spec.restartPolicy !== 'Always');
    if (jobs.every(({ object }) => isSettled(object))) return;
    const watched = this.#watched(jobs);
    Array.from(this.#seconds(untilSettled(watched)));
    // A Job that sleeps shows no progress, but its end is scheduled.
    for (const seconds of this.watchContainers(watched.keys.filter((key) => !key.startsWith('cronjobs/'))))
      this.wait(seconds);
  }

  /** Yields after each step, until nothing is left to happen to the objects that have not failed. */
  *whileAnythingIsLeft(): Iterable<void> {
    const keys = this.objects.map((object) => this.keyOf(object));
    for (const seconds of this.untilNothingIsLeft(keys)) yield this.wait(seconds);
  }

  /** Its rollout has ended, and its old pods are gone. */
  isComplete(workload: Workload): boolean {
    const isServing = (pod: Pod): boolean => isPodReady(pod) && pod.metadata.deletionTimestamp === undefined;
    return (
      isDone(workload.object) && this.podsOf(workload).every((pod) => pod.status?.phase === 'Failed' || isServing(pod))
    );
  }

  /** Waits until each workload has all its pods, and reports those that never do. */
  settle(): void {
    for (const _ of this.whileProgressing()) if (this.workloads.every((workload) => this.isComplete(workload))) return;
    for (const workload of this.workloads) if (!this.isComplete(workload)) this.fail(workload.object);
  }

  /** Reports the object as stuck, and leaves it out from now on. */
  fail(object: KubeObject): void {
    this.report({ type: 'stuck', object });
    this.failed.add(this.keyOf(object));
  }

  #watched(workloads: readonly Workload[]): Watched {
    return { cluster: this.cluster, keys: workloads.map(({ object }) => this.keyOf(object)), stepSeconds: 1 };
  }

  *#seconds(wait: Wait<WaitEnd>): Iterable<void> {
    let step = wait.next();
    for (; step.done !== true; step = wait.next()) yield this.wait(step.value);
    if (step.value === 'too-slow') this.#giveUp();
  }

  #giveUp(): void {
    this.report({ type: 'untried', object: undefined, obstacle: { name: 'too-slow' } });
    for (const key of this.applied) this.failed.add(key);
  }
}
