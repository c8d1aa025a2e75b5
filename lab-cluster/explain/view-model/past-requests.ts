// Finds past requests to the API server in the trace. It keeps no list of its own, so a request costs nothing until a
// user searches.
import type { Catalog } from '../../api/catalog.ts';
import type { SpanId } from '../../base/sim/sim.ts';
import type { SpanRecord } from '../../base/sim/span-ring.ts';
import type { PastRequest } from './picture-types.ts';
import { causesOf } from './reasons.ts';
import { storedRow, type TraceReader } from './span-row.ts';
import { phrase } from './step-actions.ts';
import { actorTitle, objectTitle, parseObject } from './titles.ts';

const API_SERVER = 'kube-apiserver';
const READS = ['get', 'list', 'watch'];
/**
 * Most requests are about these. They are listed only if the search names them, or if the sender was not allowed to
 * send them.
 */
const ROUTINE = ['events', 'leases', 'tokenreviews', 'subjectaccessreviews', 'status', 'token'];
/** A search may be a question: "who deleted my pod?" */
const FILLERS: ReadonlySet<string> = new Set(['who', 'what', 'has', 'my', 'the', 'a', 'this']);
/** Requests that users know by another verb than `create`. */
const SUBRESOURCE_VERBS: Readonly<Record<string, string>> = { eviction: 'evict', binding: 'bind' };

