// Tests with a cluster: manifests are applied, compared and deleted, and pods recover.
import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { apply, clickLens, exported, lensesOf, openSample, openText, problemsOf, runSample, until } from './editor.ts';
import { agreeing } from './consequences.ts';
import { deploymentText } from '../manifests.ts';
import type { SuiteTest } from './suite-test.ts';

const isReady = (count: string) => (lenses: readonly string[]) =>
  lenses.some((lens) => lens.startsWith(`${count} ready`));

export const running: readonly SuiteTest[] = [
  {
    name: 'the Deployment has 3/3 ready pods after Apply',
    async run() {
      await runSample();
      const pods = exported().app.store.list('pods');
      assert.equal(pods.filter(({ metadata }) => metadata.name.startsWith('web-')).length, 3);
    },
  },
  {
    name: 'Diff shows what Apply would change, and changes nothing',
    async run() {
      const sample = await runSample();
      const document = await openText(deploymentText('web', 5));
      await until(
        'the lens',
        () => lensesOf(document),
        (lenses) => /^Apply(?:: replaces 3 pods, …)? \| What if\? \| More…$/.test(lenses.join(' | ')),
      );
      await vscode.commands.executeCommand('kubelab.diffDocument', { uri: String(document.uri), start: 0 });
      const diff = await until(
        'the comparison',
        () => vscode.window.tabGroups.activeTabGroup.activeTab?.input,
        (input) => input instanceof vscode.TabInputTextDiff,
      );
      assert.ok(diff instanceof vscode.TabInputTextDiff);
      const [before, after] = await Promise.all(
        [diff.original, diff.modified].map((uri) => vscode.workspace.openTextDocument(uri)),
      );
      assert.match(before?.getText() ?? '', /^ {2}replicas: 3$/m);
      assert.match(after?.getText() ?? '', /^ {2}replicas: 5$/m);
      assert.doesNotMatch(after?.getText() ?? '', /managedFields/);
      await vscode.commands.executeCommand('workbench.action.closeActiveEditor');
      await vscode.window.showTextDocument(sample);
      await until('3/3 ready', () => lensesOf(sample), isReady('3/3'));
    },
  },
  {
    name: 'underlines errors that only the server can detect',
    async run() {
      await runSample();
      const document = await openText(deploymentText('web', 3).replaceAll('app: web', 'app: other'));
      await until(
        'the lens',
        () => lensesOf(document),
        (lenses) => lenses.includes('Apply will be rejected'),
      );
      assert.deepEqual(problemsOf(document), []);
      await clickLens(document, 'Apply');
      const [problem] = await until(
        'the refusal',
        () => problemsOf(document),
        (found) => found.length > 0,
      );
      assert.match(problem?.message ?? '', /cannot be changed/);
      assert.equal(problem?.text, 'selector');
    },
  },
  {
    name: 'a deleted pod is replaced',
    async run() {
      await runSample();
      const names = (): readonly string[] =>
        exported()
          .app.store.list('pods')
          .map(({ metadata }) => metadata.name)
          .filter((name) => name.startsWith('web-'));
      const [victim = '', ...others] = await until('three pods', names, (found) => found.length === 3);
      await vscode.commands.executeCommand('kubelab.delete', { plural: 'pods', namespace: 'default', name: victim });
      const now = await until('another pod', names, (found) => found.length === 3 && !found.includes(victim));
      assert.deepEqual(
        others.filter((name) => !now.includes(name)),
        [],
      );
    },
  },
  {
    name: 'pods wait while the scheduler is down, and are scheduled after its restart',
    async run() {
      await vscode.commands.executeCommand('kubelab.killComponent', 'kube-scheduler');
      const document = await openText(deploymentText('late', 2));
      await apply(document);
      await until('0/2', () => lensesOf(document), isReady('0/2'));
      await vscode.commands.executeCommand('kubelab.restartComponent', 'kube-scheduler');
      await until('2/2 ready', () => lensesOf(document), isReady('2/2'));
    },
  },
  {
    name: 'the clock of the cluster stops on Pause, and moves on Step',
    async run() {
      const now = (): number => exported().app.lab.state?.timeUs ?? -1;
      await vscode.commands.executeCommand('kubelab.pause');
      const paused = now();
      // After a round trip to the window, this call would bring a running clock up to the present.
      await vscode.commands.getCommands();
      const state = await exported().app.lab.call('speed', { speed: 1 });
      assert.deepEqual([state.paused, state.timeUs], [true, paused]);
      await vscode.commands.executeCommand('kubelab.step');
      await until('a step', now, (timeUs) => timeUs > paused);
      await vscode.commands.executeCommand('kubelab.resume');
      const resumed = now();
      await until('time goes on', now, (timeUs) => timeUs > resumed);
    },
  },
  {
    name: 'Delete removes the objects that Apply created',
    async run() {
      const document = await openText(deploymentText('late', 2));
      await apply(document);
      await until('2/2 ready', () => lensesOf(document), isReady('2/2'));
      await agreeing(() => clickLens(document, 'Delete'));
      await until(
        'not in the cluster',
        () => lensesOf(document),
        (lenses) => lenses.includes('not in the cluster'),
      );
    },
  },
  {
    name: 'reports the mistakes of a broken manifest, and none in its corrected version',
    async run() {
      const broken = await openSample('broken/my-app.yaml');
      const problems = await until(
        'problems',
        () => problemsOf(broken),
        (found) => found.length > 0,
      );
      assert.ok(
        problems.some(({ message }) => message.includes('http')),
        problems.map(({ message }) => message).join('; '),
      );
      const repaired = await openSample('my-app.yaml');
      await until(
        'the lens',
        () => lensesOf(repaired),
        (lenses) => lenses[0]?.startsWith('Apply File') === true,
      );
      assert.deepEqual(problemsOf(repaired), []);
    },
  },
  {
    name: 'shows no state of an object without a cluster, and none before the cluster has listed its objects',
    async run() {
      const document = await runSample();
      const { lab } = exported().app;
      const seen = new Set<string>();
      let isGone = false;
      const look = lab.onState((state) => {
        isGone ||= state === null;
        if (isGone) void lensesOf(document).then((lenses) => seen.add(lenses[1] ?? ''));
      });
      await lab.stop();
      assert.deepEqual(await lensesOf(document), ['Apply', 'Rehearse', 'More…']);
      await vscode.commands.executeCommand('kubelab.reset');
      await until(
        'not in the cluster',
        () => lensesOf(document),
        (lenses) => lenses[1] === 'not in the cluster',
      );
      look.dispose();
      const allowed = ['Rehearse', 'the cluster is starting', 'loading', 'not in the cluster'];
      assert.deepEqual(
        [...seen].filter((lens) => !allowed.includes(lens)),
        [],
      );
      assert.ok(seen.size > 0);
    },
  },
];
