// Tests what callers get from the check of a milestone: progress, moments, figures, goals and grades.
import { expect, test } from 'vitest';
import { createCluster } from '../../../cluster/create-cluster.ts';
import { replay } from '../../../cluster/time/replay.ts';
import { inputIn } from '../../../cluster/time/session-format.ts';
import { flowIngress, flowManifest } from '../../../manifests/project/needs/testing.ts';
import { cafeFiles, cafeMilestone, failuresOf } from '../../../testing/course/cafe.ts';
import { lessonOf, problemsIn } from '../../../testing/course/course.ts';
import { triedFiles } from '../../try/testing.ts';
import { mistakeTrials } from '../check-lesson.ts';
import { grade } from '../grade.ts';
import { loadMilestones } from './load-milestones.ts';
import type { CheckProgress } from './result-types.ts';

const { checkMilestone, referenceFigures, startCheck } = loadMilestones();

const site = (replicas: number): string => `apiVersion: apps/v1
kind: Deployment
metadata: { name: site }
spec:
  replicas: ${replicas}
  selector: { matchLabels: { a: b } }
  template: { metadata: { labels: { a: b } }, spec: { containers: [{ name: c, image: nginx, resources: { requests: { cpu: 50m } } }] } }
`;
const ofTeacher = {
  project: 'site',
  rehearsal: { tiers: [{ name: 'site', image: 'nginx' }], customer: { visit: '/', at: 'site' } },
  tasks: [{ title: 'T', goals: [{ title: 'Busy', figures: 'Rush', rehearse: [{ rush: 4 }] }] }],
};

test("counts the figures of a teacher's application, beside those of its solution", () => {
  const lesson = lessonOf(ofTeacher, { 'solution/site.yaml': site(1) });
  const phases = [{ title: 'Rush', served: 8, lost: 0 }];
  const { figures } = checkMilestone(lesson, { 'a.yaml': site(3) });
  expect(figures?.yours).toEqual({ phases, reserved: { pods: 3, milliCpu: 150, memoryBytes: 0 } });
  expect(referenceFigures(lesson)).toEqual({ phases, reserved: { pods: 1, milliCpu: 50, memoryBytes: 0 } });
});

test('tells the author if the starting files pass', () => {
  const lesson = lessonOf(ofTeacher, { 'files/site.yaml': site(1) });
  expect(problemsIn(mistakeTrials(lesson))).toEqual(['tasks[0]: the files at its start pass already']);
});

test.each([
  ['a file that kubectl passes over', { 'site.YAML': site(1) }, 'The manifests are still empty'],
  [
    'an overlay in a subfolder',
    { 'a/site.yaml': site(1), 'a/kustomization.yaml': 'resources: [site.yaml]' },
    'a/kustomization.yaml as a',
  ],
])('%s does not pass, because one kubectl apply would not install it', (_, files, text) => {
  expect(checkMilestone(lessonOf(ofTeacher), files).requirements).toMatchObject([
    { status: 'failed', text: expect.stringContaining(text) },
  ]);
});

test('stops files that ask for a thousand pods', () => {
  const { requirements } = checkMilestone(lessonOf(ofTeacher), { 'a.yaml': site(1000) });
  expect(requirements[0]?.text).toContain('more work than a check allows');
});

test('reports the results so far before each requirement', () => {
  const steps: CheckProgress[] = [];
  checkMilestone(cafeMilestone(2), cafeFiles({ milestone: 2, edits: [] }), { onProgress: (step) => steps.push(step) });
  const met = steps.map(
    ({ requirements }) => `${requirements.filter(({ status }) => status === 'met').length}/${requirements.length}`,
  );
  expect(met).toEqual(['0/4', '0/4', '0/4', '1/4', '2/4', '3/4']);
});

test('gives the same result and history if its cluster has started before the files were written', () => {
  const lesson = cafeMilestone(3);
  const started = startCheck(lesson);
  const source = Object.keys(lesson.files).find((path) => path.endsWith('Dockerfile')) ?? '';
  const files = {
    ...cafeFiles({ milestone: 3, edits: [['k8s/api.yaml', 'store:6379', 'redis:6379']] }),
    [source]: 'FROM scratch',
  };
  const result = checkMilestone(lesson, files, { started });
  expect(result.timeline?.inputs.length).toBeGreaterThan(0);
  expect(result.assumptions).toContainEqual(expect.stringContaining(`without your changes to ${source}`));
  expect(result).toEqual(checkMilestone(lesson, files));
});

