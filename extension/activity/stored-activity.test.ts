// Tests that the activities which release 0.39 stored are read, and what a reload makes of today's.
import { expect, test } from 'vitest';
import { sampleText } from '../../lab-cluster/testing/sessions/earlier-release.node.ts';
import { type Activity, NO_CLUSTER } from './activity.ts';
import { readActivity, type StoredActivity } from './stored-activity.ts';

const own: Activity = { kind: 'own', hasCluster: true };
const lesson = { id: 'lessons/paint', title: 'Paint', task: 1, drill: undefined };
const solving = { ...lesson, drill: { hints: [], leftMs: 1000, end: undefined } };
const solved = { ...lesson, drill: { hints: [], leftMs: 1000, end: 'solved' as const } };
const example = { subject: 'answer/pods', task: 0 };
const milestone: Activity = { kind: 'lesson', lesson, isProject: true };

test('a window of release 0.39 keeps its running exam, and the lesson, task and milestone that wait', () => {
  const { workspaceState } = JSON.parse(sampleText('editor-storage.json.br', '0.39.0')) as {
    workspaceState: { 'kubelab.running': StoredActivity; 'kubelab.waiting': StoredActivity[] };
  };
  expect(readActivity(workspaceState['kubelab.running'])).toEqual({ kind: 'exam', sitting: 'exam' });
  expect(workspaceState['kubelab.waiting'].map(readActivity)).toMatchObject([
    { kind: 'lesson', lesson: { id: 'lessons/deployments', task: 2, attempt: { id: 'mpv5yh0h-1' } } },
    { kind: 'exam', sitting: 'practice' },
    { kind: 'lesson', lesson: { id: 'lessons/cafe-deployment', isOver: true }, isProject: true },
  ]);
});

test.each<[string, StoredActivity, Activity]>([
  ['nothing', undefined, NO_CLUSTER],
  ['the user’s cluster', { shelf: 'cluster' }, own],
  ['a drill', { shelf: 'lesson-cluster', lesson: solving }, { kind: 'lesson', lesson: solving, puzzle: 'drill' }],
  ['a solved drill', { shelf: 'lesson-cluster', lesson: solved }, { kind: 'lesson', lesson: solved }],
  ['an example', { shelf: 'example-cluster', lesson: { ...lesson, example } }, { kind: 'example', lesson, example }],
  ['a milestone’s check', { shelf: 'rehearsal-cluster', lesson }, milestone],
  ['a rehearsal', { shelf: 'rehearsal-cluster' }, own],
  ['a recording', { shelf: 'lesson-cluster' }, { kind: 'scratch', shelf: 'lesson-cluster' }],
  [
    'a copy after a milestone',
    {
      shelf: 'link-cluster',
      link: { folder: '/1', isCopy: true, before: { shelf: 'lesson-cluster', lesson, isProject: true } },
    },
    { kind: 'link', folder: '/1', isCopy: true, before: milestone },
  ],
  [
    'a rehearsal of a link',
    { shelf: 'rehearsal-cluster', link: { folder: '/1' } },
    { kind: 'link', folder: '/1', before: NO_CLUSTER },
  ],
  [
    'a link that was opening',
    { shelf: 'link-cluster', link: { folder: '/1', isOpening: true, before: { shelf: 'cluster' } } },
    own,
  ],
])('translates %s from release 0.39', (_, stored, activity) => {
  expect(readActivity(stored)).toEqual(activity);
});

test.each<[Activity, Activity]>([
  [{ kind: 'tour', hasCluster: true }, own],
  [{ kind: 'check', milestone }, milestone],
  [{ kind: 'rehearsal', before: milestone }, milestone],
  [{ kind: 'recording' }, { kind: 'scratch', shelf: 'lesson-cluster' }],
])('$0.kind does not outlast a reload', (stored, activity) => {
  expect(readActivity(stored)).toEqual(activity);
});
