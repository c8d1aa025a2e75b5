// Tests the arithmetic of the horizontal pod autoscaler. The expected numbers are worked out from upstream's rules.
import { describe, expect, test } from 'vitest';
import type { AutoscalerSpec, ScalingRules } from '../../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { Calendar } from '../../../base/sim/calendar.ts';
import { limitReplicas, noteChange, type ScaleHistory } from './autoscaler-limits.ts';
import { type Question, replicasForAverage, replicasForUtilization, type Sample } from './autoscaler-replicas.ts';

const SECOND = 1_000_000;
const calendar = new Calendar();
const now = { calendar, nowUs: 3600 * SECOND };

/** How a pod is, and what it uses in thousandths of a CPU. Without `milli` it has no sample. */
interface Told {
  readonly milli?: number;
  readonly phase?: 'Pending' | 'Failed';
  /** Seconds since it started, for a pod that is not ready yet. */
  readonly unreadyFor?: number;
}

function question(told: readonly Told[], request = '100m'): Question {
  const samples = new Map<string, Sample>();
  const pods = told.map(({ milli, phase, unreadyFor }, index) => {
    const name = `p${index}`;
    if (milli !== undefined) samples.set(name, { milli, atUs: now.nowUs, windowUs: 15 * SECOND });
    const since = calendar.timestamp(now.nowUs - (unreadyFor ?? 1800) * SECOND);
    const conditions = [
      { type: 'Ready', status: unreadyFor === undefined ? 'True' : 'False', lastTransitionTime: since },
    ];
    return {
      metadata: { name },
      spec: { containers: [{ name: 'c', resources: { requests: { cpu: request } } }] },
      status: { phase: phase ?? 'Running', startTime: since, conditions },
    } as unknown as Pod;
  });
  return { pods, samples, resource: 'cpu', current: told.length, now };
}

const busy = (count: number, milli: number): readonly Told[] => Array.from({ length: count }, () => ({ milli }));

describe('the number of pods for a utilization of 50 %', () => {
  test.each<[string, readonly Told[], number, number]>([
    ['doubles at 100 %', busy(3, 100), 6, 100],
    ['is rounded up', busy(3, 60), 4, 60],
    ['stays within the tolerance of 10 %', busy(3, 55), 3, 55],
    ['falls when the pods are idle', busy(4, 10), 1, 10],
    ['counts only pods that exist and run', [...busy(2, 100), { milli: 100, phase: 'Failed' }], 4, 100],
    ['assumes that pending pods will be idle, and so adds fewer', [...busy(2, 100), { phase: 'Pending' }], 4, 100],
    ['ignores the CPU of pods that are starting', [...busy(2, 100), { milli: 500, unreadyFor: 60 }], 4, 100],
    ['assumes that unknown pods are idle before it adds some', [...busy(2, 100), {}], 4, 100],
    ['assumes that unknown pods are busy before it removes some', [...busy(3, 10), {}], 3, 10],
    ['stays if unknown pods would turn the direction', [...busy(1, 70), {}, {}], 3, 70],
  ])('%s', (_, told, replicas, utilization) => {
    expect(replicasForUtilization(question(told), 50)).toMatchObject({ replicas, utilization });
  });

  test.each<[readonly Told[], string, string]>([
    [[], '100m', 'no pods returned by selector while calculating replica count'],
    [[{ phase: 'Pending' }], '100m', 'did not receive metrics for targeted pods (pods might be unready)'],
  ])('is unknown for %j', (told, request, problem) => {
    expect(replicasForUtilization(question(told, request), 50)).toEqual({ problem });
  });

  test('is unknown if a container has no request', () => {
    const asked = question(busy(1, 50));
    const problem = 'missing request for memory in container c of Pod p0';
    expect(replicasForUtilization({ ...asked, resource: 'memory' }, 50)).toEqual({ problem });
    expect(replicasForUtilization(asked, 50, 'side')).toEqual({ problem: 'container side not found in Pod p0' });
  });
});

