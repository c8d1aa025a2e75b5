// Tests a link with the packaged bundles and the real worker.
import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { linkWith } from '../../../lab-cluster/testing/sessions/bad-links.node.ts';
import { exported } from './editor.ts';
import type { SuiteTest } from './suite-test.ts';

export const links: SuiteTest = {
  name: 'opens a link, shares it again at its instant, and returns to the own cluster',
  async run() {
    const { app } = exported();
    const { confirm, lab } = app;
    const statusOfObject = async (): Promise<number> =>
      (await lab.call('api', { method: 'GET', path: '/api/v1/namespaces/linked' })).code;
    const text = 'apiVersion: v1\nkind: Namespace\nmetadata:\n  name: linked\n';
    Object.assign(app, { confirm: () => Promise.resolve(true) });
    try {
      assert.ok(
        await app
          .links()
          .open(linkWith({ files: { 'a.yaml': text }, commands: ['kubectl apply -f a.yaml'], instantUs: 20e6 })),
      );
      assert.ok(vscode.window.visibleTextEditors.some(({ document }) => document.getText() === text));
      const made = (await app.links().make())?.find(({ scope }) => scope === 'cluster');
      assert.deepEqual(made?.files, ['a.yaml']);
      assert.ok(await app.links().open(made?.fragment));
      assert.deepEqual([lab.state?.timeUs, lab.state?.paused, await statusOfObject()], [20e6, true, 200]);
    } finally {
      Object.assign(app, { confirm });
      await vscode.commands.executeCommand('kubelab.leaveLink');
    }
    assert.equal(await statusOfObject(), 404);
  },
};
