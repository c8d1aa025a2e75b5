// Tests the request flow with the scenarios and actions that together reach most of the narrator.
import { expect, test } from 'vitest';
import { testActions, testScenarios } from '../../testing/explanations/flow-tests.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { flowText } from '../../testing/fixtures/flow-text.ts';
import { CONFIG_MAPS, configMap, patching, WebhookLab } from '../../testing/fixtures/webhook-lab.ts';
import { flowOf } from '../../cluster/observe/observe-flow.ts';

testScenarios('quick');
testActions('quick');

test('shows what a webhook changed, and that it denied a request', () => {
  const lab = new WebhookLab(bootedCluster());
  lab.register('Mutating', 'paint', {});
  lab.run(1);
  const tell = (name: string): string => {
    lab.post(CONFIG_MAPS, configMap(name));
    return flowText(flowOf(lab.cluster, lab.cluster.newestEpisode));
  };
  lab.responders.set('paint', () => patching({ op: 'add', path: '/data', value: { color: 'red' } }));
  expect(tell('a')).toMatch(/3\. The webhook paint.example.com changed the object.*this computer.*Value: color: red/s);
  lab.responders.set('paint', () => ({ allowed: false }));
  expect(tell('b')).toMatch(
    /2\. ✗ The webhook \S+ denied the request.*✗ Admit: A webhook refuses it \| – Validate: Not reached/s,
  );
});
