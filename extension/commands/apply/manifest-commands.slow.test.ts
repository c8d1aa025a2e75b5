// Tests the commands that apply, compare and delete the manifests of a file, and those that open samples.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { valueAt } from '../../../lab-cluster/clients/kubectl/values.ts';
import { configMapText, deploymentText, together } from '../../test/manifests.ts';
import { scenariosIn, withUser } from '../../test/stand-in/scenario.ts';
import type { User } from '../../test/stand-in/user.ts';
import { Selection } from '../../test/stand-in/values.ts';

const scenario = scenariosIn(import.meta.dirname);
const settings = { 'kubelab.openClusterViewOnApply': false };
const files = {
  'shop.yaml': `# The shop\n\n${together(configMapText('paint'), deploymentText('web', 1))}`,
  'paint.yaml': configMapText('paint'),
  'empty.yaml': '# Nothing yet\n',
  'broken.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n  name: b\n data: {\n',
  'half.yaml': together(configMapText('good'), 'kind: [\n'),
  'far.yaml': configMapText('far').replace('name: far', 'name: far\n  namespace: nowhere'),
  'boat.yaml': 'apiVersion: example.com/v1\nkind: Boat\nmetadata: { name: ark }\n',
};

/** The argument of the CodeLenses above the manifest that begins with this text. */
function lensAt(user: User, text: string): object {
  const { document } = user.editor;
  const start = document.getText().indexOf(text);
  return {
    uri: String(document.uri),
    start: user.app.manifests.of(document as never)?.documents.find(({ end }) => end > start)?.start,
  };
}

scenario('nothing-to-send', 'a text without objects starts no cluster', { files, hasCluster: false }, async (user) => {
  for (const command of [
    'applyFile',
    'deleteFile',
    'applySelection',
    'diffDocument',
    'applyDocument',
    'deleteDocument',
  ])
    await user.runs(command);
  await user.opens('empty.yaml');
  await user.runs('applySelection');
  await user.runs('applyFile');
  await user.clicks('Show Output');
  await user.runs('deleteFile', user.uri('broken.yaml'));
  await user.dismissesMessages();
  await user.opens('broken.yaml');
  await user.runs('applyFile');
  await user.runs('diffDocument');
  const { start, end } = user.rangeOf(' data: {');
  user.editor.selection = new Selection(start, end);
  await user.runs('applySelection');
  expect(user.app.lab.state).toBeNull();
});

scenario(
  'apply',
  'Apply starts a cluster, sends the manifests, and shows the request',
  { files, hasCluster: false },
  async (user) => {
    await user.opens('shop.yaml');
    user.movesCursorTo('colour');
    await user.runs('applySelection');
    await user.closesTab('Cluster view');
    await user.runs('applyDocument', lensAt(user, 'colour'));
    user.window.changeSetting('kubelab.openClusterViewOnApply', false);
    await user.runs('applyDocument', lensAt(user, 'replicas'));
    await user.runs('applyDocument', { uri: String(user.uri('shop.yaml')), start: 3 });
    await user.runs('openClusterView');
    await user.opens('paint.yaml', 1);
    await user.replaces('red', 'blue');
    await user.runs('applyDocument', { uri: String(user.uri('paint.yaml')), start: 3 });
    await user.runs('applyFile', user.uri('half.yaml'));
    await user.runs('applyFile', user.uri('boat.yaml'));
    user.window.changeSetting('kubelab.namespace', 'kube-public');
    const { start, end } = user.rangeOf(configMapText('paint', 'blue'));
    user.editor.selection = new Selection(start, end);
    await user.runs('applySelection');
    expect(valueAt(await user.get('/api/v1/namespaces/kube-public/configmaps/paint'), ['data'])).toEqual({
      colour: 'blue',
    });
    user.thread('The cluster').hold();
    await user.begins('applyFile');
    await user.begins('stop');
    await user.does('lets the cluster work again', () => user.thread('The cluster').release());
  },
);

scenario(
  'rejected',
  'errors of the server are underlined until the text changes',
  { files, settings },
  async (user) => {
    await user.opens('shop.yaml');
    await user.runs('applyFile');
    await user.replaces(
      'matchLabels:\n      app: web',
      'matchLabels: {}\n    matchExpressions: [{ key: app, operator: Exists }]',
    );
    await user.runs('applyFile');
    user.seesProblems();
    await user.clicks('Show Problems');
    await user.saves();
    user.seesProblems();
    await user.runs('diffDocument', lensAt(user, 'replicas'));
    await user.dismissesMessages();
    await user.runs('openClusterView');
    await user.runs('applyFile', user.uri('shop.yaml'));
    await user.closesTab('Cluster view');
    await user.replaces('replicas: 1', 'replicas: -1');
    user.seesProblems();
    await user.runs('applyDocument', lensAt(user, 'replicas'));
    user.seesProblems();
    await user.replaces('replicas: -1', 'replicas: many');
    await user.runs('applyFile');
    user.seesProblems();
    await user.opens('far.yaml');
    await user.runs('applyFile');
    user.seesProblems();
    await user.has('{ apiVersion: v1, kind: Namespace, metadata: { name: nowhere } }', 1);
    await user.runs('applyFile');
    user.seesProblems();
    await user.runs('deleteFile');
    await user.runs('deleteFile');
    await user.closesTab();
    user.seesProblems(user.uri('far.yaml'));
  },
);

