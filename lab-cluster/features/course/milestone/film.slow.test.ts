// Tests that the film of a check shows what really happened, and that filming changes nothing.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Pod } from '../../../api/core/pod/types.ts';
import { judgedState } from '../../../explain/view-model/judged-state.ts';
import { planFilm, routeOf, seatOf } from '../../../pictures/film/film-plan.ts';
import { beatAt, nodeStateAt, podsAt, tallyOf, timingOf } from '../../../pictures/film/film-time.ts';
import type { FilmAct } from '../../../pictures/film/film-types.ts';
import { actSentence } from '../../../pictures/film/film-words.ts';
import { paintFilm } from '../../../pictures/film/paint-film.ts';
import type { LoggedRequest } from '../../../components/network/request-log.ts';
import { cafeFiles, cafeMilestone } from '../../../testing/course/cafe.ts';
import { lessonOf } from '../../../testing/course/course.ts';
import { loadMilestones } from './load-milestones.ts';
import type { CheckProgress } from './result-types.ts';

const { checkMilestone, startCheck } = loadMilestones();
const measure = (text: string, size: number): number => text.length * size * 0.55;

const STEPS = [
  { rush: 4 },
  { replace: ['site'] },
  { grow: ['site'], lossless: true },
  { release: ['site'], tag: '1.27', lossless: true },
  { drain: ['site'], lossless: true },
  { switchOff: ['site'] },
] as const;

const sites = fc.record({
  seed: fc.integer({ min: 1, max: 1000 }),
  replicas: fc.integer({ min: 1, max: 4 }),
  isCareful: fc.boolean(),
  hasBudget: fc.boolean(),
  steps: fc.shuffledSubarray([...STEPS], { minLength: 2, maxLength: 3 }),
});

function siteFiles({ replicas, isCareful, hasBudget }: { replicas: number; isCareful: boolean; hasBudget: boolean }) {
  const care = isCareful && {
    readinessProbe: { httpGet: { port: 80 } },
    lifecycle: { preStop: { sleep: { seconds: 5 } } },
  };
  const [metadata, labels] = [{ name: 'site' }, { app: 'site' }];
  const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'nginx', ...care }] } };
  const selector = { matchLabels: labels };
  const objects = [
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { replicas, selector, template } },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: { type: 'LoadBalancer', selector: labels, ports: [{ port: 80 }] },
    },
    ...(hasBudget
      ? [{ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata, spec: { maxUnavailable: 1, selector } }]
      : []),
  ];
  return { 'site.yaml': objects.map((object) => JSON.stringify(object)).join('\n---\n') };
}

test('every dot, pod and count of a film equals the check’s own record, and filming changes no result', async () => {
  await fc.assert(
    fc.property(sites, ({ seed, steps, ...site }) => {
      const rehearsal = {
        tiers: [{ name: 'site', image: 'nginx' }],
        entrance: 'service/site',
        customer: { visit: '/' },
      };
      const goals = steps.map((step, index) => ({ title: `Goal ${index}`, figures: `Act ${index}`, rehearse: [step] }));
      const lesson = lessonOf({ project: 'site', rehearsal, tasks: [{ title: 'T', goals }] });
      const [filmed, unfilmed] = [startCheck(lesson, seed), startCheck(lesson, seed)];
      // The truth is read from the present after each tick, and the film is read from the history afterwards.
      const { run } = filmed;
      const truth = new Map<number, readonly string[]>();
      const wait = run.wait.bind(run);
      run.wait = (seconds) => {
        for (let left = seconds; left > 0; left -= 0.5) {
          wait(0.5);
          const pods = run.store
            .listAt<Pod>('pods')
            .filter(({ metadata, spec }) => metadata.namespace === 'default' && spec.nodeName);
          const lines = pods.map((pod) => `${pod.metadata.name} ${pod.spec.nodeName} ${judgedState(pod, undefined)}`);
          truth.set(run.cluster.nowUs, [...lines.sort(), ...run.deadNodes]);
        }
      };
      const {
        film,
        timeline: _,
        ...result
      } = checkMilestone(lesson, siteFiles(site), { started: filmed, isFilmed: true });
      const { timeline: __, ...plain } = checkMilestone(lesson, siteFiles(site), { started: unfilmed });
      expect(result).toEqual(plain);
      expect([run.cluster.eventCount, run.cluster.nowUs]).toEqual([
        unfilmed.run.cluster.eventCount,
        unfilmed.run.cluster.nowUs,
      ]);

      const acts = film?.acts ?? [];
      const tallies = acts.map(({ title, requests }) => ({
        title,
        served: tallyOf(requests).served,
        lost: tallyOf(requests).turnedAway,
      }));
      expect(tallies).toEqual(result.figures?.yours.phases);
      expect(acts.map(({ verdict }) => verdict.type)).toEqual(
        result.requirements.flatMap(({ status }) => (status === 'untried' ? [] : status)),
      );
      for (const act of acts) {
        const samples = [...truth].filter(([atUs]) => atUs >= act.fromUs && atUs < act.toUs);
        expect(samples.length).toBeGreaterThan(0);
        for (const [atUs, lines] of samples) expect(shownAt(act, atUs)).toEqual(lines);
        const logged = [...run.cluster.parts.packets.requests.since(act.fromUs)];
        expectSameRequests(
          act,
          logged.filter(({ origin, startUs }) => origin === 'user' && startUs < act.toUs),
        );
        expectTruePicture(act, acts);
      }
    }),
    { seed: 93, numRuns: 8 },
  );
});

