// Writes events.k8s.io/v1 Events about objects. Repeated events become a series of one event.
// Models staging/src/k8s.io/client-go/tools/events: event_recorder.go and event_broadcaster.go.
import type { EventV1 } from '../../api/events/event/types.ts';
import { eventsV1 } from '../../api/events/event/kind.ts';
import type { Context, Micros, Sim, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import type { Client } from './client.ts';
import type { EventType } from './event-correlator.ts';
import { type EventSubject, referenceTo } from './event-recorder.ts';
import { eventNames } from './event-name.ts';
import { sharedText } from './shared-text.ts';

export interface SeriesRecorder {
  /**
   * Records an event about `object` and the action that caused it. Returns at once. Events that come too often are
   * dropped.
   */
  event(ctx: Context, object: EventSubject, facts: SeriesFacts): void;
}

export interface SeriesFacts {
  readonly type: EventType;
  readonly reason: string;
  /** The action during which the event happened, for example `Binding`. */
  readonly action: string;
  readonly note: string;
}

/** A recent event. Equal events only increase its count, which is written from time to time. */
interface RecentEvent {
  readonly namespace: string;
  readonly name: string;
  lastUs: Micros;
  /** 0 if the event happened only once. */
  count: number;
  /** The count that was last written to the cluster. */
  writtenCount: number;
}

type Message =
  { readonly ctx: Context; readonly event: EventV1 } | { readonly ctx: Context; readonly recentEvent: RecentEvent };

/** Limit for events that wait to be sent. More are dropped, like in upstream's broadcaster. */
const queueLimit = 1000;
const sendAttempts = 12;
const retryMs = 10_000;
/** Each wait is longer by a random part of this share. */
const retryJitter = 0.25;
/** A series ends when no equal event happens for this long. */
const finishUs = 6 * 60 * 1_000_000;
/** The count of a continuing series is written at every fifth sweep, which is every half hour. */
const sweepsPerWrite = 5;
const noteMost = 1024;
/** The cause of periodic writes, which have no single cause. */
const routine: Context = { span: 0, background: true };

/** `controller` is the reporting component, for example `default-scheduler`. */
export function createSeriesRecorder(sim: Sim, client: Client, controller: string): SeriesRecorder {
  return new Recorder(sim, client, controller);
}

class Recorder implements SeriesRecorder {
  readonly #sim: Sim;
  readonly #client: Client;
  readonly #controller: string;
  readonly #instance: string;
  readonly #recentEvents = new Map<string, RecentEvent>();
  readonly #outgoing: Message[] = [];
  readonly #nameOf: (object: string) => string;
  #sending = false;
  #sweeping = false;
  #sweeps = 0;

  constructor(sim: Sim, client: Client, controller: string) {
    this.#sim = sim;
    this.#client = client;
    this.#controller = controller;
    this.#instance = `${controller}-${sim.machine.name}`;
    this.#nameOf = eventNames(sim);
  }

  event(ctx: Context, object: EventSubject, facts: SeriesFacts): void {
    if (this.#outgoing.length >= queueLimit) return;
    const { nowUs } = this.#sim.clock;
    const { uid = object.metadata.name, resourceVersion = '' } = object.metadata;
    // The key contains the resourceVersion, so an event about a changed object is a new event.
    const key = `${uid}|${resourceVersion}|${facts.type}|${facts.reason}|${facts.action}`;
    const recentEvent = this.#recentEvents.get(key);
    if (recentEvent === undefined) {
      const event = this.#eventOf(object, facts);
      const { name, namespace = 'default' } = event.metadata;
      this.#recentEvents.set(key, { namespace, name, lastUs: nowUs, count: 0, writtenCount: 0 });
      this.#sweepLater();
      return this.#send({ ctx, event });
    }
    recentEvent.lastUs = nowUs;
    recentEvent.count = recentEvent.count === 0 ? 2 : recentEvent.count + 1;
    if (recentEvent.count === 2) this.#send({ ctx, recentEvent });
  }

  #eventOf(object: EventSubject, { type, reason, action, note }: SeriesFacts): EventV1 {
    const { name, namespace = 'default' } = object.metadata;
    return {
      apiVersion: 'events.k8s.io/v1',
      kind: 'Event',
      metadata: { name: this.#nameOf(name), namespace } as EventV1['metadata'],
      eventTime: this.#sim.clock.calendar.microTimestamp(this.#sim.clock.nowUs),
      reportingController: this.#controller,
      reportingInstance: this.#instance,
      action,
      reason,
      regarding: referenceTo(object),
      note: sharedText(note.length > noteMost ? note.slice(0, noteMost) : note),
      type,
    };
  }

  #send(message: Message): void {
    this.#outgoing.push(message);
    if (this.#sending) return;
    this.#sending = true;
    this.#sim.spawn(this.#sendAll());
  }

  *#sendAll(): Task<void> {
    for (let next = this.#outgoing.shift(); next !== undefined; next = this.#outgoing.shift()) {
      for (let attempt = 0; attempt < sendAttempts && !(yield* this.#isDelivered(next)); attempt++) {
        yield* sleep(this.#sim, retryMs * (1 + retryJitter * this.#sim.rng.unit()), next.ctx.background);
      }
    }
    this.#sending = false;
  }

  /** False when the API server did not answer. A rejected event is not sent again. */
  *#isDelivered(message: Message): Task<boolean> {
    if ('event' in message) {
      const created = yield* this.#client.create(message.ctx, eventsV1, message.event);
      return created.ok || created.status.code !== 0;
    }
    const { namespace, name, count, lastUs } = message.recentEvent;
    message.recentEvent.writtenCount = count;
    const series = { count, lastObservedTime: this.#sim.clock.calendar.microTimestamp(lastUs) };
    const patched = yield* this.#client.patch(message.ctx, eventsV1, namespace, name, { series }, 'strategic');
    return patched.ok || patched.status.code !== 0;
  }

  /** Checks all recent events every six minutes, as long as there are any. */
  #sweepLater(): void {
    if (this.#sweeping) return;
    this.#sweeping = true;
    this.#sim.clock.after(finishUs, true, () => {
      this.#sweeping = false;
      this.#sweeps += 1;
      const oldestUs = this.#sim.clock.nowUs - finishUs;
      for (const [key, recentEvent] of this.#recentEvents) {
        const isOver = recentEvent.lastUs < oldestUs;
        if (isOver) this.#recentEvents.delete(key);
        if (recentEvent.count > recentEvent.writtenCount && (isOver || this.#sweeps % sweepsPerWrite === 0))
          this.#send({ ctx: routine, recentEvent });
      }
      if (this.#recentEvents.size > 0) this.#sweepLater();
    });
  }
}