scenario('diff', 'Diff shows what Apply would change, and changes nothing', { files, settings }, async (user) => {
  await user.opens('paint.yaml');
  await user.runs('diffDocument');
  user.seesDiff(/^(?!.*(?:uid|creationTimestamp))/);
  await user.closesTab();
  await user.runs('applyFile');
  await user.runs('diffDocument');
  await user.replaces('name: paint', 'name: paint\n  annotations: { owner: ada }');
  await user.runs('diffDocument');
  user.seesDiff(/^(?!.*(?:uid|creationTimestamp))/);
  const item = (name: string, colour: string): string =>
    `  - { apiVersion: v1, kind: ConfigMap, metadata: { name: ${name} }, data: { colour: ${colour} } }\n`;
  await user.has(configMapText('brush'), 0.1);
  for (const items of [
    item('paint', 'blue') + item('new', 'red') + item('brush', 'red') + item('newer', 'red'),
    item('a', 'x') + item('b', 'x'),
  ]) {
    await user.writes('list.yaml', `apiVersion: v1\nkind: List\nitems:\n${items}`);
    await user.opens('list.yaml');
    await user.runs('diffDocument');
    user.seesDiff(/name:|colour|---/);
  }
  await user.opens('boat.yaml');
  await user.runs('diffDocument');
  expect(valueAt(await user.get('/api/v1/namespaces/default/configmaps/new'), ['reason'])).toBe('NotFound');
});

scenario('delete', 'Delete asks first if the cluster would delete more objects', { files, settings }, async (user) => {
  await user.opens('shop.yaml');
  await user.runs('applyFile');
  await user.runs('deleteFile');
  await user.runs('deleteDocument', lensAt(user, 'colour'));
  await user.answers('Delete Deployment').runs('deleteDocument', lensAt(user, 'replicas'));
  await user.runs('applyFile');
  user.movesCursorTo('replicas');
  await user.answers('web').runs('delete');
  await user.runs('openClusterView');
  await user.answers('Delete Deployment').runs('delete', 'object::deployments/default/web');
  await user.runs('delete', 'object::deployments/default/web');
  await user.runs('delete', 'namespace:kube-public');
  await user.runs('delete', { plural: 'boats', name: 'ark' });
  await user.runs('delete');
  expect(valueAt(await user.get('/apis/apps/v1/namespaces/default/deployments'), ['items'])).toEqual([]);
});

scenario(
  'samples',
  'a sample opens as a copy, unless the workspace has the same file',
  { hasSamples: true, hasCluster: false },
  async (user) => {
    const sample = (name: string): string =>
      readFileSync(user.installation.path(`extension/walkthroughs/samples/${name}`), 'utf8');
    await user.runs('openSample');
    expect([user.editor.document.languageId, user.editor.document.getText()]).toEqual([
      'yaml',
      sample('first-app.yaml'),
    ]);
    await user.writes('first-app.yaml', sample('first-app.yaml'));
    await user.runs('openSample');
    await user.writes('deployment.yaml', '# My own\n');
    await user.runs('openSampleWithTypo');
    expect(user.editor.document.getText()).toBe(sample('deployment.yaml'));
  },
);

scenario(
  'gateway-api',
  'the Gateway API is installed with its CRDs only once',
  { hasSamples: true, settings },
  async (user) => {
    await user.runs('installGatewayApi');
    await user.runs('installGatewayApi');
  },
);

test('a slow Apply does not reopen the view that the user has closed meanwhile', () =>
  withUser({ files }, async (user) => {
    await user.opens('paint.yaml');
    await user.runs('openClusterView');
    user.thread('The cluster').hold();
    await user.begins('applyFile', user.uri('paint.yaml'));
    await user.closesTab('Cluster view');
    await user.does('lets the cluster work again', () => user.thread('The cluster').release());
    expect(valueAt(await user.get('/api/v1/namespaces/default/configmaps/paint'), ['data'])).toEqual({ colour: 'red' });
    expect(user.app.clusterView.isVisible).toBe(false);

    await user.runs('applyFile', user.uri('shop.yaml'));
    expect(user.app.clusterView.isVisible).toBe(true);
  }));
