// Tests how messages of the cluster and actions of the user change the state of the view.
import { describe, expect, it } from 'vitest';
import { pod } from '../dev/rows.ts';
import { labState } from '../dev/scene.ts';
import { ordinary, packet } from '../dev/written.ts';
import { applyDelta, emptyPicture, podsOn } from './picture.ts';
import { reduce } from './reduce.ts';
import { pictureOf } from './subject.ts';
import { isPast } from './view-data.ts';
import { initialState, type ViewState } from './view-state.ts';
import { scalingFlow as flow } from '../dev/written-flows.ts';

const episode = ordinary.episode ?? never();
const live = ordinary.live ?? never();
const full = { ...live, reset: true };

const running = (): ViewState => {
  const withLab = reduce(initialState, { do: 'lab', state: labState({ revision: 421 }) });
  const withPicture = reduce(withLab, { do: 'picture', delta: full, cursor: { at: 'live' } });
  return { ...withPicture, episode, flow };
};

describe('pictures', () => {
  it('replaces changed pods and keeps the lists of other nodes identical', () => {
    const before = applyDelta(emptyPicture, full);
    const changed = { ...pod('redis-0', 'node-2', { workload: 'statefulsets/shop/redis' }), ready: false };
    const after = applyDelta(before, { revision: 422, timeUs: 1, reset: false, pods: [changed] });
    expect(podsOn(after, 'node-1')).toBe(podsOn(before, 'node-1'));
    expect(podsOn(after, 'node-2').find((row) => row.name === 'redis-0')?.ready).toBe(false);
  });

  it('moves a pod to its node when it is bound', () => {
    const pending = applyDelta(emptyPicture, { ...full, pods: [pod('a', '')] });
    const bound = applyDelta(pending, { revision: 2, timeUs: 2, reset: false, pods: [pod('a', 'node-1')] });
    expect([podsOn(bound, '').length, podsOn(bound, 'node-1').length]).toEqual([0, 1]);
  });

  it('keeps equal lists identical when the whole picture is sent again', () => {
    const before = applyDelta(emptyPicture, full);
    const after = applyDelta(before, { ...full, pods: live.pods.map((row) => ({ ...row })) });
    expect(podsOn(after, 'node-3')).toBe(podsOn(before, 'node-3'));
  });
});

describe('the subject', () => {
  const pod = { kind: 'object', object: 'pods/shop/web-1' } as const;
  const stepOf = (state: ViewState) => pictureOf(state).step;

  it('is always a step that exists', () => {
    expect(stepOf(reduce(running(), { do: 'step', step: 99 }))).toBe(5);
    expect(stepOf(reduce(running(), { do: 'step', step: -3 }))).toBe(1);
  });

  it('stays the same step when an earlier one arrives', () => {
    const steps = flow.steps.slice(1).map((step, index) => ({ ...step, number: index + 1 }));
    const at = reduce(running(), { do: 'replay', flow: { ...flow, steps }, step: 3 });
    expect(stepOf(reduce(at, { do: 'flow', flow }))).toBe(4);
  });

  it('decides which instant the picture shows', () => {
    const past = reduce(running(), { do: 'scene', scene: { kind: 'cluster-past', timeUs: 5 } });
    expect([past.goal, isPast(past)]).toEqual([{ at: 'past', timeUs: 5 }, true]);
    expect(reduce(past, { do: 'live' }).goal).toEqual({ at: 'live' });
  });

  it('is a selection until the user closes it, and the picture keeps its step', () => {
    const step = reduce(running(), { do: 'step', step: 3 });
    const selected = reduce(step, { do: 'select', selection: pod });
    expect([selected.subject.kind, stepOf(selected), selected.goal]).toEqual(['object', 3, step.goal]);
    expect(reduce(selected, { do: 'select', selection: undefined }).subject).toEqual(step.subject);
  });
});

describe('a packet', () => {
  const walk = packet.walk ?? never();
  const span = { ...(episode.spans[0] ?? never()), id: 901, kind: 'packet' as const, component: 'Internet client' };
  const sent = reduce(running(), { do: 'scene', scene: { kind: 'packet', walk } });
  const traced = reduce(sent, { do: 'episode', episode: { ...episode, root: 901, spans: [span] } });

  it('is the subject until the trace of another request arrives', () => {
    expect(traced.subject).toEqual({ kind: 'packet', walk });
    expect(
      reduce(traced, { do: 'episode', episode: { ...episode, root: 950, startUs: live.timeUs } }).subject.kind,
    ).toBe('cluster-now');
  });

  it('replaces a selected object when the user sends it from a shell', () => {
    const selected = reduce(running(), { do: 'select', selection: { kind: 'object', object: 'pods/default/web' } });
    expect(reduce(selected, { do: 'packetSeen', walk }).subject).toEqual({ kind: 'packet', walk });
  });

  it('stays in the picture during the replay of its steps, and is the subject again after it', () => {
    const step = reduce(traced, { do: 'step', step: 1 });
    expect(pictureOf(step)).toMatchObject({ step: 1, walk });
    expect(reduce(step, { do: 'live' }).subject).toEqual({ kind: 'packet', walk });
  });
});

describe('without a lab', () => {
  it('forgets the cluster and keeps the preferences of the user', () => {
    const reading = reduce(reduce(running(), { do: 'textView', on: true }), {
      do: 'editorState',
      changes: { analogy: 'office' },
    });
    expect(reduce(reading, { do: 'lab', state: null })).toMatchObject({
      hasPicture: false,
      flow: undefined,
      textView: true,
      analogy: 'office',
    });
  });
});

function never(): never {
  throw new Error('The scene is incomplete');
}
