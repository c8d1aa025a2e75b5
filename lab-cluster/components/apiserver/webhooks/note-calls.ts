// Adds the webhooks that were called to the steps of a request in the trace.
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
): Status | undefined {
  if (refused !== undefined) return noteStep(call, step, refused);
  const { detail } = call;
  if (hooks.length === 0 && detail.acts === undefined) return undefined;
  detail.webhooks = { ...detail.webhooks, [step]: [...new Set(hooks.map(({ webhook }) => webhook.name))] };
  return noteStep(call, step, detail[step] ?? '');
}
