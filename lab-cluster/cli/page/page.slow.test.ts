// Tests `kubelab page` with a small kit: what the page contains, what it replaces, and its errors.
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { readPackIndex } from '../../base/text/page-packs.ts';
import { MANUAL_FILE } from '../../features/manual/manual-types.ts';
import { courseIndexOf, type CourseLists, stepsIn } from '../../features/paths/course-index.ts';
import { parseArguments } from '../arguments.ts';
import { buildPage } from './page.ts';
import { tightlyPacked } from './site.ts';
import path from 'node:path';

const BUILT_IN = 'walkthroughs/lessons/01-a/lesson.yaml';
const ENTRY = { id: 'lessons/a', folder: 'walkthroughs/lessons/01-a', kind: 'lesson', title: 'Built in' };
const LATER = 'walkthroughs/lessons/02-b/lesson.yaml';
const CONTINUING = { ...ENTRY, id: 'lessons/b', folder: 'walkthroughs/lessons/02-b', continues: '01-a' };
const KIT = {
  loaders: { served: '', singleFile: '', serviceWorker: '' },
  outline: '',
  files: { 'licences.txt': 'Apache', 'dist/extension/course.json': JSON.stringify([ENTRY, CONTINUING]) },
  installed: [BUILT_IN, LATER],
};

const lesson = (title: string): string => `title: ${title}
tasks:
  - { title: Create it, text: Use kubectl., goals: [{ title: It exists, object: configmap/a }], solution: kubectl create configmap a }
`;

const pathWith = (name: string): string => `{ title: Week 1, stages: [{ title: Start, rows: [{ lesson: ${name} }] }] }`;

function folderWith(files: Readonly<Record<string, string>>) {
  const root = mkdtempSync(path.join(tmpdir(), 'kubelab-page-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [name, text] of Object.entries({
    ...files,
    [BUILT_IN]: 'built in',
    [LATER]: 'continues it',
    'dist/serve/page-kit.json.br': tightlyPacked(JSON.stringify(KIT)),
  })) {
    mkdirSync(path.dirname(path.join(root, name)), { recursive: true });
    writeFileSync(path.join(root, name), text);
  }
  const folder = path.join(root, 'site');
  const read = (name: string): Buffer => readFileSync(path.join(folder, name));
  const build = (lessons?: string) => {
    const lines: string[] = [];
    const print = (line: string): void =>
      void lines.push(line.replaceAll(root + path.sep, '').replaceAll(path.sep, '/'));
    return {
      code: buildPage(
        { command: 'page', lessons: lessons && path.join(root, lessons), folder },
        { out: print, err: print },
        root,
      ),
      lines,
    };
  };
  const index = () => readPackIndex(/id="kubelab-packs">([^<]*)/.exec(String(read('index.html')))?.[1] ?? '');
  const shipped = (): Record<string, string> =>
    Object.fromEntries(
      index().flatMap((pack) => {
        let start = 0;
        return pack.files.map(([name, size]) => [
          name,
          gunzipSync(read(pack.name)).toString('utf8', start, (start += size)),
        ]);
      }),
    );
  return { folder, read, build, index, shipped };
}

test('the own lessons replace the course, in the order of their numbers, without other files of their folders', () => {
  const { build, shipped } = folderWith({
    'class/10-last/lesson.yaml': lesson('Größe'),
    'class/2-first/lesson.yaml': lesson('First'),
    'class/2-first/files/lesson.yaml': 'a file for the learner',
    'class/2-first/marks.csv': 'private',
    'class/tests/one/lesson.yaml': `kind: drill\n${lesson('Repair')}`,
  });
  expect(build('class')).toEqual({
    code: 0,
    lines: [
      'lesson 1: First',
      'lesson 2: Größe',
      'drill 1: Repair',
      'path course: class',
      expect.stringContaining('site/kubelab.html'),
    ],
  });
  const {
    'dist/extension/course.json': course = '',
    'dist/extension/paths.json': _paths,
    [MANUAL_FILE]: manual = '',
    ...others
  } = shipped();
  expect(JSON.parse(manual)).toMatchObject({ steps: ['First', 'Größe', 'Repair'].map((title) => ({ title })) });
  expect(JSON.parse(course)).toMatchObject(
    ['2-first', '10-last', 'tests/one'].map((name) => ({ id: `workspace/class/${name}` })),
  );
  expect(others).toEqual({
    'licences.txt': 'Apache',
    'walkthroughs/lessons/1-own/lesson.yaml': lesson('First'),
    'walkthroughs/lessons/1-own/files/lesson.yaml': 'a file for the learner',
    'walkthroughs/lessons/2-own/lesson.yaml': lesson('Größe'),
    'walkthroughs/drills/1-own/lesson.yaml': `kind: drill\n${lesson('Repair')}`,
  });
});

test.each([
  ['all lessons, if the course has no path', {}, ['a/1-pods', 'b/1-pods']],
  ['the lessons beside a teacher’s path', { 'class/b/week.path.yaml': pathWith('pods') }, ['b/1-pods']],
])('Home leads through %s', (_, files, steps) => {
  const { build, shipped } = folderWith({
    'class/a/1-pods/lesson.yaml': lesson('A'),
    'class/b/1-pods/lesson.yaml': lesson('B'),
    ...files,
  });
  expect(build('class').code).toBe(0);
  const [entries, paths] = ['course', 'paths'].map((name): unknown =>
    JSON.parse(shipped()[`dist/extension/${name}.json`] ?? ''),
  );
  const index = courseIndexOf({ entries, paths, tasks: [] } as CourseLists);
  expect(index.paths.map(({ stages }) => stepsIn(stages))).toEqual([
    steps.map((name) => `lesson/workspace/class/${name}`),
  ]);
});

