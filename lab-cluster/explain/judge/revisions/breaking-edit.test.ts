// Tests which edit `why` blames, and what it advises. A history is a few states of the cluster, with one action between
// each two.
import { expect, test } from 'vitest';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { readObjectLine } from '../../../testing/fixtures/object-line.ts';
import type { PastAction, WhySource } from '../question.ts';
import { addressOf } from '../request/reason.ts';
import { type Why, whyOf } from '../why.ts';

const START = '2026-01-01T00:00:00Z';
const MINUTE_MS = 60_000;

interface State {
  readonly selector?: string;
  readonly port?: string;
  /** The labels of the pods. */
  readonly labels?: string;
  /** A policy admits the clients with this role. */
  readonly role?: string;
  /** The word in a ConfigMap that nothing uses. */
  readonly note?: string;
  /** A policy has dropped a client's request. */
  readonly hasDrop?: boolean;
}

interface History {
  /** How long the pod had been ready at the first action. */
  readonly readyMs?: number;
  /** The first action was still harmless after three minutes. */
  readonly passesTrial?: boolean;
  /** The pod last answered well so many minutes after the first action. */
  readonly answeredAt?: number;
  /** That answer was to a request for another target. */
  readonly isOtherTarget?: boolean;
}

/** The Service s in front of one ready pod. */
function lineOf({
  selector = 'app: web',
  port = 'port: 80',
  labels = 'app: web',
  role = 'guest',
  note = 'a',
  hasDrop,
}: State): string {
  const ready = `{type: Ready, status: "True", lastTransitionTime: "${START}"}`;
  const running = `{name: main, ready: true, restartCount: 0, state: {running: {startedAt: "${START}"}}}`;
  const loss =
    '{type: policy, side: ingress, pod: default/p, policies: [default/guard], protocol: tcp, source: 10.0.0.2, address: 10.0.0.1, port: 80}';
  return [
    `+Service s clusterIP: 10.96.0.9, selector: {${selector}}, ports: [{${port}}]`,
    `+ReplicaSet web podLabels: {${labels}}, status: {replicas: 1, readyReplicas: 1}`,
    `Pod p: from: web, owner: ReplicaSet/web, spec: {nodeName: n1}, status: {phase: Running, conditions: [${ready}], containerStatuses: [${running}]}`,
    'Pod q: labels: {role: guest}, spec: {nodeName: n1}, status: {phase: Running, podIP: 10.0.0.2, conditions: [Ready True]}',
    `+NetworkPolicy guard podSelector: {matchLabels: {app: web}}, ingress: [{from: [{podSelector: {matchLabels: {role: ${role}}}}]}]`,
    `+ConfigMap notes data: {word: ${note}} | Node n1 | ServiceAccount default`,
    `facts: ${hasDrop ? `failed: {s: {from: q, asked: s, address: 10.96.0.9, pod: default/p, loss: ${loss}}}` : ''}`,
  ].join(' | ');
}

/** The actions are ten minutes apart, and are named “edit 1”, “edit 2” and so on. */
function answerAfter(
  states: readonly State[],
  { readyMs = 5 * MINUTE_MS, passesTrial, answeredAt, isOtherTarget }: History = {},
): Why {
  const dateAt = (minutes: number): number => Date.parse(START) + readyMs + minutes * MINUTE_MS;
  const sourceOf = (state: State, minutes: number): WhySource => ({
    ...readObjectLine(lineOf(state)).source,
    dateMs: dateAt(minutes),
    lastGoodRequestMs: (_, like) =>
      answeredAt === undefined || answeredAt > minutes || (like && isOtherTarget) ? undefined : dateAt(answeredAt),
  });
  const actions = states.slice(1).map((state, index): PastAction => {
    const earlier = states[index] as State;
    const [before, afterTrial] = [
      sourceOf(earlier, 10 * index),
      sourceOf(passesTrial ? earlier : state, 10 * index + 3),
    ];
    const written = sourceOf(state, 0).application().around.objects;
    const edits = before.application().around.objects.flatMap((old) => {
      const after = written.find((each) => each.kind === old.kind && keyOf(each) === keyOf(old)) ?? old;
      return old.kind === 'Pod' || deepEqual(old, after) ? [] : [{ key: addressOf(old), before: old, after }];
    });
    return { name: `edit ${index + 1}`, edits, before, afterTrial };
  });
  const now = sourceOf(states.at(-1) as State, 10 * states.length);
  return whyOf({ ...now, actions: () => actions.toReversed() }, now.list('services')[0] as never);
}

