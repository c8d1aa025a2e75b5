// Tests that the cluster of the workspace outlasts a stop and a crash of its worker.
import assert from 'node:assert/strict';
import { readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Worker } from 'node:worker_threads';
import * as vscode from 'vscode';
import { agreeing } from './consequences.ts';
import { exported, until } from './editor.ts';
import type { SuiteTest } from './suite-test.ts';

const run = vscode.commands.executeCommand;
const configMaps = '/api/v1/namespaces/default/configmaps';
const create = (name: string) =>
  exported().app.api.request({ method: 'POST', path: configMaps, body: { metadata: { name } } });
const has = async (name: string): Promise<boolean> =>
  (await exported().app.lab.call('api', { method: 'GET', path: `${configMaps}/${name}` })).code === 200;

export const keeping: readonly SuiteTest[] = [
  {
    name: 'the cluster continues with its objects and clock after Stop Cluster, and after its worker was killed',
    async run() {
      const { lab } = exported().app;
      await create('before-stop');
      await run('kubelab.stop');
      // The start must create its worker, and not take a prepared one.
      lab.dispose();
      const workers: Worker[] = [];
      const note = (worker: Worker): void => void workers.push(worker);
      process.on('worker', note);
      await run('kubelab.start').then(() => process.off('worker', note));
      const { timeUs } = await lab.call('skip', { ms: 60_000 });
      await create('before-kill');
      const restored = new Promise((resolve) => lab.onNewCluster(resolve));
      await workers[0]?.terminate();
      await restored;
      assert.deepEqual([await has('before-stop'), await has('before-kill')], [true, true]);
      assert.ok((lab.state?.timeUs ?? 0) > timeUs);
    },
  },
  {
    name: 'a lesson leaves the cluster of the workspace as it is',
    async run() {
      await create('mine');
      // The course asks first if it replaces the saved cluster of another lesson.
      await agreeing(() => exported().app.course.load().lesson.start('lessons/desired-state', 0));
      assert.equal(await has('mine'), false);
      await run('kubelab.stop');
      await run('kubelab.start');
      assert.equal(await has('mine'), true);
    },
  },
  {
    name: 'a damaged file is kept under another name, and a new cluster starts',
    async run() {
      await create('mine');
      const folder = path.join(exported().app.extension.storageUri?.fsPath ?? '', 'cluster');
      await run('kubelab.stop');
      writeFileSync(path.join(folder, 'state.jsonl'), 'damaged');
      await run('kubelab.start');
      assert.equal(await has('mine'), false);
      await until(
        'both files',
        () => readdirSync(folder),
        (names) => names.includes('state.jsonl') && names.includes('state.damaged-1.jsonl'),
      );
    },
  },
];