/** A node is switched right after the tick at which the truth was read. */
function shownAt(act: FilmAct, atUs: number): readonly string[] {
  const pods = podsAt(act, atUs).flatMap(({ pod, node, state }) => (node ? `${pod.name} ${node} ${state}` : []));
  return [...pods.sort(), ...act.nodes.flatMap(({ name }) => (nodeStateAt(act, name, atUs - 1) === 'off' ? name : []))];
}

function expectSameRequests({ requests }: FilmAct, logged: readonly LoggedRequest[]): void {
  const shown = requests.map(({ startUs, way, isServed }) => `${startUs} ${isServed} ${way[0]?.pod ?? ''}`);
  const real = logged.map(
    ({ startUs, pod, result }) => `${startUs} ${result?.failure === ''} ${pod.replace('default/', '')}`,
  );
  expect(shown.sort()).toEqual(real.sort());
}

/** The film keeps the order, each pod has a seat of its own, and each dot ends at its pod. */
function expectTruePicture(act: FilmAct, acts: readonly FilmAct[]): void {
  const timing = timingOf(act);
  const times = timing.beats.map(({ atUs }) => atUs);
  expect(times).toEqual(times.toSorted((a, b) => a - b));
  expect(beatAt(timing, timing.seconds).ended).toBe(act.requests.length);
  for (const room of [
    { width: 1076, height: 520 },
    { width: 500, height: 220 },
  ]) {
    const plan = planFilm(act, acts, room);
    for (const atUs of times) {
      const { parts } = paintFilm(act, atUs, plan, { measure, noun: 'request' });
      const pods = podsAt(act, atUs).map(({ pod }) => pod.name);
      expect(parts.map(({ id }) => id).sort()).toEqual(pods.sort());
      expect(new Set(parts.map(({ box }) => `${box.x} ${box.y}`)).size).toBe(parts.length);
    }
    for (const request of act.requests.filter(({ isServed }) => isServed)) {
      const moment = act.pods.find(({ name }) => name === request.way[0]?.pod)?.states.at(-1);
      const { x = NaN, y = NaN, height = NaN } = (moment && seatOf(plan, 'site', moment)) ?? {};
      expect(routeOf(plan, act, request).at(-1)).toEqual({ x, y: y + height / 2 });
    }
  }
}

test('opening day has five acts, whose first is reported before the check ends', () => {
  const reports: CheckProgress[] = [];
  const options = { isFilmed: true, onProgress: (report: CheckProgress) => reports.push(report) };
  const { film } = checkMilestone(cafeMilestone(10), cafeFiles({ milestone: 10, edits: [] }), options);
  expect(reports.find((report) => report.film !== undefined)?.film?.acts).toHaveLength(1);
  expect(film?.acts.map((act) => timingOf(act).seconds)).toEqual([12, 12, 12, 12, 12]);
  expect(film?.acts.map((act) => actSentence(act, film.noun))).toEqual([
    'A crowd arrives all at once, and 2 pods share the work, so everyone is served.',
    'You release version 2 of web, and a ready pod is there throughout, so everyone is served.',
    'A drain evicts the pods of web and api, but a disruption budget makes it wait until new ones are ready, so everyone is served.',
    expect.stringMatching(
      /^A drain evicts every pod of store before a new one is ready, so \d+ customers are turned away\.$/,
    ),
    expect.stringMatching(
      /^We cut the power to node-\d .* hits store.*, so \d+ customers are turned away, but the earlier order is still there/,
    ),
  ]);
  expect(film?.acts[0]?.requests[0]?.way.map(({ workload }) => workload)).toEqual(['web', 'api', 'store']);
  expect(film?.pages[film.acts[0]?.pageBefore ?? -1]).toContain('Freshly brewed');
});

