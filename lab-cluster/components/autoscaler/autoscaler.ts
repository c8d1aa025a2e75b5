// cluster-autoscaler: adds machines for pods that fit on no node, and removes machines that are not needed for ten
// minutes.
// Models cluster-autoscaler/core/static_autoscaler.go.
import { configMaps } from '../../api/core/config-map/kind.ts';
import { nodes } from '../../api/core/node/kind.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import { pods } from '../../api/core/pod/kind.ts';
import { isPodTerminal, podCondition } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { podDisruptionBudgets } from '../../api/policy/pod-disruption-budget/kind.ts';
import { componentUser } from '../client/component-user.ts';
import { createEventRecorder, type EventRecorder, type EventSubject } from '../client/event-recorder.ts';
import { createInformerFactory, type InformerFactory } from '../client/informer-factory.ts';
import { createNetTransport } from '../client/net-transport.ts';
import { createClient } from '../client/rest-client.ts';
import type { Client } from '../client/client.ts';
import { cloudAddress, type CloudAnswer, type FleetRequest, type GroupFacts } from '../cloud/cloud-api.ts';
import { GROUP } from '../cloud/fleet.ts';
import { Claims } from '../scheduler/claims.ts';
import { VolumeUse } from '../scheduler/volume-use.ts';
import type { Context, Micros, Sim, Task, Timer } from '../../base/sim/sim.ts';
import { removeNode } from './remove-node.ts';
import { type Unneeded, unneededNodes } from './scale-down.ts';
import { type GroupLimits, planScaleUp } from './scale-up.ts';
import { statusText, type Transitions } from './status-text.ts';
import { machineKept, machineRemoved, machinesOrdered } from './decisions.ts';

const NAME = 'cluster-autoscaler';
const STATUS = 'cluster-autoscaler-status';
const SYSTEM = 'kube-system';
const SECOND_US = 1_000_000;
/** --scan-interval */
const SCAN_US = 10 * SECOND_US;
/** Pods that are all younger wait for the next scan, because more may follow. */
const NEW_POD_US = 2 * SECOND_US;
/** --scale-down-unneeded-time and --scale-down-delay-after-add */
const UNNEEDED_US = 600 * SECOND_US;
/** --max-empty-bulk-delete */
const MAX_AT_ONCE = 10;
/** The trace links an order to so many of its pods. */
const MAX_READS = 10;

export function startAutoscaler(sim: Sim, limits: GroupLimits): void {
  const transport = createNetTransport(sim);
  const client = createClient(sim, transport, { name: NAME, user: componentUser(NAME), qps: 5, burst: 10 });
  const informers = createInformerFactory(sim, client);
  informers.informer(nodes);
  informers.informer(podDisruptionBudgets);
  const claims = new Claims(sim, client, new VolumeUse(), () => {});
  const autoscaler = new Autoscaler(sim, { client, informers, claims, limits });
  informers.informer(pods).handle({
    add: (pod) => autoscaler.notice(pod),
    update: (pod) => autoscaler.notice(pod),
  });
  informers.startAll();
  sim.spawn(
    (function* (): Task<void> {
      yield* informers.waitForSync();
      yield* claims.waitForSync();
      autoscaler.scanLater(0);
    })(),
  );
}

interface Parts {
  readonly client: Client;
  readonly informers: InformerFactory;
  readonly claims: Claims;
  readonly limits: GroupLimits;
}

class Autoscaler {
  readonly #sim: Sim;
  readonly #parts: Parts;
  readonly #recorder: EventRecorder;
  #timer: Timer | undefined;
  #scanUs: Micros = 0;
  /** Since when each node is not needed. */
  readonly #unneeded = new Map<string, Micros>();
  readonly #removing = new Set<string>();
  #grownUs: Micros = -Infinity;
  /** What the ConfigMap shows, without its times. */
  #shown = '';
  #since: Transitions | undefined;

  constructor(sim: Sim, parts: Parts) {
    this.#sim = sim;
    this.#parts = parts;
    this.#recorder = createEventRecorder(sim, parts.client, { component: NAME });
  }

