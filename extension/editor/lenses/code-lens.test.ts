// Tests the CodeLenses above manifests as the editor shows them, also after changes of the text and of the cluster.
import { expect } from 'vitest';
import { configMapText, deploymentText, podText, serviceText, together } from '../../test/manifests.ts';
import { scenariosIn } from '../../test/stand-in/scenario.ts';
import type { User } from '../../test/stand-in/user.ts';
import { clicksLens, lensRowsOf } from '../../test/stand-in/lenses.ts';
import { callFromPage } from '../../test/stand-in/cluster-page.ts';

const scenario = scenariosIn(import.meta.dirname);

/** Waits for the editor, checks the place and size of each row, and shows it with its menu. */
async function seesLenses(user: User, seconds = 2): Promise<void> {
  await user.waits(seconds);
  const lines = [...lensRowsOf(user)].map(([line, row]) => {
    expect(user.editor.document.lineAt(line).text).toMatch(/^(?:#|\{|apiVersion)/);
    return `line ${line + 1}: ${row.map(({ title, tooltip }) => (title === 'More…' ? `${title} (${tooltip})` : title)).join(' | ')}`;
  });
  user.sees('CodeLenses', ...lines);
}

const item = (name: string): string => `  - { apiVersion: v1, kind: ConfigMap, metadata: { name: ${name} } }\n`;
const texts = {
  'one.yaml': configMapText('paint'),
  'several.yaml': together(
    `# Colours\n${configMapText('paint')}`,
    `apiVersion: v1\nkind: List\nitems:\n${item('a')}${item('b')}`,
  ),
  'noted.yaml': '{ apiVersion: flowcontrol.apiserver.k8s.io/v1, kind: FlowSchema, metadata: { name: calm } }',
  'template.yaml': together(configMapText('paint'), configMapText('{{ .Release.Name }}')),
  'other.yaml': 'colour: red\n',
};

scenario(
  'lenses-without-cluster',
  'each manifest has one row, and a large file only Apply',
  { files: texts, hasCluster: false },
  async (user) => {
    for (const name of Object.keys(texts)) {
      await user.opens(name);
      await seesLenses(user, 0.3);
    }
    const counts = [];
    for (const count of [200, 201]) {
      await user.quietly(async () => {
        await user.writes(
          'other.yaml',
          together(...Array.from({ length: count }, (_, index) => configMapText(`c${index}`))),
        );
        await user.waits(0.3);
      });
      counts.push(user.window.languages.lenses.get(user.editor.document)?.length);
    }
    expect(counts).toEqual([1 + 200 * 2, 1 + 201]);
  },
);

const job =
  '{ apiVersion: batch/v1, kind: Job, metadata: { name: once }, spec: { template: { spec: { restartPolicy: Never, containers: [{ name: c, image: busybox }] } } } }\n';
const role = '{ apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: { name: reader } }\n';
const huge = podText(
  'huge',
  '{ containers: [{ name: c, image: nginx, resources: { requests: { cpu: 99, memory: 999Gi } } }] }',
);
const shop = together(
  deploymentText('web', 1),
  serviceText('web', 'NodePort'),
  configMapText('paint'),
  job,
  role,
  huge,
);
const files = {
  'shop.yaml': together(shop, 'apiVersion: example.com/v1\nkind: Boat\nmetadata: { name: ark }\n'),
  'paint.yaml': configMapText('paint'),
};

scenario(
  'lenses-with-cluster',
  'a CodeLens shows the state of its object, and why it has a problem',
  { files, hasCluster: false },
  async (user) => {
    await user.opens('shop.yaml');
    await seesLenses(user);
    await user.quietly(() => user.runs('start'));
    await seesLenses(user);
    await user.has(shop);
    await seesLenses(user);
    await user.quietly(async () => {
      await user.has(deploymentText('web', 1, 'ngnix'), 0.2);
      await user.replaces('nginx:1.27', 'ngnix');
    });
    await seesLenses(user, 0.6);
    await seesLenses(user, 4);
    await user.quietly(async () => {
      await user.runs('delete', 'object::configmaps/default/paint');
      await user.runs('delete', 'object::pods/default/huge');
      await user.has(deploymentText('web', 1));
      await user.replaces('ngnix', 'nginx:1.27');
      await user.saves();
    });
    await seesLenses(user);
    await user.opens('paint.yaml');
    await user.closesTab('shop.yaml');
    await seesLenses(user);
    await user.has(configMapText('paint'), 0.1);
    await seesLenses(user);
    await user.runs('lookAt', { timeUs: 3_000_000 });
    const params = { on: true, cursor: { at: 'past', timeUs: 3_000_000 } };
    callFromPage(user, { type: 'call', method: 'follow', params });
    await seesLenses(user, 0.5);
    await user.closesTab('paint.yaml');
    expect(['pods', 'configmaps'].map((plural) => user.app.store.isListed(plural))).toEqual([false, false]);
    await user.opens('paint.yaml');
    await seesLenses(user);
    await user.runs('stop');
    await seesLenses(user, 0.2);
  },
);

const served = { 'web.yaml': together(serviceText('web', 'ClusterIP'), deploymentText('web', 1, 'ngnix')) };

scenario(
  'service-lens',
  'a Service has a tick only while it has a ready pod, and its menu deletes it',
  { files: served },
  async (user) => {
    await user.opens('web.yaml');
    await user.has(served['web.yaml'], 5);
    await seesLenses(user);
    for (const replicas of [1, 0]) {
      await user.has(deploymentText('web', replicas), 8);
      await seesLenses(user);
    }
    await clicksLens(user.answers('Delete'), 'More…');
    await seesLenses(user);
  },
);
