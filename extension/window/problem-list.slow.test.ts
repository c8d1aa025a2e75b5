// Tests that the tree, the CodeLenses and the list of problems show problems and assumptions, and that a drill hides
// the problems.
import { expect, test } from 'vitest';
import { MESSY_CLUSTER, MESSY_PROBLEMS } from '../../lab-cluster/testing/fixtures/messy-cluster.ts';
import { deploymentText, serviceText, together } from '../test/manifests.ts';
import { hides } from '../test/stand-in/secrets.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { yamlUri } from './object-documents.ts';

const service = (app: string): string =>
  `apiVersion: v1\nkind: Service\nmetadata:\n  name: web\nspec:\n  ports: [{ port: 80 }]\n  selector:\n    app: ${app}\n`;
const files = {
  'shop.yaml': together(service('web'), deploymentText('web', 1), deploymentText('own', 1, 'example/own:1')),
};

function seen(user: User) {
  const tree = user.tree('explorer');
  const { languages } = user.window;
  const listed = (uri: Parameters<typeof languages.api.getDiagnostics>[0]) =>
    languages.api
      .getDiagnostics(uri)
      .flatMap(({ source, range, message }) =>
        source === 'kubelab cluster' ? [`${range.start.line + 1} ${message.split(':')[0]}`] : [],
      );
  const yaml = yamlUri({ plural: 'services', namespace: 'default', name: 'lost' });
  return {
    tree: [tree.row('default'), ...(tree.row('default').children ?? [])]
      .map(({ item }) => item.accessibilityInformation?.label.replace(/[\d.]+:80/, 'ADDRESS') ?? '')
      .filter((label) => /^(?:default|own|web Service)/.test(label)),
    lenses: (languages.lenses.get(user.editor.document) ?? []).flatMap(({ command }) =>
      /describe|why|diffDocument/.test(command?.command ?? '') && command?.title !== 'Diff'
        ? [command?.title.replace(/[\d.]+:80/, 'ADDRESS').replace(/\s/, ' ')]
        : [],
    ),
    inFile: listed(user.editor.document.uri),
    inYaml: listed(yaml as never).map((line) => line.replace(/^\d+ /, '')),
  };
}

test('a broken Service is a problem in the tree, the CodeLens and the list until it is repaired, except in a drill', async () => {
  await withUser({ files }, async (user) => {
    await user.showsTree('explorer');
    await user.opens('shop.yaml');
    await user.waits(1);
    await user.runs('applyFile');
    expect(user.transcript).toContain('status for 8 s: ≈ Deployment own is only assumed to work · service/web created');
    await user.waits(6);
    const healthy = {
      tree: ['default Namespace', 'own Deployment, 1/1, assumed', 'web Service, ADDRESS'],
      lenses: ['$(circle-filled) ADDRESS', '$(circle-filled) 1/1 ready', '≈ 1/1 ready'],
      inFile: [],
      inYaml: [],
    };
    expect(seen(user)).toEqual(healthy);

    // The file stays right, so none of its lines is marked.
    await user.has(together(service('wbe'), serviceText('lost', 'ClusterIP', undefined, 'none')), 3);
    await user.waits(3);
    const broken = {
      tree: ['default Namespace, 2 problems', 'own Deployment, 1/1, assumed', 'web Service, has no endpoints'],
      lenses: ['$(error) changed in the cluster', 'Why?', ...healthy.lenses.slice(1)],
      inFile: [],
      inYaml: ['In the cluster, Service lost has no endpoints'],
    };
    expect(seen(user)).toEqual(broken);

    hides(user, 'causes');
    await user.waits(2);
    expect(seen(user)).toEqual({
      ...healthy,
      tree: healthy.tree.with(2, 'web Service, no ready pods'),
      lenses: healthy.lenses.with(0, '$(diff-modified) changed in the cluster'),
    });
    const tree = user.tree('explorer');
    const hovered = await user.quietly(() =>
      tree.provider.resolveTreeItem?.({}, 'object::services/default/web', undefined as never),
    );
    expect(hovered?.tooltip).toBe('Service web\nno ready pods\nThe Service has no ready pods to send requests to.');
    hides(user, 'nothing');
    await user.waits(2);
    expect(seen(user)).toEqual(broken);

    await user.runs('delete', { plural: 'services', namespace: 'default', name: 'lost' });
    await user.runs('applyFile');
    await user.waits(3);
    expect(seen(user)).toEqual(healthy);

    await user.replaces('app: web', 'app: wbe');
    await user.runs('applyFile');
    await user.waits(5);
    const sources = user.window.languages.api.getDiagnostics(user.editor.document.uri).map(({ source }) => source);
    expect([seen(user).lenses[0], sources], 'the warning of the editor is not repeated').toEqual([
      '$(error) has no endpoints',
      ['kubelab'],
    ]);
  });
});