test.each([
  ['keeps it beside an own lesson', { 'class/b/lesson.yaml': lesson('B') }, ['workspace/class/b', 'lessons/a']],
  ['keeps it without own lessons', {}, ['lessons/a']],
  ['prefers an own lesson of that name', { 'class/a/lesson.yaml': lesson('A') }, ['workspace/class/a']],
])('a path that names a built-in lesson %s', (_, files, ids) => {
  const { build, shipped } = folderWith({ 'class/week.path.yaml': pathWith('a'), ...files });
  expect(build('class').code).toBe(0);
  expect(JSON.parse(shipped()['dist/extension/course.json'] ?? '')).toMatchObject(ids.map((id) => ({ id })));
  expect(BUILT_IN in shipped()).toBe(ids.includes('lessons/a'));
});

test('a milestone is published with its solution, the milestone before it, and the lesson of its hint', () => {
  const task = 'tasks: [{ title: T, goals: [{ title: G, object: pod/a }], hints: [{ say: Read it., lesson: a }] }]';
  const { build, shipped } = folderWith({
    'class/1-run/lesson.yaml': `title: Run\nproject: site\n${task}`,
    'class/1-run/solution/pod.yaml': 'reference',
    'class/2-reach/lesson.yaml': `title: Reach\nproject: site\ncontinues: 1-run\n${task}`,
    'class/3-plain/lesson.yaml': lesson('Plain'),
    'class/3-plain/solution/pod.yaml': 'private',
  });
  expect(build('class').code).toBe(0);
  expect(shipped()).toMatchObject({
    'walkthroughs/lessons/2-own/before/solution/pod.yaml': 'reference',
    [BUILT_IN]: 'built in',
  });
  expect(Object.values(shipped())).not.toContain('private');
});

test('a second build removes the packs of the first one, and keeps other files', () => {
  const { build, shipped, index, folder } = folderWith({
    'one/lesson.yaml': lesson('One'),
    'site/packs/mine-2026122801.bin': '',
  });
  expect([build('one').code, build().code]).toEqual([0, 0]);
  expect(shipped()).toEqual({ ...KIT.files, [BUILT_IN]: 'built in', [LATER]: 'continues it' });
  expect(readdirSync(path.join(folder, 'packs')).sort()).toEqual(
    [...index().map(({ name }) => path.basename(name)), 'mine-2026122801.bin'].sort(),
  );
});

test.each(['index.html', 'kubelab.html', 'licences.txt'])('does not replace a %s of the user', (name) => {
  const { build, read } = folderWith({ [`site/${name}`]: 'mine' });
  expect(build()).toEqual({
    code: 1,
    lines: [expect.stringContaining(`"site/${name}" is not part of an earlier page`)],
  });
  expect(String(read(name))).toBe('mine');
});

test.each([
  ['missing', {}, [/takes a folder, and "class" is none/]],
  ['without lessons', { 'class/a.yaml': '' }, [/none of its folders contains a lesson.yaml/]],
  [
    'with bad paths',
    {
      'class/pods/lesson.yaml': lesson('A'),
      'class/a.path.yaml': pathWith('pod'),
      'class/b.path.yaml': pathWith('pods'),
      'class/more/b.path.yaml': pathWith('pods'),
    },
    [
      /class\/a.path.yaml: stages\[0\].rows\[0\].lesson: there is no lesson "pod"/,
      /more\/b.path.yaml: another path has the same/,
    ],
  ],
  [
    'too large',
    Object.fromEntries(Array.from({ length: 201 }, (_, index) => [`class/${index}/lesson.yaml`, ''])),
    [/201 lessons.*at most 200/],
  ],
  [
    'with two bad lessons',
    {
      'class/a/lesson.yaml': `minuts: 3\n${lesson('A')}`,
      'class/b/lesson.yaml': lesson('B'),
      'class/c/lesson.yaml': `kind: quiz\n${lesson('C')}`,
    },
    [/^error: class\/a\/lesson.yaml: .*minuts/, /^error: class\/c\/lesson.yaml: kind/],
  ],
])('names each problem of a folder that is %s, and writes nothing', (_, files, problems) => {
  const { build, folder } = folderWith(files);
  expect(build('class')).toEqual({ code: 1, lines: problems.map((problem) => expect.stringMatching(problem)) });
  expect(existsSync(folder)).toBe(false);
});

test('a folder without its flag is an error that names the flag', () => {
  expect(parseArguments(['page', 'class'])).toMatchObject({
    command: 'wrong',
    problem: expect.stringContaining('--lessons class'),
  });
  expect(parseArguments(['page'])).toEqual({ command: 'page', lessons: undefined, folder: 'kubelab-page' });
});

test('a built-in lesson brings the files of the one that it continues', () => {
  const { build, shipped } = folderWith({
    'class/1-own/lesson.yaml': lesson('Own'),
    'class/week.path.yaml': pathWith('b'),
  });
  expect(build('class').code).toBe(0);
  expect(shipped()).toMatchObject({ [BUILT_IN]: 'built in', [LATER]: 'continues it' });
});
