// Tests the lanes, texts and arrows of sequence diagrams.
import { expect, test } from 'vitest';
import type { Actor, Flow, Message } from '../flow-types.ts';
import { overlaps } from '../layout/boxes.ts';
import { diceOf } from '../layout/testing.ts';
import { contains } from '../paint/geometry.ts';
import type { Part } from '../paint/scene.ts';
import { tableMeasure } from '../table-measure.ts';
import { layOutSequence } from './lay-out-sequence.ts';
import { paintBand, paintHead, paintLegend } from './paint-sequence.ts';
import { sequenceFile } from './sequence-file.ts';
import { randomFlow } from './testing.ts';
import { elapsedText } from './texts.ts';

function flawsOf({ texts, box }: Part, width: number): readonly string[] {
  return texts.flatMap((one, index) => [
    ...(contains({ ...box, width }, one.box) ? [] : [`${one.text} is clipped`]),
    ...texts
      .slice(0, index)
      .flatMap((other) => (overlaps(one.box, other.box) ? [`${one.text} overlaps ${other.text}`] : [])),
  ]);
}

test('from 500 px, no text of a random flow is clipped or overlaps, and each message has its span', () => {
  for (let seed = 1; seed <= 200; seed++) {
    const roll = diceOf(seed);
    const flow = randomFlow(seed, 1 + roll(20));
    // A scrollbar takes a part of the 500 px.
    const width = 489 + roll(2) * roll(900);
    const layout = layOutSequence(flow, {
      width,
      height: 260 + roll(700),
      measure: tableMeasure,
      showsEveryMessage: roll(3) === 0,
    });
    const bands = layout.bands.map((band, index) =>
      paintBand(layout, band, { index, step: 1, isCurrent: roll(2) === 0 }),
    );
    const flaws = [paintHead(layout), ...bands, paintLegend(layout, width)].flatMap((part) => flawsOf(part, width));
    expect(flaws, `seed ${seed}`).toEqual([]);
    const spans = bands.flatMap(({ markup }) =>
      [...markup.matchAll(/data-span="(\d+)"/g)].map(([, span]) => Number(span)),
    );
    const rows = flow.steps.flatMap(({ span, messages }) =>
      messages.length > 0 || layout.isUnfolded ? messages.map((each) => each.span) : span,
    );
    expect(spans, `seed ${seed}`).toEqual(rows);
  }
});

const api: Actor = { part: 'api' };
const on = (part: Actor['part'], machine: string): Actor => ({ part, machine });
const sends = (from: Actor, to: Actor, more: Partial<Message> = {}): Message => ({
  span: 1,
  timeUs: 0,
  kind: 'request',
  from,
  to,
  labels: ['x'],
  ...more,
});

test.each<[string, Flow['kind'], readonly Message[], string]>([
  [
    'a write adds etcd on the left',
    'action',
    [sends({ part: 'kubectl', name: 'helm' }, api, { revision: 2 })],
    'etcd, API server, helm',
  ],
  [
    'a refused write has no etcd',
    'action',
    [sends({ part: 'kubectl' }, api, { isFailed: true })],
    'API server, kubectl',
  ],
  [
    'kubelets share a lane',
    'action',
    [sends(on('kubelet', 'a'), api), sends(on('kubelet', 'b'), api)],
    'API server, kubelet 2 nodes',
  ],
  ['members of etcd that talk have a lane each', 'action', [sends(on('etcd', 'a'), on('etcd', 'b'))], 'etcd b, etcd a'],
  [
    'a packet runs from left to right',
    'packet',
    [sends({ part: 'client' }, { part: 'pod', name: 'CoreDNS' })],
    'Client, CoreDNS',
  ],
])('lanes: %s', (_, kind, messages, expected) => {
  const flow = { ...randomFlow(1, 0), kind, everyMessage: messages.map((message) => ({ ...message, step: 1 })) };
  const { lanes } = layOutSequence(flow, { width: 900, height: 400, measure: tableMeasure, showsEveryMessage: true });
  expect(lanes.all.map(({ lines }) => lines.map(([run]) => run?.text).join(' ')).join(', ')).toBe(expected);
});

test('elapsed times have at most three digits', () => {
  const times = [0, 99_400, 99_600, 9_996_000, 347e6, 1200e6, 86_400e6];
  expect(times.map(elapsedText)).toEqual(['0 ms', '99 ms', '0.10 s', '10.0 s', '347 s', '20 min', '24 h']);
});

test('a saved diagram has its own colours and a description, and keeps names as text', () => {
  const svg = sequenceFile([{ ...randomFlow(3, 12), title: '<script>' }]);
  expect(svg).toMatch(/<desc id="description">Step 1\.[^]*\nStep 12\./);
  expect(svg).not.toMatch(/<script|var\(|undefined|NaN/);
});

test('draws the sentence of a step without messages', () => {
  const flow = randomFlow(3, 1);
  const steps = flow.steps.map((step) => ({ ...step, messages: [], sentence: ['Pod web is not ready.'] }));
  expect(sequenceFile([{ ...flow, steps }]).split('</desc>')[1]).toContain('Pod web is not ready.');
});
