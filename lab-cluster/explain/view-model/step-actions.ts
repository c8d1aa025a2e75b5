// Fills in a short text that says what each step of an episode did. Components set the text themselves if they know a
// reason. For the other steps, it is derived from their requests.
import type { Catalog } from '../../api/catalog.ts';
import type { SpanId } from '../../base/sim/sim.ts';
import { actorTitle, objectTitle, parseObject } from './titles.ts';
import type { Episode, SpanRow } from './picture-types.ts';
import { listed } from '../../base/text/phrases.ts';

const PAST: Readonly<Record<string, string>> = {
  apply: 'applied',
  'back up': 'backed up',
  bind: 'bound',
  break: 'broke',
  continue: 'continued',
  'correct the clock of': 'corrected the clock of',
  'corrupt the log of': 'corrupted the log of',
  create: 'created',
  delete: 'deleted',
  deletecollection: 'deleted',
  'dry-run': 'sent a dry run of',
  'expire the certificate of': 'expired the certificate of',
  cut: 'cut',
  'fill the disk of': 'filled the disk of',
  'free the disk of': 'freed the disk of',
  kill: 'stopped',
  'lose packets on': 'began to drop packets on',
  overload: 'overloaded',
  patch: 'changed',
  pause: 'paused',
  'plug in': 'plugged in',
  pull: 'pulled',
  'renew the certificate of': 'renewed the certificate of',
  repair: 'repaired',
  restart: 'restarted',
  restore: 'restored',
  'shift the clock of': 'shifted the clock of',
  'slow down': 'slowed down',
  'slow down the disk of': 'slowed down the disk of',
  start: 'started',
  stop: 'stopped',
  'switch off': 'switched off',
  'switch on': 'switched on',
  'tear the log of': 'tore the log of',
  unplug: 'unplugged',
  update: 'changed',
};

/** The verbs of requests that are no English verbs. */
const INFINITIVES: Readonly<Record<string, string>> = { deletecollection: 'delete', patch: 'change', update: 'change' };

interface Steps extends Pick<Episode, 'spans' | 'truncated'> {
  readonly root: SpanRow;
}

/** Fills in `did` for steps that changed something and have no text. */
export function withActions({ root, spans, truncated }: Steps, catalog: Catalog): readonly SpanRow[] {
  /** The first write that each step caused: a request of a component, or a commit for the API server. */
  const writes = new Map<SpanId, SpanRow>();
  /** The followers that have written the entry of each commit. */
  const copies = new Map<SpanId, ReadonlySet<string>>();
  const served = new Map<SpanId, SpanRow>();
  const ownRequests = new Set(spans.flatMap(({ id, cause }) => (cause === root.id ? [id] : [])));
  // A request to create an object names only its collection. The user's input has the name.
  const named = (span: SpanRow): SpanRow =>
    ownRequests.has(span.cause) && span.verb === 'create' && root.object.startsWith(`${span.object}/`)
      ? { ...span, object: root.object }
      : span;
  for (const span of spans) {
    if (span.kind === 'serve') served.set(span.id, span);
    if (span.kind === 'replicate') copies.set(span.cause, new Set(copies.get(span.cause)).add(span.component));
    const isWrite =
      span.kind === 'commit' || (span.kind === 'request' && span.verb in PAST && !span.object.startsWith('events'));
    if (isWrite && !writes.has(span.cause)) writes.set(span.cause, span);
  }
  return spans.map((span) => {
    const write = writes.get(span.id);
    const followers = copies.get(span.id);
    if (followers !== undefined && span.did === '')
      return { ...span, did: replicatedWrite(span, served.get(span.cause), [...followers].sort(), catalog) };
    const did =
      span.did ||
      (span.kind === 'serve'
        ? serverAction(root, named(span), { commit: write, truncated }, catalog)
        : actionOf(root, span, write, catalog));
    return span.did !== '' || did === '' ? span : { ...span, did };
  });
}

