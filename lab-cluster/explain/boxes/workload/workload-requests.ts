// Finds the Services of a workload and the requests that were meant for its pods, and makes their lane.
import type { Service } from '../../../api/core/service/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { matchesLabels } from '../../../api/shared/selectors/selector.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import type { Lane, LaneMark } from '../../../pictures/inside/lane-types.ts';
import { SECOND_US } from '../pod/pod-facts.ts';
import { phaseAt, type PodLife } from './pod-lives.ts';
import type { FoundRequest, RequestReader, TimeWindow, WorkloadSource } from './workload-source.ts';

export interface WorkloadRequest extends Omit<FoundRequest, 'podUid'> {
  /** Undefined if it reached no pod. */
  readonly pod: PodLife | undefined;
}

/** A client that has waited this long counts as failed until it gets its answer. */
const STALLED_US = 10 * SECOND_US;
const MAX_MARKS = 120;

/** Those with an address come first. */
export function servicesBefore(source: WorkloadSource, lives: readonly PodLife[]): readonly Service[] {
  const present = lives.filter((life) => phaseAt(life, source.atUs) !== 'gone');
  const labelSets = [workloadOf(source.workload)?.labels, ...present.map(({ last }) => last.metadata.labels)];
  return source
    .list<Service>('services')
    .filter(({ spec: { selector = {}, type } }) => type !== 'ExternalName' && Object.keys(selector).length > 0)
    .filter(({ spec: { selector = {} } }) => labelSets.some((labels) => matchesLabels(selector, labels)))
    .sort((a, b) => Number(a.spec.clusterIP === 'None') - Number(b.spec.clusterIP === 'None'));
}

/** Oldest first. */
export function requestsTo(source: WorkloadSource, lives: readonly PodLife[]): readonly WorkloadRequest[] {
  const services = new Set(servicesBefore(source, lives).map(keyOf));
  const byName = new Map<string, readonly { readonly uid: string; readonly createdUs: number }[]>();
  for (const { last, versions, createdUs } of lives) {
    const ip = last.spec.hostNetwork ? undefined : versions.find(({ value }) => value.status.podIP)?.value.status.podIP;
    for (const name of [keyOf(last), ip])
      if (name) byName.set(name, [...(byName.get(name) ?? []), { uid: last.metadata.uid, createdUs }]);
  }
  const read: RequestReader['read'] = (request) => {
    const { startUs, result, endpoint } = request;
    if (request.isReplaced || request.origin === 'assumed') return undefined;
    if (result === undefined && source.nowUs - startUs < STALLED_US) return 'later';
    const hasFailed = result?.failure !== '';
    // A request names no pod once the sandbox is gone.
    const pod = byName
      .get(request.pod || endpoint.replace(/:\d+$/, ''))
      ?.findLast(({ createdUs }) => createdUs <= startUs);
    const isOwn = pod !== undefined || (hasFailed && services.has(source.missedService(request) ?? ''));
    return isOwn ? { atUs: startUs, hasFailed, isRefused: request.outcome === 'refused', podUid: pod?.uid } : undefined;
  };
  // The addresses of the Services decide for which one a failed request was meant.
  const serviceVersions = source.list<Service>('services').map(({ metadata }) => metadata.resourceVersion);
  const basis = JSON.stringify([source.workload.metadata.uid, [...services], serviceVersions, [...byName]]);
  const byUid = new Map<string | undefined, PodLife>(lives.map((life) => [life.last.metadata.uid, life]));
  return source
    .readRequests({ basis, read })
    .map(({ atUs, hasFailed, isRefused, podUid }) => ({ atUs, hasFailed, isRefused, pod: byUid.get(podUid) }));
}

export function requestsLane(
  source: Pick<WorkloadSource, 'object' | 'why'>,
  all: readonly WorkloadRequest[],
  { fromUs, toUs }: TimeWindow,
): Lane {
  const requests = all.filter(({ atUs }) => atUs >= fromUs && atUs <= toUs);
  const lane = { id: 'requests', name: 'Requests' };
  if (requests.length === 0)
    return { ...lane, summary: { words: 'not tested' }, notes: [{ fromUs, words: 'no traffic' }], need: 'spare' };
  const failed = requests.filter(({ hasFailed }) => hasFailed).length;
  const marks = new Map<number, LaneMark>();
  // Slots of a fixed length keep the marks in their places while the scale grows.
  const slotUs = 2 ** Math.ceil(Math.log2((toUs - fromUs) / MAX_MARKS));
  for (const { atUs, hasFailed } of requests) {
    const slot = Math.floor(atUs / slotUs);
    if (hasFailed) marks.set(slot, { atUs, kind: 'kill', label: 'failed' });
    else if (!marks.has(slot)) marks.set(slot, { atUs, kind: 'request' });
  }
  const isAssumed = (source.why(source.object)?.assumed.length ?? 0) > 0;
  return {
    ...lane,
    summary: {
      words: [`${failed} of ${requests.length} requests failed`, `${failed} failed`, `${failed} ✕`],
      tone: failed > 0 ? 'bad' : isAssumed ? 'assumed' : 'good',
    },
    marks: [...marks.values()],
    isSampled: true,
    failuresAt: failed > 0 ? source.object : undefined,
    need: failed > 0 ? 'needed' : undefined,
  };
}
