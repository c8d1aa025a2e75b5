// Tests the mouse, the keys and the scrolling of the sequence diagram.
import { expect, test } from 'vitest';
import { randomFlow } from '../../lab-cluster/pictures/sequence/testing.ts';
import { emptyPicture } from '../store/picture.ts';
import { button, click, find, fire, openBrowser, pass, texts, values } from '../testing/browser.ts';
import type { SequenceElement } from './sequence-element.ts';
import { shownDiagrams } from './shown-diagrams.ts';

/** Returns the details of the events that the element sends. */
async function show(properties: Partial<SequenceElement>): Promise<readonly unknown[]> {
  openBrowser();
  const { SequenceElement: Element } = await import('./sequence-element.ts');
  const events: unknown[] = [];
  for (const type of ['kl-step', 'kl-message', 'kl-every-message'])
    document.body.addEventListener(type, (event) => events.push((event as CustomEvent).detail));
  document.body.append(Object.assign(new Element(), { width: 510, height: 400 }, properties));
  await pass();
  return events;
}

test('without a flow, it says how to get one', async () => {
  await show({});
  expect(texts('.sequence-empty b')).toEqual(['No request to show yet']);
});

test('a click or a key selects a step, and Enter asks why', async () => {
  const flow = randomFlow(1, 5);
  const events = await show({ flow, step: 2 });
  expect(texts('[aria-selected=true] .screen-reader')).toEqual([expect.stringMatching(/^Step 2\. /)]);
  await click('#sequence-row-3');
  for (const key of ['ArrowDown', 'ArrowUp', 'End', 'ArrowRight', 'Enter'])
    await fire('[role=listbox]', 'keydown', { key });
  await click(button('Show every message'));
  expect(events).toEqual([
    ...[4, 3, 1, 5].map((number) => ({ number })),
    { span: (flow.steps[1]?.messages.at(-1) ?? flow.steps[1])?.span, step: 2 },
    { isShown: true },
  ]);
});

test('Save Picture gets each diagram that is on screen', async () => {
  await show({ flow: randomFlow(1, 5), showsEveryMessage: true });
  expect(shownDiagrams(emptyPicture)).toEqual([{ kind: 'sequence', svg: expect.stringMatching(/\d messages in /) }]);
  document.body.append(document.createElement('kl-architecture'));
  expect(shownDiagrams(emptyPicture).map(({ kind }) => kind)).toEqual(['architecture', 'sequence']);
});

test('of thousands of messages, it scrolls to the selected one and paints only those around it', async () => {
  const flow = randomFlow(1, 2000);
  const [selected, next] = flow.everyMessage?.slice(2000) ?? [];
  const events = await show({ flow, showsEveryMessage: true, selectedSpan: selected?.span });
  expect(find('[role=listbox]').getAttribute('aria-activedescendant')).toBe('sequence-row-2000');
  const positions = values('[role=option]', 'aria-posinset');
  expect(positions).toContain('1990');
  expect(positions.length).toBeLessThan(60);
  await fire('[role=listbox]', 'keydown', { key: 'ArrowDown' });
  expect(events).toEqual([{ span: next?.span, step: next?.step }]);
});
