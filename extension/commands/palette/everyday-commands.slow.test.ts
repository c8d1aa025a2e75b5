// Tests the commands that users run from the palette, without a selection.
import { expect, test } from 'vitest';
import { objectSnippets } from '../../../lab-cluster/manifests/validation/assist/snippets.ts';
import { valueAt } from '../../../lab-cluster/clients/kubectl/values.ts';
import { configMapText, deploymentText, podText, together } from '../../test/manifests.ts';
import { lensRowsOf } from '../../test/stand-in/lenses.ts';
import { withUser } from '../../test/stand-in/scenario.ts';
import type { User } from '../../test/stand-in/user.ts';

const settings = { 'kubelab.openClusterViewOnApply': false };

async function shownBy(user: User, command: string, ...answers: readonly string[]): Promise<string> {
  const start = user.transcript.length;
  await user.answers(...answers).runs(command);
  await user.waits(1);
  return user.transcript.slice(start);
}

test('without a cluster, Describe offers to start one, and then asks for its object', () =>
  withUser({ hasCluster: false }, async (user) => {
    expect(await shownBy(user, 'describe')).toContain('dialog: No cluster is running. Start one? [Start Cluster]');
    expect(user.app.lab.state).toBeNull();
    await shownBy(user, 'describe', 'Start Cluster', 'node-1');
    expect(user.editor.document.getText()).toMatch(/^Name: +node-1$/m);
  }));

test('the list of objects begins with the one at the cursor, and then has the current namespace', () =>
  withUser({ files: { 'paint.yaml': configMapText('paint') } }, async (user) => {
    await user.has(together(deploymentText('web', 1), configMapText('paint')));
    await user.opens('paint.yaml');
    await user.waits(1);
    expect(await shownBy(user, 'describe')).toMatch(/Which object\?.*\n\s+paint · ConfigMap.*\n\s+web · Deployment/);
  }));

test.each(['delete', 'deletePod'])('%s deletes a picked pod only after a confirmation', (command) =>
  withUser({}, async (user) => {
    await user.has(podText('single', '{ containers: [{ name: c, image: nginx }] }'));
    const deletedAt = async () =>
      valueAt(await user.get('/api/v1/namespaces/default/pods/single'), ['metadata', 'deletionTimestamp']);
    expect(await shownBy(user, command, 'single')).toContain('dialog: Delete Pod single? [Delete Pod]');
    expect(await deletedAt()).toBeUndefined();
    expect(await shownBy(user, command, 'single', 'Delete Pod')).toContain('pod "single" deleted');
  }),
);

test('a new Deployment and its new Service have the typed name, and work together', () =>
  withUser({ settings }, async (user) => {
    for (const command of ['newDeployment', 'newService']) {
      await shownBy(user, command, 'shop');
      expect(user.editor.document.getText()).not.toContain('web');
      await user.runs('applyFile');
    }
    await user.call('skip', { ms: 20_000 });
    const addresses = valueAt(await user.get('/api/v1/namespaces/default/endpoints/shop'), ['subsets', 0, 'addresses']);
    expect(addresses).toHaveLength(2);
  }));

test('New Manifest… opens each kind without an error, and takes only a valid name', () =>
  withUser({ hasCluster: false }, async (user) => {
    for (const name of ['Shop', 'a: b', 'on']) await shownBy(user, 'newSecret', name);
    expect(user.transcript).not.toContain('editor in column');
    for (const { name, purpose } of objectSnippets) {
      await shownBy(user, 'newManifest', purpose, 'shops');
      const { documents = [], problems = [] } = user.app.manifests.of(user.editor.document as never) ?? {};
      expect([documents[0]?.kind, problems.filter(({ severity }) => severity === 'error')]).toEqual([
        name.split(' ')[0],
        [],
      ]);
    }
  }));

test('Show Resource Usage and Get Pods run kubectl in the current namespace', () =>
  withUser({ settings: { 'kubelab.namespace': 'kube-system' } }, async (user) => {
    await user.call('skip', { ms: 120_000 });
    await shownBy(user, 'showResourceUsage');
    await shownBy(user, 'getPods');
    expect(user.terminal.raw).toMatch(/node-1 +\d+m +\d+%[^]*coredns-\S+ +\d+m +\d+Mi[^]*coredns-\S+ +1\/1 +Running/);
  }));

const PROBLEMS = 'workbench: workbench.actions.view.problems';
const needsSettings = podText(
  'a',
  '{ containers: [{ name: c, image: nginx, envFrom: [{ configMapRef: { name: pain } }] }] }',
);

test.each([
  ['a valid file', deploymentText('web', 1), 'information: No problems found in a.yaml.'],
  ['an error', deploymentText('web', -1), PROBLEMS],
  ['a broken reference', together(needsSettings, configMapText('paint')), PROBLEMS],
  ['other YAML', 'colour: red\n', 'information: a.yaml has no Kubernetes objects to validate.'],
])('Validate File reports %s at once, and starts no cluster', (_, text, expected) =>
  withUser({ hasCluster: false, files: { 'a.yaml': text } }, async (user) => {
    expect(await shownBy(user, 'validateFile')).toContain('Open the manifest that you want to validate.');
    await user.opens('a.yaml');
    expect(await shownBy(user, 'validateFile')).toContain(expected);
    expect(user.app.lab.state).toBeNull();
  }),
);

test('Explain Field shows the hover of the line at the cursor, and otherwise runs kubectl explain', () =>
  withUser({ files: { 'web.yaml': deploymentText('web', 77) } }, async (user) => {
    await shownBy(user, 'explainField', 'pod.spec.restartPolicy');
    expect(user.terminal.raw).toContain('FIELD: restartPolicy');
    await user.opens('web.yaml');
    await user.waits(1);
    user.movesCursorTo('77');
    expect(await shownBy(user, 'explainField')).toContain('workbench: editor.action.showHover');
    expect(user.rangeOf('replicas').contains(user.editor.selection.active)).toBe(true);
  }));

test.each([
  ['alone', configMapText('paint')],
  ['after a comment and a separator', `# Colours\n---\n${configMapText('paint')}`],
  ['before an empty document', `${configMapText('paint')}---\n# More to come\n`],
])('a file with one object %s has one Apply', (_, text) =>
  withUser({ hasCluster: false, files: { 'a.yaml': text } }, async (user) => {
    await user.opens('a.yaml');
    await user.waits(1);
    const titles = [...lensRowsOf(user).values()].flat().map(({ title }) => title.replace(/^\$\S+\s/, ''));
    expect(titles.filter((title) => title.startsWith('Apply'))).toEqual(['Apply']);
  }),
);
