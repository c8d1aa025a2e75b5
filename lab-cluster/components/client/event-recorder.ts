// Writes core/v1 Events about objects. The caller does not wait: events are queued and sent in the background.
// Models staging/src/k8s.io/client-go/tools/record.
import { events } from '../../api/core/event/kind.ts';
import type { KubeEvent } from '../../api/core/event/types.ts';
import type { Draft } from '../../api/shared/object/object.ts';
import type { ObjectReference } from '../../api/shared/object/object-reference.ts';
import type { Context, Sim, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import type { Client } from './client.ts';
import { sharedText } from './shared-text.ts';
import { createEventCorrelator, type EventFacts, type EventType, type Observation } from './event-correlator.ts';
import { eventNames } from './event-name.ts';

/** The object of an event, or those fields of a reference that the caller knows. */
export interface EventSubject {
  readonly apiVersion?: string;
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly uid?: string;
    readonly resourceVersion?: string;
  };
}

export interface EventRecorder {
  /** Records an event about `object`. Returns at once. Events that come too often are dropped. */
  event(
    ctx: Context,
    object: EventSubject,
    type: EventType,
    reason: string,
    message: string,
    options?: EventOptions,
  ): void;
}

export interface EventOptions {
  /** The part of the object, for example `spec.containers{web}`. */
  readonly fieldPath?: string;
}

export interface EventSource {
  /** `replicaset-controller`, `kubelet`. */
  readonly component: string;
  /** Name of the node, for components that run on one. */
  readonly host?: string;
}

interface Outgoing {
  readonly facts: EventFacts;
  readonly ctx: Context;
  readonly at: string;
  readonly name: string;
}

/** Limit for events that wait to be sent. More are dropped, like in upstream's broadcaster. */
const queueLimit = 1000;
const sendAttempts = 12;
const retryMs = 10_000;

interface Outbox {
  readonly sim: Sim;
  readonly client: Client;
  readonly source: EventSource;
  readonly correlator: ReturnType<typeof createEventCorrelator>;
  readonly outgoing: Outgoing[];
  isSending: boolean;
}

export function createEventRecorder(sim: Sim, client: Client, source: EventSource): EventRecorder {
  const outbox: Outbox = {
    sim,
    client,
    source,
    correlator: createEventCorrelator(sim),
    outgoing: [],
    isSending: false,
  };
  const nameOf = eventNames(sim);
  return {
    event(ctx, object, type, reason, message, options = {}) {
      if (outbox.outgoing.length >= queueLimit) return;
      const name = nameOf(object.metadata.name);
      const facts: EventFacts = {
        involvedObject: referenceTo(object, options),
        type,
        reason,
        message: sharedText(message),
      };
      outbox.outgoing.push({ facts, ctx, at: sim.clock.timestamp, name });
      if (outbox.isSending) return;
      outbox.isSending = true;
      sim.spawn(sendAll(outbox));
    },
  };
}

function* sendAll(outbox: Outbox): Task<void> {
  const { sim, correlator, outgoing } = outbox;
  for (let next = outgoing.shift(); next !== undefined; next = outgoing.shift()) {
    const observation = correlator.observe(next.facts, next.at, next.name);
    for (let attempt = 0; observation !== undefined && attempt < sendAttempts; attempt++) {
      if ((yield* send(outbox, observation, next.ctx)) !== 'again') break;
      // A random first wait spreads the requests of all clients after an outage.
      yield* sleep(sim, attempt === 0 ? retryMs * sim.rng.unit() : retryMs, next.ctx.background);
    }
  }
  outbox.isSending = false;
}

function* send({ client, source }: Outbox, observation: Observation, ctx: Context): Task<'sent' | 'refused' | 'again'> {
  const { facts, count, first, last, name } = observation;
  const { namespace } = eventPlace(facts);
  if (count > 1) {
    const change = { count, lastTimestamp: last, ...(observation.messageChanged ? { message: facts.message } : {}) };
    const patched = yield* client.patch(ctx, events, namespace, name, change, 'strategic');
    if (patched.ok) return 'sent';
    if (patched.status.code === 0) return 'again';
    if (patched.status.reason !== 'NotFound') return 'refused';
  }
  const created = yield* client.create(ctx, events, eventOf(facts, source, { name, namespace, count, first, last }));
  if (created.ok) return 'sent';
  return created.status.code === 0 ? 'again' : 'refused';
}

/** Events about cluster-scoped objects are written to the namespace `default`. */
function eventPlace(facts: EventFacts): { readonly namespace: string } {
  return { namespace: facts.involvedObject.namespace ?? 'default' };
}

/** A reference to the object, without fields that are unknown. */
export function referenceTo(object: EventSubject, options: EventOptions = {}): ObjectReference {
  const { namespace, name, uid, resourceVersion } = object.metadata;
  const { apiVersion, kind } = object;
  const fieldPath = options.fieldPath === undefined ? undefined : sharedText(options.fieldPath);
  // Nearly all references have one of these two sets of fields. Object literals need less memory than objects built
  // with spreads.
  if (namespace !== undefined && resourceVersion !== undefined && uid !== undefined && apiVersion !== undefined) {
    return fieldPath === undefined
      ? { kind, namespace, name, uid, apiVersion, resourceVersion }
      : { kind, namespace, name, uid, apiVersion, resourceVersion, fieldPath };
  }
  return {
    kind: object.kind,
    ...(namespace === undefined ? {} : { namespace }),
    name,
    ...(uid === undefined ? {} : { uid }),
    ...(apiVersion === undefined ? {} : { apiVersion }),
    ...(resourceVersion === undefined ? {} : { resourceVersion }),
    ...(fieldPath === undefined ? {} : { fieldPath }),
  };
}

interface EventStamp {
  readonly name: string;
  readonly namespace: string;
  readonly count: number;
  readonly first: string;
  readonly last: string;
}

function eventOf(facts: EventFacts, source: EventSource, stamp: EventStamp): Draft<KubeEvent> {
  return {
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name: stamp.name, namespace: stamp.namespace },
    involvedObject: facts.involvedObject,
    reason: facts.reason,
    message: facts.message,
    source:
      source.host === undefined ? { component: source.component } : { component: source.component, host: source.host },
    firstTimestamp: stamp.first,
    lastTimestamp: stamp.last,
    count: stamp.count,
    type: facts.type,
    eventTime: null,
    reportingComponent: source.component,
    reportingInstance: source.host ?? '',
  };
}
