// Collects an episode: all steps that one input caused, in causal order. Other work in the same time is left out.
import type { Catalog } from '../../api/catalog.ts';
import type { SpanId } from '../../base/sim/sim.ts';
import type { Episode, SpanRow } from './picture-types.ts';
import { objectTitle, parseObject } from './titles.ts';
import { withActions } from './step-actions.ts';

/** `later` are the steps after the root, oldest first. Each step comes after its cause. */
export function collectEpisode(root: SpanRow, later: Iterable<SpanRow>, limit: number, catalog: Catalog): Episode {
  const spans: SpanRow[] = [root];
  const members = new Set([root.id]);
  const lists = new HeldLists();
  let truncated = false;
  for (const span of later) {
    if (span.background || span.id === root.id || isRoutine(span)) continue;
    if (lists.hold(span, members)) continue;
    const due = lists.release(span.cause);
    if (due.length === 0 && !members.has(span.cause)) continue;
    for (const member of [...due, span]) {
      if (spans.length < limit) spans.push(member);
      else truncated = true;
      members.add(member.id);
    }
    if (truncated) break;
  }
  spans.sort((one, other) => one.startUs - other.startUs || one.id - other.id);
  return {
    root: root.id,
    title: episodeTitle(root, catalog),
    startUs: root.startUs,
    spans: withActions({ root, spans, truncated }, catalog),
    truncated,
  };
}

/** A longer chain of causes loses its oldest steps. */
const MAX_CAUSES = 120;

/**
 * The episode around a step that is no input: the chain of its causes, the step, and all that it caused. Heartbeats may
 * be among the causes, so no step counts as background work.
 */
export function episodeAround(
  step: SpanRow,
  span: (id: SpanId) => SpanRow | undefined,
  later: Iterable<SpanRow>,
  limit: number,
  catalog: Catalog,
): Episode {
  const causes: SpanRow[] = [];
  for (let cause = span(step.cause); cause !== undefined && causes.length < MAX_CAUSES; cause = span(cause.cause))
    causes.unshift(cause);
  const effects = collectEpisode(step, asForeground(later), limit, catalog);
  const spans = [...asForeground([...causes, ...effects.spans])];
  const [first = step] = spans;
  return {
    ...effects,
    startUs: first.startUs,
    spans: withActions({ root: first, spans, truncated: effects.truncated }, catalog),
  };
}

function* asForeground(spans: Iterable<SpanRow>): Iterable<SpanRow> {
  for (const span of spans) yield span.background ? { ...span, background: false } : span;
}

/** Lease renewals are routine and never belong to an episode. */
function isRoutine({ object }: SpanRow): boolean {
  return object.startsWith('leases/');
}

/**
 * Holds back list requests. A component that starts or loses its API server repeats its list requests until they
 * succeed, which takes hundreds of steps. A list is included only if a later step in the episode follows from it.
 */
class HeldLists {
  /** The steps of each list request, by the id of each step. */
  readonly #held = new Map<number, SpanRow[]>();

  /** Returns true for a list that a member caused, and for the steps that carry it to the API server. */
  hold(span: SpanRow, members: ReadonlySet<number>): boolean {
    const isList = span.kind === 'watch' && span.verb === 'list' && members.has(span.cause);
    const list = isList
      ? []
      : span.kind === 'request' || span.kind === 'serve'
        ? this.#held.get(span.cause)
        : undefined;
    // Another request caused by the list is an effect of it, not part of it.
    if (list === undefined || (!isList && span.verb !== 'list')) return false;
    list.push(span);
    this.#held.set(span.id, list);
    return true;
  }

  /** Returns the held list that contains this step, and releases it. */
  release(cause: number): readonly SpanRow[] {
    const list = this.#held.get(cause) ?? [];
    for (const { id } of list) this.#held.delete(id);
    return list;
  }
}

const SESSIONS: Readonly<Record<string, string>> = {
  exec: 'run a command in',
  attach: 'attach to',
  portforward: 'forward a port to',
};

/** Objects that are created only to ask something, by their plural. */
const QUESTIONS = new Map([
  ['selfsubjectaccessreviews', 'check a permission'],
  ['subjectaccessreviews', 'check a permission'],
  ['localsubjectaccessreviews', 'check a permission'],
  ['selfsubjectrulesreviews', 'list permissions'],
  ['selfsubjectreviews', 'ask who you are'],
  ['tokenreviews', 'check a token'],
]);

/** For requests that store nothing, and whose verb and kind do not say what they are for. */
function questionTitle(verb: string, object: string): string | undefined {
  const [plural = '', ...rest] = object.split('/');
  if (verb !== 'create') return undefined;
  return plural === 'serviceaccounts' && rest[2] === 'token'
    ? `create a token for ServiceAccount ${rest[1]}`
    : QUESTIONS.get(plural);
}

/** A span names the metrics of pods and nodes like the objects themselves. */
export function metricsTitle({ object }: SpanRow): string {
  return `read the metrics of ${object.split('/')[0]}`;
}

/** `apply deployments/default/web` becomes "apply Deployment web". */
export function episodeTitle({ verb, object }: SpanRow, catalog: Catalog): string {
  return object === '' ? verb : (questionTitle(verb, object) ?? requestTitle(verb, object, catalog));
}

function requestTitle(verb: string, object: string, catalog: Catalog): string {
  const { plural, namespace, name, subresource } = parseObject(object, catalog);
  if (verb === 'get' || verb === 'watch') {
    const lists = verb === 'get' ? 'list' : verb;
    if (subresource === 'log') return `read the log of Pod ${name}`;
    if (catalog.kindOfCollection(object) !== undefined) return `${lists} ${object}`;
    if (catalog.kindOfCollection(plural)?.namespaced === true && namespace === '')
      return `${lists} ${plural} in ${name}`;
  }
  if (subresource === 'eviction' || subresource === 'binding')
    return `${subresource === 'eviction' ? 'evict' : 'bind'} Pod ${name}`;
  if (subresource === 'scale' && (verb === 'patch' || verb === 'update'))
    return `scale ${objectTitle(object, catalog)}`;
  if (verb === 'connect' && plural === 'pods') return `${SESSIONS[subresource] ?? 'connect to'} Pod ${name}`;
  return verb === 'send'
    ? `send a packet to ${objectTitle(object, catalog)}`
    : `${verb} ${objectTitle(object, catalog)}`;
}