test('gives a moment that replays to the failed request', () => {
  const files = cafeFiles({ milestone: 3, edits: [['k8s/api.yaml', 'store:6379', 'redis:6379']] });
  const { requirements, timeline } = checkMilestone(cafeMilestone(3), files);
  const { moment } = requirements.find(({ status }) => status === 'failed') ?? {};
  if (moment?.type !== 'request' || timeline === undefined) throw new Error('the failure has no request');
  const cluster = replay(createCluster, timeline.options, timeline.inputs.map(inputIn), { timeUs: moment.timeUs });
  const requests = cluster.parts.packets.requests.records.ofUsers.map(({ first }) => first.request);
  expect(requests.find(({ startUs }) => startUs === moment.startUs)?.result?.failure).toBe('status 503');
});

test('grades an unpacked archive, and gives nothing while an earlier requirement fails', () => {
  const wrapped = Object.entries(cafeFiles({ milestone: 2, edits: [] })).map(
    ([path, text]) => [`cafe/${path}`, text] as const,
  );
  expect(grade(cafeMilestone(2), Object.fromEntries(wrapped))[0]?.goals.map(({ earned }) => earned)).toEqual([1, 1]);
  const [task] = grade(
    cafeMilestone(3),
    cafeFiles({ milestone: 3, edits: [['k8s/web.yaml', 'replicas: 2', 'replicas: 1']] }),
  );
  expect(task?.goals.map(({ earned }) => earned)).toEqual([0, 0, 0, 0, 0]);
  expect(task?.goals[0]?.found).toMatch(/^A requirement of milestone 2 fails: "At least two pods must run .*`"\. /);
});

test('a rejected file fails the requirement that needs it, with the fix, and the rest still gets its ticks', () => {
  const files = cafeFiles({
    milestone: 3,
    edits: [['k8s/api.yaml', '- name: STORE_ADDRESS', '  name: STORE_ADDRESS']],
  });
  const own = checkMilestone(cafeMilestone(3), files).requirements.filter(({ goal }) => goal !== undefined);
  expect(own.map(({ status }) => status)).toEqual(['met', 'failed', 'untried', 'untried', 'untried']);
  expect(own[1]).toMatchObject({
    place: { file: 'k8s/api.yaml' },
    rejection: {
      sentence: expect.stringContaining('must be a list'),
      original: expect.stringContaining('cannot unmarshal'),
    },
  });
  expect(own[1]?.rejection?.fix?.lines[0]).toBe('- name: STORE_ADDRESS');
  expect(grade(cafeMilestone(3), files)[0]?.goals.map(({ earned }) => earned)).toEqual([0, 0, 0, 0, 0]);
});

test.each([
  ['an unreadable file', 'a: [b'],
  ['a file without a kind', 'metadata: { name: a }'],
  ['a rejected file', 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: Bad_Name }'],
])('%s fails the milestone, although no requirement needs it', (_, text) => {
  const files = { ...cafeFiles({ milestone: 2, edits: [] }), 'k8s/a.yaml': text };
  const { hasPassed, requirements } = checkMilestone(cafeMilestone(2), files);
  expect(hasPassed).toBe(false);
  expect(requirements.slice(-2)).toMatchObject([
    { status: 'failed', place: { file: 'k8s/a.yaml' } },
    { status: 'met' },
  ]);
});

test('a JSON file without a kind fails the milestone, as it fails kubectl apply', () => {
  const files = { ...cafeFiles({ milestone: 2, edits: [] }), 'k8s/a.json': '{"a": 1}' };
  const failed = checkMilestone(cafeMilestone(2), files).requirements.filter(({ status }) => status === 'failed');
  expect(failed).toMatchObject([{ place: { file: 'k8s/a.json' } }]);
});

test('a JSON manifest counts beside a YAML file that has only a comment', () => {
  const container = { name: 'web', image: 'registry.lab.example/public/cafe-web:1' };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec: { containers: [container] } };
  const files = { 'k8s/web.yaml': '# See web.json.', 'k8s/web.json': JSON.stringify(pod) };
  expect(checkMilestone(cafeMilestone(1), files).hasPassed).toBe(true);
});

