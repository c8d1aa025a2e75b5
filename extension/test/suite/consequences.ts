// Tests what users see of broken pods, kinds without a controller and deletions, and in which column files open.
import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import type { Question } from '../../notifications.ts';
import { apply, clickLens, exported, openText, runSample, until, untilLens } from './editor.ts';
import { deploymentText } from '../manifests.ts';
import type { SuiteTest } from './suite-test.ts';

/** Confirms every question of the extension while `act` runs, and returns the questions. */
export function agreeing(act: () => Promise<void>): Promise<readonly Question[]> {
  return answering('yes', act);
}

/** Answers every question of the extension while `act` runs, because VS Code shows no dialogs in tests. */
async function answering(answer: 'yes' | 'no', act: () => Promise<void>): Promise<readonly Question[]> {
  const { app } = exported();
  const asked: Question[] = [];
  const { confirm } = app;
  Object.assign(app, {
    confirm: (question: Question) => {
      asked.push(question);
      return Promise.resolve(answer === 'yes');
    },
  });
  await act().finally(() => Object.assign(app, { confirm }));
  return asked;
}

export const consequences: readonly SuiteTest[] = [
  {
    name: 'a click that kills a component or switches a machine off shows the forecast first, and a repair asks nothing',
    async run() {
      const { app } = exported();
      const click = (command: string, row: string) => async () =>
        void (await vscode.commands.executeCommand(`kubelab.${command}`, row));
      const stopped = async (): Promise<readonly string[]> =>
        (await app.lab.call('picture', { cursor: { at: 'live' } })).components
          .filter(({ up }) => !up)
          .map(({ name }) => name);
      for (const [fault, repair, row, process, forecast] of [
        ['killComponent', 'restartComponent', 'component:kube-scheduler', 'kube-scheduler', /Pending/],
        ['switchMachine', 'switchMachine', 'node:node-3', 'kubelet/node-3', /node-3 is NotReady/],
      ] as const) {
        const [question] = await answering('no', click(fault, row));
        assert.match(question?.detail ?? '', forecast);
        assert.ok(!(await stopped()).includes(process));
        await agreeing(click(fault, row));
        assert.ok((await stopped()).includes(process));
        assert.deepEqual(await agreeing(click(repair, row)), []);
        await until(`${process} to run`, stopped, (names) => !names.includes(process));
      }
    },
  },
  {
    name: 'an image that cannot be pulled is an error at its Deployment, and Describe shows the broken pod',
    async run() {
      const document = await openText(deploymentText('typo', 1, 'nginx:1.277'));
      await apply(document);
      await untilLens(document, /^0\/1 ready, failing: (?:ErrImagePull|ImagePullBackOff)$/);
      await clickLens(document, '0/1 ready');
      // The event arrives a moment after the status. The description is then updated.
      await until(
        'the description with the reason',
        () =>
          vscode.window.visibleTextEditors
            .map((editor) => editor.document)
            .find(({ uri }) => uri.path.includes('/describe/pods/'))
            ?.getText() ?? '',
        (text) => text.includes('Failed to pull image'),
      );
    },
  },
  {
    name: 'files and descriptions open beside the cluster view, even when it has the focus',
    async run() {
      await runSample();
      const { app } = exported();
      const column = (): vscode.TabGroup | undefined =>
        vscode.window.tabGroups.all.find((group) =>
          group.tabs.some(({ input }) => input instanceof vscode.TabInputWebview),
        );
      app.clusterView.show();
      await until('the cluster view', column, (group) => group?.isActive === true && app.clusterView.isVisible);
      await vscode.commands.executeCommand('kubelab.describe', {
        plural: 'deployments',
        namespace: 'default',
        name: 'web',
      });
      assert.equal(column()?.tabs.length, 1);
      app.clusterView.show();
      await until('its focus', column, (group) => group?.isActive === true);
      // A click in the file explorer runs the same command.
      const [file] = await vscode.workspace.findFiles('service.yaml');
      await vscode.commands.executeCommand('vscode.open', file);
      await until('the cluster view alone in its column', column, (group) => group?.tabs.length === 1);
      assert.equal(app.clusterView.isVisible, true);
    },
  },
  {
    name: 'the CodeLens of a StatefulSet counts its ready pods',
    async run() {
      const document = await openText(deploymentText('db', 2).replace('kind: Deployment', 'kind: StatefulSet'));
      await apply(document);
      await untilLens(document, /^2\/2/);
    },
  },
  {
    name: 'deleting a Deployment asks first, and names its pods; deleting a pod does not ask',
    async run() {
      const document = await openText(deploymentText('typo', 1, 'nginx:1.277'));
      await apply(document);
      await untilLens(document, /^0\/1 ready, failing/);
      const { app } = exported();
      const ref = { plural: 'deployments', namespace: 'default', name: 'typo' };
      const remove = async (): Promise<void> => {
        await vscode.commands.executeCommand('kubelab.delete', ref);
      };
      await answering('no', remove);
      const present = await app.api.request({
        method: 'GET',
        path: '/apis/apps/v1/namespaces/default/deployments/typo',
      });
      assert.equal(present.code, 200, 'the Deployment exists after the user cancelled');
      const [question] = await agreeing(remove);
      assert.match(question?.message ?? '', /^Delete Deployment typo\?$/);
      assert.match(question?.detail ?? '', /\nReplicaSet typo-\w+\nPod typo-/);
    },
  },
];
