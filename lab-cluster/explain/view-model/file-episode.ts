// Joins the episodes of all writes from one file or command, so that the user follows them as one request.
import type { Catalog } from '../../api/catalog.ts';
import type { SpanId } from '../../base/sim/sim.ts';
import { collectEpisode } from './episode.ts';
import type { Episode, SpanRow } from './picture-types.ts';
import type { UserAction } from './user-action.ts';

/** This many times the limit of steps is searched for the most telling writes. */
const SEARCH_FACTOR = 20;

/**
 * `first` is the first write, and `later` are the steps from there on. A large file causes more than `limit` steps. Its
 * episode then has all steps of some writes rather than the first steps of all, so that a replay still leads to a
 * running container.
 */
export function collectFileEpisode(
  action: UserAction,
  first: SpanRow,
  later: Iterable<SpanRow>,
  limit: number,
  catalog: Catalog,
): Episode {
  const writes = splitByRoot(action.roots, later, limit * SEARCH_FACTOR).flatMap(([root, ...effects]) =>
    root === undefined ? [] : [collectEpisode(root, effects, limit, catalog)],
  );
  const shown: Episode[] = [];
  let room = limit;
  for (const write of writes
    .map((episode) => ({ episode, rank: rankOf(episode) }))
    .sort((one, other) => one.rank - other.rank)) {
    if (write.episode.spans.length > room) continue;
    shown.push(write.episode);
    room -= write.episode.spans.length;
  }
  return {
    root: first.id,
    title: action.name,
    startUs: first.startUs,
    spans: shown
      .flatMap((write) => namingFile(write, action))
      .sort((one, other) => one.startUs - other.startUs || one.id - other.id),
    truncated: shown.length < action.roots.length || shown.some(({ truncated }) => truncated),
    writes: shown.map(({ root, title }) => ({ root, title })),
  };
}

/** The steps of each root, with the root first. The search ends `most` steps after the last root. */
function splitByRoot(
  roots: readonly SpanId[],
  later: Iterable<SpanRow>,
  most: number,
): readonly (readonly SpanRow[])[] {
  const lists = new Map<SpanId, SpanRow[]>(roots.map((root) => [root, []]));
  const listOf = new Map<SpanId, SpanRow[]>(lists);
  const lastRoot = roots.at(-1) ?? 0;
  let count = 0;
  for (const span of later) {
    const list = listOf.get(span.id) ?? listOf.get(span.cause);
    if (list === undefined) continue;
    list.push(span);
    listOf.set(span.id, list);
    if (span.id > lastRoot && ++count > most) break;
  }
  return [...lists.values()];
}

/** Rejected writes come first, then those that led to pods. */
function rankOf({ root, spans }: Episode): number {
  if (spans.some(({ cause, code }) => cause === root && code >= 400)) return 0;
  return spans.some(({ object }) => object.startsWith('pods/')) ? 1 : 2;
}

function namingFile({ root, spans }: Episode, { file }: UserAction): readonly SpanRow[] {
  if (file === undefined) return spans;
  const { name, objects } = file;
  const isOwn = ({ kind, cause, did }: SpanRow): boolean => kind === 'request' && cause === root && did !== '';
  return spans.map((span) =>
    isOwn(span) ? { ...span, did: `${span.did}, one of ${objects} objects in ${name}` } : span,
  );
}
