// Tests what may be left, what the user is asked first, what waits, which layout closes, and what stays hidden.
import { describe, expect, test } from 'vitest';
import { type Activity, type LessonActivity, NO_CLUSTER } from './activity.ts';
import type { Mode } from './destination.ts';
import { type ClusterFacts, questionsBefore, waitingAfter, whyRefused } from './leaving.ts';
import { toEmpty } from './own-cluster.ts';
import { sceneOf, sceneToLeave } from './scenes.ts';
import { hiddenIn } from './secrecy.ts';

const noted = { id: 'lessons/paint', title: 'Paint', drill: undefined, isOver: false };
const own: Activity = { kind: 'own', hasCluster: true };
const lesson: LessonActivity = { kind: 'lesson', lesson: noted };
const milestone: LessonActivity = { ...lesson, isProject: true };
const link: Activity = { kind: 'link', folder: '/links/1', before: own };

const ACTIVITIES = {
  own,
  'no cluster': NO_CLUSTER,
  tour: { kind: 'tour', hasCluster: true },
  lesson,
  'lesson with own objects': { ...lesson, lesson: { ...noted, hasOwnObjects: true } },
  question: { ...lesson, puzzle: 'question' },
  drill: { ...lesson, puzzle: 'drill' },
  milestone,
  example: { kind: 'example', lesson: noted, example: { subject: 'answer/pods', task: 0 } },
  check: { kind: 'check', milestone },
  rehearsal: { kind: 'rehearsal', before: own },
  exam: { kind: 'exam', sitting: 'exam' },
  task: { kind: 'exam', sitting: 'practice' },
  link,
  copy: { ...link, isCopy: true },
  'link after a drill': { ...link, before: { ...lesson, puzzle: 'drill' } },
  recording: { kind: 'recording' },
} satisfies Record<string, Activity>;

type Name = keyof typeof ACTIVITIES;

const CLUSTERS = {
  saved: { isRunning: true, isKept: true, isUsed: true },
  unsaved: { isRunning: true, isKept: false, isUsed: true },
  empty: { isRunning: true, isKept: false, isUsed: false },
  stopped: { isRunning: false, isKept: false, isUsed: false },
} satisfies Record<string, ClusterFacts>;

type Cluster = keyof typeof CLUSTERS;

const moveOf = (from: Name, to: Name, mode: Mode) => ({ from: ACTIVITIES[from], to: ACTIVITIES[to], mode });

describe('what may be left', () => {
  test.each<[Name, Name, Mode, RegExp]>([
    ['exam', 'lesson', 'start', /mock exam is running/],
    ['exam', 'link', 'start', /mock exam is running/],
    ['exam', 'task', 'resume', /mock exam is running/],
    ['exam', 'exam', 'start', /mock exam is running/],
    ['exam', 'no cluster', 'stop', /mock exam is running/],
    ['recording', 'own', 'resume', /Stop Recording/],
    ['recording', 'rehearsal', 'start', /Stop Recording/],
    ['recording', 'recording', 'start', /Stop Recording/],
  ])('%s refuses a move to %s (%s)', (from, to, mode, reason) => {
    expect(whyRefused(moveOf(from, to, mode))).toMatch(reason);
  });

  test.each<[Name, Name, Mode]>([
    ['exam', 'exam', 'resume'],
    ['recording', 'recording', 'reset'],
    ['task', 'lesson', 'start'],
    ['drill', 'exam', 'start'],
  ])('%s allows a move to %s (%s)', (from, to, mode) => {
    expect(whyRefused(moveOf(from, to, mode))).toBeUndefined();
  });
});

test.each<[Name, Cluster, Name, Mode, string | undefined]>([
  ['own', 'saved', 'lesson', 'start', undefined],
  ['own', 'unsaved', 'lesson', 'start', 'Replace your cluster?'],
  ['own', 'empty', 'exam', 'start', undefined],
  ['own', 'unsaved', 'own', 'reset', undefined],
  ['own', 'unsaved', 'copy', 'start', 'Replace your cluster?'],
  ['own', 'saved', 'rehearsal', 'start', 'Switch to the rehearsal’s cluster?'],
  ['own', 'stopped', 'rehearsal', 'start', undefined],
  ['lesson', 'unsaved', 'drill', 'start', undefined],
  ['lesson', 'unsaved', 'example', 'start', 'Open the example?'],
  ['lesson with own objects', 'saved', 'drill', 'start', 'Replace your cluster?'],
  ['lesson with own objects', 'saved', 'example', 'start', undefined],
  ['lesson with own objects', 'saved', 'own', 'resume', undefined],
  ['lesson with own objects', 'unsaved', 'own', 'resume', 'Stop the cluster of the lesson?'],
  ['check', 'saved', 'milestone', 'resume', undefined],
  ['task', 'unsaved', 'lesson', 'start', undefined],
  ['link', 'saved', 'lesson', 'start', 'Replace your cluster?'],
  ['link after a drill', 'saved', 'drill', 'resume', undefined],
  ['copy', 'saved', 'lesson', 'start', undefined],
])('from %s (%s) to %s (%s), the question is: %s', (from, cluster, to, mode, message) => {
  const questions = questionsBefore(moveOf(from, to, mode), CLUSTERS[cluster], []);
  expect(questions.map((question) => question.message)).toEqual(message === undefined ? [] : [message]);
});

