// Random flows for tests: any actors, with long and hostile names.
import type { Actor, Flow, FlowStep, Message, PartKind } from '../flow-types.ts';
import { diceOf } from '../layout/testing.ts';
import { GATES, PARTS } from '../part-table.ts';

const NAMES = [
  'web',
  'ReplicaSet controller',
  'a-very-long-name-of-an-operator-in-some-namespace',
  '<script>&"',
  'W'.repeat(70),
  '名前',
];
const KINDS = ['request', 'request', 'reply', 'watch', 'traffic'] as const;

/** Each message has a span of its own. */
export function randomFlow(seed: number, stepCount: number): Flow {
  const roll = diceOf(seed);
  const pick = <Item>(items: readonly Item[]): Item => items[roll(items.length)] as Item;
  const others = Array.from({ length: 1 + roll(25) }, (): Actor => {
    const part = pick(Object.keys(PARTS) as PartKind[]);
    const pod = part === 'pod' && { pod: `pods/default/${pick(NAMES)}` };
    return {
      part,
      ...pod,
      ...(roll(3) === 0 && { name: pick(NAMES) }),
      ...(roll(2) === 0 && { machine: `node-${roll(200)}` }),
    };
  });
  const actor = (): Actor => (roll(3) === 0 ? { part: 'api' } : pick(others));
  let [span, timeUs] = [0, 0];
  const message = (): Message => ({
    span: ++span,
    timeUs: (timeUs += 10 ** roll(10)),
    kind: pick(KINDS),
    from: actor(),
    to: actor(),
    labels: [`create ${pick(NAMES)} for ${pick(NAMES)}`, 'create'].slice(0, 1 + roll(2)),
    ...(roll(2) === 0 && { revision: 10 ** roll(7) }),
    ...(roll(8) === 0 && { isFailed: true }),
  });
  const steps = Array.from({ length: stepCount }, (_, index): FlowStep => {
    const messages = Array.from({ length: roll(4) }, message);
    const gates = roll(3) === 0 && {
      gates: GATES.map((name) => ({ name, result: pick(['passed', 'refused', 'not reached'] as const) })),
    };
    const texts = { name: 'Work', sentence: [{ strong: pick(NAMES) }, ' acted.'], evidence: { cells: [] } };
    return {
      number: index + 1,
      span: ++span,
      spans: [],
      atUs: timeUs,
      actors: [actor()],
      messages,
      objects: [],
      ...texts,
      ...gates,
    };
  });
  const everyMessage = steps.flatMap(({ number, messages }) => messages.map((each) => ({ ...each, step: number })));
  const kind = pick(['action', 'packet'] as const);
  return {
    kind,
    root: seed,
    title: `apply ${pick(NAMES)}`,
    startUs: 0,
    steps,
    everyMessage,
    isTruncated: roll(5) === 0,
  };
}
