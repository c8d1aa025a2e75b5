// Tests the sentences for steps that have no text of their own.
import { expect, test } from 'vitest';
import type { RequestStep } from './request-steps.ts';
import { actionText, actorOf } from './step-text.ts';

test.each([
  ['list', 'nodes', ' asked the API server for nodes.'],
  ['exec', 'nodes/node-1', ' logged in to node-1.'],
  ['exec', 'pods/default/web/nginx', ' started a command in a container.'],
])('says what %s of %s did', (verb, object, text) => {
  const span = { did: '', decided: '', wrote: '', saw: '', object };
  expect(actionText({ span, verb, object: '' } as RequestStep)).toBe(text);
});

const unfit = 'found no node for web: 0/3 nodes are available: 3 Insufficient cpu. preemption: 0/3 nodes are available: 3 No victims.';

test.each([
  [{ kind: 'serve', object: 'configmaps/shop/menu' }, ' answered a request for configmaps.'],
  [{ kind: 'serve', object: 'selfsubjectreviews' }, ' answered a question about a user or a permission, and stored nothing.'],
  [{ kind: 'decide', did: unfit }, ' found no node for web: 3 nodes have too little free CPU.'],
])('says what the step %j did', (part, text) => {
  const span = { did: '', decided: '', wrote: '', saw: '', code: 200, ...part };
  expect(actionText({ span, verb: 'get', object: '' } as RequestStep)).toBe(text);
});

test.each([
  ['csi-provisioner', 'Disk provisioner'],
  ['csi-controller', 'Storage driver'],
  ['cluster-autoscaler', 'Cluster autoscaler'],
  ['service-lb-controller', 'Cloud controller manager'],
  ['generic-garbage-collector', 'Garbage collector'],
])('calls %s %s', (component, title) => {
  expect(actorOf({ span: { kind: 'reconcile', component } } as RequestStep)).toBe(title);
});
