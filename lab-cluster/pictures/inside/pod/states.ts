// The state of a pod and of each of its parts, as a tone and a few words. What is only assumed is never `good`.
import { counted } from '../../../base/text/phrases.ts';
import { STATES } from '../../legend/states.ts';
import type { ManifestPlace } from '../box-types.ts';
import type { Said, Tone } from '../lane-types.ts';
import type { ManifestPath, PodBox, PodContainer, PodProbe, PodSource, PodVariable, PodVolume } from '../pod-types.ts';

export interface State extends Said {
  readonly tone: Tone;
  /** A container has finished its work. */
  readonly isDone?: true;
}

export const ROLE_NAMES = { init: 'init', sidecar: 'sidecar', main: 'app', ephemeral: 'debug' } as const;
export const SOURCE_NAMES = {
  ConfigMap: 'ConfigMap',
  Secret: 'Secret',
  PersistentVolumeClaim: 'PVC',
  hostPath: 'hostPath',
  nfs: 'NFS',
} as const;

const NEW_FOR_US = 60e6;

export function containerId({ name }: PodContainer): string {
  return `container/${name}`;
}

export function fieldAt({ manifest }: PodBox, path: ManifestPath): ManifestPlace | undefined {
  return path.length === 0 ? undefined : { object: manifest, path };
}

/** The tone of good news about the whole pod. */
export function successTone({ verdict, containers }: PodBox): Tone {
  return verdict === 'assumed' || containers.some(({ isAssumed, role }) => isAssumed && role !== 'ephemeral')
    ? 'assumed'
    : 'good';
}

/** The word of its state, and then what kubectl prints. */
export function podStatus(pod: PodBox): State {
  const { status, life, state } = pod;
  if (life === 'deleted') return { words: status, tone: 'idle' };
  const isFine = state === 'ready' || state === 'done';
  const tone = isFine && successTone(pod) === 'assumed' ? 'assumed' : STATES[state].tone;
  const ready = life === 'active' ? `${pod.ready}/${pod.total} ready` : '';
  const restarts = pod.restarts > 0 ? counted(pod.restarts, 'restart') : '';
  const main = (status === 'Running' && ready) || status;
  const doubt = pod.isNodeLost ? ', outdated' : '';
  const details = [[status, ready, restarts], [main, restarts], [main]].map(
    (facts) => facts.filter(Boolean).join(' · ') + doubt,
  );
  return { words: state === 'ready' ? details : [...details.map((text) => `${state}: ${text}`), state], tone };
}

export function containerStatus(pod: PodBox, container: PodContainer): State {
  const { state, reason, exit, stopping, isAssumed, role, startedUs } = container;
  if (pod.life === 'deleted') return { words: 'gone', tone: 'idle' };
  if (state !== 'running' && container.isFailing)
    return { words: isOutOfMemory(container) ? 'OOMKilled' : reason || 'failed', tone: 'bad' };
  if (state === 'terminated') {
    const run = pod.history.containers
      .find(({ name }) => name === container.name)
      ?.runs.findLast(({ fromUs }) => fromUs <= pod.atUs);
    if (run?.exit && run.exit.by !== 'itself') return { words: 'stopped', tone: 'idle' };
    const mustRun = pod.life === 'active' && role === 'main' && pod.restartPolicy === 'Always';
    if (mustRun || container.backOff) return { words: 'exited', tone: pod.verdict === 'broken' ? 'bad' : 'warn' };
    if (exit?.code !== 0) return { words: reason || 'ended', tone: 'idle' };
    return isAssumed ? { words: 'done', tone: 'assumed' } : { words: 'done', tone: 'idle', isDone: true };
  }
  if (state === 'waiting') {
    const isNext = isUnreported(container) || (reason !== '' && reason !== 'PodInitializing');
    if (!isNext) return { words: ['not started', 'waiting'], tone: 'idle' };
    const word = pod.state === 'starting' ? 'starting' : 'waiting';
    return { words: [reason || word, word], tone: STATES[word].tone };
  }
  if (pod.isNodeLost) return { words: ['last seen running', 'unknown'], tone: 'assumed' };
  if (stopping?.step === 'preStop') return { words: ['in preStop', 'preStop'], tone: 'run' };
  if (stopping) return { words: stopping.step === 'SIGTERM' ? 'stopping' : 'still runs', tone: 'warn' };
  if (role === 'main' || role === 'sidecar') {
    const isFailing = pod.state === 'failing';
    if (!container.isStarted || (!container.isReady && pod.state === 'starting'))
      return { words: 'starting', tone: 'starting' };
    if (!container.isReady) return { words: 'not ready', tone: isFailing ? 'bad' : 'warn' };
  }
  const isTroubled = container.isFailing || container.faults.length > 0 || container.probes.some(isFailingProbe);
  if (isTroubled || pod.problem?.container === container.name)
    return { words: role === 'init' ? 'still runs' : 'running', tone: 'warn' };
  if (isAssumed) return { words: 'running', tone: 'assumed' };
  if (role === 'init') return { words: 'running', tone: 'run' };
  const ageUs = container.restarts > 0 && startedUs !== undefined ? pod.atUs - startedUs : Infinity;
  return {
    words: ageUs < NEW_FOR_US ? [`new, ${Math.max(0, Math.floor(ageUs / 1e6))} s old`, 'running'] : 'running',
    tone: 'good',
  };
}

