// Tests what a run proves about installed files, from the judge's answers about small sets of objects.
import { describe, expect, test } from 'vitest';
import { createApplication } from '../../../manifests/application/application.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { testLines } from '../../../testing/fixtures/line-table.ts';
import { readObjectLine } from '../../../testing/fixtures/object-line.ts';
import { whyOf } from '../why.ts';
import { probeKillIn } from './probe-kill.ts';
import { workloadResult } from './results.ts';
import { causeKeyOf, rulingOn } from './ruling.ts';
import { sharedAssumptions } from './shared-assumptions.ts';
import { stateText, workloadState } from './workload-state.ts';

const READY = 'nodeName: n1, status: {phase: Running, conditions: [Ready True]}';
const CRASHED =
  'nodeName: n1, status: {phase: Running, containerStatuses: [{name: main, state: {terminated: {exitCode: 1}}}]}';
const PLAIN = { hasMistake: false, hasWarning: false, hasMadeUpValues: false, needsLargeNode: false };

function judged(line: string, isWhole = true) {
  const { first: object, source } = readObjectLine(line);
  const [why, live] = [whyOf(source, object), source.application()];
  const model = createApplication({ scope: 'files', objects: live.around.objects });
  return { object, why, live, ruling: rulingOn(object, why, source, { model, isWhole }) };
}

describe('the result and the state of a workload', () =>
  testLines(
    `+Pod p ${READY} => works: running, 1/1 ready
    +Pod p image: acme/shop, ${READY} => assumed: running, 1/1 ready
    +Pod p => not-judged: starting, 0/1 ready
    Pod p: status: {phase: Succeeded} => works: completed, completed
    Deployment d: spec: {replicas: 0} => assumed: off, 0/0 ready
    Job j => not-judged: starting, not completed
    Job j: status: {conditions: [Failed True]} => not-judged: failed, failed
    Job j: status: {conditions: [Complete True]} => works: completed, completed
    Job j: spec: {suspend: true}, status: {conditions: [Suspended True]} => assumed: off, suspended
    CronJob c: spec: {schedule: "@daily", suspend: true}, status: {lastSuccessfulTime: 2026-01-01T00:00:00Z} => assumed: scheduled, scheduled`,
    (line) => {
      const { object, why } = judged(line);
      return `${workloadResult(object, why, PLAIN)}: ${workloadState(object)}, ${stateText(object)}`;
    },
  ));

test.each(Object.keys(PLAIN))('a ready pod is not proven to work with %s', (name) => {
  const { object, why } = judged(`+Pod p ${READY}`);
  expect(workloadResult(object, why, { ...PLAIN, [name]: true })).toBe(name === 'hasMistake' ? 'broken' : 'assumed');
});

describe('the ruling if the files are whole, and if they are a part', () =>
  testLines(
    `+Service s => incomplete,incomplete
    +HPA h | +Pod p => incomplete,incomplete
    +Ingress i | +Pod p => broken,incomplete
    +Service s selector: {app: stoore} | +Pod store => broken,broken`,
    (line) => [true, false].map((isWhole) => judged(line, isWhole).ruling.state),
  ));

test.each([
  [
    'the same output',
    `+Pod a ${CRASHED} | facts: printed: [x]`,
    `+Pod b args: [-v], ${CRASHED} | facts: printed: [x]`,
    true,
  ],
  [
    'other images',
    `+Pod a ${CRASHED} | facts: printed: [x]`,
    `+Pod b image: redis, ${CRASHED} | facts: printed: [x]`,
    false,
  ],
  ['other arguments and no output', `+Pod a ${CRASHED}`, `+Pod b args: [-v], ${CRASHED}`, false],
  ['the same missing Service', '+Ingress a service: s', '+Ingress b service: s', true],
])('tells whether two failures with %s share their cause', (_name, left, right, isShared) => {
  expect(causeKeyOf(judged(left)) === causeKeyOf(judged(right))).toBe(isShared);
});

test('finds the mistake behind a start condition in the files, which predict what is on a new disk', () => {
  const disk = 'mount: /var/lib/postgresql/data, volume: {persistentVolumeClaim: {claimName: d}}';
  const facts =
    'facts: startProblem: {effect: exit, cause: lost+found, repair: Use subPath, path: /var/lib/postgresql/data}';
  const { ruling } = judged(
    `+Pod p image: postgres:16, env: {POSTGRES_PASSWORD: a}, ${disk}, ${CRASHED} | +PVC d | ${facts}`,
  );
  expect(ruling).toMatchObject({ state: 'broken', mistake: { name: 'image-start-fails' } });
});

test('groups the answers that assume the same', () => {
  const answers = ['a image: acme/shop', 'b image: acme/till', 'c image: acme/shop'].map((pod) =>
    judged(`+Pod ${pod}, ${READY}`),
  );
  const groups = sharedAssumptions(answers, () => true).map((group) =>
    group.answers.map(({ object }) => object.metadata.name),
  );
  expect(groups).toEqual([['a', 'c'], ['b']]);
  expect(sharedAssumptions(answers, () => false)).toEqual([]);
});

test('finds the liveness probe that ends a container only if both events name it', () => {
  const { object, live } = judged('+Pod p readinessProbe: {httpGet: {port: 82}}, livenessProbe: {httpGet: {port: 81}}');
  const workload = workloadOf(object) ?? expect.fail('a pod is a workload');
  const killOf = (container: string, probe: string) => {
    const eventsOf = (reason: string) => [
      reason === 'Killing' ? `Container ${container} failed liveness probe` : `${probe} probe failed`,
    ];
    return probeKillIn(workload, eventsOf, () => live);
  };
  expect(killOf('main', 'Liveness')).toMatchObject({
    container: 'main',
    mistake: { because: expect.stringContaining('port 81') },
  });
  expect([killOf('other', 'Liveness'), killOf('main', 'Readiness')]).toEqual([undefined, undefined]);
});
