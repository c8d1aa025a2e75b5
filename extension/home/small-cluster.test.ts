// Tests when the small cluster may use its worker.
import { expect, test, vi } from 'vitest';
import type { FromHome } from '../../webview/home/protocol.ts';
import { Emitter } from '../lab/emitter.ts';
import { serveSmallCluster } from './small-cluster.ts';

const request: FromHome = { type: 'smallCluster', request: { elapsedMs: 250 } };

function served() {
  const [messages, visibility] = [new Emitter<FromHome>(), new Emitter<void>()];
  const panel = { isVisible: true, onMessage: messages.event, onVisibility: visibility.event, post: vi.fn() };
  const smallClusterFrame = vi.fn(() => Promise.reject(new Error('out of memory')));
  serveSmallCluster(panel, { smallClusterFrame }, () => undefined);
  const set = (change: { isVisible: boolean }): void => {
    Object.assign(panel, change);
    visibility.fire();
  };
  return { messages, panel, smallClusterFrame, set };
}

test('no worker is asked while a lesson starts or Home is hidden', () => {
  const { messages, smallClusterFrame, set } = served();
  messages.fire({ type: 'open', route: '#/lesson/dns' });
  messages.fire(request);
  set({ isVisible: false });
  expect(smallClusterFrame).not.toHaveBeenCalled();
  set({ isVisible: true });
  set({ isVisible: true });
  expect(smallClusterFrame.mock.calls).toEqual([[{ elapsedMs: 250 }]]);
});

test('Home is told why the worker failed', async () => {
  const { messages, panel } = served();
  messages.fire(request);
  await expect.poll(() => panel.post.mock.calls).toEqual([[{ smallCluster: { problem: 'out of memory' } }]]);
});