test.each<[Name, Mode, number]>([
  ['drill', 'start', 1],
  ['recording', 'start', 1],
  ['lesson', 'resume', 0],
  ['milestone', 'start', 0],
  ['exam', 'start', 0],
])('if a lesson with the user’s own objects is waiting, a move to %s (%s) asks %i times', (to, mode, count) => {
  const waiting = [ACTIVITIES['lesson with own objects']];
  expect(questionsBefore(moveOf('own', to, mode), CLUSTERS.saved, waiting)).toHaveLength(count);
});

test.each<[Name, number]>([
  ['milestone', 1],
  ['task', 1],
  ['example', 0],
  ['own', 0],
])('if such a lesson is waiting, Reset Cluster in %s asks %i times', (name, count) => {
  const from = ACTIVITIES[name];
  const waiting = [ACTIVITIES['lesson with own objects']];
  expect(questionsBefore({ ...toEmpty(from), from }, CLUSTERS.saved, waiting)).toHaveLength(count);
});

test.each<[Name, Cluster, Name, Name[], Name[]]>([
  ['lesson', 'saved', 'own', ['task'], ['lesson', 'task']],
  ['lesson', 'unsaved', 'own', [], []],
  ['lesson', 'saved', 'drill', [], []],
  ['milestone', 'saved', 'lesson', ['drill'], ['milestone']],
  ['task', 'unsaved', 'lesson', [], ['task']],
  ['example', 'saved', 'own', [], []],
  ['link', 'saved', 'own', [], []],
])('from %s (%s) to %s, the waiting %j become %j', (from, cluster, to, before, after) => {
  const named = (names: readonly Name[]): readonly Activity[] => names.map((name) => ACTIVITIES[name]);
  expect(waitingAfter(moveOf(from, to, 'start'), CLUSTERS[cluster], named(before))).toEqual(named(after));
});

test('a link waits if the user only switches away from it', () => {
  const move = { ...moveOf('link', 'own', 'resume'), linkWaits: true };
  expect(waitingAfter(move, CLUSTERS.saved, [])).toEqual([link]);
});

test.each<[Name, string | undefined, string]>([
  ['own', undefined, 'nothing'],
  ['tour', 'tour', 'nothing'],
  ['lesson', 'lesson', 'nothing'],
  ['question', 'lesson', 'answer'],
  ['drill', 'lesson', 'causes'],
  ['example', 'lesson', 'nothing'],
  ['check', 'lesson', 'nothing'],
  ['exam', 'exam', 'causes'],
  ['task', 'exam', 'causes'],
  ['link', undefined, 'nothing'],
  ['link after a drill', 'lesson', 'nothing'],
  ['recording', undefined, 'nothing'],
])('%s has the scene %s, and hides %s', (name, scene, hidden) => {
  expect(sceneOf(ACTIVITIES[name])).toBe(scene);
  expect(hiddenIn(ACTIVITIES[name])).toBe(hidden);
});

test.each<[Name, Name, Mode, string | undefined]>([
  ['lesson', 'own', 'resume', 'lesson'],
  ['check', 'tour', 'resume', 'lesson'],
  ['tour', 'own', 'resume', 'tour'],
  ['task', 'recording', 'start', 'exam'],
  ['tour', 'tour', 'resume', undefined],
  ['lesson', 'no cluster', 'stop', undefined],
  ['lesson', 'exam', 'start', undefined],
  ['lesson', 'link', 'start', undefined],
])('from %s to %s (%s), the scene that closes is: %s', (from, to, mode, scene) => {
  expect(sceneToLeave(moveOf(from, to, mode))).toBe(scene);
});
