// Tests that the facts of a packet name objects by their UIDs.
import { expect, test } from 'vitest';
import { CLIENT, WEB } from '../../testing/fixtures/flow-actions.ts';
import { apply, playScenario } from '../../testing/fixtures/flow-scenarios.ts';

const FENCE = apply(
  'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: fence}\nspec: {podSelector: {}}',
);

test.each(['answered', 'policy'])('a walk with the end "%s" has the UIDs of its objects', (type) => {
  const setup = WEB + CLIENT + (type === 'policy' ? FENCE : '');
  const { cluster, walk } = playScenario({ setup, action: 'kubectl exec client -- wget -T1 -qO- web', seconds: 1 });
  const uidOf = (object: string): string =>
    cluster.parts.store.objectAt(object, cluster.nowUs)?.metadata.uid ?? 'missing';
  const podUid = uidOf(`pods/${walk?.end && 'pod' in walk.end ? walk.end.pod : ''}`);
  expect(walk?.hops.find(({ act }) => act?.type === 'portal')?.act).toMatchObject({
    uid: uidOf('services/default/web'),
  });
  expect(walk?.end).toMatchObject(
    type === 'policy' ? { podUid, policyUids: [uidOf('networkpolicies/default/fence')] } : { uid: podUid },
  );
});
