// Tests the tree of etcd's keys, and the documents of their values.
import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { exported, until } from './editor.ts';
import type { SuiteTest } from './suite-test.ts';

const configMaps = '/api/v1/namespaces/default/configmaps';

export const etcdKeys: readonly SuiteTest[] = [
  {
    name: 'a key of etcd opens as YAML with its revisions, and follows the cluster',
    async run() {
      const { app } = exported();
      await vscode.commands.executeCommand('kubelab.browseEtcd');
      await app.api.request({
        method: 'POST',
        path: configMaps,
        body: { metadata: { name: 'in-etcd' }, data: { colour: 'blue' } },
      });
      await vscode.commands.executeCommand('kubelab.openEtcdKey', '/registry/configmaps/default/in-etcd');
      const { document } = vscode.window.activeTextEditor ?? assert.fail('no editor');
      assert.equal(document.languageId, 'yaml');
      assert.match(document.getText(), /^version: 1 .*^lease: null.*^encoding: protobuf.*colour: blue/ms);
      await app.api.request({ method: 'DELETE', path: `${configMaps}/in-etcd` });
      await until(
        'the document says that the key is gone',
        () => document.getText(),
        (text) => text.includes('does not have this key'),
      );
      assert.deepEqual(vscode.languages.getDiagnostics(document.uri), []);
      await vscode.commands.executeCommand('workbench.action.closeActiveEditor');
      await vscode.commands.executeCommand('setContext', 'kubelab.browsesEtcd', false);
    },
  },
];
