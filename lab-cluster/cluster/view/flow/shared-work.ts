// Finds work that belongs to an action, although its span names another cause or none.
import type { SpanId } from '../../../base/sim/sim.ts';
import type { SpanRow } from '../picture-types.ts';
import type { FlowSource } from './flow-source.ts';
import { isWork, pluralOf } from './span-tree.ts';
import { followsFromEdit } from './ssh-session.ts';

/** For this long, work on the action's objects belongs to it, even if a work queue has kept an older cause. */
export const SHARED_WORK_US = 30_000_000;
/** How long an action waits for work on a timer, such as that of an autoscaler or a standby. */
export const TIMER_US = 120_000_000;
/** kube-proxy applies an event within this time, if the event changes any rule. */
const PROXY_SYNC_US = 2_000_000;
/** Faults that a component notices on a timer. */
const NODE_FAULTS = /^(?:cut|lose packets|slow down|fill the disk|free the disk|repair|plug in|expire|renew)/;

export class SharedWork {
  readonly #source: FlowSource;
  /** The watch events that no work has followed yet, by object. kube-proxy syncs all Services at once, so its key is its name. */
  readonly #waiting = new Map<string, SpanId>();
  /** The ends of processes, by the Lease for which they may have competed. */
  readonly #ended = new Map<string, SpanRow>();

  /** The scheduler's last decision about each pod that fits on no node. */
  readonly #pending = new Map<string, SpanId>();
  /** The requests that created Services. The pods behind a new Service can come from an earlier action, and become ready later. */
  readonly #newServices = new Map<string, SpanId>();
  readonly #created = new Set<string>();
  readonly #input: SpanRow;
  #session: SpanRow | undefined;

  constructor(source: FlowSource, input: SpanRow) {
    this.#input = input;
    this.#source = source;
  }

  note(span: SpanRow): void {
    if (span.component === 'sshd' && span.cause === this.#input.id) this.#session = span;
    if (span.kind === 'decide' && span.did.startsWith('found no node')) this.#pending.set(span.object, span.id);
    else if (span.kind === 'decide') this.#pending.delete(span.object);
    if (span.kind === 'request' && span.code === 201 && span.object.startsWith('services/')) this.#newServices.set(span.object, span.id);
    if (span.kind === 'watch' && span.verb === 'added') this.#created.add(span.object);
    if (span.kind === 'watch') this.#waiting.set(queueKey(span), span.id);
    else if (isWork(span)) this.#waiting.delete(queueKey(span));
    else if (span.kind === 'life' && !span.verb.endsWith('start')) this.#ended.set(`leases/kube-system/${pluralOf(span.component)}`, span);
  }

  /** For work that needs the action, such as work on an object that the action created. */
  knownCauseOf(span: SpanRow): SpanId | undefined {
    if (!isWork(span)) return this.#takeOver(span);
    if (span.kind === 'decide' && this.#pending.has(span.object)) return this.#pending.get(span.object);
    const event = this.#queuedEvent(span);
    if (event === undefined || this.#created.has(span.object)) return event;
    const waitedUs = span.startUs - (this.#source.span(event)?.startUs ?? 0);
    return span.component.startsWith('kube-proxy/') && waitedUs < PROXY_SYNC_US ? event : undefined;
  }

  /** For work that only fits the action in time and place. Something else may have caused it. */
  likelyCauseOf(span: SpanRow): SpanId | undefined {
    if (this.#session && followsFromEdit(this.#session, span)) return this.#session.id;
    if (!isWork(span) || span.startUs - this.#input.startUs > TIMER_US) return undefined;
    if (span.verb === 'scale up') return this.#pending.values().next().value;
    return this.#isEffectOfFault(span) ? this.#input.id : this.#queuedEvent(span);
  }

  #queuedEvent(span: SpanRow): SpanId | undefined {
    if (span.startUs - this.#input.startUs >= SHARED_WORK_US || span.background) return undefined;
    return (
      this.#waiting.get(queueKey(span)) ?? (span.component === 'endpointslice-controller' ? this.#newServices.get(span.object) : undefined)
    );
  }

  #isEffectOfFault({ component, object, host, did, saw }: SpanRow): boolean {
    if (did === '' || !NODE_FAULTS.test(this.#input.verb)) return false;
    const node = component === 'node-lifecycle-controller' ? object.split('/')[1] : saw.includes(' is evicted') ? host : undefined;
    return node !== undefined && this.#input.object.split(/[ /]/).includes(node);
  }

  /** A standby polls the Lease on a timer, so the request that takes it over has no link to the leader's end. */
  #takeOver(span: SpanRow): SpanId | undefined {
    const end = span.kind === 'request' && span.verb === 'update' && span.revision > 0 ? this.#ended.get(span.object) : undefined;
    if (end === undefined) return undefined;
    const { before, after } = this.#source.versions(span.object, span.revision);
    if (holderOf(after) === '') return undefined;
    this.#ended.delete(span.object);
    return holderOf(before) === holderOf(after) ? undefined : end.id;
  }
}

function holderOf(lease: unknown): string {
  return (lease as { readonly spec?: { readonly holderIdentity?: string } } | undefined)?.spec?.holderIdentity ?? '';
}

function queueKey({ component, object }: SpanRow): string {
  return component.startsWith('kube-proxy/') ? component : object;
}
