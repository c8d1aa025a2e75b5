// Tests that a slow view gets few messages, and ends with the same pictures as a fast one.
import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { deltaOf, patched } from '../../lab-cluster/pictures/diagram-delta.ts';
import type { Diagram } from '../../lab-cluster/pictures/diagram-types.ts';
import { diceOf, randomDiagram } from '../../lab-cluster/pictures/layout/testing.ts';
import type { LabState } from '../../lab-cluster/host/protocol.ts';
import type { NodeRow, PictureDelta, PodRow } from '../../lab-cluster/index.ts';
import type { ToView } from '../../webview/protocol.ts';
import { applyDelta, emptyPicture } from '../../webview/store/picture.ts';
import { ViewOutbox } from './view-outbox.ts';

const cursor = { at: 'live' } as const;
const state = (timeUs: number, timeline = 1): ToView => ({
  type: 'state',
  state: { phase: 'running', timeUs, past: { timeline } } as LabState,
});

function busyView(): { readonly outbox: ViewOutbox; readonly got: ToView[] } {
  const got: ToView[] = [];
  const outbox = new ViewOutbox((message) => got.push(message));
  for (const timeUs of [0, 1, 2, 3]) outbox.post(state(timeUs));
  expect(got.splice(0)).toEqual([state(0), state(1), state(2), state(3), { type: 'sync' }]);
  return { outbox, got };
}

test('a busy view gets nothing until it confirms, and then only the newest state', () => {
  const { outbox, got } = busyView();
  for (let timeUs = 4; timeUs <= 1000; timeUs++) outbox.post(state(timeUs));
  expect(got).toEqual([]);
  outbox.confirm();
  expect(got).toEqual([state(1000)]);
});

test.each<[string, ToView]>([
  ['an answer', { type: 'rpc', frame: null }],
  ['the end of the cluster', { type: 'state', state: null }],
  ['a rewind', state(2, 2)],
])('%s reaches a busy view at once, after the earlier updates', (_, message) => {
  const { outbox, got } = busyView();
  for (const each of [state(4), state(5), message]) outbox.post(each);
  expect(got).toEqual([state(5), message]);
});

test('merged changes give the same pictures as single changes', () => {
  const roll = diceOf(1);
  const { outbox, got } = busyView();
  const uids = (): readonly string[] => ['a', 'b', 'c', 'd'].filter(() => roll(3) === 0);
  let [expected, picture] = [emptyPicture, emptyPicture];
  let sent: Diagram | undefined;
  let diagram: Diagram | undefined;
  for (let revision = 0; revision < 400; revision++) {
    const rows = () => uids().map((uid) => ({ uid, name: uid, node: '', namespace: '', status: String(revision) }));
    const delta: PictureDelta = {
      revision,
      timeUs: revision,
      reset: roll(20) === 0,
      ...(roll(2) === 0 && { pods: rows() as unknown as PodRow[], nodes: rows() as unknown as NodeRow[] }),
      ...(roll(2) === 0 && { podsGone: uids(), nodesGone: uids() }),
      ...(roll(4) === 0 && { namespaces: uids() }),
    };
    expected = applyDelta(expected, delta);
    outbox.post({ type: 'picture', delta, cursor });
    const next = randomDiagram(roll(2), 2 + roll(3));
    outbox.post({
      type: 'application',
      delta: deltaOf(sent, next, isDeepStrictEqual) ?? { source: next.source },
      traffic: {},
      cursor,
    });
    sent = next;
    if (roll(6) > 0) continue;
    outbox.confirm();
    for (const message of got.splice(0)) {
      if (message.type === 'picture') picture = applyDelta(picture, message.delta);
      if (message.type === 'application') diagram = patched(diagram, message.delta);
    }
    expect({ ...picture, podsByNode: undefined }).toEqual({ ...expected, podsByNode: undefined });
    expect(diagram).toEqual(sent);
  }
});