function actionOf(root: SpanRow, span: SpanRow, write: SpanRow | undefined, catalog: Catalog): string {
  switch (span.kind) {
    case 'input':
      return activity({ ...span, code: write?.code ?? 0 }, catalog);
    case 'request':
      return activity(span.cause === root.id ? { ...root, code: span.code } : span, catalog);
    case 'life':
    case 'runtime':
      return activity(span, catalog);
    case 'reconcile':
    case 'sync':
    case 'decide':
      return write === undefined ? '' : activity(write, catalog);
    case 'serve':
    case 'commit':
    case 'replicate':
    case 'watch':
    case 'packet':
    case 'webhook':
      return '';
  }
}

/** `serve` is the step of the API server, if that sent the write. */
function replicatedWrite(
  { code, endUs, object: key }: SpanRow,
  serve: SpanRow | undefined,
  followers: readonly string[],
  catalog: Catalog,
): string {
  const object = serve?.object ?? key;
  const copied = `copied the write${object === '' ? '' : ` of ${objectTitle(object, catalog)}`} from its leader to ${listed(followers)}`;
  if (endUs < 0) return `${copied}, and waits for a majority`;
  if (code >= 400) return `${copied}, but no majority confirmed it in time`;
  return (serve?.code ?? 0) >= 400 ? `${copied}, but did not store the change` : `${copied}, and committed it`;
}

interface Outcome {
  readonly commit: SpanRow | undefined;
  /** The episode is truncated, so a commit may be missing. */
  readonly truncated: boolean;
}

/** What the API server did with a request. Empty for a read, which changes nothing. */
function serverAction(root: SpanRow, span: SpanRow, { commit, truncated }: Outcome, catalog: Catalog): string {
  if (span.code >= 400) return `rejected the request: ${refusalIn(span)}`;
  const title = objectTitle(span.object, catalog);
  if (root.verb === 'dry-run') return `checked ${title} and stored nothing, because this was a dry run`;
  if (commit !== undefined) {
    // etcd has not confirmed the write yet.
    if (commit.endUs < 0) return '';
    if (!span.verb.startsWith('delete')) return `stored ${title}`;
    return commit.verb === 'delete' ? `deleted ${title}` : `marked ${title} for deletion`;
  }
  const isUnchanged = PAST[span.verb] === 'changed' && span.endUs >= 0 && !truncated;
  return isUnchanged ? `stored nothing, because ${title} did not change` : '';
}

/** As `phrase`, but `tried to create Pod web` for a step that failed. */
export function activity({ verb, object, code }: Pick<SpanRow, 'verb' | 'object' | 'code'>, catalog: Catalog): string {
  const done = phrase(verb, object, catalog);
  if (code < 400 || done === '' || verb === 'dry-run') return done;
  const { subresource } = parseObject(object, catalog);
  const meant = subresource === 'eviction' && verb === 'create' ? 'evict' : subresource === 'binding' ? 'bind' : verb;
  return `tried to ${INFINITIVES[meant] ?? meant} ${targetTitle(object, catalog)}`;
}

/** `applied Deployment web`, or an empty text for a verb that changes nothing. */
export function phrase(verb: string, object: string, catalog: Catalog): string {
  const { subresource } = parseObject(object, catalog);
  if (subresource === 'status' && PAST[verb] === 'changed')
    return `reported the status of ${targetTitle(object, catalog)}`;
  const past =
    subresource === 'eviction' && verb === 'create' ? 'evicted' : PAST[subresource === 'binding' ? 'bind' : verb];
  if (past === undefined) return '';
  return `${past} ${targetTitle(object, catalog)}`;
}

function targetTitle(object: string, catalog: Catalog): string {
  return catalog.kindOfCollection(parseObject(object, catalog).plural) === undefined
    ? actorTitle(object)
    : objectTitle(object, catalog);
}

/** The API server's reason, without the object's name, which the sentence already contains. */
function refusalIn({ refusal, decided }: SpanRow): string {
  return refusal?.replace(/^[\w.]+ "[^"]*" is (?:invalid|forbidden): /, '') ?? decided;
}
