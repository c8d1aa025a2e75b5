// Tests the extension's side of the Application picture: the preview, the places of problems, Save Picture and the
// shared selection.
import { expect, test } from 'vitest';
import type { Problem } from '../../lab-cluster/pictures/diagram-types.ts';
import type { ToView } from '../../webview/protocol.ts';
import { configMapText, deploymentText, together } from '../test/manifests.ts';
import type { Panel } from '../test/stand-in/panels.ts';
import { hides } from '../test/stand-in/secrets.ts';
import { scenariosIn, withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { Selection, TextEditorSelectionChangeKind } from '../test/stand-in/values.ts';
import { callFromPage, stateIn } from '../test/stand-in/cluster-page.ts';
import type { PageCall } from '../../webview/testing/page-calls.ts';

const scenario = scenariosIn(import.meta.dirname);

const service = (app: string): string =>
  `apiVersion: v1\nkind: Service\nmetadata:\n  name: web\nspec:\n  selector:\n    app: ${app}\n  ports: [{ port: 80 }]\n`;

function panelOf(user: User): Panel {
  const panel = user.window.panels.find('kubelab.cluster');
  if (panel === undefined) throw new Error('The cluster view is closed');
  return panel;
}

async function sends(user: User, message: PageCall): Promise<void> {
  await user.does(`the page sends ${JSON.stringify(message)}`, () => callFromPage(user, message));
}

function problemText(problem: Problem | string): string {
  return typeof problem === 'string' ? problem : `${problem.title} ${JSON.stringify(problem.place)}`;
}

/** Shows the newest preview and the newest problems of the cluster that the page got since the last call. */
async function seesPicture(user: User): Promise<void> {
  await user.quietly(() => user.waits(1));
  const messages = panelOf(user).received.splice(0) as ToView[];
  const problems = messages.flatMap((message) =>
    message.type === 'application' && message.delta.problems ? [message.delta.problems] : [],
  );
  if (problems.length > 0) return user.sees('problems of the cluster', ...(problems.at(-1) ?? []).map(problemText));
  const state = stateIn(messages);
  if (state.draft === undefined) return user.sees('preview', 'draft' in state ? 'closed' : 'no message');
  const { title, files, objectCount, notice, diagram } = state.draft;
  const cards = diagram.cards.map(({ key, presence, workload }) => [
    key,
    presence,
    ...(workload?.pods ?? []).map(({ state }) => state),
  ]);
  user.sees(
    `preview of ${title}, ${objectCount} objects from ${files.join(' and ')}`,
    ...cards.map((words) => words.join(' ')),
    ...diagram.problems.map(problemText),
    ...(notice === undefined ? [] : [notice]),
  );
}

const files = {
  'app/service.yaml': service('web'),
  'app/web.yaml': deploymentText('web', 2),
  'other/paint.yaml': configMapText('paint'),
};

scenario(
  'preview',
  'the preview follows unsaved text without a cluster, and Apply ends it',
  { hasCluster: false, files },
  async (user) => {
    await user.runs('previewApplication');
    await user.runs('savePicture');
    await user.opens('app/service.yaml');
    await user.runs('previewApplication');
    await seesPicture(user);
    await user.replaces('app: web', 'app: wbe');
    await seesPicture(user);
    await user.replaces('[{ port: 80 }]', '[{ port: 80');
    await seesPicture(user);
    await sends(user, { type: 'actOnDraft', action: { type: 'apply' } });
    await user.replaces('[{ port: 80', '[{ port: 80 }]');
    await sends(user, { type: 'actOnDraft', action: { type: 'open', file: 'service.yaml', line: 7 } });
    await sends(user, { type: 'actOnDraft', action: { type: 'open', file: '../other/paint.yaml', line: 1 } });
    await seesPicture(user);
    expect(user.app.lab.state).toBeNull();
    await sends(user, { type: 'actOnDraft', action: { type: 'apply' } });
    await seesPicture(user);
    user.sees('requests', ...(await user.call('episodes', { limit: 1 })).map(({ title }) => title));
    await user.call('skip', { ms: 20_000 });
    await sends(user, { type: 'call', method: 'followApplication', params: { on: true } });
    await seesPicture(user);
    await user.replaces('kind:', '# The entrance\nkind:');
    await seesPicture(user);
    await sends(user, { type: 'call', method: 'followApplication', params: { on: false } });
    await user.replaces('app: wbe', 'app: web');
    await user.writes('app/web.yaml', deploymentText('web', 3));
    await user.quietly(() => seesPicture(user));
    await user.runs('previewApplication');
    await seesPicture(user);
    await user.runs('savePicture');
    user.answers(user.uri('picture.svg').fsPath);
    await sends(user, { type: 'savePicture', pictures: [{ kind: 'application', svg: '<svg/>' }] });
    expect(user.read('picture.svg')).toBe('<svg/>');
    user.answers('Sequence diagram', user.uri('picture.svg').fsPath);
    await sends(user, {
      type: 'savePicture',
      pictures: (['architecture', 'sequence'] as const).map((kind) => ({ kind, svg: kind })),
    });
    expect(user.read('picture.svg')).toBe('sequence');
    await sends(user, { type: 'actOnDraft', action: { type: 'close' } });
    await user.replaces('app: web', 'app: wbe');
    await seesPicture(user);
  },
);

const kustomized = {
  'base/kustomization.yaml': 'resources: [all.yaml]\n',
  'base/all.yaml': together(deploymentText('web', 1), service('web')),
  'prod/kustomization.yaml': 'resources: [../base]\nreplicas: [{ name: web, count: 3 }]\n',
};

scenario(
  'preview-kustomization',
  'the preview builds a kustomization, and rests while it is hidden',
  { files: kustomized },
  async (user) => {
    await user.opens('prod/kustomization.yaml');
    await user.runs('previewApplication');
    await seesPicture(user);
    await user.replaces('count: 3 }]', 'count: 2');
    await seesPicture(user);
    await user.replaces('count: 2', 'count: 2 }]');
    await seesPicture(user);
    const { reader } = user.app;
    const call = reader.call.bind(reader);
    const methods = new Set<string>();
    reader.call = (method, params) => (methods.add(method), call(method, params));
    await user.does('covers the view', () =>
      user.window.panels.window.createWebviewPanel('other', 'Other', { viewColumn: 2, preserveFocus: true }, {}),
    );
    await user.quietly(() => user.writes('base/all.yaml', deploymentText('web', 1)));
    await seesPicture(user);
    expect([...methods]).not.toContain('drawSource');
    await user.does('returns to the view', () => panelOf(user).reveal(2, true));
    await seesPicture(user);
    await sends(user, { type: 'actOnDraft', action: { type: 'apply' } });
    expect(await user.get('/apis/apps/v1/namespaces/default/deployments/web')).toMatchObject({ spec: { replicas: 2 } });
  },
);

const both = together(deploymentText('web', 1), service('web'));

scenario(
  'selection',
  'picture, tree and editor share the selection without an echo',
  { files: { 'web.yaml': both } },
  async (user) => {
    const movesCursor = (text: string, kind: keyof typeof TextEditorSelectionChangeKind): Promise<unknown> =>
      user.does(`moves the cursor to "${text}" by ${kind}`, () => {
        const { start } = user.rangeOf(text);
        const selections = [new Selection(start, start)];
        user.window.tabs.selectionChanges.fire({
          textEditor: user.editor,
          selections,
          kind: TextEditorSelectionChangeKind[kind],
        });
      });
    await user.has(both);
    await user.opens('web.yaml');
    await movesCursor('replicas', 'Mouse');
    await user.does('opens the view', () => user.app.clusterView.show(true));
    await sends(user, { type: 'noteSelection', object: 'services/default/web' });
    await user.showsTree('explorer');
    await sends(user, { type: 'noteSelection', object: 'services/default/web' });
    const { items } = (await user.get('/api/v1/namespaces/default/pods')) as {
      items: { metadata: { name: string } }[];
    };
    await sends(user, { type: 'noteSelection', object: `pods/default/${items[0]?.metadata.name}` });
    await sends(user, { type: 'noteSelection', object: 'services/default/missing' });
    const tree = user.tree('explorer');
    await user.does('selects the row of the Service', () => tree.select('object::services/default/web'));
    await movesCursor('replicas', 'Keyboard');
    await movesCursor('image', 'Keyboard');
    await movesCursor('image', 'Mouse');
    await movesCursor('ports', 'Command');
    await movesCursor('ports', 'Keyboard');
  },
);

test('after a preview, Apply again sends the corrected file, and the card takes the place of notifications', () =>
  withUser({ files }, async (user) => {
    await user.has(deploymentText('web', 1).replaceAll('app: web', 'app: old'));
    await user.opens('app/web.yaml');
    await user.runs('previewApplication');
    await seesPicture(user);
    await sends(user, { type: 'actOnDraft', action: { type: 'apply' } });
    await sends(user, { type: 'actOnDraft', action: { type: 'close' } });
    const seen = user.transcript.length;
    await user.replaces('kind: Deployment', 'kind: [Deployment');
    await user.waits(1);
    await sends(user, { type: 'applyAgain' });
    await user.replaces('[Deployment', 'Deployment');
    for (const _ of ['selector', 'template']) await user.replaces('app: web', 'app: old');
    await user.opens('app/service.yaml');
    await sends(user, { type: 'openRejected' });
    expect(user.editor.document.uri.path).toMatch(/web\.yaml$/);
    await sends(user, { type: 'applyAgain' });
    expect(await user.get('/apis/apps/v1/namespaces/default/deployments/web')).toMatchObject({ spec: { replicas: 2 } });
    await user.runs('sendTraffic', 'object::services/default/web');
    expect(user.transcript.slice(seen)).not.toMatch(/^ {2}(?:warning|information):/m);
  }));

test('a drill has no card, so a notification tells of a rejected Apply', () =>
  withUser({ files }, async (user) => {
    await user.opens('app/web.yaml');
    await user.runs('applyFile');
    await user.runs('openClusterView');
    hides(user, 'causes');
    await user.opens('app/web.yaml');
    await user.replaces('kind: Deployment', 'kind: [Deployment');
    await user.runs('applyFile');
    expect(user.app.clusterView.isVisible).toBe(true);
    expect(user.transcript).toContain('warning: Nothing was sent.');
  }));