  /** A user waits for a pod that needs a machine, so the next scan is foreground. */
  notice(pod: Pod): void {
    if (this.#timer === undefined || !isUnschedulable(pod)) return;
    this.#timer.cancel();
    this.#timer = this.#sim.clock.after(Math.max(0, this.#scanUs - this.#sim.clock.nowUs), false, () => this.#begin());
  }

  scanLater(delayUs: Micros): void {
    this.#scanUs = this.#sim.clock.nowUs + delayUs;
    this.#timer = this.#sim.clock.after(delayUs, true, () => this.#begin());
  }

  #begin(): void {
    this.#timer = undefined;
    this.#sim.spawn(this.#scan({ ...this.#sim.startedBy, background: true }));
  }

  *#scan(background: Context): Task<void> {
    const group = yield* this.#ask(background, { do: 'get-group', name: GROUP });
    if (group !== undefined) {
      const all = [...this.#parts.informers.informer(pods).list()];
      const grown = yield* this.#growIfNeeded(group, all, background);
      const unneeded = grown > 0 ? [] : this.#judgeNodes(group, all);
      yield* this.#report(background, group, grown, unneeded.length);
      if (grown === 0) this.#shrink(group, unneeded, background);
    }
    this.scanLater(SCAN_US);
  }

  *#ask(ctx: Context, request: FleetRequest): Task<GroupFacts | undefined> {
    const answer = yield* this.#sim.net.call<CloudAnswer>(cloudAddress, request, ctx);
    return answer.ok && answer.value.ok ? answer.value.group : undefined;
  }

  /** Returns the number of ordered machines. */
  *#growIfNeeded(group: GroupFacts, all: readonly Pod[], background: Context): Task<number> {
    const { limits, claims } = this.#parts;
    const pending = all.filter(isUnschedulable);
    const { calendar, nowUs } = this.#sim.clock;
    if (pending.every(({ metadata }) => nowUs - calendar.instantOf(metadata.creationTimestamp) < NEW_POD_US)) return 0;
    const ctx: Context = { ...background, background: false };
    const plan = planScaleUp({
      nodes: this.#readyNodes(),
      pods: all,
      pending,
      group,
      limits,
      claimsOf: (pod) => claims.of(pod),
    });
    if (plan.machines === 0) {
      for (const { pod, why } of plan.refused)
        this.#recorder.event(background, pod, 'Normal', 'NotTriggerScaleUp', `pod didn't trigger scale-up: ${why}`);
      return 0;
    }
    const before = group.machines.length + group.starting.length;
    const size = before + plan.machines;
    const span = this.#sim.trace.start('reconcile', ctx, { verb: 'scale up', object: `machines/${GROUP}` });
    const note = (text: string): void => this.#note(span, 'ScaledUpGroup', text);
    note(`Scale-up: setting group ${GROUP} size to ${size} instead of ${before} (max: ${limits.maximum})`);
    yield* this.#ask(span, { do: 'grow-group', name: GROUP, by: plan.machines });
    note(`Scale-up: group ${GROUP} size set to ${size} instead of ${before} (max: ${limits.maximum})`);
    const message = `pod triggered scale-up: [{${GROUP} ${before}->${size} (max: ${limits.maximum})}]`;
    for (const pod of plan.triggers) this.#recorder.event(span, pod, 'Normal', 'TriggeredScaleUp', message);
    this.#sim.trace.end(span, {
      ...machinesOrdered({ machines: plan.machines, pods: plan.triggers.length, before, maximum: limits.maximum }),
      reads: plan.triggers.slice(0, MAX_READS).map(({ metadata }) => Number(metadata.resourceVersion)),
    });
    this.#grownUs = nowUs;
    return plan.machines;
  }

  #readyNodes(): readonly KubeNode[] {
    const isReady = ({ status }: KubeNode): boolean =>
      status.conditions?.find(({ type }) => type === 'Ready')?.status === 'True';
    return [...this.#parts.informers.informer(nodes).list()].filter(isReady);
  }

  #judgeNodes(group: GroupFacts, all: readonly Pod[]): readonly Unneeded[] {
    const { informers, claims } = this.#parts;
    const names = group.machines.filter((name) => !this.#removing.has(name));
    const budgets = [...informers.informer(podDisruptionBudgets).list()];
    const found = unneededNodes(names, {
      nodes: this.#readyNodes(),
      pods: all,
      budgets,
      claimsOf: (pod) => claims.of(pod),
    });
    const current = new Set(found.map(({ node }) => node.metadata.name));
    for (const name of this.#unneeded.keys()) if (!current.has(name)) this.#unneeded.delete(name);
    for (const name of current) if (!this.#unneeded.has(name)) this.#unneeded.set(name, this.#sim.clock.nowUs);
    return found;
  }

  /** Removes all empty nodes together, and one node with pods at a time, because its pods need the others. */
  #shrink(group: GroupFacts, unneeded: readonly Unneeded[], ctx: Context): void {
    const { nowUs } = this.#sim.clock;
    if (this.#removing.size > 0 || group.starting.length > 0 || nowUs - this.#grownUs < UNNEEDED_US) return;
    const spare = group.machines.length - this.#parts.limits.minimum;
    const due = unneeded.filter(({ node }) => nowUs - (this.#unneeded.get(node.metadata.name) ?? nowUs) >= UNNEEDED_US);
    const empty = due.filter((each) => each.pods.length === 0);
    const chosen = empty.length > 0 ? empty.slice(0, Math.min(spare, MAX_AT_ONCE)) : due.slice(0, Math.min(spare, 1));
    for (const each of chosen) {
      const { name } = each.node.metadata;
      this.#removing.add(name);
      this.#sim.spawn(this.#remove(each, ctx));
    }
  }

  *#remove(unneeded: Unneeded, ctx: Context): Task<void> {
    const { name } = unneeded.node.metadata;
    const span = this.#sim.trace.start('reconcile', ctx, { verb: 'scale down', object: `nodes/${name}` });
    const tools = { sim: this.#sim, client: this.#parts.client, recorder: this.#recorder };
    const note = (reason: string, text: string): void => this.#note(span, reason, text);
    const isEmpty = yield* removeNode(tools, span, unneeded, note);
    if (isEmpty) yield* this.#ask(span, { do: 'remove-machine', name: GROUP, machine: name });
    this.#sim.trace.end(
      span,
      isEmpty ? machineRemoved({ node: name, minutes: UNNEEDED_US / SECOND_US / 60 }) : machineKept(name),
    );
    this.#removing.delete(name);
    this.#unneeded.delete(name);
  }

  /** An event about the status. */
  #note(ctx: Context, reason: string, text: string): void {
    const about: EventSubject = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: STATUS, namespace: SYSTEM } };
    this.#recorder.event(ctx, about, 'Normal', reason, text);
  }

  /** Simplified: the ConfigMap is written when something has changed, not at every scan. */
  *#report(ctx: Context, group: GroupFacts, grown: number, candidates: number): Task<void> {
    const known = [...this.#parts.informers.informer(nodes).list()].filter(({ metadata }) =>
      group.machines.includes(metadata.name),
    );
    const ready = this.#readyNodes().filter(({ metadata }) => group.machines.includes(metadata.name)).length;
    const target = group.machines.length + group.starting.length + grown;
    const unregistered = target - known.length;
    const counts = {
      target,
      ready,
      unready: known.length - ready,
      unregistered,
      candidates,
      isGrowing: unregistered > 0,
    };
    const shown = JSON.stringify(counts);
    if (shown === this.#shown) return;
    const now = this.#sim.clock.timestamp;
    const before = this.#shown === '' ? undefined : (JSON.parse(this.#shown) as typeof counts);
    this.#since = {
      health: this.#since?.health ?? now,
      scaleUp: before?.isGrowing === counts.isGrowing ? (this.#since?.scaleUp ?? now) : now,
      scaleDown:
        before !== undefined && before.candidates > 0 === candidates > 0 ? (this.#since?.scaleDown ?? now) : now,
    };
    const status = statusText({ name: GROUP, ...this.#parts.limits, ...counts }, now, this.#since);
    const annotations = {
      'cluster-autoscaler.kubernetes.io/last-updated': `${now.replace('T', ' ').replace('Z', '')} +0000 UTC`,
    };
    const { client } = this.#parts;
    const written = yield* client.patch(
      ctx,
      configMaps,
      SYSTEM,
      STATUS,
      { metadata: { annotations }, data: { status } },
      'merge',
    );
    const metadata = { name: STATUS, namespace: SYSTEM, annotations };
    const done = written.ok
      ? written
      : yield* client.create(ctx, configMaps, { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { status } });
    if (done.ok) this.#shown = shown;
  }
}

function isUnschedulable(pod: Pod): boolean {
  const condition = podCondition(pod, 'PodScheduled');
  if (pod.spec.nodeName || isPodTerminal(pod) || pod.metadata.deletionTimestamp !== undefined) return false;
  // A pod that evicts others will get their place.
  return condition?.status === 'False' && condition.reason === 'Unschedulable' && !pod.status.nominatedNodeName;
}
