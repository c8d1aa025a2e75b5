// Tests that each action of the tree shows a kubectl command, and that typing this command does the same.
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { valueAt } from '../../../lab-cluster/clients/kubectl/values.ts';
import {
  boatDefinitionText,
  boatText,
  configMapText,
  deploymentText,
  podText,
  together,
} from '../../test/manifests.ts';
import { withUser } from '../../test/stand-in/scenario.ts';
import type { User } from '../../test/stand-in/user.ts';
import type { ToEventsPage } from '../../../webview/events/protocol.ts';

const WEB = 'object::deployments/default/web';
const WEB_PATH = '/apis/apps/v1/namespaces/default/deployments/web';
const NODE_PATH = '/api/v1/nodes/node-1';

async function shownBy(user: User, command: string, ...args: readonly unknown[]): Promise<string> {
  const start = user.transcript.length;
  await user.runs(command, ...args);
  const [, line = ''] = /status for \d+ s: \S+ (kubectl .*)/.exec(user.transcript.slice(start)) ?? [];
  expect(line, command).not.toBe('');
  return line;
}

async function printedBy(user: User, line: string, terminal = user.terminal): Promise<string> {
  await user.types(`${line} > out.txt`, terminal);
  await user.waits(1.5);
  return user.read('out.txt');
}

test('the command of a change leaves the same object as the click, and prints the same', () =>
  withUser({}, async (user) => {
    const role = `{ apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: { name: "it's $HOME;" } }\n`;
    await user.has(together(deploymentText('web', 1), role), 1);
    await user.has(deploymentText('web', 1, 'nginx:1.28'));
    await user.runs('openKubelabTerminal');
    for (const [path, command, ...args] of [
      [WEB_PATH, 'scale', WEB, 2],
      [WEB_PATH, 'undoRollout', WEB, 'previous'],
      [WEB_PATH, 'restartWorkload', WEB],
      [NODE_PATH, 'cordon', 'node:node-1'],
      [NODE_PATH, 'uncordon', 'node:node-1'],
      [
        `/apis/rbac.authorization.k8s.io/v1/clusterroles/${encodeURIComponent("it's $HOME;")}`,
        'delete',
        "object::clusterroles/it's $HOME;",
      ],
    ] as const) {
      const read = async (): Promise<string> => {
        const object = await user.get(path);
        return JSON.stringify([valueAt(object, ['kind']), valueAt(object, ['spec'])]).replace(/T[\d:]+Z/g, '');
      };
      const [before, { timeUs }] = [await read(), await user.call('skip', { ms: 100 })];
      await user.waits(0.1);
      const line = await shownBy(user, command, ...args);
      const clicked = await read();
      await user.call('rewind', { timeUs });
      await user.call('resume', null);
      expect([clicked === before, await read()], line).toEqual([false, before]);
      const printed = await printedBy(user, line);
      expect(await read(), line).toBe(clicked);
      expect(user.transcript).toContain(`output: ${printed}`);
    }
  }));

test('the command of a look prints what the click shows', () =>
  withUser({}, async (user) => {
    await user.has(together(deploymentText('web', 1), configMapText('paint'), boatDefinitionText(9)));
    await user.has(boatText, 1);
    await user.runs('openKubelabTerminal');
    await user.showsTree('explorer');
    const { terminal } = user;
    const boat = user
      .tree('explorer')
      .row('default')
      .children?.find(({ item }) => item.contextValue?.includes('boats'));
    for (const row of ['object::configmaps/default/paint', 'namespace:default', boat?.element])
      for (const command of ['describe', 'openYaml']) {
        const printed = await printedBy(user, await shownBy(user, command, row));
        const read = (text: string): unknown => (command === 'openYaml' ? parse(text) : text);
        expect(read(user.editor.document.getText())).toEqual(read(printed));
      }
    const events = (await printedBy(user, await shownBy(user, 'showEvents'))).trim().split('\n').slice(1);
    const posted = (user.window.panels.find('kubelab.events')?.received ?? []) as readonly ToEventsPage[];
    const table = posted
      .findLast(({ rows }) => rows)
      ?.rows?.map(({ kind, name, message }) => `${kind}/${name} ${message}`);
    expect(table?.sort()).toEqual(events.map((event) => event.split(/ {3,}/).slice(3).join(' ')).sort());
    const edit = await shownBy(user, 'editObject', 'object::configmaps/default/paint');
    expect(await printedBy(user, `KUBE_EDITOR=cat ${edit}`)).toContain('name: paint');
    const log = await printedBy(user, `timeout 1 ${await shownBy(user, 'followLogs', WEB)}`, terminal);
    expect(log).toContain('[pod/web-');
    for (const line of log.split('\n')) expect(user.terminal.raw).toContain(line.replace(/^\S+ /, ''));
    const host = await printedBy(user, `echo hostname | ${await shownBy(user, 'openShell', WEB)}`, terminal);
    expect(user.terminal.name).toBe(`${host.trim()} (web)`);
    await user.withoutTime(() => user.answers('80').runs('forwardPort', WEB));
    const forward = user.window.screen.lines
      .findLast((line) => line.includes('$ kubectl port-forward'))
      ?.replace(/.*\$ /, '');
    await user.types(`${forward} &`, terminal);
    await user.waits(1);
    expect(await printedBy(user, `curl -s 127.0.0.1:${user.app.forwards.list[0]?.localPort}`, terminal)).toContain(
      'Welcome to nginx',
    );
  }));

