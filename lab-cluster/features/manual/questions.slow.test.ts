// Tests the search with the real answers, course and manual. A line of testdata/ has a question, and after => the hits
// that answer it.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { compileManual, withTeaching } from '../../../scripts/lib/manual.mjs';
import { manualLines } from './help-lines.ts';
import { isHelpQuery } from './help-query.ts';
import type { Manual } from './manual-types.ts';
import { passagesOf } from './passages.ts';
import { createSearch } from './search.ts';
import { isAboutProduct, stemOf } from './search-words.ts';
import * as sections from './sections.ts';

const manual = withTeaching(compileManual(sections)) as Manual;
const search = createSearch(manual);
const read = (file: string): string => readFileSync(path.join(import.meta.dirname, file), 'utf8');
const firstThree = (query: string): readonly string[] =>
  search(query)
    .slice(0, 3)
    .map(({ command, place }) => command ?? place.replace(/^answers\/|#.*/g, ''));
const printed = (query: string): string =>
  manualLines(manual, query)
    .map(({ text }) => text)
    .join('\n');

/** A question without hits after => must find nothing. */
function missesIn(file: string): readonly string[] {
  const lines = read(`testdata/${file}`).trim().split(/\r?\n/);
  return lines.flatMap((line) => {
    const [query = '', wanted = ''] = line.split(/ => ?/);
    const found = firstThree(query);
    const isRight = wanted === '' ? found.length === 0 : found.some((each) => wanted.split(' ').includes(each));
    return isRight ? [] : [`${query}: ${found.join(' ')}`];
  });
}

test('questions, short names, typos and pasted errors find their answer, or nothing', () =>
  expect(missesIn('questions.txt')).toEqual([]));

test('questions about kubelab find their page or action', () => expect(missesIn('product-questions.txt')).toEqual([]));

test.each([
  ['requests vs limits', /^Answer: Requests or limits\?\n {2}A request reserves .* scheduler .* limit/],
  ['apply vs create', /^Answer: kubectl apply or kubectl create\?\n.*fails if it already exists.*updates/],
  ['answers/oomkilled', /^# What do OOMKilled[^]*Documentation: https:\/\/kubernetes.io/],
  ['lesson/dns', /^# .*DNS/],
])('kubelab help %s teaches', (query, text) => expect(printed(query)).toMatch(text));

test.each([
  ['switching versions of Kubernetes', 'use/versions'],
  ['I want a newer version of Kubernetes', 'lesson/upgrades'],
  ['saving my cluster in a file', 'kubelab.saveSession'],
  ['which commands of kubectl are implemented?', 'reference/kubectl'],
  ['installing the extension', 'reference/command'],
  ['switch to another namespace', 'namespaces'],
  ['who assigns a node to my pod, the scheduler?', 'scheduler'],
  ['my controller manager is unhealthy', 'lesson/stateless-components'],
  ['read all logs of one namespace', 'read-logs'],
  ['error: failed to create deployment: deployments.apps "web" already exists', 'apply-vs-create'],
  ['Error from server (NotFound): namespaces "blog" not found', 'lesson/namespaces-and-quota'],
])('%s finds %s', (query, hit) => expect(firstThree(query)).toContain(hit));

test("an object's name does not change the hits for an error", () => {
  const hitsFor = (name: string): readonly string[] =>
    firstThree(`Error from server (NotFound): pods "${name}" not found`);
  expect(hitsFor('database')).toEqual(hitsFor('zebra'));
});

test.each([
  ['pod student-api is Pending', false],
  ['deployments.apps "editor" not found', false],
  ['of course my pod is Pending', false],
  ['my node is offline', false],
  ['the pod in this lesson stays Pending', false],
  ['does it work offline?', true],
  ['where is the course?', true],
  ['what does kubelab.yaml do?', true],
])('"%s" is about kubelab: %s', (query, is) => expect(isAboutProduct(query)).toBe(is));

test.each([
  ['terminal', 'Terminating'],
  ['certification', 'certificate'],
])('%s is another word than %s', (one, other) => expect(stemOf(one)).not.toBe(stemOf(other)));

test('only the start of a long text counts', () => {
  const start = 'OOMKilled'.padEnd(2000);
  expect(search(`${start} kubelab lesson --all`)).toEqual(search(start));
});

test('a status after the name of a command makes a question', () => {
  expect(['Init:0/1', 'pod/web'].map((word) => isHelpQuery(['why', word], 'kubelab why OBJECT'))).toEqual([
    true,
    false,
  ]);
});

test('an action that is in two menus is found once', () => {
  expect(search('rewind time').filter(({ command }) => command === 'kubelab.rewind')).toHaveLength(1);
});

test('each answer is the first hit for its title, and its links lead to pages', () => {
  const answers = manual.pages.filter(({ answer }) => answer !== undefined);
  expect(answers.map(({ title }) => search(title)[0]?.place)).toEqual(answers.map(({ id }) => id));
  const targets = answers.flatMap(({ markdown }) => sections.linksIn(markdown)).map(({ target }) => target);
  expect(manual.pages.map(({ id }) => id)).toEqual(expect.arrayContaining(targets));
});

test('the questions of lessons name lessons that exist', () => {
  const names = Object.keys(parse(read('../../../walkthroughs/lesson-questions.yaml')) as object);
  expect(manual.steps?.map(({ id }) => id)).toEqual(expect.arrayContaining(names.map((name) => `lesson/${name}`)));
});

test('the questions of the manual name pages and actions that exist', () => {
  const commands = manual.pages.flatMap(passagesOf).flatMap(({ command }) => command ?? []);
  expect([...manual.pages.map(({ id }) => id), ...commands]).toEqual(
    expect.arrayContaining(Object.keys(manual.questions ?? {})),
  );
});

test('a question that names Kubernetes finds teaching first, also if a page of the manual fits', () => {
  const kinds = search('How many nodes can a Kubernetes cluster have?').map(({ kind }) => kind);
  expect(kinds[0]).toMatch(/Answer|Lesson/);
  expect(kinds.slice(0, 3)).toContain('Manual');
});

test.each([
  ['What is a Service?', false],
  ['What is a service mesh?', true],
  ['How do I take a heap dump of a Java pod?', true],
])('the first hit for "%s" is only related: %s', (query, isRelated) => {
  expect(search(query)[0]?.isRelated).toBe(isRelated);
  expect(printed(query).startsWith('Nothing answers this directly.')).toBe(isRelated);
});

test.each(["my pod won't be deleted", 'unable to delete my Deployment'])(
  'the complaint "%s" finds reasons before any action',
  (query) => {
    expect(firstThree(query)).toEqual(expect.arrayContaining(['stuck-terminating', 'stop-or-delete-pods']));
    expect(search(query).filter(({ kind, isRelated }) => kind === 'Action' && !isRelated)).toEqual([]);
  },
);

test.each([
  ['why did my pod get killed', 'oomkilled'],
  ['kill a pod', 'stop-or-delete-pods'],
  ['how do I run something every night', 'job-vs-cronjob'],
  ['run a report twice a week', 'job-vs-cronjob'],
  ['what is kubernetes', 'lesson/what-a-cluster-is'],
  ['what is a pod', 'pod-vs-container'],
  ['get pods', 'kubelab.getPods'],
])('the first hit for "%s" is %s', (query, hit) => {
  expect([firstThree(query)[0], search(query)[0]?.isRelated]).toEqual([hit, false]);
});

test("a terminal's colours do not hide a word", () => {
  expect(search('\u001b[1;31mImagePullBackOff\u001b[0m')).toEqual(search('ImagePullBackOff'));
});

test('a drill is found by its symptom, and not by its cause', () => {
  expect(search('the database restarts').map(({ step }) => step)).toContain('drill/database-restarts');
  expect(search('POSTGRES_PASSWORD secretKeyRef').filter(({ kind }) => kind === 'Drill')).toEqual([]);
  expect(printed('the database restarts')).not.toContain('drill/');
});

test('a milestone is found, without its solution', () => {
  expect(firstThree('opening day')).toContain('lesson/cafe-opening-day');
  expect(
    manual.steps?.filter(({ id, markdown }) => id.startsWith('lesson/cafe-') && markdown.includes('apiVersion:')),
  ).toEqual([]);
});
