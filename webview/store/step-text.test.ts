// Tests the sentences for steps that have no text of their own.
import { expect, test } from 'vitest';
import type { RequestStep } from './request-steps.ts';
import { actionText } from './step-text.ts';

test.each([
  ['list', 'nodes', ' asked the API server for nodes.'],
  ['exec', 'nodes/node-1', ' logged in to node-1.'],
  ['exec', 'pods/default/web/nginx', ' started a command in a container.'],
])('says what %s of %s did', (verb, object, text) => {
  const span = { did: '', decided: '', wrote: '', saw: '', object };
  expect(actionText({ span, verb, object: '' } as RequestStep)).toBe(text);
});
