// The runs of a container with their phases and ends. The pod's statuses supply those that the records no longer have.
import type { ContainerRun, ExitCause, Period, RunPhase } from '../../../pictures/inside/pod-history-types.ts';
import type { PodRecord, RecordOf } from '../../../components/node/pod-records.ts';
import type { RunRecord } from '../../../components/node/runtime/run-types.ts';
import { covers, divided, earliest, edgesOf } from './periods.ts';
import { type Member, type PodFacts, recordsOf, statusIn } from './pod-facts.ts';

export interface Run extends ContainerRun {
  readonly id: string;
  readonly record: RunRecord | undefined;
}

export interface Life extends Member {
  readonly runs: readonly Run[];
  readonly isAssumed: boolean;
}

interface BareRun extends Period {
  readonly attempt: number;
  readonly end: { readonly exitCode: number; readonly reason?: string } | undefined;
  readonly record?: RunRecord;
}

export function lifeOf(facts: PodFacts, member: Member): Life {
  const { name } = member.spec;
  const isAssumed = facts.isAssumed(name);
  const found = reportedRuns(facts, name);
  for (const record of recordsOf(facts, 'run', name)) {
    const { id, attempt } = record.container;
    const exit = recordsOf(facts, 'exit', name).find(({ atUs, ranUs }) => atUs - ranUs === record.atUs);
    const { end, untilUs } = record.startFailure
      ? { end: record.startFailure, untilUs: record.atUs }
      : (found.get(id) ?? {});
    found.set(id, {
      attempt,
      record,
      fromUs: record.atUs,
      untilUs: exit?.atUs ?? (untilUs && Math.max(untilUs, record.atUs)),
      end: exit ?? end,
    });
  }
  const sorted = [...found].sort(([, a], [, b]) => a.attempt - b.attempt);
  const runs = sorted.map(([id, { attempt, record, end, fromUs, untilUs }], index): Run => {
    const cutUs = facts.powerCutsUs.find((atUs) => atUs >= fromUs);
    const period = {
      fromUs,
      untilUs: earliest(untilUs ?? sorted[index + 1]?.[1].fromUs ?? (record ? undefined : facts.goneUs), cutUs),
    };
    const exit = end && {
      code: end.exitCode,
      reason: end.reason ?? '',
      by: exitCause(facts, name, period, end.reason),
    };
    const isKnown = record !== undefined && !isAssumed && facts.isMemoryKnown(record);
    const hasLeak = facts.faults.some(({ fault, container }) => fault === 'leak' && container === name);
    const memory =
      record !== undefined && (isKnown || hasLeak) ? memoryCurve(record, period.untilUs ?? facts.nowUs) : [];
    return {
      ...period,
      id,
      attempt,
      record,
      exit,
      memory,
      phases: phasesOf(facts, member, period, record !== undefined),
    };
  });
  return { ...member, runs, isAssumed };
}

export function runAt({ runs }: Life, atUs: number): Run | undefined {
  return runs.findLast((run) => covers(run, atUs));
}

export function recordsDuring<Kind extends PodRecord['kind']>(
  facts: PodFacts,
  kind: Kind,
  name: string,
  { fromUs, untilUs = Infinity }: Period,
): readonly RecordOf<Kind>[] {
  return recordsOf(facts, kind, name).filter(({ atUs }: PodRecord) => fromUs <= atUs && atUs <= untilUs);
}

