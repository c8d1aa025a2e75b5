// The probes of a container at one moment, and their single results.
import type { Probe } from '../../../api/core/pod/spec/container.ts';
import type { ProbeBeat, ProbeName } from '../../../pictures/inside/pod-history-types.ts';
import type { PodProbe } from '../../../pictures/inside/pod-types.ts';
import type { ProbeRecord } from '../../../components/node/pod-records.ts';
import { containerPath } from './manifest-paths.ts';
import { covers } from './periods.ts';
import { type PodFacts, recordsOf, SECOND_US } from './pod-facts.ts';
import { type Life, recordsDuring, runAt } from './runs.ts';

const MAX_BEATS = 400;
const TIMED_OUT = /deadline exceeded|timed out|timeout/;

export function probesOf(facts: PodFacts, life: Life): readonly PodProbe[] {
  return (['startup', 'liveness', 'readiness'] as const).flatMap((name) => {
    const spec = life.spec[`${name}Probe`];
    return spec === undefined ? [] : [probeAt(facts, life, name, spec)];
  });
}

export function beatsOf(
  facts: PodFacts,
  { spec, isAssumed }: Life,
  fromUs: number,
  untilUs: number,
): readonly ProbeBeat[] {
  return recordsOf(facts, 'probe', spec.name)
    .flatMap((record) => {
      const last = countAt(record, untilUs);
      const first = Math.max(countAt(record, fromUs - 1), last - MAX_BEATS) + 1;
      return Array.from({ length: last - first + 1 }, (_, index): ProbeBeat => {
        const count = first + index;
        const decides = record.decidedUs !== undefined && count === record.threshold;
        return {
          probe: record.probe,
          atUs: timeOf(record, count),
          result: resultOf(record, isAssumed),
          count,
          decides,
        };
      });
    })
    .sort((a, b) => a.atUs - b.atUs);
}

function probeAt(facts: PodFacts, life: Life, probe: ProbeName, spec: Probe): PodProbe {
  const { atUs } = facts;
  const { name } = life.spec;
  const { periodSeconds: periodS = 10, failureThreshold = 3, timeoutSeconds = 1 } = spec;
  const running = runAt(life, atUs);
  const ended = life.runs.findLast(({ fromUs }) => fromUs <= atUs);
  // The probe that has ended a container explains the wait for the next one.
  const run = running ?? (ended?.exit?.by === probe ? ended : undefined);
  const records =
    run === undefined ? [] : recordsDuring(facts, 'probe', name, run).filter((each) => each.probe === probe);
  const record = records.findLast((each) => each.atUs <= atUs);
  const count = record === undefined ? 0 : countAt(record, atUs);
  const output = record?.outputs.findLast((each) => each.atUs <= atUs)?.value;
  const failures = record?.result === 'failed' ? count : 0;
  const phase = running?.record && running.phases.find((each) => covers(each, atUs))?.phase;
  const isActive = probe === 'startup' ? phase === 'starting' : phase === 'running' || phase === 'broken';
  const plan = running?.record?.probePlan;
  const takesS = TIMED_OUT.test(output ?? '') ? timeoutSeconds : 0;
  const stepUs = (plan?.hasTicks ? Math.max(periodS, takesS) : periodS + takesS) * SECOND_US;
  // A probe still runs after an exit that the kubelet has not noticed yet.
  const nextStartUs = life.runs.find(({ fromUs }) => fromUs > atUs)?.fromUs ?? Infinity;
  const later = recordsOf(facts, 'probe', name).find(
    (each) => each.probe === probe && each.lastUs > atUs && each.atUs < nextStartUs,
  );
  const plannedUs = plan?.[probe];
  const dueUs = later ? timeOf(later, countAt(later, atUs) + 1) : plannedUs && plannedUs + takesS * SECOND_US;
  const hasEnded = facts.isNodeLost || (probe !== 'readiness' && facts.pod.metadata.deletionTimestamp !== undefined);
  const nextUs = isActive && !hasEnded && dueUs !== undefined ? Math.max(dueUs, atUs) : undefined;
  return {
    probe,
    path: containerPath(facts.owner, name, `${probe}Probe`),
    action: actionText(spec, facts),
    periodS,
    failureThreshold,
    result: record === undefined ? 'idle' : resultOf(record, life.isAssumed),
    failures,
    ...(failures > 0 && record !== undefined && atUs < (record.recentUs[0] ?? 0) && { isEstimate: true }),
    failure: output === undefined ? undefined : failureText(facts.masked(output)),
    nextUs,
    decidesUs:
      nextUs !== undefined && failures > 0 && failures < failureThreshold
        ? nextUs + (failureThreshold - failures - 1) * stepUs
        : undefined,
  };
}

function resultOf({ result }: ProbeRecord, isAssumed: boolean): ProbeBeat['result'] {
  return result === 'passed' && isAssumed ? 'assumed' : result;
}

/** Simplified: the results before the recent ones are spread evenly. */
function timeOf({ atUs, count, recentUs }: ProbeRecord, number: number): number {
  const older = count - recentUs.length;
  return recentUs[number - older - 1] ?? Math.round(atUs + (((recentUs[0] ?? atUs) - atUs) * (number - 1)) / older);
}

function countAt(record: ProbeRecord, atUs: number): number {
  let [low, high] = [0, record.count];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (timeOf(record, middle) <= atUs) low = middle;
    else high = middle - 1;
  }
  return low;
}

function actionText({ httpGet, tcpSocket, grpc, exec }: Probe, facts: PodFacts): string {
  if (httpGet !== undefined) return `GET :${httpGet.port}${facts.masked(httpGet.path ?? '').replace(/^\/?/, '/')}`;
  if (tcpSocket !== undefined) return `TCP :${tcpSocket.port}`;
  return grpc === undefined ? facts.masked((exec?.command ?? []).join(' ')).replace(/\s+/g, ' ') : `gRPC :${grpc.port}`;
}

/** Shortens the message of the kubelet. */
function failureText(output: string): string {
  const status = /statuscode: (\d+)/.exec(output)?.[1];
  if (status !== undefined) return `answers error ${status}`;
  if (/connection refused/i.test(output)) return 'is refused';
  if (TIMED_OUT.test(output)) return 'times out';
  const cause = output.trim().split('\n').at(-1)?.split(': ').slice(-2).join(': ').slice(0, 120);
  return cause ? `fails: ${cause}` : 'fails';
}
