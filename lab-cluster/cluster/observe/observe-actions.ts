// Lists all that has a flow, for the timeline and for `kubelab flow`.
import type { SpanId } from '../../base/sim/sim.ts';
import type { ClusterParts } from '../cluster-types.ts';
import type { EpisodeList, ListedEpisode } from '../inputs/episode-list.ts';
import { metricsTitle } from '../../explain/view-model/episode.ts';
import type { ActionRow, SpanRow } from '../../explain/view-model/picture-types.ts';
import { storedRow } from '../../explain/view-model/span-row.ts';
import type { RequestRecord } from '../../components/network/record/record-types.ts';
import { shownTitle } from './requests/hidden-names.ts';
import { inputOfRecord, rootOfRecord } from './requests/record-root.ts';
import { isTestCommand } from '../wiring/test-pod.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { failureKind } from '../../explain/request-flow/path/request-path.ts';
import { actionName, requestLabel, typedName } from './action-names.ts';

interface Known extends Partial<ListedEpisode> {
  readonly title?: string;
  readonly times?: number;
  readonly isMetrics?: boolean;
}

/** The verbs of the inputs that send a packet or open an application. */
const REQUEST_VERBS: ReadonlySet<string> = new Set(['send', 'open']);

/** Newest first. `limit` applies to each kind, so that reads do not push out changes. */
export function listActions(parts: ClusterParts, list: EpisodeList, limit: number): readonly ActionRow[] {
  const { kernel, store, ownWork } = parts;
  const rows = new Map<SpanId, ActionRow>();
  const counts = { change: 0, read: 0, refused: 0, packet: 0, cluster: 0 };
  const add = (kind: ActionRow['kind'], root: SpanId, known: Known): void => {
    const { mark, roots = [root], title, times = 1, isMetrics } = known;
    const span = counts[kind] < limit && !rows.has(root) ? storedRow(kernel.trace, root) : undefined;
    if (span === undefined || span.startUs < list.sinceUs) return;
    counts[kind]++;
    const named =
      title ??
      (isMetrics && mark === undefined ? metricsTitle(span) : actionName(parts, { ...known, root, roots, mark })) ??
      '';
    rows.set(root, {
      root,
      kind,
      title: named,
      startUs: span.startUs,
      ...(times > 1 && { times }),
      ...(kind === 'change' && hasRefusedWrite(known) && { isRefused: true }),
      ...(kind === 'change' && REQUEST_VERBS.has(span.verb) && { isRequest: true }),
      ...(kind === 'change' && mark === undefined && isIncidental(span, store) && { isIncidental: true }),
    });
  };
  for (const row of requestRows(parts, list)) {
    if (counts[row.kind] >= limit || rows.has(row.root) || row.startUs < list.sinceUs) continue;
    counts[row.kind]++;
    rows.set(row.root, row);
  }
  for (const entry of list.newestFirst()) add('change', entry.root, entry);
  for (const { root, isRefused, isMetrics, mark } of list.reads.newestFirst())
    add(isRefused ? 'refused' : 'read', root, { isMetrics, mark });
  for (const { root, startUs, mark, error } of [...list.unsent.newestFirst()].slice(0, limit))
    rows.set(root, { root, kind: error === undefined ? 'read' : 'refused', title: typedName(mark), startUs });
  const changesUs = [...rows.values()].flatMap(({ kind, startUs }) => (kind === 'change' ? [startUs] : []));
  for (const entry of ownWork.newestFirst([list.sinceUs, ...changesUs])) add('cluster', entry.root, entry);
  // A command that sent nothing took no time, so a request at its instant came after it.
  const hasSpan = ({ root }: ActionRow): number => Number(list.unsentAt(root) === undefined);
  return [...rows.values()].sort(
    (one, other) => other.startUs - one.startUs || hasSpan(other) - hasSpan(one) || other.root - one.root,
  );
}

/** Beside other writes, a 404 or 409 may only mean that the client made sure that an object is gone, or exists. */
function hasRefusedWrite({ refusals, roots = [] }: Known): boolean {
  const codes = [...(refusals?.values() ?? [])];
  return codes.some((code) => codes.length === roots.length || (code !== 404 && code !== 409));
}

/** Failed requests of steady traffic count as the cluster's own work. */
function requestRows(parts: ClusterParts, list: EpisodeList): readonly ActionRow[] {
  const { ofUsers, failed } = parts.packets.requests.records;
  const { trace } = parts.kernel;
  return [...ofUsers, ...failed].map((record) => {
    const { client, first, times } = record;
    const { walk, request } = first;
    const root = rootOfRecord(parts, record);
    // The span of a session may be much older than its request.
    const span = trace.get(walk.span)?.kind === 'packet' && !first.isReused ? trace.get(root) : undefined;
    const row = { root, startUs: span?.startUs ?? request.startUs };
    if (client.kind !== 'traffic') {
      const sent = shownTitle(parts.store, first).replace(/^\w/, (letter) => letter.toLowerCase());
      const result = failureKind(first) === undefined ? {} : ({ hasFailed: true } as const);
      return {
        ...row,
        kind: 'packet',
        title: sent,
        label: requestLabel(record),
        ...result,
        ...sessionOf(parts, list, record),
      };
    }
    const title = `failed request to ${client.url ?? (request.asked || request.address)}: ${request.result?.failure}`;
    return { ...row, kind: 'cluster', title, ...(times > 1 && { times }) };
  });
}

function sessionOf(parts: ClusterParts, list: EpisodeList, record: RequestRecord): Pick<ActionRow, 'session'> {
  const session = inputOfRecord(parts, record);
  if (session === undefined) return {};
  const verb = storedRow(parts.kernel.trace, session)?.verb;
  return verb === 'connect' || verb === 'log in to' ? { session: list.with(session)?.root ?? session } : {};
}

/** What the cluster does by itself never takes the place of the user's action. */
export function latestAction(actions: readonly ActionRow[]): ActionRow | undefined {
  return actions.find((row) => row.kind !== 'cluster' && !row.isIncidental);
}

function isIncidental({ verb, object, startUs }: SpanRow, store: ClusterParts['store']): boolean {
  if (!object.startsWith('pods/') || (verb !== 'delete' && !object.endsWith('/attach'))) return false;
  const pod = store.objectAt(object.split('/', 3).join('/'), startUs) as Pod | undefined;
  // `kubectl run -i` attaches to the pod that it has just created.
  if (verb !== 'delete' && pod?.spec.containers.some(({ stdinOnce }) => stdinOnce)) return true;
  return (
    pod?.spec.containers.some((container) =>
      isTestCommand([...(container.command ?? []), ...(container.args ?? [])], container),
    ) === true
  );
}
