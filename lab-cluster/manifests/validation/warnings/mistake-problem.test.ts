// Tests which warnings say "Will fail" when kubelab cannot see the cluster.
import { expect, test } from 'vitest';
import { mistakesIn, readPairs } from '../../../testing/fixtures/rule-pairs.ts';
import { inAnyCluster } from './mistake-problem.ts';

test('what another object of the cluster could repair only may fail', () => {
  const mistakes = readPairs().flatMap(({ failing, release }) => mistakesIn(failing, release));
  const uncertain = mistakes.filter((mistake) => inAnyCluster(mistake).outcome !== mistake.outcome);
  expect([...new Set(uncertain.map(({ name }) => name))].sort()).toEqual([
    'autoscaler-needs-request',
    'missing-claim',
    'missing-class',
    'missing-config-map',
    'missing-gateway',
    'missing-namespace',
    'missing-role',
    'missing-scale-target',
    'missing-secret',
    'missing-service',
    'missing-service-account',
    'missing-subject',
    'quota-needs-resources',
    'selector-matches-nothing',
  ]);
});
