// Tests what the recorders keep, where a rewind continues, and their limits.
import { expect, test } from 'vitest';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { createCluster } from '../../../cluster/create-cluster.ts';
import { lessonOf } from '../../../testing/course/course.ts';
import { Progress } from '../../course/progress.ts';
import { readWork } from '../read-work.ts';
import { commandsOf, WORK_LIMITS } from '../work.ts';
import { aliasesIn, counterpartOf } from './aliases.ts';
import { LessonRecorder, type LessonRecording } from './lesson-recorder.ts';
import { WorkRecorder } from './work-recorder.ts';

const options = { seed: 1, workers: 1, calendarMs: 5 };
const START = { type: 'start', task: 0 } as const;
const typesIn = (text: string): string =>
  readWork(text)
    .runs.flatMap(({ entries }) => entries.map(([, , { type }]) => type))
    .join(' ');

/** A dot is an event, and `i` is an input. */
function lived(history: string, cluster = createCluster(options)): Cluster {
  for (const sign of history)
    if (sign === '.') cluster.step();
    else cluster.apply({ type: 'clock', forwardSeconds: 1 }, () => {});
  return cluster;
}

function recorderAfter(given: string, own = '') {
  const [recorder, cluster] = [new WorkRecorder(), lived(given)];
  recorder.begin(START, cluster, options);
  return { recorder, cluster: lived(own, cluster) };
}

function lessonRecorder(fields: object = {}, earlier?: LessonRecording) {
  const tasks = [{ title: 'T', goals: [{ title: 'G', printed: 'done' }] }];
  const progress = new Progress(lessonOf({ tasks, ...fields }), lived(''));
  return { progress, recorder: new LessonRecorder(progress, options, earlier ? { type: 'reload' } : START, earlier) };
}

test('records the inputs and notes of the learner, but none from before, in a script, or after the end', () => {
  const { recorder, cluster } = recorderAfter('.i', '.i');
  const act = (): void => {
    recorder.note({ type: 'command', line: 'a'.repeat(5000), exitCode: 0 });
    lived('i', cluster);
  };
  recorder.without(act);
  act();
  recorder.stop();
  act();
  recorder.begin(START, cluster, options);
  const work = readWork(recorder.text({}));
  expect([typesIn(recorder.text({})), commandsOf(work)[0]?.line.length, recorder.recording.end]).toEqual([
    'clock command clock',
    4000,
    '',
  ]);
  expect(work.runs).toMatchObject([{ options: { calendarMs: 5 } }]);
});

test.each([
  ['.i..i..', [0]],
  ['.i..', [0]],
  ['.', [0]],
  ['.i..i...', []],
  ['.i...', []],
  ['.i.i', []],
  ['.i.. .i..', [0, 1]],
  ['.i.. .i.', [0, 0]],
  ['.i..i .i..', [0, 0]],
])('after the history .i..i.. the clusters "%s" continue the runs %j', (histories, expected) => {
  const { recorder } = recorderAfter('.i', '..i..');
  for (const history of histories.split(' ')) recorder.follow(lived(history), options);
  const { runs, end } = recorder.recording;
  expect(runs.slice(1).map(({ begin, options: own }) => ['run' in begin && begin.run, own])).toEqual(
    expected.map((run) => [run, {}]),
  );
  expect(end).toEqual(expected.length > 0 ? undefined : expect.stringContaining('another history'));
});

test('a cluster undoes the start if it lacks one of its events or inputs', () => {
  const { recorder } = recorderAfter('.i.');
  expect(['.i.', '.i', '...'].map((history) => recorder.undoesStart(lived(history), options))).toEqual([
    false,
    true,
    true,
  ]);
});

test.each<[string, number, (recorder: WorkRecorder, cluster: Cluster) => void]>([
  ['runs', WORK_LIMITS.runs - 1, (recorder, cluster) => recorder.begin(START, cluster, options)],
  ['entries', WORK_LIMITS.entries / 2, (recorder) => recorder.note({ type: 'next', task: 0 })],
  ['characters', 1, (recorder) => recorder.note({ type: 'output', text: 'a'.repeat(WORK_LIMITS.characters / 2) })],
])('ends beyond its limit of %s', (_, allowed, act) => {
  const { recorder, cluster } = recorderAfter('');
  for (let count = 0; count < allowed; count++) act(recorder, cluster);
  expect(recorder.recording.end).toBeUndefined();
  act(recorder, cluster);
  expect(recorder.recording.end).toContain('too long');
});