const TYPO = { selector: 'app: wbe' };
const CLOSED = { role: 'staff', hasDrop: true };
const OF_POLICY =
  'changed spec.ingress[0].from[0].podSelector.matchLabels.role of NetworkPolicy guard from guest to staff.';

test.each<[string, readonly State[], History, string]>([
  ['a changed value', [{}, TYPO], {}, 'worked until “edit 1” changed spec.selector.app from web to wbe.'],
  ['an added value', [{}, { selector: 'app: web, tier: a' }], {}, 'worked until “edit 1” set spec.selector.tier to a.'],
  [
    'the edit before a harmless one',
    [{}, TYPO, { ...TYPO, note: 'b' }],
    {},
    'worked until “edit 1” changed spec.selector.app',
  ],
  [
    'the edit after a harmless one',
    [{}, { note: 'b' }, { ...TYPO, note: 'b' }],
    {},
    'worked until “edit 2” changed spec.selector.app',
  ],
  [
    'only the field at the cause',
    [{}, { ...TYPO, port: 'port: 90, targetPort: 80' }],
    {},
    '“edit 1” changed spec.selector.app from',
  ],
  [
    'a label that another object has lost',
    [{ selector: 'app: web, tier: a', labels: 'app: web, tier: a' }, { selector: 'app: web, tier: a' }],
    {},
    '“edit 1” removed spec.template.metadata.labels.tier of ReplicaSet web.',
  ],
  [
    'a policy since whose edit no request has passed',
    [{}, CLOSED],
    { answeredAt: -1 },
    `worked until “edit 1” ${OF_POLICY}`,
  ],
  [
    'a cited policy, although no request had tested it',
    [{}, CLOSED],
    {},
    `had no known problem until “edit 1” ${OF_POLICY}`,
  ],
])('blames %s', (_, states, history, sentence) => {
  expect(answerAfter(states, history).since?.sentence).toContain(sentence);
});

test.each<[string, readonly State[], History]>([
  ['it was broken before', [{ selector: 'app: wb' }, TYPO], {}],
  ['its pod had only just become ready', [{}, TYPO], { readyMs: 9000 }],
  ['it still worked three minutes later', [{}, TYPO], { passesTrial: true }],
  ['a request has passed since', [{}, CLOSED], { answeredAt: 1 }],
  ['the edited object has nothing to do with it', [{ role: 'staff' }, { ...CLOSED, note: 'b' }], { answeredAt: -1 }],
  [
    'no request had passed, and the cause cites no edited field',
    [{ role: 'staff' }, { ...CLOSED, port: 'name: web, port: 80' }],
    {},
  ],
  [
    'only a request to another target had passed',
    [{ role: 'staff' }, { ...CLOSED, port: 'name: web, port: 80' }],
    { answeredAt: -1, isOtherTarget: true },
  ],
])('blames no edit if %s', (_, states, history) => {
  const { verdict, since } = answerAfter(states, history);
  expect({ verdict, since }).toEqual({ verdict: 'broken', since: undefined });
});

test('keeps the advice of the rule if the edit is at the cause, and offers to restore the old value', () => {
  const { since, next, remedy } = answerAfter([{}, TYPO]);
  expect(since).toMatchObject({ isOtherSide: false, isAddition: false, object: 'services/default/s' });
  expect(next).not.toContain('If the change was intended');
  expect(remedy?.steps).toMatchObject([{ do: 'undo', values: [{ path: ['spec', 'selector', 'app'], value: 'web' }] }]);
});

test('advises the undo first if the rule would change the side that the user has left alone', () => {
  const { since, next } = answerAfter([{}, CLOSED]);
  expect(since).toMatchObject({ isOtherSide: true, place: { object: { name: 'guard' } } });
  expect(next).toMatch(/^Set \S+\.role back to guest\. If the change was intended, /);
});

test('warns if the undo restores more than the blamed field', () => {
  const { remedy } = answerAfter([{}, { ...TYPO, port: 'port: 90, targetPort: 80' }]);
  expect(remedy?.warning).toMatch(/^This undoes the changes to .*spec\.ports\[0\]\.port/);
});

test('marks a field that the object did not have before as an addition', () => {
  expect(answerAfter([{}, { selector: 'app: web, tier: a' }]).since?.isAddition).toBe(true);
});
