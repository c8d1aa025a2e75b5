// Tests that the card, the chip and the diagram describe one moment, while the pictures of a drag arrive late.
import { expect, test } from 'vitest';
import type { Cursor } from '../../lab-cluster/host/protocol.ts';
import { crashOf } from '../dev/rows.ts';
import { pass } from '../testing/browser.ts';
import { connect, type View } from '../testing/open-view.ts';
import { crashing, small, smallScene, webPod } from '../testing/pictures.ts';
import { captionOf } from './subject.ts';

const SECOND = 1_000_000;
const ago = (seconds: number) => smallScene.lab.timeUs - seconds * SECOND;
const past = (seconds: number): Cursor => ({ at: 'past', timeUs: ago(seconds) });

/** The picture of `seconds` ago has that number as its revision. */
const picture = (view: View, seconds: number) =>
  view.receive({ type: 'picture', delta: { ...small, revision: seconds, reset: true }, cursor: past(seconds) });
const diagram = (view: View, seconds: number) =>
  view.receive({ type: 'application', delta: { source: 'cluster' }, traffic: {}, cursor: past(seconds) });

/** From now on, only the test sends pictures. */
async function openWithLatePictures() {
  const answers = {};
  const view = await connect(smallScene, { tab: 'application', answers });
  Object.assign(answers, { follow: () => null, followApplication: () => null });
  return view;
}

test('the card keeps the time of the picture on screen until the next one has arrived', async () => {
  const view = await openWithLatePictures();
  const atRest = captionOf(view.state).text;
  view.conductor.lookAt(ago(10));
  await pass();
  expect(captionOf(view.state).text).toBe(atRest);
  await picture(view, 10);
  await diagram(view, 10);
  view.conductor.lookAt(ago(40));
  await pass();
  expect(captionOf(view.state).text).toMatch(/as it was 10 s\w* ago, at revision \*\*10\*\*/);
});

test('the objects and the diagram of a moment appear together, also if one feed is a moment ahead', async () => {
  const view = await openWithLatePictures();
  const shown = () => ({ objects: view.state.cursor, diagramUs: view.state.application?.timeUs });
  await picture(view, 10);
  await picture(view, 20);
  expect(shown()).toEqual({ objects: { at: 'live' }, diagramUs: undefined });
  await diagram(view, 10);
  expect(shown()).toEqual({ objects: past(10), diagramUs: ago(10) });
  await diagram(view, 20);
  expect(shown()).toEqual({ objects: past(20), diagramUs: ago(20) });
});

test('the Architecture picture does not wait for a diagram', async () => {
  const view = await openWithLatePictures();
  await picture(view, 10);
  view.conductor.chooseTab('cluster');
  expect(view.state.cursor).toEqual(past(10));
});

test('Explain stays open if the user opens it before the picture of the present has returned', async () => {
  const view = await openWithLatePictures();
  view.conductor.chooseTab('cluster');
  view.conductor.lookAt(ago(10));
  await picture(view, 10);
  view.conductor.returnToLive();
  view.conductor.toggleExplain();
  const failing = webPod('x2kqp', 'node-1', crashing);
  await view.picture({ ...small, pods: [failing], problems: [crashOf(failing)] });
  expect(view.state.isExplained).toBe(true);
});