/** The newest requests that match every word of the search, newest first. */
export function findRequests(
  trace: TraceReader,
  search: string,
  limit: number,
  catalog: Catalog,
): readonly PastRequest[] {
  const words = (search.toLowerCase().match(/[^\s?,"'/]+/g) ?? []).filter((word) => !FILLERS.has(word));
  const isAskedFor = (name: string): boolean => words.some((word) => word === name || `${word}s` === name);
  const isListed = ({ verb, object, end }: SpanRecord): boolean => {
    if (end.code === 401 || end.code === 403) return true;
    if (READS.includes(verb)) return isAskedFor(verb);
    return ROUTINE.every(
      (name) => !(object.startsWith(`${name}/`) || object === name || object.endsWith(`/${name}`)) || isAskedFor(name),
    );
  };
  const found: PastRequest[] = [];
  for (const request of requests(trace, isListed, catalog)) {
    if (found.length >= limit) break;
    // The cluster's own housekeeping would fill the first screen.
    if (words.length === 0 && request.who !== 'You' && request.object.includes('/kube-')) continue;
    const text = searchedText(request, catalog);
    if (words.every((word) => text.includes(word))) found.push(withFirstCause(trace, request, catalog));
  }
  return found;
}

/**
 * The request that began the deletion of an object. The kubelet deletes a pod a second time when its containers have
 * ended.
 */
export function findDeletion(
  trace: TraceReader,
  object: string,
  catalog: Catalog,
  untilUs = Number.POSITIVE_INFINITY,
): PastRequest | undefined {
  const plural = `${object.split('/')[0]}/`;
  const isCandidate = (span: SpanRecord): boolean =>
    span.startUs <= untilUs &&
    `${span.object}/`.startsWith(plural) &&
    (span.verb === 'create' || span.verb.startsWith('delete'));
  let first: PastRequest | undefined;
  for (const request of requests(trace, isCandidate, catalog)) {
    if (request.object !== object || request.result !== 'done') continue;
    // Earlier deletions are those of another object with the same name.
    if (request.verb === 'create') break;
    if (request.verb === 'delete' || request.verb === 'evict') first = request;
  }
  return first;
}

function* requests(
  trace: TraceReader,
  isWanted: (served: SpanRecord) => boolean,
  catalog: Catalog,
): Iterable<PastRequest> {
  /** The names in the keys that each request wrote. A commit is newer than its request, so it is read first. */
  const written = new Map<SpanId, string[]>();
  for (const span of bothRings(trace)) {
    if (span.kind === 'commit') {
      written.set(span.cause, [
        ...(written.get(span.cause) ?? []),
        span.object.slice(span.object.lastIndexOf('/') + 1),
      ]);
    } else if (span.kind === 'serve') {
      const names = written.get(span.id) ?? [];
      written.delete(span.id);
      if (!span.component.startsWith(API_SERVER) || !isWanted(span)) continue;
      for (const object of objectsOf(span, names)) yield requestOf(trace, span, object, catalog);
    }
  }
}

/** Foreground and background spans together, newest first. */
function* bothRings(trace: TraceReader): Iterable<SpanRecord> {
  const others = trace.newestFirst(true)[Symbol.iterator]();
  let other = others.next();
  for (const span of trace.newestFirst(false)) {
    for (; other.done !== true && other.value.startUs > span.startUs; other = others.next()) yield other.value;
    yield span;
  }
  for (; other.done !== true; other = others.next()) yield other.value;
}

/** A request for a generated name or a whole collection does not name its objects, but their keys in etcd do. */
function objectsOf({ verb, object }: SpanRecord, names: readonly string[]): readonly string[] {
  if (verb === 'deletecollection') return [...new Set(names)].map((name) => `${object}/${name}`);
  if (!object.endsWith('*')) return [object];
  const start = object.lastIndexOf('/') + 1;
  const name = names.at(0);
  return [name === undefined ? object : object.slice(0, start) + name];
}

function requestOf(trace: TraceReader, served: SpanRecord, target: string, catalog: Catalog): PastRequest {
  const sent = trace.get(served.cause);
  const cause = sent && trace.get(sent.cause);
  const input = cause?.kind === 'input' && sent?.component === 'kubectl' ? cause : undefined;
  const { user = '', pod = '' } = (served.end.detail ?? {}) as { readonly user?: string; readonly pod?: string };
  const { subresource } = parseObject(target, catalog);
  const object = subresource === '' ? target : target.slice(0, target.lastIndexOf(`/${subresource}`));
  const ownVerb = SUBRESOURCE_VERBS[subresource];
  const code = served.end.code ?? 0;
  return {
    span: input?.id ?? served.id,
    timeUs: served.startUs,
    who: senderOf(sent, pod, user),
    user,
    verb: ownVerb ?? (served.verb === 'deletecollection' ? 'delete' : served.verb),
    object,
    title: `${objectTitle(object, catalog)}${ownVerb === undefined && subresource !== '' ? ` (${subresource})` : ''}`,
    code,
    result: served.endUs < 0 ? 'pending' : code >= 400 ? 'rejected' : input?.verb === 'dry-run' ? 'dry run' : 'done',
    firstCause: '',
  };
}

function senderOf(sent: SpanRecord | undefined, pod: string, user: string): string {
  if (sent?.kind === 'request') return sent.component === 'kubectl' ? 'You' : actorTitle(sent.component);
  return pod === '' ? user || actorTitle(API_SERVER) : `Pod ${pod}`;
}

function searchedText({ who, user, verb, object, title, code, result }: PastRequest, catalog: Catalog): string {
  // The picture names pods without the hash of their ReplicaSet.
  const shortName = object.replace(/-[a-z0-9]+(-[a-z0-9]{5})$/, '$1');
  const done = verb === 'evict' ? 'evicted deleted' : `${verb.replace(/e$/, '')}ed ${phrase(verb, '', catalog)}`;
  const outcome = result === 'rejected' ? `rejected refused failed${code === 403 ? ' forbidden' : ''}` : result;
  return `${who} ${user} ${verb} ${done} ${object} ${shortName} ${title} ${code} ${outcome}`.toLowerCase();
}

function withFirstCause(trace: TraceReader, request: PastRequest, catalog: Catalog): PastRequest {
  const row = (id: SpanId) => storedRow(trace, id);
  const start = row(request.span);
  const first =
    start === undefined || request.who === 'You'
      ? undefined
      : causesOf(start, row, catalog).findLast(({ span }) => span > 0);
  if (first === undefined) return request;
  const step = row(first.span);
  return {
    ...request,
    firstCause:
      step?.kind === 'life' && step.verb === 'start' && step.code === 0
        ? `${actorTitle(step.component)} started`
        : first.text,
  };
}
