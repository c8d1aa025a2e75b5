// One container at one moment. Its state is that of the pod's status. Its process, ports and use come from the node's
// records.
import { milliValue } from '../../../api/shared/quantities/quantity.ts';
import type { ContainerHistory } from '../../../pictures/inside/pod-history-types.ts';
import type { PodContainer, PodMeter, PodVariable } from '../../../pictures/inside/pod-types.ts';
import { containerFailure } from '../../view-model/pod-health.ts';
import { freshnessAt, shownValue, variablesIn } from './config-versions.ts';
import { containerPath, specPath } from './manifest-paths.ts';
import { portsOf } from './network.ts';
import { covers } from './periods.ts';
import { isGone, type PodFacts, recordsOf, reportedResources, SECOND_US, statusIn } from './pod-facts.ts';
import { probesOf } from './probes.ts';
import { type Life, recordsDuring, type Run, runAt, runIdOf } from './runs.ts';

/** A quarter of the meter's 15 s, as in the usual alert CPUThrottlingHigh. */
const MIN_THROTTLED_US = 3.75 * SECOND_US;

type BackOff = ContainerHistory['backOffs'][number] & { readonly notedUs: number; readonly dueUs: number };

type Reported = Pick<
  PodContainer,
  'state' | 'reason' | 'message' | 'isFailing' | 'isReady' | 'isStarted' | 'restarts' | 'startedUs' | 'exit'
>;

