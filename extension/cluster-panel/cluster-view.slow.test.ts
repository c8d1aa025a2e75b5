// Tests the extension's side of the cluster view: what it sends to the page, and what it does for the page.
import { expect } from 'vitest';
import type { ToView } from '../../webview/protocol.ts';
import { configMapText, deploymentText, together } from '../test/manifests.ts';
import type { Panel } from '../test/stand-in/panels.ts';
import { scenariosIn } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { callFromPage } from '../test/stand-in/cluster-page.ts';
import { answerIn, type PageCall } from '../../webview/testing/page-calls.ts';

const scenario = scenariosIn(import.meta.dirname);

function panelOf(user: User): Panel {
  const panel = user.window.panels.find('kubelab.cluster');
  if (panel === undefined) throw new Error('The cluster view is closed');
  return panel;
}

/** Shows the messages to the page since the last call. The frequent ones appear once, without their content. */
function seesMessages(user: User): void {
  const textOf = (message: ToView): string => {
    if (message.type === 'state') return `state ${message.state?.phase}`;
    if (message.type === 'rpc') {
      const { result, error } = answerIn(message);
      return error === undefined
        ? `answer: ${Object.keys(result ?? {})
            .slice(0, 2)
            .join(' ')}`
        : `error: ${error}`;
    }
    if (message.type === 'showEpisode' && message.isFirst) return 'showEpisode, the first of this profile';
    return ['picture', 'showEpisode'].includes(message.type) ? message.type : JSON.stringify(message);
  };
  user.sees('the page got', ...new Set((panelOf(user).received.splice(0) as ToView[]).map(textOf)));
}

async function sends(
  user: User,
  message: PageCall | { readonly type: string; readonly [field: string]: unknown },
): Promise<void> {
  await user.does(`the page sends ${JSON.stringify(message)}`, () => callFromPage(user, message as PageCall));
}

scenario(
  'cluster-view',
  'the page gets its state when it is ready, and again after it was hidden',
  { hasCluster: false, hasSamples: true },
  async (user) => {
    await user.does('restores the panel of an earlier window twice', async () => {
      await user.window.panels.restore('kubelab.cluster');
      await user.window.panels.restore('kubelab.cluster');
    });
    const { webview, iconPath } = panelOf(user);
    expect(webview.html).toMatch(/<title>Cluster view<\/title>[^]*<script nonce="[\w-]{36}">clusterView\(\)<\/script>/);
    user.sees('panel', webview.options, Object.values(iconPath as object).map(String));
    seesMessages(user);
    await sends(user, { type: 'call', method: 'pause', params: null });
    await sends(user, { type: 'call', method: 'api', params: { method: 'GET', path: '/api' } });
    await sends(user, { type: 'openYaml', object: 'pods/default/web', timeUs: 5 });
    await sends(user, { type: 'fromTheFuture' });
    await sends(user, { type: 'constructor' });
    await sends(user, { type: 'copy', text: 'kubectl get pods' });
    await sends(user, { type: 'setAnalogy', analogy: 'port' });
    user.window.changeSetting('kubelab.analogy', 'office', 'workspace');
    await sends(user, { type: 'setAnalogy', analogy: 'contractor' });
    seesMessages(user);
    user.window.changeSetting('kubelab.seed', 2);
    seesMessages(user);
    await sends(user, { type: 'openSample' });
    await sends(user, { type: 'showBookmarks' });
    await sends(user, { type: 'openLesson' });
    user.seesTabs();
  },
);

const limits =
  "          command: [sleep, '999']\n          resources:\n            requests: { cpu: 10m }\n      nodeSelector: { kubernetes.io/os: linux }\n";
const plain = deploymentText('plain', 0, 'nginx', '          args: [nginx]\n          resources: {}\n');
const files = { 'shop.yaml': together(configMapText('paint'), deploymentText('web', 1, 'busybox', limits), plain) };

