// Clicks through the walkthrough from top to bottom.
import { expect, test } from 'vitest';
import { withUser } from '../test/stand-in/scenario.ts';
import { walkthrough } from './walkthrough.ts';

test('each button completes its own step, and the node that fails has a pod of the sample', () =>
  withUser({ hasCluster: false, hasSamples: true, settings: { 'kubelab.workers': 3 } }, async (user) => {
    const clicked = new Set<string>();
    const hasHappened = (event: string): boolean => clicked.has(event) || user.window.context.get(event.replace('onContext:', '')) === true;
    for (const [index, { description }] of walkthrough.steps.entries()) {
      const [, command = '', args = '[]'] = /\(command:kubelab\.(\w+)(?:\?(\S+))?\)$/.exec(description) ?? [];
      if (command === 'applyFault') user.answers('Inject Fault');
      await user.runs(command, ...(JSON.parse(decodeURIComponent(args)) as unknown[]));
      clicked.add(`onCommand:kubelab.${command}`);
      expect(walkthrough.steps.filter(({ completionEvents }) => completionEvents.some(hasHappened))).toHaveLength(index + 1);
      await user.runs('skip');
    }
    const { pods } = await user.app.lab.call('picture', { cursor: { at: 'live' } });
    expect(pods.filter(({ name, node }) => name.startsWith('web-') && node === 'node-1')).toHaveLength(1);
    expect(user.transcript).not.toMatch(/error:|warning/);
  }));