test('a sentence does not blame a disruption budget for the customers that a missing preStop hook turns away', () => {
  const rehearsal = { tiers: [{ name: 'site', image: 'nginx' }], entrance: 'service/site', customer: { visit: '/' } };
  const goals = [{ title: 'Drain', figures: 'Drain', rehearse: [{ drain: ['site'], lossless: true }] }];
  const lesson = lessonOf({ project: 'site', rehearsal, tasks: [{ title: 'T', goals }] });
  const { film } = checkMilestone(lesson, siteFiles({ replicas: 2, isCareful: false, hasBudget: true }), {
    isFilmed: true,
  });
  expect(film?.acts.map((act) => actSentence(act, undefined))).toEqual([
    expect.stringMatching(
      /a disruption budget makes it wait until new ones are ready, yet \d+ customers? (?:is|are) turned away\.$/,
    ),
  ]);
});

test('a store without a disk loses an order, and the film pauses there', () => {
  const files = cafeFiles({ milestone: 4, edits: [] });
  const { film, requirements } = checkMilestone(cafeMilestone(5), files, { isFilmed: true });
  expect(requirements.find(({ status }) => status === 'failed')?.text).toMatch(/^Order \d+ was lost\. /);
  expect(film?.acts.at(-1)).toMatchObject({
    kept: { found: { isLost: true } },
    verdict: { type: 'failed', blames: 'data' },
  });
});

test('a requirement that fails without a customer gets an act, which names the fault and its workload', () => {
  const files = cafeFiles({ milestone: 7, edits: [['k8s/api.yaml', 'memory: 64Mi', 'memory: 64m']] });
  const { film, requirements } = checkMilestone(cafeMilestone(7), files, { isFilmed: true });
  const [failure, ...others] = requirements.filter(({ status }) => status === 'failed');
  expect([failure?.text, others]).toEqual([expect.stringContaining('m means thousandths of a byte'), []]);
  const failed = film?.acts.filter(({ verdict }) => verdict.type === 'failed');
  expect(failed).toMatchObject([
    {
      demand: failure?.title,
      event: { type: 'inspection', workload: 'api' },
      verdict: { text: failure?.text, blames: 'settings' },
    },
  ]);
  for (const act of failed ?? []) {
    expect(
      podsAt(act, act.toUs).filter(({ pod, isServing }) => isServing && pod.workload === 'api').length,
    ).toBeGreaterThanOrEqual(2);
    expectTruePicture(act, film?.acts ?? []);
  }
});

test.each([
  ['after customers were served', [{ rush: 4 }, { runs: ['site'], atLeast: 3 }], 'rush'],
  ['in a namespace without pods', [{ runs: ['site'], namespace: 'staging' }], 'inspection'],
  ['in a script', [{ script: 'exit 1', failed: 'It is not so.' }], 'inspection'],
])('the film has the failure of an inspection %s', (_, rehearse, type) => {
  const rehearsal = { tiers: [{ name: 'site', image: 'nginx' }], entrance: 'service/site', customer: { visit: '/' } };
  const lesson = lessonOf({ project: 'site', rehearsal, tasks: [{ title: 'T', goals: [{ title: 'G', rehearse }] }] });
  const files = siteFiles({ replicas: 2, isCareful: true, hasBudget: false });
  const { film, requirements } = checkMilestone(lesson, files, { isFilmed: true });
  expect(film?.acts).toMatchObject([
    { verdict: { type: 'met' } },
    { event: { type }, verdict: { type: 'failed', text: requirements[0]?.text, blames: 'settings' } },
  ]);
  for (const act of film?.acts ?? []) expectTruePicture(act, film?.acts ?? []);
});

test('files that cannot be applied have no film, and a wrong port has one that ends at the closed pod', () => {
  expect(checkMilestone(cafeMilestone(1), cafeMilestone(1).files, { isFilmed: true }).film).toBeUndefined();
  const files = cafeFiles({ milestone: 3, edits: [['k8s/api.yaml', /targetPort: \w+/, 'targetPort: 80']] });
  const [act] = checkMilestone(cafeMilestone(3), files, { isFilmed: true }).film?.acts ?? [];
  expect(act).toMatchObject({ title: 'The start', verdict: { type: 'failed' } });
  expect(act?.requests.map(({ isServed, way }) => [isServed, way.at(-1)?.workload])).toEqual([[false, 'api']]);
});
