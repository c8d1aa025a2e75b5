// Tests that the tab of the user's own cluster returns after a lesson.
import { expect, test } from 'vitest';
import { labState } from '../dev/scene.ts';
import { reduce } from './reduce.ts';
import { loadSaved, toSaved } from './saved-view.ts';
import { initialState } from './view-state.ts';

const lesson = { place: 'Lesson', title: 'Meet etcd', hidesCauses: false, picture: 'cluster' } as const;
const inLesson = reduce(initialState, { do: 'editorState', changes: { lesson } });

test('leaving a lesson returns to the tab that the user had before', () => {
  const after = reduce(inLesson, { do: 'editorState', changes: { lesson: undefined } });
  expect([inLesson.tabs.tab, after.tabs.tab]).toEqual(['cluster', 'application']);
});

test('the tab also returns in a page that was hidden when the lesson ended', () => {
  const loaded = reduce(initialState, { do: 'restore', part: loadSaved(toSaved(inLesson)).part });
  expect(reduce(loaded, { do: 'lab', state: labState({}) }).tabs.tab).toBe('application');
});
