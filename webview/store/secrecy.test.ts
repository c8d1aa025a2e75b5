// Tests what the store gives to the screens during a drill and an open question.
import { describe, expect, test } from 'vitest';
import type { DueRow, ProblemRow } from '../../lab-cluster/index.ts';
import { stateWith, WEB } from '../testing/pictures.ts';
import { basisOf } from './basis.ts';
import { allowedOffers } from './secrecy.ts';
import { createViewStore } from './view-store.ts';

const trial = { question: { broken: WEB }, basis: basisOf(undefined) };
const whole = stateWith(
  { problems: [{ object: WEB } as ProblemRow], due: [{ atUs: 1 } as DueRow] },
  { lastTrial: trial },
);

describe.each([
  ['a drill', { place: '', title: '', hidesCauses: true }],
  ['an open question', { place: '', title: '', hidesCauses: false, hidesAnswer: true }],
])('%s', (_name, lesson) => {
  test('hides the problems, the due events and the last trial until it has ended', () => {
    const store = createViewStore();
    const counts = ({ state } = store) => [state.picture.problems?.length, state.picture.due?.length, state.lastTrial];
    store.dispatch({ do: 'restore', part: { ...whole, lesson } });
    expect(counts()).toEqual([0, 0, undefined]);
    store.dispatch({ do: 'editorState', changes: { lesson: undefined } });
    expect(counts()).toEqual([1, 1, trial]);
  });

  test('opens the legend, but neither a box nor a trial', () => {
    const store = createViewStore();
    store.dispatch({ do: 'editorState', changes: { lesson } });
    store.dispatch({ do: 'openBox', address: { kind: 'node', name: 'node-1' } });
    store.dispatch({ do: 'open', level: { kind: 'trial', ...trial } });
    store.dispatch({ do: 'open', level: { kind: 'legend' } });
    expect(store.state.levels).toEqual([{ kind: 'legend' }]);
  });

  test('offers no repair', () => {
    const offers = [{ do: 'repairFault', id: 1 }, { do: 'startCluster' }] as const;
    expect(allowedOffers({ lesson }, offers)).toEqual([{ do: 'startCluster' }]);
  });
});
