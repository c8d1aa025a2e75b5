// Limits the events that a component writes: it counts repeats, combines similar events, and limits the events about
// each object.
// Models staging/src/k8s.io/client-go/tools/record/events_cache.go. It only decides; event-recorder.ts sends the
// events.
import type { ObjectReference } from '../../api/shared/object/object-reference.ts';
import type { Micros, Sim } from '../../base/sim/sim.ts';

/** `Normal` reports regular steps, `Warning` reports problems that a user should look at. */
export type EventType = 'Normal' | 'Warning';

/** The content of an event, without its name and count. */
export interface EventFacts {
  readonly involvedObject: ObjectReference;
  readonly type: EventType;
  readonly reason: string;
  readonly message: string;
}

/** The event to write: a new one (`count` is 1), or an existing one with a higher count. */
export interface Observation {
  readonly facts: EventFacts;
  readonly name: string;
  readonly count: number;
  readonly first: string;
  readonly last: string;
  readonly messageChanged: boolean;
}

export interface EventCorrelator {
  /** Undefined when there were too many events about the object. `name` is used if the event is new. */
  observe(facts: EventFacts, at: string, name: string): Observation | undefined;
}

/**
 * What is remembered of one object. Every pod has two of these records while it exists, so they must be small. They are
 * linked lists that are searched from the start, and they share their texts. Few objects have more than five entries.
 */
interface ObjectRecord {
  tokens: number;
  takenUs: Micros;
  reasons: ReasonRecord | undefined;
}

/** Events with the same type and reason. If there are too many different messages, they are combined into one event. */
interface ReasonRecord {
  readonly type: EventType;
  readonly reason: string;
  /** The recent different messages, oldest first. */
  messages: readonly string[];
  lastUs: Micros;
  events: EventRecord | undefined;
  older: ReasonRecord | undefined;
}

/** One event in the cluster. */
interface EventRecord {
  /** The `fieldPath` of the event's object, or COMBINED. */
  readonly fieldPath: string;
  message: string;
  readonly name: string;
  readonly first: string;
  count: number;
  older: EventRecord | undefined;
}

const similarWithinUs = 10 * 60 * 1_000_000;
const similarMost = 10;
const rateLimit = { perUs: 1 / 300_000_000, burst: 25 };
/**
 * Limits for the remembered objects, for the reasons of an object, and for the events of a reason. The oldest are
 * dropped.
 */
const objectLimit = 4096;
const chainLimit = 64;
const COMBINED = '(combined from similar events): ';

export function createEventCorrelator(sim: Sim): EventCorrelator {
  const objects = new Map<string, ObjectRecord>();

  function remember({ involvedObject, type }: EventFacts, nowUs: Micros): ObjectRecord {
    const hasOwnLimit = type === 'Warning';
    const key = hasOwnLimit ? `${objectKey(involvedObject)}|${type}` : objectKey(involvedObject);
    const existing = objects.get(key);
    if (existing !== undefined) objects.delete(key);
    const object = existing ?? { tokens: rateLimit.burst, takenUs: nowUs, reasons: undefined };
    objects.set(key, object);
    if (objects.size > objectLimit) {
      for (const oldest of objects.keys()) {
        objects.delete(oldest);
        break;
      }
    }
    return object;
  }

  return {
    observe(facts, at, name) {
      const nowUs = sim.clock.nowUs;
      const object = remember(facts, nowUs);
      const reason = reasonOf(object, facts, nowUs);
      const combined = isOneOfMany(reason, facts.message, nowUs);
      const message = combined ? COMBINED + facts.message : facts.message;
      const event = eventOf(reason, combined ? COMBINED : (facts.involvedObject.fieldPath ?? ''), message, at, name);
      const messageChanged = event.message !== message;
      event.message = message;
      event.count += 1;
      if (!takeToken(object, nowUs)) return undefined;
      return {
        facts: combined ? { ...facts, message } : facts,
        name: event.name,
        count: event.count,
        first: event.first,
        last: at,
        messageChanged,
      };
    },
  };
}

/** Uses the uid as the key if there is one. Its text is shared with the object, so it needs no additional memory. */
function objectKey({ apiVersion, kind, namespace, name, uid }: ObjectReference): string {
  return uid === undefined || uid === '' ? `${apiVersion}|${kind}|${namespace ?? ''}|${name}` : uid;
}

function reasonOf(object: ObjectRecord, { type, reason }: EventFacts, nowUs: Micros): ReasonRecord {
  let length = 1;
  for (let entry = object.reasons; entry !== undefined; entry = entry.older) {
    if (entry.type === type && entry.reason === reason) return entry;
    if (++length >= chainLimit) entry.older = undefined;
  }
  object.reasons = { type, reason, messages: [], lastUs: nowUs, events: undefined, older: object.reasons };
  return object.reasons;
}

function isOneOfMany(reason: ReasonRecord, message: string, nowUs: Micros): boolean {
  const { messages } = reason;
  if (nowUs - reason.lastUs > similarWithinUs) reason.messages = [message];
  else if (!messages.includes(message)) reason.messages = messages.concat(message);
  reason.lastUs = nowUs;
  if (reason.messages.length < similarMost) return false;
  reason.messages = reason.messages.slice(1);
  return true;
}

function eventOf(reason: ReasonRecord, fieldPath: string, message: string, at: string, name: string): EventRecord {
  let length = 1;
  for (let event = reason.events; event !== undefined; event = event.older) {
    if (event.fieldPath === fieldPath && (fieldPath === COMBINED || event.message === message)) return event;
    if (++length >= chainLimit) event.older = undefined;
  }
  reason.events = { fieldPath, message, name, first: at, count: 0, older: reason.events };
  return reason.events;
}

/** Each object has a bucket of tokens for each type of event, which refills slowly. Every event takes one. */
function takeToken(object: ObjectRecord, nowUs: Micros): boolean {
  object.tokens = Math.min(rateLimit.burst, object.tokens + (nowUs - object.takenUs) * rateLimit.perUs);
  object.takenUs = nowUs;
  if (object.tokens < 1) return false;
  object.tokens -= 1;
  return true;
}