test('Drain runs kubectl in the terminal, and asks only if a pod or its data would be lost', () =>
  withUser({ settings: { 'kubelab.workers': 2 } }, async (user) => {
    const bare = podText(
      'bare',
      '{ nodeName: node-2, volumes: [{ name: v, emptyDir: {} }], containers: [{ name: c, image: nginx }] }',
    );
    await user.has(together(deploymentText('web', 2), bare));
    await user.showsTree('explorer');
    await user.expands('explorer', 'Nodes');
    const menuOf = (node: string): unknown => user.tree('explorer').row(node).item.contextValue;
    await user.runs('drain', 'node:node-2');
    expect(user.transcript).toMatch(/create these pods again: bare\.[^]*emptyDir volumes: bare/);
    expect(user.window.terminals.open).toEqual([]);
    await user.answers('Drain Node').runs('drain', 'node:node-2');
    await user.waits(40);
    expect(user.terminal.raw).toContain('node/node-2 drained');
    expect([menuOf('node-1'), menuOf('node-2')]).toEqual(['object.nodes', 'object.nodes_cordoned']);
    await user.runs('drain', 'node:node-2');
    await user.waits(1);
    expect(user.transcript).toMatch(/\$ kubectl drain node-2 --ignore-daemonsets\n\s*node\/node-2 already cordoned/);
  }));

test('Apply, the status bar and the tree follow Use Namespace and its command, until the cluster is reset', () =>
  withUser({ files: { 'paint.yaml': configMapText('paint') } }, async (user) => {
    await user.has('{ apiVersion: v1, kind: Namespace, metadata: { name: shop } }\n', 1);
    await user.showsTree('explorer');
    await user.runs('useNamespace', 'namespace:shop');
    await user.waits(1);
    await user.runs('applyFile', user.uri('paint.yaml'));
    expect(await printedBy(user, 'kubectl get cm paint -o jsonpath={.metadata.namespace}')).toBe('shop');
    expect(user.tree('explorer').row('shop').item.description).toBe('Namespace · in use');
    expect(user.window.dialogs.statusBar).toEqual([expect.stringContaining('My cluster · namespace shop')]);
    await printedBy(user, 'kubectl config set-context --current --namespace=kube-public');
    expect(user.tree('explorer').row('kube-public').item.description).toContain('in use');
    await user.reload();
    await user.waits(2);
    expect(user.app.namespace).toBe('kube-public');
    await user.runs('reset');
    expect(user.app.namespace).toBe('default');
  }));

test('the setting and the context each decide the namespace, whichever has changed last', () =>
  withUser({ settings: { 'kubelab.namespace': 'team' } }, async (user) => {
    const after = (line: string): Promise<string> => printedBy(user, line).then(() => user.app.namespace);
    await user.runs('openKubelabTerminal');
    expect(await after('kubectl get pods')).toBe('team');
    expect(await after('kubectl config set-context --current --namespace=default')).toBe('default');
    expect(await after('kubectl config set-context --current --namespace=shop')).toBe('shop');
    await user.does('changes the setting', () => user.window.changeSetting('kubelab.namespace', 'lab'));
    expect(await after('kubectl get pods')).toBe('lab');
    expect(await after('kubectl config set-context --current --namespace=shop')).toBe('shop');
  }));
