// Tests how much a finding counts, and whether its object is still waiting.
import { expect, test } from 'vitest';
import { readObjectLine } from '../../testing/fixtures/object-line.ts';
import type { Finding } from './question.ts';
import { isWaiting, standingOf } from './standing.ts';
import type { Standing } from './why-types.ts';

const at = (time: string): string => `facts: date: 2026-01-01T00:${time}Z`;
const RESTARTED = 'status: {containerStatuses: [{restartCount: 1}]}';
const SERVICE = 'Service s: spec: {selector: {app: a}, ports: [{port: 80}]}';
const READY_POD = 'Pod p: labels: {app: a}, status: {conditions: [Ready True]}';

function judged(line: string, facts: Partial<Finding>, hasFault = false): { standing: Standing; waits: boolean } {
  const { first, source } = readObjectLine(line);
  const finding = { subject: first, ...facts } as Finding;
  const standing = standingOf(finding, first, source, hasFault);
  return { standing, waits: isWaiting(standing, first, finding) };
}

test.each<[string, Standing, string, Partial<Finding>]>([
  ['a probe that fails in the first minute', 'transient', `Pod p | ${at('00:59')}`, { cause: 'probe-fails' }],
  ['a probe that still fails after a minute', 'lasting', `Pod p | ${at('01:00')}`, { cause: 'probe-fails' }],
  ['a probe that fails after a restart', 'lasting', `Pod p: ${RESTARTED} | ${at('00:59')}`, { cause: 'probe-fails' }],
  [
    'an early probe that has reached its threshold',
    'lasting',
    `Pod p | ${at('00:10')}`,
    { cause: 'probe-fails', type: 'probe-exhausted' },
  ],
  ['a probe that still has time to pass', 'transient', 'Pod p', { cause: 'probe-fails', type: 'warming-up' }],
  ['a wrong probe that still has time to pass', 'lasting', 'Pod p', { cause: 'probe-mismatch', type: 'warming-up' }],
  [
    'a young pod whose template was corrected',
    'lasting',
    `Pod p | ${at('00:10')}`,
    { cause: 'probe-fails', type: 'superseded' },
  ],
  ['a container that has recovered', 'past', 'Pod p', { cause: 'container-crashes', type: 'recovered' }],
  [
    'a deletion that has just begun',
    'transient',
    `Pod p: deletionTimestamp: 2026-01-01T00:30:00Z | ${at('30:44')}`,
    { cause: 'terminating' },
  ],
  [
    'an old pod that has just taken a step of its start',
    'transient',
    `Pod p: status: {conditions: [{type: PodScheduled, lastTransitionTime: 2026-01-01T00:30:00Z}]} | ${at('31:00')}`,
    { cause: 'starting' },
  ],
  [
    'an old pod whose init container has just started',
    'transient',
    `Pod p: status: {initContainerStatuses: [{restartCount: 0, state: {running: {startedAt: 2026-01-01T00:30:00Z}}}]} | ${at('31:00')}`,
    { cause: 'init-container-waits' },
  ],
  [
    'an old Service that has just asked for a load balancer',
    'transient',
    `Service s: managedFields: [{time: 2026-01-01T00:30:00Z}] | ${at('30:29')}`,
    { cause: 'no-load-balancer' },
  ],
  ['a lost request', 'past', 'Pod p', { cause: 'request-lost' }],
  [
    'a crash after a lost request',
    'lasting',
    'Pod p',
    { cause: 'call-fails', symptom: { kind: 'crash' }, behind: { cause: 'request-lost' } },
  ],
  [
    'a ready pod with a lost request',
    'past',
    'Pod p',
    { cause: 'call-fails', symptom: { kind: 'silent' }, behind: { cause: 'request-lost' } },
  ],
  [
    'a refusal at a port that is open now',
    'past',
    `${SERVICE} | ${READY_POD} | facts: ports: {open: [80]}`,
    { cause: 'request-refused' },
  ],
  [
    'a refusal at a port that is still closed',
    'lasting',
    `${SERVICE} | ${READY_POD} | facts: ports: {open: [81]}`,
    { cause: 'request-refused' },
  ],
  ['a paused Deployment with all its pods', 'idle', 'Deployment d: status: {readyReplicas: 1}', { cause: 'paused' }],
  ['a paused Deployment that lacks a pod', 'lasting', 'Deployment d', { cause: 'paused' }],
  ['a pending claim', 'idle', 'PersistentVolumeClaim c', { cause: 'claim-unbound' }],
  ['a lost claim', 'lasting', 'PersistentVolumeClaim c: status: {phase: Lost}', { cause: 'claim-unbound' }],
  ['a claim that stays Terminating', 'lasting', 'PersistentVolumeClaim c', { cause: 'terminating' }],
])('%s is %s', (_, standing, line, facts) => {
  expect(judged(line, facts).standing).toBe(standing);
});

test('a lost request is a lasting problem while an injected fault is active', () => {
  expect(judged('Pod p', { cause: 'request-lost' }, true).standing).toBe('lasting');
});

test.each<[string, boolean, string, Partial<Finding>]>([
  ['a cordoned node', false, 'Node n', { cause: 'paused' }],
  ['a node whose drain is blocked', true, 'Node n', { cause: 'eviction-blocked' }],
  ['a suspended CronJob', false, 'CronJob c', { cause: 'paused' }],
  ['a suspended Job', true, 'Job j', { cause: 'paused' }],
  ['a pod that has lost its last request', true, READY_POD, { cause: 'request-lost' }],
  ['a ready pod that has recovered', false, READY_POD, { cause: 'container-crashes', type: 'recovered' }],
])('%s is waiting: %s', (_, waits, line, facts) => {
  expect(judged(line, facts).waits).toBe(waits);
});