export function containerAt(facts: PodFacts, life: Life, all: readonly Life[]): PodContainer {
  const { atUs, owner } = facts;
  const { spec, role, isAssumed } = life;
  const { name } = spec;
  const run = runAt(life, atUs);
  const reported = reportedState(facts, life);
  const process = run?.record && facts.processOf(run.record);
  const uid = process?.linux.uid;
  const backOff =
    run === undefined
      ? backOffsOf(facts, life).findLast((each) => each.notedUs <= atUs && covers(each, atUs))
      : undefined;
  const security = [
    containerPath(owner, name, 'securityContext'),
    ...(Object.keys(facts.pod.spec.securityContext ?? {}).length > 0 ? [specPath(owner, 'securityContext')] : []),
  ];
  const path = containerPath(owner, name);
  const hasCrashed = reported.isFailing && life.runs.findLast(({ fromUs }) => fromUs <= atUs)?.exit?.by === 'itself';
  const line = hasCrashed || (role === 'init' && run !== undefined) ? facts.lastLine(name) : undefined;
  return {
    ...reported,
    name,
    path,
    role,
    image: spec.image ?? '',
    isAssumed,
    lastLine: line && facts.masked(line).slice(0, 200),
    process:
      process === undefined || uid === undefined || isAssumed
        ? undefined
        : { name: facts.masked(process.name).replace(/^.*\//, ''), uid },
    faults: facts.faults.flatMap((each) =>
      each.container === name && each.fault !== 'kill' && covers(each, atUs) ? [each.fault] : [],
    ),
    stopping: run && stoppingOf(facts, life, run),
    backOff: backOff && { before: backOff.before, dueUs: backOff.dueUs, latestUs: latestTryUs(facts, backOff) },
    memory: meterOf(facts, life, 'memory', run === undefined ? 'none' : memoryAt(facts, life, run)),
    cpu: cpuMeter(facts, life, run),
    probes: probesOf(facts, life),
    variables: variablesOf(facts, life, run),
    ports: portsOf(facts, life, all),
    linux: process && { ...process.linux, path: security.find((each) => each.at(-1) === 'securityContext') ?? path },
  };
}

/**
 * After a failed probe, a wait can count from the end before the last. A new image or a deletion ends the wait early.
 */
export function backOffsOf(facts: PodFacts, life: Life): readonly BackOff[] {
  const deletedUs =
    facts.versions.find(({ value }) => value.metadata.deletionTimestamp !== undefined)?.timeUs ??
    facts.goneUs ??
    Infinity;
  return recordsOf(facts, 'back-off').flatMap(({ name, before, atUs, notedUs = atUs, delayMs }) => {
    if (name !== (before === 'pull' ? life.spec.image : life.spec.name)) return [];
    const fromUs = Math.max(atUs, life.runs.findLast((run) => run.fromUs < notedUs)?.untilUs ?? atUs);
    const dueUs = atUs + delayMs * 1000;
    const untilUs = Math.min(dueUs, deletedUs, life.runs.find((run) => run.fromUs > notedUs)?.fromUs ?? Infinity);
    return fromUs < untilUs ? [{ before, fromUs, untilUs, notedUs, dueUs }] : [];
  });
}

/**
 * The kubelet sleeps 10 s between passes, or for the rest of the back-off, up to a minute. Its jitter adds up to half.
 */
function latestTryUs({ release }: PodFacts, { before, fromUs, dueUs }: BackOff): number {
  const awaitsEnd = before === 'restart' && release.has('SyncAtBackOffEnd');
  return dueUs + Math.max(15 * SECOND_US, awaitsEnd ? Math.ceil(Math.min(dueUs - fromUs, 60 * SECOND_US) / 2) : 0);
}

function reportedState(facts: PodFacts, life: Life): Reported {
  const status = statusIn(facts.pod, life.spec.name);
  const { running, terminated, waiting } = status?.state ?? {};
  const runWith = (id: string | undefined): Run | undefined => life.runs.find((run) => run.id === runIdOf(id));
  const end = terminated ?? status?.lastState?.terminated;
  const own = runWith(status?.containerID);
  const isEnding = facts.pod.metadata.deletionTimestamp !== undefined || facts.pod.status.phase === 'Succeeded';
  const wasStopped = terminated !== undefined && isEnding && (own?.exit?.by === 'stop' || own?.exit?.by === 'grace');
  const reported: Reported = {
    state: running ? 'running' : terminated ? 'terminated' : 'waiting',
    reason: (waiting ?? terminated)?.reason ?? '',
    message: facts.masked((waiting ?? terminated)?.message ?? ''),
    isFailing: status !== undefined && !wasStopped && containerFailure(status) !== undefined,
    isReady: status?.ready === true && !isGone(facts),
    isStarted: status?.started === true,
    restarts: status?.restartCount ?? 0,
    startedUs: (running ?? terminated) && own?.fromUs,
    exit: end && {
      code: end.exitCode,
      reason: end.reason ?? '',
      atUs: runWith(end.containerID)?.untilUs ?? facts.atUs,
    },
  };
  // After a forced deletion, no status reports the end.
  if (!isGone(facts) || running === undefined || own?.untilUs === undefined || covers(own, facts.atUs)) return reported;
  const exit = own.exit && { code: own.exit.code, reason: own.exit.reason, atUs: own.untilUs };
  return { ...reported, state: 'terminated', reason: exit?.reason ?? '', exit };
}

function stoppingOf(facts: PodFacts, { spec }: Life, run: Run): PodContainer['stopping'] {
  const { phase: step, fromUs = 0 } = run.phases.find((each) => covers(each, facts.atUs)) ?? {};
  const seconds = spec.lifecycle?.preStop?.sleep?.seconds;
  const graceS = facts.pod.metadata.deletionGracePeriodSeconds || Infinity;
  if (step === 'preStop')
    return { step, dueUs: seconds === undefined ? undefined : fromUs + Math.min(seconds, graceS) * SECOND_US };
  if (step !== 'SIGTERM' && step !== 'SIGTERM ignored') return undefined;
  const sent = recordsDuring(facts, 'signal', spec.name, { fromUs: run.fromUs, untilUs: facts.atUs });
  return { step, dueUs: Math.round(Math.min(...sent.map(({ atUs, graceMs }) => atUs + graceMs * 1000))) };
}

function meterOf(
  { pod, owner }: PodFacts,
  { spec }: Life,
  resource: 'memory' | 'cpu',
  used: PodMeter['used'],
): PodMeter {
  const { requests, limits } = reportedResources(pod, spec.name) ?? spec.resources ?? {};
  const amount = (text: string | undefined): number | undefined =>
    milliValue(text) / (resource === 'cpu' ? 1 : 1000) || undefined;
  const limit = amount(limits?.[resource]);
  return {
    path: containerPath(owner, spec.name, 'resources', limit === undefined ? 'requests' : 'limits', resource),
    used: typeof used === 'number' ? Math.min(used, limit ?? used) : used,
    request: amount(requests?.[resource]),
    limit,
  };
}

/** Of a program whose own use is unknown, a leak is still real. */
function memoryAt(facts: PodFacts, { spec, isAssumed }: Life, { record }: Run): PodMeter['used'] {
  const leaks = facts.faults.some(
    (each) => each.fault === 'leak' && each.container === spec.name && covers(each, facts.atUs),
  );
  if (record === undefined || (!leaks && (isAssumed || !facts.isMemoryKnown(record)))) return 'unknown';
  return facts.presentMemory(record) ?? record.memory.findLast(({ atUs }) => atUs <= facts.atUs)?.value ?? 'unknown';
}

function cpuMeter(facts: PodFacts, life: Life, run: Run | undefined): PodMeter {
  const meter = meterOf(facts, life, 'cpu', run === undefined ? 'none' : cpuAt(facts, life, run));
  const throttledUs = run?.record?.throttled?.lastWindowUs(facts.atUs) ?? 0;
  return { ...meter, isThrottled: meter.limit !== undefined && !life.isAssumed && throttledUs >= MIN_THROTTLED_US };
}

function cpuAt({ atUs }: PodFacts, { isAssumed }: Life, { record }: Run): PodMeter['used'] {
  if (record === undefined || isAssumed) return 'unknown';
  const [own, assumed] = [record.cpu, record.assumedCpu].map((meter) =>
    meter === undefined ? 0 : meter.millicoresAt(atUs),
  );
  return own === undefined || assumed === undefined ? 'unknown' : own + assumed;
}

function variablesOf(facts: PodFacts, life: Life, run: Run | undefined): readonly PodVariable[] {
  const values = new Map(run?.record?.container.config.env.map(({ name, value }) => [name, value]));
  return variablesIn(facts, life).map(({ name, steps, use, written, isSecret }) => ({
    name,
    path: containerPath(facts.owner, life.spec.name, ...steps),
    value: isSecret ? undefined : shownValue(facts, values.get(name) ?? written),
    isSecret,
    source: use?.source.object,
    freshness: use === undefined ? 'current' : freshnessAt(facts, use, facts.atUs),
  }));
}