test('a failure at run time is one problem on its line until it is repaired, and starting pods are none', async () => {
  const healthy = ['image: nginx:1.27', 'args: [nginx, -g, daemon off;]', 'resources:', '  requests:', '    cpu: 10m'];
  const probe = 'readinessProbe: { httpGet: { port: 80 }, initialDelaySeconds: 5, periodSeconds: 1 }';
  const deployment = (fields: readonly string[]): string => `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
${[...fields, probe].map((line) => `          ${line}\n`).join('')}`;
  await withUser({ files: { 'web.yaml': together(deployment(healthy), service('web')) } }, async (user) => {
    const marks = () => {
      const { tree, lenses, inFile } = seen(user);
      return [tree[0], lenses.filter((lens) => lens?.startsWith('$(error)')).length, ...inFile];
    };
    await user.showsTree('explorer');
    await user.opens('web.yaml');
    await user.runs('applyFile');
    for (let second = 0; second < 8; second++) {
      await user.waits(1);
      expect(marks()).toEqual(['default Namespace', 0]);
    }
    let written = deployment(healthy);
    const applies = async (text: string): Promise<void> => {
      await user.replaces(written, text);
      written = text;
      await user.runs('applyFile');
    };
    for (const [index, field] of [
      [0, 'image: nginx:1.277'],
      [1, 'args: [sh, -c, exit 3]'],
      [4, '    cpu: 500'],
    ] as const) {
      await applies(deployment(healthy.with(index, field)));
      await user.call('skip', { ms: 8000 });
      await user.waits(4);
      const listed = expect.stringMatching(`^${12 + index} In the cluster, Deployment web `);
      // A Deployment whose pod fits on no node is waiting, and so is not red.
      expect.soft(marks(), field).toEqual(['default Namespace, 1 problem', index === 4 ? 1 : 2, listed]);
    }
    await applies(deployment(healthy));
    await user.waits(4);
    expect(marks()).toEqual(['default Namespace', 0]);
  });
});

test('a warning that has come true is also listed as an error of the cluster', async () => {
  await withUser({ files: { 'web.yaml': deploymentText('web', 1, 'ngnix:1.27') } }, async (user) => {
    await user.showsTree('explorer');
    await user.opens('web.yaml');
    await user.runs('applyFile');
    await user.waits(12);
    expect(seen(user).inFile).toContainEqual(expect.stringContaining('In the cluster, Deployment web cannot'));
  });
});

test.each([
  ['set image deploy/menu *=httpd:2.44', 'This was changed in the cluster, not in your file. Apply repairs it.'],
  ['set resources deploy/menu --requests=cpu=90', 'This was added in the cluster, not in your file.'],
])('after kubectl %s in the terminal, the stored YAML is marked and not the file', async (command, note) => {
  await withUser({ files: { 'menu.yaml': deploymentText('menu', 1, 'httpd:2.4') } }, async (user) => {
    await user.showsTree('explorer');
    await user.opens('menu.yaml');
    const { uri } = user.editor.document;
    await user.runs('applyFile');
    await user.call('skip', { ms: 30_000 });
    await user.runs('openKubelabTerminal');
    await user.types(`kubectl ${command}`);
    await user.call('skip', { ms: 20_000 });
    await user.waits(4);
    const messagesAt = (place: unknown) =>
      user.window.languages.api.getDiagnostics(place as never).map(({ message }) => message);
    expect(messagesAt(uri)).toEqual([]);
    const [message] = messagesAt(yamlUri({ plural: 'deployments', namespace: 'default', name: 'menu' }));
    expect(message).toContain('Deployment menu worked until “kubectl set ');
    expect(message).toContain(note);
  });
});

test('in a messy cluster, the tree and the Problems view count the root causes that why lists', async () => {
  await withUser({}, async (user) => {
    await user.showsTree('explorer');
    await user.has(MESSY_CLUSTER, 3);
    await user.call('skip', { ms: 90_000 });
    await user.waits(4);
    const uris = ['deployments', 'services'].flatMap((plural) =>
      ['ledger', 'typo', 'giant', 'lost', 'mailer', 'relay'].map((name) =>
        yamlUri({ plural, namespace: 'default', name }),
      ),
    );
    const diagnostics = uris.flatMap((uri) => user.window.languages.api.getDiagnostics(uri as never));
    const errors = diagnostics.filter(({ source }) => source === 'kubelab cluster');
    expect({
      list: (await user.call('problemReport', {}))?.problems.length,
      tree: user.tree('explorer').row('default').item.accessibilityInformation?.label,
      problemsView: errors.length,
    }).toEqual({
      list: MESSY_PROBLEMS,
      tree: `default Namespace, ${MESSY_PROBLEMS} problems`,
      problemsView: MESSY_PROBLEMS,
    });
  });
});