test.each([
  [busy(3, 200), 6, 200],
  [busy(3, 105), 3, 105],
  [busy(5, 30), 2, 30],
])('the number of pods for an average of 100m follows the average: %j', (told, replicas, averageMilli) => {
  expect(replicasForAverage(question(told), 100)).toEqual({ replicas, averageMilli });
});

describe('the limits of an autoscaler', () => {
  const idle = (): ScaleHistory => ({ recommendations: [], changes: [] });
  const spec = (behavior?: { scaleUp?: ScalingRules; scaleDown?: ScalingRules }): AutoscalerSpec => ({
    scaleTargetRef: { kind: 'Deployment', name: 'web' },
    minReplicas: 2,
    maxReplicas: 30,
    ...(behavior === undefined ? {} : { behavior }),
  });
  const limited = (history: ScaleHistory, current: number, desired: number, seconds: number, of = spec()) => {
    const { replicas, conditions } = limitReplicas({ spec: of, history, nowUs: seconds * SECOND, current, desired });
    return [replicas, ...conditions.map(({ reason }) => reason)];
  };

  test.each([
    [3, 5, [5, 'ReadyForNewScale', 'DesiredWithinRange']],
    [3, 20, [6, 'ReadyForNewScale', 'ScaleUpLimit']],
    [1, 20, [4, 'ReadyForNewScale', 'ScaleUpLimit']],
    [20, 50, [30, 'ReadyForNewScale', 'TooManyReplicas']],
    [4, 1, [2, 'ReadyForNewScale', 'TooFewReplicas']],
  ])('without behavior: %i pods that should be %i become %j', (current, desired, expected) => {
    expect(limited(idle(), current, desired, 1000)).toEqual(expected);
  });

  test('keep the largest recommendation of five minutes before pods are removed', () => {
    const history = idle();
    expect(limited(history, 10, 10, 0)).toEqual([10, 'ReadyForNewScale', 'DesiredWithinRange']);
    expect(limited(history, 10, 3, 290)).toEqual([10, 'ScaleDownStabilized', 'DesiredWithinRange']);
    expect(limited(history, 10, 3, 305)).toEqual([3, 'ReadyForNewScale', 'DesiredWithinRange']);
  });

  test('allow as many new pods in a period as the best policy does', () => {
    const policies = [
      { type: 'Pods', value: 4, periodSeconds: 60 },
      { type: 'Percent', value: 50, periodSeconds: 60 },
    ];
    const rules = { stabilizationWindowSeconds: 0, policies };
    const most = spec({ scaleUp: rules });
    const history = idle();
    expect(limited(history, 4, 30, 0, most)).toEqual([8, 'ReadyForNewScale', 'ScaleUpLimit']);
    noteChange(history, most, { atUs: 0, replicas: 4 });
    expect(limited(history, 8, 30, 30, most)).toEqual([8, 'ReadyForNewScale', 'ScaleUpLimit']);
    expect(limited(history, 8, 30, 61, most)).toEqual([12, 'ReadyForNewScale', 'ScaleUpLimit']);
    expect(limited(idle(), 4, 30, 0, spec({ scaleUp: { ...rules, selectPolicy: 'Min' } }))).toEqual([
      6,
      'ReadyForNewScale',
      'ScaleUpLimit',
    ]);
    expect(limited(idle(), 4, 30, 0, spec({ scaleUp: { ...rules, selectPolicy: 'Disabled' } }))).toEqual([
      4,
      'ReadyForNewScale',
      'ScaleUpLimit',
    ]);
  });

  test('remove pods as slowly as the policies say', () => {
    const policies = [{ type: 'Percent', value: 10, periodSeconds: 60 }];
    const slow = spec({ scaleUp: {}, scaleDown: { stabilizationWindowSeconds: 0, policies } });
    expect(limited(idle(), 20, 2, 0, slow)).toEqual([18, 'ReadyForNewScale', 'ScaleDownLimit']);
    expect(limited(idle(), 20, 19, 0, slow)).toEqual([19, 'ReadyForNewScale', 'DesiredWithinRange']);
  });
});
