// Tests that the view requests data only if there is something new, and never while it is hidden.
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { labState } from '../dev/scene.ts';
import { ordinary } from '../dev/written.ts';
import type { HostLink } from './host-link.ts';
import { Poller } from './poller.ts';
import { createViewStore } from './view-store.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function bench(episode = ordinary.episode) {
  const store = createViewStore();
  const asked: string[] = [];
  const answers: Record<string, unknown> = {
    episodes: [{ root: 1, title: '', startUs: 0 }],
    episode,
    actions: [],
    timeline: { ...ordinary.timeline, traceHash: '' },
  };
  const host: HostLink = {
    extension: {} as HostLink['extension'],
    call: (method, params) => {
      asked.push(method);
      return Promise.resolve(
        (method === 'flow' ? { ...ordinary.flow, ...(params as object) } : answers[method]) as never,
      );
    },
  };
  const poller = new Poller(store, host);
  const newer = (root: number) => {
    answers['episodes'] = [{ root, title: '', startUs: 0 }];
    answers['episode'] = { ...ordinary.episode, root };
  };
  const lab = (part: Parameters<typeof labState>[0]) => {
    store.dispatch({ do: 'lab', state: labState(part) });
    poller.wake();
  };
  return { poller, store, newer, lab, asked };
}

describe('the poller', () => {
  it('requests the newest episode and the timeline once', async () => {
    const { lab, asked } = bench();
    lab({ revision: 5 });
    await vi.advanceTimersByTimeAsync(3000);
    expect(asked).toEqual(['episodes', 'episode', 'flow', 'timeline', 'actions']);
    lab({ revision: 5, timeUs: 99 });
    await vi.advanceTimersByTimeAsync(3000);
    expect(asked).toHaveLength(5);
  });

  it('requests them again after an action without a new revision, such as a killed process or a dry run', async () => {
    const { lab, asked } = bench();
    lab({ revision: 5, newest: 1 });
    await vi.advanceTimersByTimeAsync(3000);
    asked.length = 0;
    lab({ revision: 5, newest: 3 });
    await vi.advanceTimersByTimeAsync(300);
    expect(asked).toContain('episode');
  });

  it('keeps a request in the trace while the user looks at its steps, and then shows the newest one', async () => {
    const { store, newer, lab } = bench();
    lab({ revision: 5, newest: 1 });
    await vi.advanceTimersByTimeAsync(3000);
    store.dispatch({ do: 'step', step: 99 });
    newer(3);
    lab({ revision: 5, newest: 3 });
    await vi.advanceTimersByTimeAsync(3000);
    expect(store.state).toMatchObject({ subject: { kind: 'step', number: 5 }, flow: { root: 1 } });
    store.dispatch({ do: 'live' });
    lab({ revision: 6, newest: 3 });
    await vi.advanceTimersByTimeAsync(3000);
    expect(store.state).toMatchObject({ subject: { kind: 'cluster-now' }, flow: { root: 3 } });
  });

  it('sends at most four requests a second while the cluster works', async () => {
    const { lab, asked } = bench();
    for (let revision = 1; revision <= 100; revision++) {
      lab({ revision });
      await vi.advanceTimersByTimeAsync(20);
    }
    expect(asked.filter((method) => method === 'episodes').length).toBeLessThanOrEqual(9);
    expect(asked.filter((method) => method === 'timeline').length).toBeLessThanOrEqual(3);
  });

  it('asks about a large action once a second, and once more for its last state', async () => {
    const { lab, asked } = bench(ordinary.episode && { ...ordinary.episode, root: 1, truncated: true });
    for (let revision = 1; revision <= 100; revision++) {
      lab({ revision, newest: 1, idle: false });
      await vi.advanceTimersByTimeAsync(25);
    }
    expect(asked.splice(0).filter((method) => method === 'episodes').length).toBeLessThanOrEqual(4);
    lab({ revision: 101, newest: 1, idle: true });
    await vi.advanceTimersByTimeAsync(3000);
    expect(asked.filter((method) => method === 'flow')).toEqual(['flow']);
  });

  it('asks four more times whether a large action is stuck, but not at every heartbeat', async () => {
    const { lab, asked } = bench(ordinary.episode && { ...ordinary.episode, root: 1, truncated: true });
    for (let revision = 1; revision <= 50; revision++) {
      lab({ revision, newest: 1, idle: true, paused: false, timeUs: revision * 2_000_000 });
      await vi.advanceTimersByTimeAsync(2000);
    }
    expect(asked.filter((method) => method === 'flow')).toHaveLength(5);
  });

  it('sends no requests while the view is hidden', async () => {
    const { poller, lab, asked } = bench();
    poller.setVisible(false);
    lab({ revision: 7 });
    await vi.advanceTimersByTimeAsync(3000);
    expect(asked).toEqual([]);
    poller.setVisible(true);
    await vi.advanceTimersByTimeAsync(1000);
    expect(asked).toContain('episode');
  });
});
