// Tests that the view is the same after a reload of the page, also with data of an earlier version.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadSaved, toSaved } from './saved-view.ts';
import { initialState, type ViewState } from './view-state.ts';

const goal = { at: 'past', timeUs: 5 } as const;

describe('the saved view', () => {
  it('has the selection, the instant and scroll positions', () => {
    const state: ViewState = {
      ...initialState,
      subject: { kind: 'object', object: 'pods/shop/web-1', scene: { kind: 'cluster-past', timeUs: 5 } },
      goal,
      scroll: { inspector: { key: 'object pods/shop/web-1@5', top: 120 }, text: { key: 'text', top: 40 } },
    };
    expect(loadSaved(JSON.parse(JSON.stringify(toSaved(state))))).toMatchObject({
      part: { subject: { kind: 'object', object: 'pods/shop/web-1' }, scroll: state.scroll },
      past: { goal },
    });
  });

  it('restores the instant of an earlier version, which numbered other steps', () => {
    const { past } = loadSaved({ step: 6, detail: 'story', prefersUpright: true, root: 4, goal });
    expect([past.goal, past.flowStep, past.root]).toEqual([goal, undefined, undefined]);
  });

  it('leaves out values of a wrong type', () => {
    const wrong = {
      selection: { kind: 'object' },
      scroll: { inspector: { key: 1, top: 'far' } },
      goal: { at: 'past' },
    };
    expect([loadSaved(wrong).part, loadSaved(wrong).past.goal]).toEqual([{}, undefined]);
    expect(loadSaved('nothing').part).toEqual({});
  });
});

describe('a view that 0.39.0 has saved', () => {
  const file = path.join(
    import.meta.dirname,
    '../../lab-cluster/migrations/testdata/saved-by-0.39.0/cluster-views.json',
  );
  const samples = JSON.parse(readFileSync(file, 'utf8')) as Record<string, unknown>;
  const address = { kind: 'pod', name: 'pods/shop/web-1' };

  it.each([
    ['at rest', []],
    ['a result', [{ kind: 'result' }]],
    ['a box below a known route', [{ kind: 'result' }, { kind: 'known' }, { kind: 'box', address, isRestored: true }]],
  ])('has its levels: %s', (name, levels) => {
    expect(loadSaved(samples[name]).part.levels ?? []).toEqual(levels);
  });

  it('has its step, its selection and its preferences', () => {
    expect(loadSaved(samples['a step with a selection'])).toMatchObject({
      past: { root: 1, flowStep: 2 },
      part: {
        subject: { kind: 'object', object: 'deployments/shop/web' },
        tabs: { tab: 'cluster' },
        showsSequence: true,
        showsSystemPods: true,
        analogy: 'office',
      },
    });
  });
});

it('leaves out saved levels that are unknown or damaged', () => {
  const levels = [null, { kind: 'future' }, { kind: 'box' }, { kind: 'trial', question: 1 }, { kind: 'legend' }];
  expect(loadSaved({ levels }).part).toEqual({ levels: [{ kind: 'legend' }] });
});
