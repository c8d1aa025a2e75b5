// Tests Get Started with its main buttons, and with a user who leaves the path.
import { expect, test } from 'vitest';
import type { FromTour, TourPage } from '../../webview/tour/protocol.ts';
import { deploymentText } from '../test/manifests.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { tourPageType } from '../window/registry.ts';
import { stepKey, tourSteps } from '../window/walkthrough.ts';

const options = {
  hasCluster: false,
  hasSamples: true,
  files: { 'a.txt': '', 'b.txt': '' },
  settings: { 'kubelab.workers': 3 },
};

const pageOf = (user: User): TourPage => user.window.panels.find(tourPageType)?.received.at(-1) as TourPage;
const inFront = (user: User) => user.window.tabs.grid.groups.map(({ activeTab }) => activeTab?.label);

async function sends(user: User, message: FromTour): Promise<void> {
  await user.does(JSON.stringify(message), () => user.window.panels.find(tourPageType)?.fromPage.fire(message));
  await user.waits(5);
}

async function presses(user: User, label: string): Promise<void> {
  expect(pageOf(user).action).toBe(label);
  await sends(user, { type: 'act', label });
}

test('each step is done only after its buttons, without a question, and the last one shows the course', () =>
  withUser(options, async (user) => {
    await user.runs('getStarted');
    const buttons = [
      ['Apply the Sample'],
      ['Explain a Line for Me'],
      ['Play the Replay'],
      ['Open the Page'],
      ['Make a Typo', 'Show the Quick Fix'],
      ['Change the Number for Me', 'Apply the Change'],
      ['Look Inside a Pod'],
      ['Run kubectl get pods'],
      ['Switch a Node Off', 'Jump Six Minutes Ahead', 'Switch the Node On'],
    ];
    for (const [step, labels] of buttons.entries()) {
      for (const label of labels) {
        expect(pageOf(user).isDone, label).toBe(false);
        if (label === 'Switch the Node On') expect(pageOf(user).text[0]).toMatch(/has replaced.*5 of 5/);
        await presses(user, label);
        if (label === 'Show the Quick Fix') await user.replaces('replcas', 'replicas').then(() => user.waits(1));
      }
      expect(pageOf(user)).toMatchObject({ current: step, isDone: true });
      await sends(user, { type: 'go', step: step + 1 });
      const notes = user.window.tabs.visibleEditors.flatMap((editor) => [...editor.notes.values()].flat());
      expect(notes.length > 0).toBe(tourSteps[step + 1]?.id === 'read');
      const tools = tourSteps[step + 1]?.id === 'kubectl' ? ['Kubelab'] : [];
      expect(inFront(user)).toEqual(['Get Started', 'first-app.yaml', 'Cluster view', ...tools]);
    }
    expect((await user.call('verdicts', null)).problems).toEqual([]);
    await presses(user, 'Open the Course');
    expect(user.window.tabs.grid.maximised?.activeTab?.label).toBe('Learn Kubernetes');
    expect(tourSteps.filter(({ id }) => user.window.context.get(stepKey(id)) !== true)).toEqual([]);
    expect(user.transcript).not.toMatch(/error:|warning|dialog:/);
  }));

test.each([1, 2, 3])('the layout is the same if column %i has the focus', (column) =>
  withUser(options, async (user) => {
    await user.opens('a.txt');
    await user.opens('b.txt', 2);
    await user.runs('openClusterView');
    if (column < 3) await user.opens(column === 1 ? 'a.txt' : 'b.txt', column);
    await user.runs('getStarted');
    await user.waits(1);
    expect(inFront(user)).toEqual(['Get Started', 'first-app.yaml', 'Cluster view']);
    expect(user.window.tabs.all).toHaveLength(5);
  }),
);

test('asks before it changes the user’s own web, and leaves no typo or fault behind', () =>
  withUser({ ...options, hasCluster: true }, async (user) => {
    await user.has(deploymentText('web', 1));
    await user.runs('applySample');
    expect(await user.get('/apis/apps/v1/namespaces/default/deployments/web')).toMatchObject({ spec: { replicas: 1 } });
    await user.runs('getStarted', 'typo');
    await presses(user, 'Make a Typo');
    await user.runs('getStarted', 'failure');
    await presses(user.answers('Replace'), 'Apply the Sample');
    await presses(user, 'Switch a Node Off');
    await sends(user, { type: 'close' });
    expect((await user.call('fault', { action: 'list' })).faults.map(({ state }) => state === 'active')).toEqual([
      false,
    ]);
  }));

test('if the user switches the node on without the guide, the step ends, and the reboot is not a crash', () =>
  withUser(options, async (user) => {
    await user.runs('getStarted', 'failure');
    for (const label of ['Apply the Sample', 'Switch a Node Off', 'Jump Six Minutes Ahead']) await presses(user, label);
    await user.runs('repairAllFaults');
    for (let turn = 0; turn < 40; turn++) {
      await user.call('skip', { ms: 250 });
      expect((await user.call('verdicts', null)).problems.map(({ cause }) => cause?.name)).not.toContain(
        'container-crashes',
      );
    }
    await user.waits(1);
    expect(pageOf(user).isDone).toBe(true);
  }));
