// Tests the sentences about the state of the cluster, also after a refusal and while a client waits.
import { describe, expect, it } from 'vitest';
import { labState } from '../dev/scene.ts';
import { origin, span } from '../dev/rows.ts';
import { ordinary } from '../dev/written.ts';
import { overviewText } from './attention.ts';
import { applyDelta, emptyPicture } from './picture.ts';
import { lastRefusal, stateText, waitingClients } from './cluster-state.ts';
import { refusals } from '../stories/notices/refusal.ts';
import { reduce } from './reduce.ts';
import { initialState } from './view-state.ts';
import { initialData, type ViewData } from './view-data.ts';

const why = 'Deployment.apps "web" is invalid: spec.selector: Invalid value';

function episodeOf(code: number, served = true) {
  const object = 'deployments/shop/web';
  const spans = [
    span(1, 0, 'input', 'outside', 'apply', object, 0, 0),
    span(2, 1, 'request', 'kubectl', 'patch', object, 0, 2, {
      code,
      saw: `the server refused (${code}): ${why}`,
      refusal: why,
    }),
    ...(served
      ? [
          span(3, 2, 'serve', 'kube-apiserver', 'patch', object, 0.2, 1.4, {
            code,
            refusal: why,
            decided: `Refused: ${why}`,
          }),
        ]
      : []),
  ];
  return { root: 1, title: 'apply Deployment web', startUs: origin, spans, truncated: false };
}

function stateWith(part: Partial<ViewData>): ViewData {
  const { live } = ordinary;
  const picture = live === undefined ? emptyPicture : applyDelta(emptyPicture, { ...live, reset: true });
  return { ...initialData, lab: labState({ newest: 1 }), picture, hasPicture: true, episode: episodeOf(200), ...part };
}

const idle = 'Desired state reached; controllers are idle.';

describe('the state of the cluster in words', () => {
  it('says that controllers are idle if the desired state is reached and the last request was accepted', () => {
    expect(stateText(stateWith({}))).toBe(idle);
  });

  it('says "no pods" if there are none', () => {
    expect(overviewText(emptyPicture)).toBe('0 of 0 nodes ready, no pods.');
  });

  it('names the component that refused the last request, and its reason', () => {
    const state = stateWith({ episode: episodeOf(422) });
    expect(stateText(state)).toBe('Desired state reached.');
    expect(lastRefusal(state)).toMatchObject({
      title: 'apply Deployment web',
      by: 'API server',
      why,
      code: 422,
      span: 3,
    });
  });

  it('drops a refusal once a later Apply was accepted without a write', () => {
    const rejection = { source: 'web.yaml', line: 7, sentence: why, after: 1, isEdited: true };
    const rejected = { ...initialState, ...stateWith({ episode: episodeOf(422), rejection }) };
    expect(
      [rejected, reduce(rejected, { do: 'editorState', changes: { rejection: undefined } })].map(
        (state) => refusals(state).length,
      ),
    ).toEqual([1, 0]);
  });

  it('names no component for a request without an answer', () => {
    expect(lastRefusal(stateWith({ episode: episodeOf(503, false) }))).toMatchObject({
      by: '',
      why,
      code: 503,
      span: 2,
    });
  });

  it('says nothing about the newest request until its trace has arrived', () => {
    const state = stateWith({ lab: labState({ newest: 9 }), episode: episodeOf(422) });
    expect(lastRefusal(state)).toBeUndefined();
    expect(stateText(state)).toBe('Desired state reached.');
  });

  it('names only the clients that wait while the cluster is paused', () => {
    const lab = labState({
      newest: 1,
      paused: true,
      waiting: ['POST /api/v1/namespaces/default/configmaps from suite'],
    });
    expect(waitingClients({ lab })).toEqual([
      { client: 'suite', request: 'POST /api/v1/namespaces/default/configmaps' },
    ]);
    expect(stateText(stateWith({ lab }))).toBe('');
    expect(waitingClients({ lab: { ...lab, paused: false } })).toEqual([]);
  });

  it('names the components that work', () => {
    const { episode } = ordinary;
    const spans = episode?.spans.map((row) => (row.kind === 'decide' ? { ...row, endUs: -1 } : row)) ?? [];
    const open = { root: 1, title: '', startUs: origin, truncated: false, spans };
    expect(stateText(stateWith({ lab: labState({ newest: 1, idle: false }), episode: open }))).toBe(
      'Scheduler is at work.',
    );
    expect(stateText(stateWith({ lab: labState({ newest: 1, idle: false }), episode: undefined }))).toBe(
      'Work is still pending.',
    );
  });

  it('uses the past tense in the past, and names no component that works', () => {
    expect(stateText(stateWith({ goal: { at: 'past', timeUs: 5 } }))).toBe('Desired state was reached.');
  });
});
