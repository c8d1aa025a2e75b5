// Collects the facts of a pass over a pod. Nothing here changes what the kubelet does.
import type { PodStatus } from '../../../api/core/pod/types.ts';
import type { SourceRead } from '../pod-records.ts';
import type { Kubelet, PodWorker } from './kubelet-state.ts';
import type { ContainerSummary, PassNotes, PodSummary } from './pass-facts.ts';
import { newestContainer } from './pod-cache.ts';
import { withEntry } from './rare-map.ts';

/** A hook can hold up a pass for ever, while probes go on. */
const MAX_NOTES = 32;
const MAX_RECENT = 12;

export function note<Key extends keyof PassNotes>(
  worker: PodWorker,
  key: Key,
  value: NonNullable<PassNotes[Key]>[number],
): void {
  worker.notes = { ...worker.notes, [key]: [...(worker.notes?.[key] ?? []), value].slice(-MAX_NOTES) };
}

/** The verdicts of probes that arrive during a pass belong to the next one. */
export function takeNotes(worker: PodWorker, probes: PassNotes['probes']): PassNotes | undefined {
  if (worker.notes === undefined) return undefined;
  const { probes: all = [], ...notes } = worker.notes;
  const later = all.filter((verdict) => !probes?.includes(verdict));
  worker.notes = later.length > 0 ? { probes: later } : undefined;
  return probes ? { ...notes, probes } : notes;
}

/** Notes the sources that have changed since `user`, a container, volume or image, last needed them. */
export function noteSources(worker: PodWorker, user: string, reads: readonly SourceRead[]): void {
  if (reads.length === 0) return;
  for (const read of reads) {
    const old = worker.sources.get(user)?.find(({ kind, name }) => kind === read.kind && name === read.name);
    if (old !== undefined && read.revision > old.revision)
      note(worker, 'sources', { ...read, wasMissing: old.revision === 0 });
  }
  worker.sources = withEntry(worker.sources, user, reads);
}

export function summaryOfRuntime({ cache }: Kubelet, { uid, pod: { spec } }: PodWorker): PodSummary | undefined {
  const runtime = cache.get(uid);
  if (runtime.sandboxes.length === 0) return undefined;
  const containers: ContainerSummary[] = [];
  for (const { name } of spec.initContainers?.concat(spec.containers) ?? spec.containers) {
    const newest = newestContainer(runtime, name);
    containers.push({ name, state: newest?.state ?? 'waiting', reason: '', exitCode: newest?.exitCode ?? 0 });
  }
  return sharedSummary('', containers);
}

export function summaryOfStatus({ phase, initContainerStatuses, containerStatuses = [] }: PodStatus): PodSummary {
  const containers: ContainerSummary[] = [];
  for (const { name, ready, state: { running, terminated, waiting } = {} } of initContainerStatuses?.concat(
    containerStatuses,
  ) ?? containerStatuses) {
    const state = running ? (ready ? 'ready' : 'running') : terminated ? 'exited' : 'waiting';
    containers.push({
      name,
      state,
      reason: (terminated ?? waiting)?.reason ?? '',
      exitCode: terminated?.exitCode ?? 0,
    });
  }
  return sharedSummary(phase ?? '', containers);
}

const recent: PodSummary[] = [];

/** The replicas of a workload go through the same states, so the trace stores each once. */
function sharedSummary(phase: string, containers: readonly ContainerSummary[]): PodSummary {
  const isSame = ({ name, state, reason, exitCode }: ContainerSummary, index: number): boolean => {
    const other = containers[index];
    return state === other?.state && name === other.name && reason === other.reason && exitCode === other.exitCode;
  };
  for (const known of recent)
    if (known.phase === phase && known.containers.length === containers.length && known.containers.every(isSame))
      return known;
  const summary = { phase, containers: containers.slice() };
  if (recent.unshift(summary) > MAX_RECENT) recent.pop();
  return summary;
}
