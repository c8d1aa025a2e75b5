// Runs the mutating policies and webhooks of a request one after the other. If one changes the object, the plugins run
// again, and then those policies and webhooks that ask for it and have not seen the last change.
// Models apiserver/pkg/admission/plugin/webhook/mutating/dispatcher.go and admission/reinvocation.go.
import type { Webhook } from '../../../api/admissionregistration/webhooks.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import { cloneValue, deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { admissionEnv, callPlugins } from '../admission/admit.ts';
import { annotate, annotationKey, ask, type Invocation } from './ask.ts';
import type { Hook } from './hook-index.ts';
import { noteCalls } from './note-calls.ts';
import { isSelected, meetsConditions } from './selection.ts';
import { show, type Subject } from './subject.ts';
import { takePatch } from './take-patch.ts';
import { hasMutatingPolicies, type PolicyRecord, PolicyRound } from './mutating-policies.ts';

/** Returns the object of the request if no webhook has changed it, and otherwise a private one. */
export function* mutateByWebhooks(subject: Subject): Task<Result<KubeObject>> {
  const mutation = new Mutation(subject);
  const refused = (yield* mutation.round({ isReinvocation: false })) ?? (yield* mutation.reinvoke());
  noteCalls(subject.call, 'mutating admission', mutation.called, refused);
  return refused === undefined ? { ok: true, value: mutation.subject.request.object } : { ok: false, status: refused };
}

class Mutation {
  /** With the object as it is now. */
  subject: Subject;
  readonly called: Hook[] = [];
  readonly policies: PolicyRecord = { repeatable: new Set() };
  readonly #hooks: readonly Hook[];
  /** Webhooks with reinvocationPolicy IfNeeded: those that were called since the last change, and those before it. */
  #upToDate: Webhook[] = [];
  readonly #outdated = new Set<Webhook>();
  #isChanged = false;

  constructor(subject: Subject) {
    this.subject = subject;
    this.#hooks = subject.server.webhooks.of('mutating', subject.request);
  }

  *round({ isReinvocation }: { readonly isReinvocation: boolean }): Task<Status | undefined> {
    if (hasMutatingPolicies(this.subject.server, this.subject.request)) {
      const mutated = yield* new PolicyRound(this.subject, this.policies).run({ isReinvocation });
      if (!mutated.ok) return mutated.status;
      if (mutated.value !== this.subject.request.object) this.#take(mutated.value);
    }
    for (const hook of this.#hooks) {
      const { subject } = this;
      const selected = (!isReinvocation || this.#outdated.has(hook.webhook)) && isSelected(hook, subject);
      if (selected === false) continue;
      if (selected !== true) return selected;
      const shown = yield* show(subject, hook.seenAs);
      if (!shown.ok) return shown.status;
      const met = meetsConditions(hook, subject, shown.value);
      if (met === false) continue;
      const refused =
        met === true
          ? yield* this.#call({ hook, subject, shown: shown.value, isReinvocation, index: hook.index })
          : met;
      if (refused !== undefined) return refused;
    }
    return undefined;
  }

  *reinvoke(): Task<Status | undefined> {
    if (!this.#isChanged) return undefined;
    const { call, server, request } = this.subject;
    // Plugins change only new objects. For example, an added container gets the mount of the service account's token.
    if (request.operation === 'CREATE') {
      const before = cloneValue(request.object);
      const outcome = callPlugins(request, admissionEnv(server, call.ctx), 'mutate');
      if (typeof outcome !== 'string') return outcome;
      if (!deepEqual(before, request.object)) this.#noteChange();
    }
    return yield* this.round({ isReinvocation: true });
  }

  *#call(invocation: Invocation): Task<Status | undefined> {
    const { hook, subject } = invocation;
    const { webhook, configuration } = hook;
    this.called.push(hook);
    const answer = yield* ask(invocation);
    const outcome =
      answer !== undefined && 'response' in answer ? yield* takePatch(answer) : answer && { refused: answer };
    const object = outcome !== undefined && 'object' in outcome ? outcome.object : undefined;
    const noted = { configuration, webhook: webhook.name, mutated: object !== undefined };
    annotate(subject, annotationKey('mutation', invocation), JSON.stringify(noted));
    if (object !== undefined) this.#take(object);
    if (webhook.reinvocationPolicy === 'IfNeeded') this.#upToDate.push(webhook);
    return outcome !== undefined && 'refused' in outcome ? outcome.refused : undefined;
  }

  #take(object: KubeObject): void {
    this.subject = { ...this.subject, request: { ...this.subject.request, object } };
    this.#noteChange();
  }

  #noteChange(): void {
    this.#isChanged = true;
    for (const webhook of this.#upToDate) this.#outdated.add(webhook);
    this.#upToDate = [];
  }
}
