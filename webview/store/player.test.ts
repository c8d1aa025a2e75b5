// Tests how a replay begins: with its headline, and with its routine steps folded.
import { afterEach, expect, test, vi } from 'vitest';
import type { Flow, FlowStep } from '../../lab-cluster/pictures/flow-types.ts';
import { scalingFlow } from '../dev/written-flows.ts';
import type { HostLink } from './host-link.ts';
import { Replays } from './replays.ts';
import { captionOf, pictureOf } from './subject.ts';
import { createViewStore } from './view-store.ts';

const headline = { sentence: ['Deployment web went from 3 pods to 5. Service web now leads to 5 pods.'] };
const flow: Flow = {
  ...scalingFlow,
  headline,
  opening: { ...(scalingFlow.steps[2] as FlowStep), sentence: ['All as usual.'] },
};

afterEach(() => void vi.useRealTimers());

async function play(store = createViewStore()) {
  vi.useFakeTimers();
  const replays = new Replays(store, { call: () => Promise.resolve(flow) } as unknown as HostLink, () => undefined);
  replays.play(flow.root);
  await vi.advanceTimersByTimeAsync(0);
  return { replays, card: () => captionOf(store.state), step: () => pictureOf(store.state).step };
}

test('Play begins with the headline and the folded opening, and leaves time to read them', async () => {
  const { card, step } = await play();
  expect(card()).toMatchObject({ lead: headline, text: 'All as usual.', offer: { label: 'Unfold' } });
  vi.advanceTimersByTime(2600);
  expect(step()).toBe(3);
  vi.advanceTimersToNextTimer();
  expect([step(), card().lead]).toEqual([4, undefined]);
});

test('the button and a step back unfold the opening, and it stays so until the user folds it', async () => {
  const { replays, card, step } = await play();
  replays.toggleOpening();
  expect([step(), card().offer?.label]).toEqual([1, 'Fold']);
  replays.toggleOpening();
  expect(card().step).toMatchObject({ number: 3, isFolded: true });
  replays.move(-1);
  replays.move(1);
  expect([step(), card().step?.isFolded]).toEqual([3, undefined]);
});

test('a lesson that introduces the components shows each step', async () => {
  const store = createViewStore();
  store.dispatch({
    do: 'editorState',
    changes: { lesson: { place: 'Lesson', title: 'First', hidesCauses: false, taught: ['api'] } },
  });
  const { card, step } = await play(store);
  expect([step(), card().offer]).toEqual([1, undefined]);
});