test('a drill keeps the command that solved it, and nothing later', () => {
  const { progress, recorder } = lessonRecorder({ kind: 'drill' });
  progress.listener?.onInteraction({
    type: 'answer',
    program: 'kubectl',
    command: 'get',
    text: '',
    isError: false,
    eventCount: 0,
  });
  progress.print('done');
  for (const line of ['solving', 'later']) recorder.noteCommand(line, 0);
  const { text, marks, cut } = recorder.work;
  expect([typesIn(text), marks[0]?.status, cut]).toEqual(['answer output next command', 'done', undefined]);
});

test('long output is kept only for a task that asks for a text', () => {
  const kept = [{}, { tasks: [{ title: 'T', goals: [{ title: 'G', object: 'pod/a' }] }] }].map((fields) => {
    const { progress, recorder } = lessonRecorder(fields);
    for (const letter of 'ab') progress.print(letter.repeat(60_000));
    return typesIn(recorder.work.text);
  });
  expect(kept).toEqual(['output output', 'output']);
});

test('a recording says that it spans an update, unless it had ended before', () => {
  const saved = JSON.stringify(lessonRecorder().recorder.save());
  const older = saved.replace(/"release":"[^"]*"/, '"release":"0.1.0"');
  const [unmarked, ended] = [saved.replace('"marker"', '"none"'), older.replace('"runs"', '"end":"","runs"')];
  const works = [saved, older, unmarked, ended, saved.replace('"setup":"', '$&1')].map((text) =>
    readWork(lessonRecorder({}, JSON.parse(text)).recorder.work.text),
  );
  expect([works.map(({ spansUpdate }) => spansUpdate), works[3]?.release]).toEqual([
    [undefined, true, true, undefined, true],
    '0.1.0',
  ]);
});

test('a generated name or address gets one alias, which finds its object again', () => {
  const cluster = lived('');
  cluster.runUntil(10e6);
  const names = cluster.parts.store
    .listAt('pods')
    .flatMap(({ metadata: { name } }) => (name.startsWith('coredns') ? name : []))
    .sort();
  const [text, known] = [JSON.stringify(`kubernetes other-bcdfg\n${names.join('\n')} 10.96.0.1`), new Set<string>()];
  const aliases = aliasesIn(text, cluster, cluster.nowUs, known);
  expect(aliases.map(({ family, rank }) => `${family} ${rank}`).sort()).toEqual([
    'default/kubernetes 0',
    'kube-system/coredns 0',
    'kube-system/coredns 1',
  ]);
  expect(aliases.map((alias) => counterpartOf(alias, cluster))).toEqual(aliases.map((alias) => alias.text));
  expect([aliasesIn(text, cluster, cluster.nowUs, known), aliasesIn(text, cluster, 1, new Set())]).toEqual([[], []]);
});

test("a container's short id finds the id of that container in a history with other ids", () => {
  const [own, other] = [1, 99].map((seed) => createCluster({ ...options, seed })) as [Cluster, Cluster];
  const shortIdIn = (cluster: Cluster): string => {
    cluster.runUntil(10e6);
    const proxy = cluster.parts.store
      .listAt<Pod>('pods')
      .find(({ metadata }) => metadata.name.startsWith('kube-proxy'));
    return /\/\/(.{13})/.exec(proxy?.status?.containerStatuses?.[0]?.containerID ?? '')?.[1] ?? '';
  };
  const [written, expected] = [shortIdIn(own), shortIdIn(other)];
  const aliases = aliasesIn(`crictl logs ${written}`, own, own.nowUs, new Set());
  expect(written).not.toBe(expected);
  expect(aliases.map((alias) => [alias.text, counterpartOf(alias, other)])).toEqual([[written, expected]]);
});
