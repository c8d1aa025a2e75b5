// Tests that a scroll position comes back for the same content, also if the content arrives late.
import { expect, test } from 'vitest';
import { pass } from '../testing/browser.ts';
import { connect } from '../testing/open-view.ts';
import { smallScene, stateWith } from '../testing/pictures.ts';
import { ScrollMemory } from './scroll-memory.ts';

/** Scrolls only as far as it has content. */
class Part {
  room = 1000;
  #top = 0;

  get scrollTop(): number {
    return this.#top;
  }

  set scrollTop(top: number) {
    this.#top = Math.min(top, this.room);
  }
}

function bench() {
  const state = stateWith({}, { scroll: { inspector: { key: 'pod', top: 300 }, text: { key: '', top: 0 } } });
  const [memory, part] = [new ScrollMemory('inspector'), new Part()];
  const element = part as unknown as HTMLElement;
  const render = (key: string) => (memory.restore(element, key, state), part.scrollTop);
  return { memory, part, element, render };
}

test('other content begins at the top', () => {
  const { render } = bench();
  expect([render('pod'), render('node')]).toEqual([300, 0]);
});

test('the position is set again until the content is long enough, and then the user decides', () => {
  const { part, render } = bench();
  const tops = [100, 298, 299, 1000].map((room) => ((part.room = room), render('pod')));
  expect(tops).toEqual([100, 298, 299, 299]);
});

test('a position is saved only after the earlier one has come back', async () => {
  const view = await connect(smallScene);
  const { memory, part, element, render } = bench();
  const saved = async () => (memory.keep(element, view.conductor), await pass(150), view.state.scroll.inspector);
  expect(await saved()).toEqual({ key: '', top: 0 });
  part.room = 100;
  render('pod');
  expect(await saved()).toEqual({ key: '', top: 0 });
  part.room = 1000;
  render('pod');
  expect(await saved()).toEqual({ key: 'pod', top: 300 });
});