test.each([1, 2, 3])(
  'a liveness probe with a long first delay passes, whichever pod outlasts the scaling (seed %i)',
  (seed) => {
    const late = ['initialDelaySeconds: 10', 'initialDelaySeconds: 120\n            periodSeconds: 30'] as const;
    const edits = [
      ['k8s/web.yaml', ...late],
      ['k8s/api.yaml', ...late],
    ] as const;
    expect(failuresOf({ milestone: 7, name: 'late', edits }, 'all', seed)).toEqual([]);
  },
);

test('the store of milestone 3 gets its tick before the API is written', () => {
  const files = {
    ...cafeMilestone(3).files,
    'k8s/store.yaml': cafeFiles({ milestone: 3, edits: [] })['k8s/store.yaml'] ?? '',
  };
  const own = checkMilestone(cafeMilestone(3), files).requirements.filter(({ goal }) => goal !== undefined);
  expect(own.map(({ status }) => status)).toEqual(['met', 'failed', 'untried', 'untried', 'untried']);
});

test('kubelab try finds no problem in the final folder', async () => {
  const files = Object.entries(cafeFiles({ milestone: 10, edits: [] })).map(([path, text]) => [path, [text]] as const);
  const report = await triedFiles(Object.fromEntries(files));
  expect(report).toMatchObject({ outcome: 'passed', causes: [] });
});

test('counts an Ingress as a way in, and names edited source that no image has', () => {
  const tasks = [{ title: 'T', goals: [{ title: 'Closed', rehearse: [{ internal: ['site'] }] }] }];
  const apply =
    'kubectl apply -f a.yaml; kubectl expose deployment site --port 80; kubectl create ingress door --class nginx --rule "/*=site:80"';
  const prepare =
    'kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/cloud/deploy.yaml; sleep 60';
  const lesson = lessonOf(
    { ...ofTeacher, rehearsal: { ...ofTeacher.rehearsal, prepare, apply }, tasks },
    { 'files/Dockerfile': 'FROM nginx' },
  );
  const { requirements, assumptions } = checkMilestone(lesson, { 'a.yaml': site(1), Dockerfile: 'FROM nothing' });
  expect(requirements[0]?.text).toBe('Ingress door leads clients outside the cluster to Deployment site.');
  expect(assumptions).toContain("Images are built from the course's files, without your changes to Dockerfile.");
});

test.each([
  ['an unknown field', 'parentRefs:', 'parentRef:', 'unknown field'],
  ['a misspelt kind', 'kind: HTTPRoute', 'kind: HttpRoute', 'no matches for kind'],
])(
  "an HTTPRoute with %s fails this milestone's first requirement, which points to the line",
  (_, from, to, original) => {
    const solved = cafeFiles({ milestone: 6, edits: [] });
    const [file = '', text = ''] = Object.entries(solved).find(([, each]) => each.includes('kind: HTTPRoute')) ?? [];
    const line = text.split('\n').findIndex((each) => each.includes(from)) + 1;
    const { requirements } = checkMilestone(cafeMilestone(6), { ...solved, [file]: text.replace(from, to) });
    expect(requirements.filter(({ status }) => status === 'failed')).toMatchObject([
      { milestone: 6, goal: 0, status: 'failed', place: { file, line }, text: expect.stringContaining(original) },
    ]);
  },
);

test('the customers of a rush follow the redirect to HTTPS, and find the broken site behind it', () => {
  const controller =
    'https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.15.1/deploy/static/provider/cloud/deploy.yaml';
  const prepare = `kubectl apply -f ${controller}; kubectl -n ingress-nginx rollout status deployment ingress-nginx-controller`;
  const rehearsal = {
    prepare,
    tiers: ofTeacher.rehearsal.tiers,
    entrance: 'http://shop.example.com',
    customer: { visit: '/absent' },
  };
  const files = {
    'site.yaml': site(1),
    'service.yaml': flowManifest('Service', 'site', 'spec: { selector: { a: b }, ports: [{ port: 80 }] }'),
    'ingress.yaml': flowIngress(
      'shop, annotations: { nginx.ingress.kubernetes.io/force-ssl-redirect: "true" }',
      'site',
      'ingressClassName: nginx',
    ),
  };
  expect(checkMilestone(lessonOf({ ...ofTeacher, rehearsal }), files).figures?.yours.phases).toEqual([
    { title: 'Rush', served: 0, lost: 8 },
  ]);
});