export function runIdOf(containerId = ''): string {
  return containerId.replace(/^.*\//, '');
}

function reportedRuns(facts: PodFacts, name: string): Map<string, BareRun> {
  const runs = new Map<string, BareRun>();
  for (const { value } of facts.versions) {
    const { state, lastState, containerID, restartCount = 0 } = statusIn(value, name) ?? {};
    const since = state?.running?.startedAt;
    if (since)
      runs.set(runIdOf(containerID), {
        attempt: restartCount,
        fromUs: facts.instantOf(since),
        untilUs: undefined,
        end: undefined,
      });
    for (const end of [lastState?.terminated, state?.terminated]) {
      if (!end?.containerID || !end.finishedAt) continue;
      const untilUs = facts.instantOf(end.finishedAt);
      // A container that could not start reports the year 1970.
      const fromUs =
        end.startedAt && end.startedAt >= value.metadata.creationTimestamp ? facts.instantOf(end.startedAt) : untilUs;
      runs.set(runIdOf(end.containerID), {
        attempt: restartCount - (end.containerID === containerID ? 0 : 1),
        fromUs,
        untilUs,
        end,
      });
    }
  }
  return runs;
}

function exitCause(facts: PodFacts, name: string, run: Period, reason: string | undefined): ExitCause {
  if (reason === 'OOMKilled') return 'memory';
  const isKilled = facts.faults.some(
    ({ fault, container, fromUs }) => fault === 'kill' && container === name && fromUs === run.untilUs,
  );
  if (isKilled || facts.powerCutsUs.some((atUs) => atUs === run.untilUs)) return 'fault';
  for (const { probe, result, decidedUs } of recordsDuring(facts, 'probe', name, run))
    if (probe !== 'readiness' && result === 'failed' && decidedUs !== undefined) return probe;
  const signal = recordsDuring(facts, 'signal', name, run).at(-1)?.signal;
  return signal === undefined ? 'itself' : signal === 'SIGKILL' ? 'grace' : 'stop';
}

function phasesOf(
  facts: PodFacts,
  { spec: { name, startupProbe }, role }: Member,
  run: Period,
  isRecorded: boolean,
): ContainerRun['phases'] {
  const probes = recordsDuring(facts, 'probe', name, run);
  const passedUs = (kind: string, afterUs: number): number | undefined =>
    probes.find(({ probe, result, atUs }) => probe === kind && result === 'passed' && atUs >= afterUs)?.atUs;
  const layer = (phase: RunPhase, fromUs: number, untilUs?: number) => ({ phase, fromUs, untilUs });
  // A readiness probe may fail a few times while the program starts.
  const failures = probes.filter(
    ({ probe, result, atUs, decidedUs }) =>
      probe !== 'startup' &&
      result === 'failed' &&
      (decidedUs !== undefined || (passedUs(probe, run.fromUs) ?? Infinity) < atUs),
  );
  const faults = facts.faults.filter(
    ({ fault, container }) => container === name && (fault === 'hang' || fault === 'fail'),
  );
  const hasStartup =
    startupProbe !== undefined &&
    isRecorded &&
    (probes.length > 0 ? probes[0]?.probe === 'startup' : run.fromUs >= (facts.forgottenUs ?? 0));
  // The first that covers an instant counts.
  const layers = [
    ...recordsDuring(facts, 'signal', name, run).flatMap(({ signal, isIgnored, atUs }) =>
      signal === 'SIGTERM' ? [layer(isIgnored ? 'SIGTERM ignored' : 'SIGTERM', atUs)] : [],
    ),
    ...recordsDuring(facts, 'hook', name, run).map(({ hook, atUs, result, tookUs }) =>
      // After its hook, a sidecar runs on until its turn.
      layer(hook, atUs, result === 'running' || (hook === 'preStop' && role !== 'sidecar') ? undefined : atUs + tookUs),
    ),
    ...faults.map(({ fromUs, untilUs }) => layer('broken', fromUs, untilUs)),
    ...(hasStartup ? [layer('starting', run.fromUs, passedUs('startup', run.fromUs))] : []),
    ...failures.map(({ probe, atUs }) => layer('broken', atUs, passedUs(probe, atUs))),
  ];
  return divided(run, edgesOf(layers), (atUs) => ({
    phase: layers.find((each) => covers(each, atUs))?.phase ?? 'running',
  }));
}

/** A value holds until the next one. Only a series of equal steps is a ramp. */
function memoryCurve({ memory, container: { config } }: RunRecord, untilUs: number): ContainerRun['memory'] {
  const point = (atUs: number, bytes: number) => ({
    atUs,
    bytes: memory.length > 1 ? bytes : Math.min(bytes, config.memoryLimitBytes ?? Infinity),
  });
  const holdsUs = (index: number): number => (memory[index + 1]?.atUs ?? untilUs) - (memory[index]?.atUs ?? Number.NaN);
  return memory.flatMap(({ atUs, value }, index) => {
    const isRamp =
      (memory[index + 1]?.value ?? 0) > value &&
      [index - 1, index + 1].some((other) => holdsUs(other) === holdsUs(index));
    return isRamp ? [point(atUs, value)] : [point(atUs, value), point(atUs + holdsUs(index), value)];
  });
}