scenario(
  'cluster-view-requests',
  'the page calls the cluster, runs commands and opens files',
  { hasCluster: false, files },
  async (user) => {
    await user.runs('openClusterView');
    await user.quietly(() => sends(user, { type: 'startCluster' }));
    await user.opens('shop.yaml');
    user.movesCursorTo('name: web');
    await user.runs('applySelection');
    seesMessages(user);
    await user.runs('applyFile');
    await sends(user, { type: 'call', method: 'follow', params: { on: true } });
    seesMessages(user);
    const timeUs = user.app.lab.state?.timeUs ?? 0;
    await user.has(configMapText('paint', 'blue'), 1);
    for (const line of [3, 999]) {
      await sends(user, { type: 'openSource', object: 'deployments/default/web', line });
      user.sees('cursor', user.editor.selection.active);
    }
    await sends(user, { type: 'openSource', object: 'pods/default/unknown', line: 1 });
    for (const at of [{ timeUs }, { timeUs: 2_000_000 }, {}]) {
      await sends(user, { type: 'openYaml', object: 'configmaps/default/paint', ...at });
      user.seesText(/^#|^kind|^apiV|colour: /);
    }
    await sends(user, { type: 'openYaml', object: '' });
    await sends(user, { type: 'enter', object: 'deployments/default/web', command: 'scale' });
    await sends(user, { type: 'enter', object: 'configmaps/default/paint', command: 'reset' });
    await sends(user, { type: 'applyFault', wish: { fault: 'kill', target: 'toaster' } });
    await sends(user, { type: 'repairFault', id: 'all' });
    await sends(user, { type: 'showFaultReport', id: 1 });
    user.answers('Inject Fault');
    await sends(user, { type: 'call', method: 'kill', params: { process: 'kube-scheduler' } });
    await sends(user, { type: 'call', method: 'restart', params: { process: 'kube-scheduler' } });
    await sends(user, { type: 'call', method: 'kill', params: null });
    seesMessages(user);
    await sends(user, { type: 'call', method: 'follow', params: { on: true, cursor: { at: 'past', timeUs } } });
    await user.waits(0.5);
    expect(user.app.clusterView.shown.isPast).toBe(true);
    await user.does('returns to the present, as after a step of a lesson', () => user.app.clusterView.showLive());
    const tab = user.window.tabs.all.find(({ label }) => label === 'Cluster view');
    const { methods } = user.thread('The cluster');
    methods.length = 0;
    await user.does('covers the view', () => {
      if (tab !== undefined) tab.group.activeTab = undefined;
      user.window.tabs.changes.fire({ opened: [] });
    });
    await user.waits(0.5);
    // The warnings of the open file follow the cluster's heartbeats.
    const ofView = methods.filter((method) => method !== 'objectsAround');
    expect([ofView, user.app.clusterView.shown.isPast]).toEqual([['follow', 'followApplication'], false]);
    await user.does('returns to the present once more', () => user.app.clusterView.showLive());
    await user.runs('explain', 'node:node-1');
  },
);

scenario('object-documents', 'the YAML and the description of an object follow the cluster', {}, async (user) => {
  const [paint, web] = ['object::configmaps/default/paint', 'object::deployments/default/web'];
  await user.showsTree('explorer');
  await user.runs('openYaml', paint);
  user.seesText();
  for (const colour of ['red', 'blue']) {
    await user.has(configMapText('paint', colour), 0.1);
    await user.waits(0.6);
    user.seesText(/colour: /);
  }
  await user.has(deploymentText('web', 0), 0.1);
  await user.runs('describe', web);
  const { metadata } = (await user.get('/apis/apps/v1/namespaces/default/deployments/web')) as {
    readonly metadata: { readonly uid: string };
  };
  await user.waits(1);
  await user.has(
    `{ apiVersion: v1, kind: Event, metadata: { name: note }, reason: Noted, message: By hand, type: Normal, involvedObject: ${JSON.stringify({ kind: 'Deployment', namespace: 'default', name: 'web', uid: metadata.uid })} }`,
    0.1,
  );
  await user.waits(0.6);
  user.seesText(/^Replicas|^Events|Noted/);
  for (const command of ['openYaml', 'describe']) {
    await user.runs(command, 'object::boats/default/ark');
    user.seesText();
  }
  await user.does('opens a revision in the future', () =>
    user.app.documents.openYaml({ plural: 'nodes', name: 'node-1' }, 99_999),
  );
  user.seesText();
  await user.does('opens a revision of an unknown kind', () =>
    user.app.documents.openYaml({ plural: 'boats', name: 'ark' }, 9),
  );
  user.seesText();
  await user.runs('openYaml', 'node:node-1');
  await user.runs('stop');
  await user.waits(0.6);
  user.seesText();
});
