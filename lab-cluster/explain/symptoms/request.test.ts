// Checks what is left of the path of a request in a drill.
import { expect, test } from 'vitest';
import type { Call, Candidate, PolicyGate } from '../../pictures/request/request-types.ts';
import { callWithoutCauses } from './request.ts';

test('a drill keeps what happened to a call, and drops each hint at its cause', () => {
  const pod = { object: 'pods/default/web', node: 'node-1', address: '10.244.1.2', workload: 'web', colour: 1 };
  const pods: readonly Candidate[] = [
    { ...pod, role: 'skipped', reason: 'no port HINT', lacksPort: true },
    { ...pod, role: 'skipped', reason: 'not ready' },
    { ...pod, role: 'unselected', reason: 'app=HINT' },
  ];
  const gate: PolicyGate = { policies: [], result: 'dropped', admits: 'only from app=api', found: 'app=HINT' };
  const meant = { service: 'services/default/HINT', name: 'HINT', address: '', readyPods: 1 };
  const forwarded = { path: '/cart', isRewritten: true, ignoredRewrite: 'HINT', missingGroup: 2 };
  const call: Call = {
    name: 'web',
    protocol: 'tcp',
    lookup: { asked: 'wbe', tries: [], addresses: [], gate, meant },
    egress: gate,
    ingress: gate,
    pods,
    route: { isMatched: true, host: '', path: '/', backends: [], forwarded, pods },
    answer: { kind: 'silent' },
  };
  const shown = callWithoutCauses(call);
  expect(JSON.stringify(shown)).not.toMatch(/HINT|lacksPort|missingGroup/);
  expect(shown.pods.map(({ reason }) => reason)).toEqual(['not in the rules', 'not ready']);
  expect([shown.ingress?.result, shown.route?.forwarded?.path]).toEqual(['dropped', '/cart']);
});
