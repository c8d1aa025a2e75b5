// Tests which errors of the extension reach the view's message bar.
import { expect, test } from 'vitest';
import { callExtension, ClusterEnded, serveExtension } from '../extension-api.ts';
import type { RpcMessage } from '../protocol.ts';
import { failIn } from './failure.ts';
import { createViewStore } from './view-store.ts';

const asJson = (message: RpcMessage): RpcMessage => JSON.parse(JSON.stringify(message));

test.each([
  ['an ordinary error is shown', new Error('The disk is full.'), 'The disk is full.'],
  ['the error of an ended cluster is not shown', new ClusterEnded(), ''],
  [
    'an ordinary error with the same message is shown',
    new Error(new ClusterEnded().message),
    new ClusterEnded().message,
  ],
])('%s', async (_, error, shown) => {
  const server = serveExtension({ readBoxScript: () => Promise.reject(error) }, (answer) => page.take(asJson(answer)));
  const page = callExtension((call) => server.take(asJson(call)));
  const store = createViewStore();
  await page.extension.readBoxScript().catch(failIn(store));
  expect(store.state.problem).toBe(shown);
});
