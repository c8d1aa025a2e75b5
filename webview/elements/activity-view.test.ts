// Tests the lanes that show how busy each component was in the last minute.
import { html } from 'lit';
import { beforeEach, expect, test } from 'vitest';
import { type Activity, lanesOfActivity } from '../store/activity.ts';
import { click, draw, find, fire, openBrowser, texts, values } from '../testing/browser.ts';
import { Story } from '../testing/outline.ts';

beforeEach(() => void openBrowser());

const show = (activity: Activity | undefined, width: number, height: number) =>
  draw(html`<kl-activity .activity=${activity} .width=${width} .height=${height}></kl-activity>`);
const lanes = (...all: readonly (readonly number[])[]): Activity => ({
  ...lanesOfActivity([], 0, 1),
  lanes: all.map((bins, index) => ({ key: `lane-${index}`, label: `Lane ${index}`, bins })),
});

test('draws a histogram for each lane, whose heights are square roots', async () => {
  const story = new Story();
  await show(lanes([0, 1, 100, 400], [2]), 804, 120);
  story.show('two lanes', '.trace');
  await show(lanes(), 300, 120);
  story.changes('no work, in a narrow panel', '.trace');
  await story.matches(import.meta.dirname, 'activity');
});

test('says nothing about work until the first answer has arrived', async () => {
  await show(undefined, 800, 120);
  expect(texts('.quiet,.lane')).toEqual([]);
});

test('shows only whole lanes, and scrolls to the others', async () => {
  const five = lanes([], [], [], [], []);
  await show(five, 800, 130);
  expect([values('.lanes', 'style'), texts('.note')]).toEqual([['top: 46px; height: 80px;'], []]);
  await show(five, 800, 129);
  expect([values('.lanes', 'style'), texts('.note')]).toEqual([['top: 46px; height: 48px;'], ['2 more lanes below']]);
  await click('.note');
  await fire('.lanes', 'scroll');
  expect([find('.lanes').scrollTop, texts('.note')]).toEqual([48, ['2 lanes above']]);
});
