// Makes the extension's worker replace its state file in each way, while a client writes. No write may be refused or
// lost.
import assert from 'node:assert/strict';
import { statSync } from 'node:fs';
import path from 'node:path';
import { Worker } from 'node:worker_threads';
import { LabCalls } from '../../host/lab-calls.ts';
import type { LabMessage } from '../../host/protocol.ts';
import type { KubeObject, ObjectList } from '../../index.ts';

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';
const MAX_LARGE_WRITES = 100;

export async function rewindWhileWriting(bundle: string, dir: string): Promise<void> {
  const written: string[] = [];
  await withWorker(bundle, dir, async (call) => {
    const write = async (name: string, text = ''): Promise<number> => {
      const { code, body } = await call('api', {
        method: 'POST',
        path: CONFIG_MAPS,
        body: { metadata: { name }, data: { text } },
      });
      assert.equal(code, 201, JSON.stringify(body));
      return Number((body as KubeObject).metadata.resourceVersion);
    };
    const keep = (): Promise<number> => {
      const name = `kept-${written.length}`;
      written.push(name);
      return write(name);
    };
    await keep();
    await call('addBookmark', { name: 'before' });
    for (let round = 0; round < 3; round++) {
      const revision = await keep();
      await write('undone');
      await call('rewind', { revision });
      await call('resume', null);
      for (let count = 0; count < 5; count++) await keep();
    }
    const fileId = (): bigint => statSync(path.join(dir, 'state.jsonl'), { bigint: true }).ino;
    const before = fileId();
    for (let count = 0; fileId() === before; count++) {
      assert.ok(count < MAX_LARGE_WRITES, 'the state file was never rewritten');
      await write('large', 'x'.repeat(500_000));
      await call('api', { method: 'DELETE', path: `${CONFIG_MAPS}/large` });
    }
    await keep();
  });
  await withWorker(bundle, dir, async (call) => {
    const { items } = (await call('api', { method: 'GET', path: CONFIG_MAPS })).body as ObjectList;
    assert.deepEqual(items.map(({ metadata }) => metadata.name).sort(), [...written, 'kube-root-ca.crt'].sort());
  });
}

/** Ends the worker without a warning, as a crash does. */
async function withWorker(bundle: string, dir: string, act: (call: LabCalls['call']) => Promise<void>): Promise<void> {
  const worker = new Worker(bundle);
  const calls = new LabCalls((request) => worker.postMessage(request));
  worker.on('message', (message: LabMessage) => calls.take(message));
  const call: LabCalls['call'] = (method, params) => calls.call(method, params);
  try {
    assert.equal((await call('keep', { dir, holder: 'window' })).outcome, 'kept');
    assert.equal((await call('start', { workers: 1 })).failure, '');
    await act(call);
  } finally {
    await worker.terminate();
  }
}
