// Tests what the view takes from saved data of any shape, and what stays on screen when a trace or a cluster changes.
import { expect, test } from 'vitest';
import { origin, span } from '../dev/rows.ts';
import { labState } from '../dev/scene.ts';
import { episodeOf, scaling, stateWith, walkOf } from '../testing/pictures.ts';
import { type Action, reduce } from './reduce.ts';
import { loadSaved, toSaved } from './saved-view.ts';
import { captionOf } from './subject.ts';
import { packetFlow, scalingFlow } from '../dev/written-flows.ts';

const goal = { at: 'past', timeUs: 5 };
const now = { kind: 'cluster-now', problem: 0 } as const;
const past = { kind: 'cluster-past', timeUs: 5 } as const;
const step = { kind: 'step', number: 2, timeUs: 5, walk: undefined } as const;
const place = { key: 'a', top: 3 };

test.each<[object, object]>([
  [{ goal: { at: 'live', timeUs: 5 } }, {}],
  [{ goal: { at: 'past', timeUs: '5' } }, {}],
  [{ goal, step: 0, detail: 'story', root: 1 }, { goal }],
  [{ goal, flowStep: '2' }, { goal }],
  [{ goal, step: 2, followed: false }, { goal }],
  [{ goal, flowStep: 2, root: '1' }, { goal }],
  [
    { goal, flowStep: 2, root: 1 },
    { goal, flowStep: 2, root: 1 },
  ],
  [
    { basis: 1, task: 2, place: 'a', request: { span: 1 }, film: { kind: 'box', toUs: 1 }, whatIf: { about: null } },
    {},
  ],
])('from %j the view takes the past %j', (saved, expected) => {
  expect(loadSaved(saved).past).toEqual({ showsEveryMessage: false, isExplained: false, ...expected });
});

test.each<[unknown, object]>([
  [null, {}],
  ['text', {}],
  [{ showsSequence: true }, { showsSequence: true }],
  [{ selection: { kind: 'object', object: 7, component: 'a' } }, {}],
  [{ selection: { kind: 'component', component: 7, object: 'a' } }, {}],
  [
    { selection: { kind: 'component', component: 'a' } },
    { subject: { kind: 'component', component: 'a', scene: now } },
  ],
  [{ goal, selection: { kind: 'object', object: 'a' } }, { subject: { kind: 'object', object: 'a', scene: now } }],
  [
    { selection: { kind: 'component', component: 'more' } },
    { subject: { kind: 'component', component: 'kube-controller-manager', scene: now } },
  ],
  [{ textView: 1, telling: 'other' }, {}],
  [{ textView: false, telling: 'plain' }, { textView: false }],
  [
    { telling: 'port', scroll: { inspector: place, text: place } },
    { analogy: 'port', scroll: { inspector: place, text: place } },
  ],
  [{ scroll: { inspector: place, text: { key: 'a' } } }, {}],
  [{ scroll: { inspector: { top: 3 }, text: place } }, {}],
])('from %j the view takes %j', (saved, part) => {
  expect(loadSaved(saved).part).toStrictEqual(part);
});

test('the view saves its instant, its step, its request and its preferences', () => {
  const { scroll, tabs, drawing, lab } = stateWith();
  const usual = {
    basis: { newest: lab?.newest },
    unfolded: 0,
    showsEveryMessage: false,
    isExplained: false,
    goal: { at: 'live' },
    flowStep: 0,
    levels: [],
    requestSearch: '',
    textView: false,
    telling: 'plain',
    scroll,
    tabs,
    drawing,
  };
  expect(toSaved(stateWith())).toEqual(usual);
  expect(toSaved(stateWith({}, { subject: step, episode: scaling, flow: scalingFlow }))).toEqual({
    ...usual,
    flowStep: 2,
    root: 1,
  });
});

const walk = walkOf(['client'], { flow: packetFlow });
const packet = { kind: 'packet', walk } as const;
const packetTrace = episodeOf('packet', [span(7, 0, 'packet', 'Client', 'send', '', 0, 1)], { root: 7 });
const shortened = (steps: number): Action => ({
  do: 'flow',
  flow: { ...scalingFlow, steps: scalingFlow.steps.slice(0, steps) },
});
const trace = (episode: typeof scaling): Action => ({ do: 'episode', episode });

test.each<[string, readonly Action[], object]>([
  ['a step stays within a shorter trace', [{ do: 'step', step: 5 }, shortened(2)], { kind: 'step', number: 2 }],
  [
    'a step gives way to its instant if its trace has none',
    [{ do: 'step', step: 2 }, shortened(0)],
    { kind: 'cluster-past' },
  ],
  ['a step number is at least 1', [{ do: 'step', step: -3 }], { kind: 'step', number: 1 }],
  ['a step number is at most the last one', [{ do: 'step', step: 9 }], { kind: 'step', number: 5 }],
  ['there is no step without a trace', [{ do: 'rewound' }, { do: 'step', step: 1 }], now],
  ['a packet stays while the same trace grows', [{ do: 'scene', scene: packet }, trace(scaling)], packet],
  ['a packet stays when its own trace arrives', [{ do: 'scene', scene: packet }, trace(packetTrace)], packet],
  [
    'a packet ends with the next request',
    [{ do: 'scene', scene: packet }, trace({ ...scaling, root: 9, startUs: origin + 1 })],
    now,
  ],
  [
    'the steps of another request have no packet',
    [{ do: 'scene', scene: packet }, { do: 'replay', flow: scalingFlow, step: 1 }, { do: 'live' }],
    now,
  ],
  [
    'the steps of a packet lead back to it',
    [{ do: 'scene', scene: packet }, trace(packetTrace), { do: 'step', step: 1 }, { do: 'live' }],
    packet,
  ],
  [
    'a newer packet replaces the shown one',
    [
      { do: 'scene', scene: packet },
      { do: 'packetSeen', walk: { ...walk, span: 2 } },
    ],
    { walk: { span: 2 } },
  ],
  [
    'the shown problem stays when the user returns to live',
    [{ do: 'scene', scene: { ...now, problem: 2 } }, { do: 'live' }],
    { problem: 2 },
  ],
  ['the past stays when another request arrives', [{ do: 'scene', scene: past }, trace({ ...scaling, root: 9 })], past],
])('%s', (_name, actions, subject) => {
  expect(actions.reduce(reduce, stateWith({}, { episode: scaling, flow: scalingFlow })).subject).toMatchObject(subject);
});

test('the caption describes the instant on screen until the trace of a step or the live picture has arrived', () => {
  const waiting = [
    stateWith({}, { subject: { ...step, timeUs: origin } }),
    stateWith({}, { cursor: { at: 'past', timeUs: origin } }),
  ];
  expect(waiting.map((state) => captionOf(state).text)).toEqual(
    Array(2).fill('This is the cluster as it was 6 s ago, at revision **421**.'),
  );
});

test('a cluster that starts keeps the last picture, and without a cluster it is empty', () => {
  const nodes = [labState({ phase: 'starting' }), null].map(
    (state) => reduce(stateWith(), { do: 'lab', state }).picture.nodes.length,
  );
  expect(nodes).toEqual([2, 0]);
});
