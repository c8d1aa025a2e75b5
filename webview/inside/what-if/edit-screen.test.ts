// Tests what the card of a trial says once the cluster or its file has changed.
import { expect, test } from 'vitest';
import { hashText } from '../../../lab-cluster/base/text/hash-text.ts';
import { packetFlow } from '../../dev/written-flows.ts';
import type { Screen } from '../../frame/screen.ts';
import type { ScreenContext } from '../../screens/screen-parts.ts';
import { basisOf } from '../../store/basis.ts';
import type { Offer } from '../../store/caption.ts';
import { type LevelOf, levelOf } from '../../store/levels.ts';
import type { Trial } from '../../store/opened-box.ts';
import { initialState } from '../../store/view-state.ts';
import { pass } from '../../testing/browser.ts';
import { connect } from '../../testing/open-view.ts';
import { smallScene, WEB, walkOf } from '../../testing/pictures.ts';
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

test('the trail of a trial names the request to which Back leads', async () => {
  const answers = { beginWhatIfEdit: () => ({ stage: 'done', comparison: { changes: [] } }) };
  const view = await connect(smallScene, { answers });
  await view.receive({ type: 'showPacket', walk: walkOf(['client'], { flow: packetFlow }) });
  await view.receive({ type: 'tryEdit', question: { broken: WEB } });
  const context = { view: view.state, conductor: view.conductor } as ScreenContext;
  const results = { screenOf: (_: unknown, { trail }: Screen) => ({ trail }) } as unknown as ResultScreens;
  const { trail } = editScreen(context, levelOf(view.state, 'trial') as Trial, results);
  expect(trail.map(({ label }) => label)).toEqual([packetFlow.title, expect.stringMatching(/^What if/)]);
});

test('a trial hides its result once its file has changed, and runs again with the new text', async () => {
  const uri = 'file:///web.yaml';
  const answers = { beginWhatIfEdit: () => ({ stage: 'done', comparison: { changes: [] } }) };
  const api = { readTriedFile: () => Promise.resolve('replicas: 1') };
  const view = await connect(smallScene, { answers, api });
  const results = { screenOf: () => ({ story: { sentence: 'Healthy' } }) as Screen } as unknown as ResultScreens;
  const story = () => {
    const context = { view: view.state, conductor: view.conductor } as ScreenContext;
    return editScreen(context, levelOf(view.state, 'trial') as Trial, results).story;
  };
  const type = (text: string) => view.editorState({ triedFiles: { [uri]: hashText(text) } });
  await type('replicas: 4');
  const files = [{ name: 'web.yaml', text: 'replicas: 4', uri }];
  await view.receive({ type: 'tryEdit', question: { files, namespace: 'default' } });
  expect(story().sentence).toBe('Healthy');

  await type('replicas: 1');
  expect(story().sentence).toBe('This What if is **out of date**. **web.yaml** has changed since it ran.');
  view.conductor.accept(story().offers[0] as Offer);
  await pass();
  expect(view.asked('beginWhatIfEdit').at(-1)).toContain('replicas: 1');
  expect(story().sentence).toBe('Healthy');

  await type('replicas: 2');
  expect(story().sentence).toContain('out of date');
});
