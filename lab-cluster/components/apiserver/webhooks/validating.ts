// Calls the validating webhooks of a request, all at the same time. The first refusal that arrives is the answer.
// Models apiserver/pkg/admission/plugin/webhook/validating/dispatcher.go.
import type { Kind } from '../../../api/kind.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { Promised } from '../../../base/sim/task.ts';
import { ask, end, type Invocation } from './ask.ts';
import { noteCalls } from './note-calls.ts';
import { isSelected, meetsConditions } from './selection.ts';
import { type Shown, show, type Subject } from './subject.ts';

export function* validateByWebhooks(subject: Subject): Task<Status | undefined> {
  const chosen = yield* choose(subject);
  if (!chosen.ok) return noteCalls(subject.call, 'validating admission', [], chosen.status);
  const invocations = chosen.value;
  if (invocations.length === 0) return undefined;
  const all = new Promised<undefined>();
  let refused: Status | undefined;
  let open = invocations.length;
  const askOne = function* (invocation: Invocation): Task<void> {
    const outcome = yield* ask(invocation);
    if (outcome !== undefined && 'response' in outcome) end(outcome, { verdict: 'allowed' });
    else refused ??= outcome;
    if (--open === 0) all.settle(undefined);
  };
  for (const invocation of invocations) subject.server.sim.spawn(askOne(invocation));
  yield* all.wait();
  const hooks = invocations.map(({ hook }) => hook);
  return noteCalls(subject.call, 'validating admission', hooks, refused);
}

function* choose(subject: Subject): Task<Result<readonly Invocation[]>> {
  const versions = new Map<Kind, Result<Shown>>();
  const chosen: Invocation[] = [];
  for (const hook of subject.server.webhooks.of('validating', subject.request)) {
    const selected = isSelected(hook, subject);
    if (selected === false) continue;
    if (selected !== true) return { ok: false, status: selected };
    const shown = versions.get(hook.seenAs) ?? (yield* show(subject, hook.seenAs));
    if (!shown.ok) return shown;
    versions.set(hook.seenAs, shown);
    const met = meetsConditions(hook, subject, shown.value);
    if (met === true) chosen.push({ hook, subject, shown: shown.value, isReinvocation: false, index: chosen.length });
    else if (met !== false) return { ok: false, status: met };
  }
  return { ok: true, value: chosen };
}
