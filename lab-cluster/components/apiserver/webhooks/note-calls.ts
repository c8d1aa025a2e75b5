// Adds the webhooks that were called, and what policies did, to the steps of a request in the trace.
import type { Status } from '../../../api/shared/errors/status.ts';
import type { Call } from '../call.ts';
import { noteStep } from '../pipeline.ts';
import type { Hook } from './hook-index.ts';

/** Returns `refused`. */
export function noteCalls(
  call: Call,
  step: 'mutating admission' | 'validating admission',
  hooks: readonly Hook[],
  refused: Status | undefined,
  ofPolicies: readonly string[] = [],
): Status | undefined {
  if (refused !== undefined) return noteStep(call, step, refused);
  if (hooks.length + ofPolicies.length === 0) return undefined;
  const plugins = call.detail[step].replace(/^no plugin .*|^refused: .*|(?:^|, )(?:webhook|policy) .*/s, '');
  const names = new Set(hooks.map(({ webhook }) => `webhook ${webhook.name}`));
  return noteStep(call, step, [...(plugins === '' ? [] : [plugins]), ...ofPolicies, ...names].join(', '));
}
