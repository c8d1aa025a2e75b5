// Tests how the autoscaler treats pods that are missing, starting or ending, and the limits of a change.
import { expect, test } from 'vitest';
import { nowAt, type Parts, plainPod, requesting, timestampAt } from '../../../testing/fixtures/plain-objects.ts';
import { limitReplicas, type Wish } from './autoscaler-limits.ts';
import { replicasForUtilization } from './autoscaler-replicas.ts';

type Member = readonly [milli: number | undefined, parts?: Parts];

const since = (started: number, status: string, changed: number): Parts => ({
  status: {
    phase: 'Running',
    startTime: timestampAt(started),
    conditions: [{ type: 'Ready', status, lastTransitionTime: timestampAt(changed) }],
  },
});
const pending = { status: { phase: 'Pending' } };

/** At second 1,000, for pods that request 100m, with a target of 50 %. */
function proposal(members: readonly Member[], current = members.length): number | string {
  const pods = members.map(([, parts], index) =>
    plainPod(`p${index}`, { spec: requesting({ cpu: '100m' }), ...since(0, 'True', 0), ...parts }),
  );
  const samples = new Map(
    members.flatMap(([milli], index) =>
      milli === undefined ? [] : [[`p${index}`, { milli, atUs: 1000e6, windowUs: 15e6 }]],
    ),
  );
  const proposed = replicasForUtilization({ pods, samples, resource: 'cpu', current, now: nowAt(1000) }, 50);
  return 'problem' in proposed ? proposed.problem : proposed.replicas;
}

const sidecar = { name: 's', restartPolicy: 'Always', resources: { requests: { cpu: '100m' } } };

test.each<[string, Member[], number | string]>([
  ['10 % above the target is tolerated', [[55], [55]], 2],
  ['more is not', [[56], [56]], 3],
  ['10 % below the target is tolerated', Array.from({ length: 10 }, () => [45]), 10],
  ['less is not', Array.from({ length: 10 }, () => [44]), 9],
  ['a pod without a sample counts as idle before pods are added', [[200], [undefined]], 4],
  ['and as busy before pods are removed', [[0], [0], [0], [undefined]], 2],
  ['an assumption that turns the direction changes nothing', [[60], [undefined], [undefined]], 3],
  ['also in the other direction', [[40], [undefined]], 2],
  ['a pending pod counts as idle before pods are added', [[150], [900, pending]], 3],
  ['and not at all before pods are removed', [[20], [20], [900, pending]], 1],
  [
    'failed and terminating pods do not count',
    [[100], [900, { status: { phase: 'Failed' } }], [900, { metadata: { deletionTimestamp: 'x' } }]],
    2,
  ],
  ['a sample that began before a young pod was ready does not count', [[20], [900, since(900, 'True', 986)]], 1],
  ['a later sample counts', [[20], [180, since(900, 'True', 985)]], 4],
  ['a young pod that is not ready does not count', [[20], [180, since(701, 'False', 800)]], 1],
  ['after five minutes it counts if it was ever ready', [[20], [180, since(700, 'False', 730)]], 4],
  ['but not if it never was', [[20], [180, since(700, 'False', 729)]], 1],
  ['a pod without a start time does not count', [[20], [180, { status: { phase: 'Running' } }]], 1],
  [
    'the request of a sidecar counts',
    [[200, { spec: { ...requesting({ cpu: '100m' }), initContainers: [sidecar, { name: 'init' }] } }]],
    2,
  ],
  [
    'a request of the pod replaces those of its containers',
    [[600, { spec: { resources: { requests: { cpu: '400m' } } } }]],
    3,
  ],
  ['no pods are a problem', [], 'no pods returned by selector while calculating replica count'],
  [
    'only unready pods are a problem',
    [[1, pending]],
    'did not receive metrics for targeted pods (pods might be unready)',
  ],
])('%s', (_, members, expected) => {
  expect(proposal(members)).toBe(expected);
});

test('during a surge, more pods than replicas do not turn a low load into an increase', () => {
  expect(proposal([[20], [20], [20], [undefined]], 2)).toBe(2);
  expect(proposal([[200], [undefined]], 9)).toBe(9);
});

const policies = [
  { type: 'Pods', value: 2, periodSeconds: 60 },
  { type: 'Percent', value: 55, periodSeconds: 60 },
];
const behavior = (selectPolicy: string) => ({
  behavior: { scaleUp: { selectPolicy, policies }, scaleDown: { selectPolicy, policies } },
});

test.each<[object, number, string]>([
  [{ maxReplicas: 30 }, 20, '20 DesiredWithinRange'],
  [{ maxReplicas: 30 }, 21, '20 ScaleUpLimit'],
  [{ maxReplicas: 20 }, 21, '20 TooManyReplicas'],
  [{ minReplicas: 3 }, 3, '3 DesiredWithinRange'],
  [{ minReplicas: 3 }, 2, '3 TooFewReplicas'],
  [behavior('Max'), 16, '16 DesiredWithinRange'],
  [behavior('Max'), 99, '16 ScaleUpLimit'],
  [behavior('Min'), 99, '12 ScaleUpLimit'],
  [behavior('Disabled'), 99, '10 ScaleUpLimit'],
  [{ ...behavior('Max'), maxReplicas: 16 }, 99, '16 TooManyReplicas'],
  [behavior('Max'), 4, '4 DesiredWithinRange'],
  [behavior('Max'), 1, '4 ScaleDownLimit'],
  [behavior('Min'), 1, '8 ScaleDownLimit'],
  [{ ...behavior('Max'), minReplicas: 4 }, 1, '4 TooFewReplicas'],
])('with %j, 10 pods that should be %d become %s', (spec, desired, expected) => {
  const history = { recommendations: [], changes: [] };
  const { replicas, conditions } = limitReplicas({
    spec: { maxReplicas: 100, ...spec } as Wish['spec'],
    history,
    nowUs: 0,
    current: 10,
    desired,
  });
  expect(`${replicas} ${conditions[1]?.reason}`).toBe(expected);
  expect(conditions[1]?.status).toBe(replicas === desired ? 'False' : 'True');
});

test.each([
  [59, '11 ScaleUpStabilized'],
  [60, '12 ReadyForNewScale'],
])('%d s after a lower recommendation, a window of 60 s gives %s', (seconds, expected) => {
  const spec = {
    maxReplicas: 100,
    behavior: { scaleUp: { stabilizationWindowSeconds: 60, policies } },
  } as unknown as Wish['spec'];
  const history = { recommendations: [{ atUs: 0, replicas: 11 }], changes: [] };
  const { replicas, conditions } = limitReplicas({ spec, history, nowUs: seconds * 1e6, current: 10, desired: 12 });
  expect(`${replicas} ${conditions[0]?.reason}`).toBe(expected);
});
