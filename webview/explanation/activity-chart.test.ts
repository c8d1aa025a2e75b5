// Tests the chart of how busy each component was.
import { html } from 'lit';
import { expect, test } from 'vitest';
import { click, draw, find, pass, texts } from '../testing/browser.ts';
import { connect } from '../testing/open-view.ts';
import { smallScene } from '../testing/pictures.ts';

test('sums the kubelets of all nodes, and asks only while it is unfolded and time passes', async () => {
  let asked = 0;
  const rows = [
    { component: 'kube-scheduler', counts: [1, 0, 0] },
    { component: 'kubelet/node-1', counts: [0, 1, 3] },
    { component: 'kubelet/node-2', counts: [0, 0, 1] },
  ];
  const { conductor } = await connect(smallScene, { answers: { activity: () => (asked++, rows) } });
  const showAt = async (timeUs: number) => {
    await draw(html`<kl-activity .actions=${conductor} .timeUs=${timeUs}></kl-activity>`);
    await pass(5000);
  };
  await showAt(1);
  expect(asked).toBe(0);
  await click('kl-activity button');
  await showAt(1);
  expect(texts('kl-activity td').filter(Boolean)).toEqual(['kubelet', '5 steps', 'Scheduler', '1 step']);
  expect(find('kl-activity path').getAttribute('d')).toBe('M1 1h.8v-0.50h-.8zM2 1h.8v-1.00h-.8z');
  expect(asked).toBe(1);
  await showAt(2);
  expect(asked).toBe(2);
});
