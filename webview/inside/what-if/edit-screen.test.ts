// Tests what the card of a trial says when the user opens it again.
import { expect, test } from 'vitest';
import type { Screen } from '../../frame/screen.ts';
import type { ScreenContext } from '../../screens/screen-parts.ts';
import { basisOf } from '../../store/basis.ts';
import type { LevelOf } from '../../store/levels.ts';
import { initialState } from '../../store/view-state.ts';
import { smallScene, WEB } from '../../testing/pictures.ts';
import { editScreen } from './edit-screen.ts';
import type { ResultScreens } from './result-screen.ts';

test.each([
  ['repeats its verdict if the user has done nothing since', 0, 'Better'],
  ['says that it is out of date after a newer action', 100, 'This What if is **out of date**.'],
])('the card of a finished trial %s', (_name, newer, sentence) => {
  const { lab } = smallScene;
  const state = { stage: 'done', comparison: {} };
  const trial = { kind: 'trial', question: { broken: WEB }, basis: basisOf(lab), state } as LevelOf<'trial'>;
  const view = { ...initialState, levels: [trial], lab: { ...lab, newest: lab.newest + newer } };
  const context = { view, conductor: { boxes: { whatIfs: {} } } } as unknown as ScreenContext;
  const results = { screenOf: () => ({ story: { sentence: 'Better' } }) as Screen } as unknown as ResultScreens;
  expect(editScreen(context, trial, results).story.sentence).toContain(sentence);
});
