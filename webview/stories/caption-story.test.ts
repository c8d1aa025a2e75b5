// Tests which offer becomes the card's main button.
import { expect, test } from 'vitest';
import { type Caption, plainCaption, remedyOffer } from '../store/caption.ts';
import { insideOffer, storyOf } from './caption-story.ts';

const inFile = { object: 'services/shop/web', source: { file: 'web.yaml' }, line: 9 };
const withoutFile = { ...inFile, source: undefined };
const remedy = remedyOffer({ label: 'Roll back', steps: [] });
const replay = { label: 'Replay', do: 'replay', root: 1 } as const;
const inside = insideOffer({ kind: 'pod', name: 'shop/web' });

test.each<[string, Partial<Caption>, readonly string[]]>([
  [
    'a repair that kubelab can make',
    { repair: inFile, links: [replay, remedy] },
    ['Roll back', 'Edit web.yaml', 'Look Inside', 'Replay'],
  ],
  [
    'the faulty line',
    { repair: inFile, offer: { label: 'Show', do: 'showFailedRequest', object: '' } },
    ['Edit web.yaml', 'Show', 'Look Inside'],
  ],
  [
    'the repair of a fault',
    {
      links: [
        { label: 'Report', do: 'showFaultReport', id: 1 },
        { label: 'Switch on', do: 'repairFault', id: 1 },
      ],
    },
    ['Switch on', 'Look Inside', 'Report'],
  ],
  ['the box, if no repair is known', { repair: withoutFile, links: [replay] }, ['Look Inside', 'Open YAML', 'Replay']],
])('the main button is %s', (_, part, labels) => {
  const { offers } = storyOf({ ...plainCaption, icon: 'warning', text: '', ...part }, inside);
  expect(offers.map(({ label }) => label)).toEqual(labels);
});

test('the first step of a replay has its own sentence, and names the outcome as such, with its caveat', () => {
  const step = { number: 3, of: 8, kind: 'action', isFolded: true } as const;
  const lead = { sentence: ['web has 2 pods.'], caveat: 'Its code was not run.' };
  const { sentence, evidence } = storyOf({ ...plainCaption, icon: 'clock', text: '**etcd** stored it.', step, lead });
  expect(sentence).toBe('**etcd** stored it.');
  expect(evidence).toEqual({ cells: [{ title: 'In the end', value: ['web has 2 pods.', ' Its code was not run.'] }] });
});