/** Its process runs, and the status does not say so yet. */
export function isUnreported({ state, linux }: PodContainer): boolean {
  return state !== 'running' && linux !== undefined;
}

/** Whether the field that the judge blames is this one, or lies within it. */
export function isBlamed({ blamed }: PodBox, path: ManifestPath): boolean {
  return path.length > 0 && path.every((step, index) => step === blamed?.path[index]);
}

export function isOutOfMemory({ state, exit }: PodContainer): boolean {
  return state !== 'running' && exit?.reason === 'OOMKilled';
}

export function isFailingProbe({ result }: PodProbe): boolean {
  return result === 'failed' || result === 'errored';
}

/** The port to which a Service sends, if the pod listens on none of its targets. */
export function refusedPort(containers: readonly PodContainer[], targetPorts: readonly number[]): number | undefined {
  // Without any open port, the records may just not know what a running program listens on.
  const knowsPorts = containers.some(({ ports }) => ports.some(({ state }) => state !== 'unknown'));
  const mayListen = (target: number): boolean =>
    containers.some(({ ports, isAssumed, state }) => {
      const port = ports.find((each) => each.port === target);
      return port
        ? port.state !== 'closed' && port.state !== 'loopback'
        : (isAssumed || !knowsPorts) && state === 'running';
    });
  return targetPorts.some(mayListen) ? undefined : targetPorts[0];
}

export function sourcesOf(pod: PodBox, keys: readonly (string | undefined)[]): readonly PodSource[] {
  const own = pod.sources.filter(({ key }) => keys.includes(key));
  const weightOf = (source: PodSource): number => (sourceTrouble(source) ? 2 : source.edited ? 1 : 0);
  return own.sort((a, b) => weightOf(b) - weightOf(a));
}

export function sourceTrouble(source: PodSource | undefined): State | undefined {
  if (source?.state === 'missing') return { words: [`${SOURCE_NAMES[source.kind]} not found`, 'missing'], tone: 'bad' };
  return source?.state === 'pending' ? { words: ['PVC not bound', 'unbound'], tone: 'warn' } : undefined;
}

export function variableState(pod: PodBox, { freshness, source, path }: PodVariable): State | undefined {
  const [origin] = sourcesOf(pod, [source]);
  if (freshness === 'stale') return { words: 'stale', tone: 'warn' };
  if (origin?.state === 'absent') return { words: ['optional, not set', 'not set'], tone: 'idle' };
  if (freshness === 'missing') return sourceTrouble(origin) ?? { words: ['key not found', 'no key'], tone: 'bad' };
  if (path.at(-2) === 'env' && isBlamed(pod, path)) return { words: ['causes the failure', 'cause'], tone: 'bad' };
  return freshness === 'current' && origin?.edited ? { words: 'current', tone: successTone(pod) } : undefined;
}

export function volumeState(pod: PodBox, { state, sources, mounts }: PodVolume): State | undefined {
  const trouble = sourceTrouble(sourcesOf(pod, sources)[0]);
  if (trouble) return trouble;
  if (state === 'failed') return { words: ['cannot be mounted', 'failed'], tone: 'bad' };
  const stale = mounts.find(({ file }) => file?.freshness === 'stale');
  if (stale) return { words: stale.subPath === undefined ? 'stale' : ['stale: subPath', 'stale'], tone: 'warn' };
  return mounts.some(({ file }) => file?.freshness === 'current')
    ? { words: 'current', tone: successTone(pod) }
    : undefined;
}

/** For folding: what fails stays longest. */
export function urgencyOf(state: State | undefined): number {
  if (state === undefined || state.tone === 'idle') return 0;
  return state.tone === 'bad' ? 30 : state.tone === 'warn' ? 20 : 10;
}
