// Tests when the view asks the cluster for explanations.
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { nothing } from '../dev/rows.ts';
import { labState } from '../dev/scene.ts';
import { createExplainer } from './explainer.ts';
import type { HostLink } from './host-link.ts';
import { captionOf } from './subject.ts';
import { createViewStore } from './view-store.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function started() {
  const store = createViewStore();
  const asked: unknown[] = [];
  const host: HostLink = {
    extension: {} as HostLink['extension'],
    call: (_method, params) => {
      asked.push(params);
      return Promise.resolve({ ...nothing, saw: `answer ${asked.length}` } as never);
    },
  };
  const explainer = createExplainer(store, host);
  store.subscribe(explainer.refresh);
  store.dispatch({ do: 'lab', state: labState({}) });
  const select = (object: string) => store.dispatch({ do: 'select', selection: { kind: 'object', object } });
  const change = (revision: number) =>
    store.dispatch({ do: 'picture', delta: { revision, timeUs: revision, reset: false }, cursor: { at: 'live' } });
  return { store, asked, select, change };
}

describe('the explainer', () => {
  it('asks again when a live object may have changed, but at most once a second', async () => {
    const { store, asked, select, change } = started();
    select('pods/shop/web-1');
    await vi.advanceTimersByTimeAsync(100);
    for (const revision of [1, 2, 3]) {
      change(revision);
    }
    expect(asked).toHaveLength(1);
    await vi.advanceTimersByTimeAsync(3000);
    expect(asked).toEqual([{ object: 'pods/shop/web-1' }, { object: 'pods/shop/web-1' }]);
    expect(captionOf(store.state).text).toContain('answer 2');
  });

  it('ignores an answer about an earlier subject', async () => {
    const { store, asked, select } = started();
    select('pods/shop/web-1');
    select('pods/shop/web-2');
    await vi.advanceTimersByTimeAsync(100);
    expect(asked).toHaveLength(2);
    expect(captionOf(store.state).text).toBe('**web-2**: answer 2.');
  });

  it('asks nothing about parts of the picture that are no processes', async () => {
    const { store, asked } = started();
    store.dispatch({ do: 'select', selection: { kind: 'component', component: 'internet' } });
    await vi.advanceTimersByTimeAsync(100);
    expect(asked).toEqual([]);
  });
});
