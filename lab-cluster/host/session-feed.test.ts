// Tests the sessions that the owner of a cluster opens with messages, as a terminal of the editor does.
import { expect, test } from 'vitest';
import { LabCalls } from './lab-calls.ts';
import { LabHost } from './lab-host.ts';
import type { SessionChange } from './lab-messages.ts';
import { nodePlatform } from './node/platform.ts';

const POD = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: { containers: [{ name: 'c', image: 'nginx' }] },
};
const PODS = '/api/v1/namespaces/default/pods';

test('a session passes typed text to a shell, reports its output and its end, and returns a log', async () => {
  const changes: SessionChange[] = [];
  const host: LabHost = new LabHost((message) => {
    const copy = structuredClone(message);
    if ('event' in copy && copy.event === 'session') changes.push(copy.change);
    else calls.take(copy);
  }, nodePlatform);
  const calls = new LabCalls((call) => void host.receive(call));
  await calls.call('start', { seed: 1, workers: 1 });
  await calls.call('api', { method: 'POST', path: PODS, body: POD });
  await calls.call('skip', { ms: 10_000 });

  const { session } = await calls.call('openSession', {
    path: `${PODS}/web/exec`,
    query: { command: ['sh'], stdin: 'true' },
  });
  await calls.call('sendToSession', {
    session,
    messages: [
      { type: 'data', stream: 0, bytes: 'echo $HOSTNAME; exit 2\n' },
      { type: 'end', stream: 0 },
    ],
  });
  await expect.poll(() => changes.at(-1), { timeout: 10_000 }).toEqual({ type: 'closed' });
  expect(changes).toMatchObject([
    { type: 'opened', code: 101 },
    { type: 'data', stream: 1, bytes: 'web\n' },
    { type: 'exit', status: { status: 'Failure', reason: 'NonZeroExitCode' } },
    { type: 'closed' },
  ]);

  changes.length = 0;
  await calls.call('openSession', { path: `${PODS}/none/exec` });
  await expect
    .poll(() => changes)
    .toEqual([{ type: 'opened', code: 404, problem: 'pods "none" not found' }, { type: 'closed' }]);

  changes.length = 0;
  await calls.call('openLog', { path: `${PODS}/web/log`, query: { tailLines: '1' } });
  const log = { type: 'log', text: expect.stringMatching(/^.+\n$/) as string };
  await expect.poll(() => changes).toEqual([{ type: 'opened', code: 200 }, log, { type: 'closed' }]);
  changes.length = 0;
  await calls.call('openLog', { path: `${PODS}/none/log`, query: { follow: 'true' } });
  await expect
    .poll(() => changes)
    .toEqual([{ type: 'opened', code: 404, problem: 'pods "none" not found' }, { type: 'closed' }]);

  const invalid = [{ type: 'data', stream: 0, bytes: '€' }];
  await expect(calls.call('sendToSession', { session, messages: invalid as never })).rejects.toThrow(
    'messages must be a list of messages',
  );
  await calls.call('pause', null);
});
