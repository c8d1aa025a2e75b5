// The process of an operator that an image file describes. It watches the kinds of its rules, and runs a pass when an
// object changes, or anything that the last pass for that object has read.
// Simplified: replicas elect no leader. Each of them reconciles.
import type { Kind } from '../../api/kind.ts';
import { keyOf, type KubeObject } from '../../api/shared/object/object.ts';
import type { UserInfo } from '../../api/shared/requests/request.ts';
import type { Client, Transport } from '../client/client.ts';
import { createEventRecorder, type EventRecorder } from '../client/event-recorder.ts';
import type { StartableInformer } from '../client/informer.ts';
import { done, type Outcome, retry, startReconcileLoop } from '../client/reconcile-loop.ts';
import { createClient } from '../client/rest-client.ts';
import { createWorkQueue, type WorkQueue } from '../client/work-queue.ts';
import type { Context, Micros, Sim, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import type { PodFacts } from './functions.ts';
import { sortedJson } from './json-values.ts';
import { type KindName, type OperatorDefinition, type Rule, rulesFor } from './operator-definition.ts';
import { PassReads } from './pass-reads.ts';
import { Pass, textOf } from './pass.ts';
import { idOf, WatchedObjects } from './watched-objects.ts';
import { namedObject } from '../client/pass-decisions.ts';
import { nothingToDo, objectGone } from '../client/routine-decisions.ts';
import { operatorChangeText, operatorPass, operatorPaused } from './decisions.ts';

export interface OperatorOptions {
  readonly transport: Transport;
  /** The service account of its pod. */
  readonly user: UserInfo;
  readonly pod: PodFacts;
  readonly print: (line: string) => void;
  readonly exit: (ctx: Context, code: number) => void;
}

/** A rule with one of its objects, or a rule for the start. */
interface Subject {
  readonly rule: Rule;
  readonly informer: StartableInformer | undefined;
  readonly key: string;
  /** What its last pass has read. */
  readonly ids: Set<string>;
  /** The uid of the object that has got the event "Simulated". */
  marked?: string;
  /** Passes that changed something, since `sinceUs`. */
  busy: { readonly sinceUs: Micros; count: number };
}

const WORKERS = 4;
const MAX_WAIT_MS = 30_000;
/** A longer wait is background work, so that the cluster can be idle. */
const FOREGROUND_MS = 4_000;
const MIN_AGAIN_MS = 1_000;
/** A rule whose every pass causes another one is slowed down to this rate. */
const BUSY = { passes: 50, windowUs: 10_000_000 } as const;

export function runOperator(sim: Sim, definition: OperatorDefinition, options: OperatorOptions): void {
  new Operator(sim, definition, options).start();
}

class Operator {
  readonly #sim: Sim;
  readonly #definition: OperatorDefinition;
  readonly #options: OperatorOptions;
  readonly #client: Client;
  readonly #recorder: EventRecorder;
  readonly #objects: WatchedObjects;
  readonly #queue: WorkQueue;
  readonly #subjects = new Map<string, Subject>();
  /** The keys of the subjects that have read an object, by its id. */
  readonly #readers = new Map<string, Set<string>>();
  readonly #sent = new Map<string, string>();

  constructor(sim: Sim, definition: OperatorDefinition, options: OperatorOptions) {
    const { name } = definition;
    this.#sim = sim;
    this.#definition = definition;
    this.#options = options;
    this.#client = createClient(sim, options.transport, { name, user: options.user, userAgent: `${name}/simulated` });
    this.#recorder = createEventRecorder(sim, this.#client, { component: name });
    this.#queue = createWorkQueue(sim, { firstMs: 50, maxMs: MAX_WAIT_MS });
    this.#objects = new WatchedObjects(sim, this.#client, (kind, key, ctx) => {
      for (const id of [idOf(kind, key), idOf(kind, '*')])
        for (const reader of this.#readers.get(id) ?? []) this.#queue.add(reader, ctx);
    });
  }

  start(): void {
    const sim = this.#sim;
    this.#options.print(`(simulated) ${this.#notice()}`);
    for (const [index, rule] of rulesFor(this.#definition, this.#options.pod.argv).entries()) {
      if (rule.kinds.length === 0) this.#enqueue(`${index}`, { rule, informer: undefined, key: '' }, sim.startedBy);
      for (const name of rule.kinds) sim.spawn(this.#follow(index, rule, name));
    }
    const nameOf = (key: string): string => {
      const subject = this.#subjects.get(key);
      const { namespace, name } = this.#options.pod;
      return subject?.informer === undefined
        ? `pods/${namespace}/${name}`
        : `${subject.informer.kind.collection}/${subject.key}`;
    };
    startReconcileLoop(sim, {
      queue: this.#queue,
      workers: WORKERS,
      nameOf,
      reconcile: (ctx, key) => this.#reconcile(ctx, key),
    });
  }

  #notice(): string {
    return `kubelab simulates ${this.#definition.name}. ${this.#definition.simulated}`.trim();
  }

  /** Waits until the kind exists and may be listed, and then queues its objects. */
  *#follow(index: number, rule: Rule, name: KindName): Task<void> {
    let reported = '';
    for (let waitMs = 500; ; waitMs = Math.min(waitMs * 2, MAX_WAIT_MS)) {
      const background = waitMs > FOREGROUND_MS;
      const found = yield* this.#watch({ span: this.#sim.startedBy.span, background }, name);
      if (typeof found !== 'string') {
        const add = (object: KubeObject, ctx: Context): void =>
          this.#enqueue(
            `${index} ${idOf(found.kind, keyOf(object))}`,
            { rule, informer: found, key: keyOf(object) },
            ctx,
          );
        return found.handle({ add, update: (object, _, ctx) => add(object, ctx), delete: add });
      }
      if (found !== reported) this.#log('error', `cannot watch ${name.apiVersion}/${name.kind}: ${found}`);
      reported = found;
      yield* sleep(this.#sim, waitMs, background);
      this.#objects.forgetRefusals();
    }
  }

  *#watch(ctx: Context, name: KindName): Task<StartableInformer | string> {
    const kind = yield* this.#objects.kind(ctx, name);
    if (!kind.ok) return kind.status.message ?? '';
    if (kind.value === undefined)
      return 'the server does not have this kind; is its CustomResourceDefinition installed?';
    const watch = yield* this.#objects.watch(ctx, kind.value, this.#options.pod.namespace);
    if (!watch.ok) return watch.status.message ?? '';
    return watch.value ?? `User "${this.#options.user.name}" cannot list resource "${kind.value.plural}"`;
  }

  #enqueue(key: string, subject: Pick<Subject, 'rule' | 'informer' | 'key'>, ctx: Context): void {
    if (!this.#subjects.has(key))
      this.#subjects.set(key, { ...subject, ids: new Set(), busy: { sinceUs: this.#sim.clock.nowUs, count: 0 } });
    this.#queue.add(key, ctx);
  }

  *#reconcile(ctx: Context, key: string): Task<Outcome> {
    const subject = this.#subjects.get(key);
    if (subject === undefined) return done(nothingToDo);
    const pauseMs = this.#pauseMs(subject);
    if (pauseMs > 0) {
      this.#queue.addAfter(key, pauseMs, ctx, 'background');
      return done(operatorPaused(BUSY.passes));
    }
    this.#unfollow(key, subject);
    const { informer, rule } = subject;
    const owner = informer && this.#objects.newest(informer, subject.key);
    if (informer !== undefined && owner === undefined) {
      this.#subjects.delete(key);
      return done(objectGone({ kind: informer.kind.kind, key: subject.key }));
    }
    const follow = (id: string): void => {
      subject.ids.add(id);
      this.#readers.set(id, (this.#readers.get(id) ?? new Set<string>()).add(key));
    };
    const [client, objects, { pod }] = [this.#client, this.#objects, this.#options];
    const reads = new PassReads(ctx, { client, objects, follow: informer && follow });
    const namespace = owner?.metadata.namespace ?? pod.namespace;
    const pass = new Pass(
      this.#sim,
      { ctx, client, objects, reads, sent: this.#sent, namespace, owner },
      pod,
      this.#definition.data,
    );
    const problem = (yield* pass.run(rule)) ?? (informer && (yield* this.#writeStatus(ctx, informer.kind, pass)));
    const decision = operatorPass({
      kind: owner?.kind,
      key: subject.key,
      changes: pass.changes,
      isComplete: problem === undefined,
    });
    this.#announce(ctx, subject, pass, problem);
    if (problem !== undefined) {
      objects.forgetRefusals();
      return retry(problem, decision);
    }
    const againMs = Math.min(pass.againMs ?? Infinity, reads.missedKind ? MAX_WAIT_MS : Infinity);
    if (pass.exitCode !== undefined) this.#options.exit(ctx, pass.exitCode);
    else if (againMs < Infinity) this.#queue.addAfter(key, Math.max(againMs, MIN_AGAIN_MS), ctx, 'background');
    return done(decision);
  }

  #pauseMs(subject: Subject): number {
    const { nowUs } = this.#sim.clock;
    if (nowUs - subject.busy.sinceUs >= BUSY.windowUs) subject.busy = { sinceUs: nowUs, count: 0 };
    return subject.busy.count < BUSY.passes ? 0 : (subject.busy.sinceUs + BUSY.windowUs - nowUs) / 1000;
  }

  #unfollow(key: string, { ids }: Subject): void {
    for (const id of ids) {
      const readers = this.#readers.get(id);
      if (readers?.delete(key) === true && readers.size === 0) this.#readers.delete(id);
    }
    ids.clear();
  }

  /** Returns why it failed. */
  *#writeStatus(ctx: Context, kind: Kind, { self, status, changes }: Pass): Task<string | undefined> {
    if (self === undefined || status === undefined) return undefined;
    if (sortedJson(status) === sortedJson((self as { readonly status?: unknown }).status ?? {})) return undefined;
    const object = { ...self, status };
    const written = yield* kind.subresources.includes('status')
      ? this.#client.updateStatus(ctx, kind, object)
      : this.#client.update(ctx, kind, object);
    if (!written.ok) return written.status.code === 404 ? undefined : (written.status.message ?? '');
    this.#objects.remember(kind, written.value);
    if (written.value.metadata.resourceVersion !== self.metadata.resourceVersion)
      changes.push({ verb: 'status', kind: kind.kind, ...namedObject(self) });
    return undefined;
  }

  /**
   * Events and log lines of steps appear only if the pass changed something, because most passes repeat the one before.
   */
  #announce(ctx: Context, subject: Subject, { self, changes, events, lines }: Pass, problem: string | undefined): void {
    const about = self === undefined ? '' : `${self.kind} ${subject.key}: `;
    if (changes.length > 0 || self === undefined)
      for (const line of [...changes.map(operatorChangeText), ...lines]) this.#log('info', `${about}${line}`);
    // A conflict only means that the watch is behind.
    if (problem !== undefined && !/the object has been modified|already exists$/.test(problem)) {
      this.#log('error', `${about}${problem}`);
      if (self !== undefined) this.#recorder.event(ctx, self, 'Warning', 'ReconcileError', problem);
    }
    if (changes.length === 0) return;
    subject.busy.count++;
    if (self === undefined) return;
    if (subject.marked !== self.metadata.uid) this.#recorder.event(ctx, self, 'Normal', 'Simulated', this.#notice());
    subject.marked = self.metadata.uid;
    for (const { type, reason, message } of events)
      this.#recorder.event(ctx, self, type === 'Warning' ? type : 'Normal', textOf(reason), textOf(message));
  }

  #log(level: 'info' | 'error', message: string): void {
    this.#options.print(`time=${this.#sim.clock.timestamp} level=${level} msg=${JSON.stringify(message)}`);
  }
}
