// Runs the mutating admission policies of a request, which come just before its mutating webhooks.
// Models apiserver/pkg/admission/plugin/policy/mutating/dispatcher.go and generic/policy_dispatcher.go.
import { mutatingAdmissionPolicyBindings } from '../../../api/admissionregistration/mutating-admission-policy-binding/kind.ts';
import {
  type MutatingAdmissionPolicy,
  mutatingAdmissionPolicies,
  type Mutation,
} from '../../../api/admissionregistration/mutating-admission-policy/kind.ts';
import { fromJson } from '../../../api/cel/values.ts';
import type { Kind } from '../../../api/kind.ts';
import { forbiddenStatus, internalError } from '../../../api/shared/errors/status-errors.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { admissionEnv } from '../admission/admit.ts';
import { mutatingAdmissionPolicy } from '../admission/mutating-admission-policy.ts';
import type { AdmissionEnv } from '../admission/plugin.ts';
import { applyConfiguration, applyJsonPatch } from '../admission/policy/apply-mutation.ts';
import { boundPolicies, mayHavePolicies } from '../admission/policy/bound-policies.ts';
import { evaluateMutation, matchesConditions } from '../admission/policy/evaluate.ts';
import { matchedKind, matchesRule, otherVersionsOf } from '../admission/policy/match.ts';
import { paramKindProblem, paramsOf } from '../admission/policy/params.ts';
import { type RequestValues, requestValues } from '../admission/policy/request-values.ts';
import type { Server } from '../server-state.ts';
import type { Asked } from './hook-index.ts';
import { fromVersion, show, type Shown, type Subject } from './subject.ts';
import { decodePatched } from './take-patch.ts';

/** Whether the rules of a bound policy name this operation on the resource. */
export function hasMutatingPolicies(
  { cache, plugins, settings }: Server,
  { kind, subresource, operation }: Asked,
): boolean {
  if (!plugins.has(mutatingAdmissionPolicy)) return false;
  const sources = { cache, staticPolicies: settings.staticPolicies };
  if (!mayHavePolicies(mutatingAdmissionPolicyBindings, kind, sources)) return false;
  const versions = [kind, ...otherVersionsOf(kind, sources)];
  return boundPolicies(mutatingAdmissionPolicies, mutatingAdmissionPolicyBindings, kind, sources)
    .flatMap(({ policy }) => policy.spec.matchConstraints?.resourceRules ?? [])
    .some((rule) =>
      versions.some((version) =>
        matchesRule({ ...rule, resourceNames: [] }, version, { subresource, operation, requestName: '' }),
      ),
    );
}

/** A policy with one of its bindings, and one of that binding's parameter objects. */
interface Invocation {
  readonly policy: MutatingAdmissionPolicy;
  readonly binding: string;
  readonly params: KubeObject | undefined;
  readonly seenAs: Kind;
}

/** What the rounds of one request share. */
export interface PolicyRecord {
  /**
   * The invocations with reinvocationPolicy IfNeeded that have run. After any change, even their own, they run once
   * more.
   */
  readonly repeatable: Set<string>;
}

export class PolicyRound {
  #subject: Subject;
  readonly #env: AdmissionEnv;
  readonly #record: PolicyRecord;
  readonly #failures: string[] = [];

  constructor(subject: Subject, record: PolicyRecord) {
    this.#subject = subject;
    this.#env = admissionEnv(subject.server, subject.call.ctx);
    this.#record = record;
  }

  /** Returns the object of the request if no policy has changed it, and otherwise a private one. */
  *run({ isReinvocation }: { readonly isReinvocation: boolean }): Task<Result<KubeObject>> {
    const invocations = this.#choose();
    const reason = this.#failures.length > 0 ? 'Forbidden' : 'Invalid';
    for (const invocation of invocations) {
      const { policy, binding, params } = invocation;
      const shown = yield* show(this.#subject, invocation.seenAs);
      if (!shown.ok) return shown;
      const met = matchesConditions(policy.spec, this.#values(invocation, shown.value));
      if (typeof met === 'string') this.#fail(policy, binding, met);
      const key = `${policy.metadata.name} ${binding} ${params?.metadata.uid}`;
      if (
        met !== true ||
        this.#subject.request.operation === 'DELETE' ||
        (isReinvocation && !this.#record.repeatable.has(key))
      )
        continue;
      for (const mutation of policy.spec.mutations ?? []) {
        const status = yield* this.#mutate(invocation, mutation);
        if (status !== undefined) return { ok: false, status };
      }
      if (policy.spec.reinvocationPolicy === 'IfNeeded') this.#record.repeatable.add(key);
    }
    const { kind, requestName, object } = this.#subject.request;
    const [message] = this.#failures;
    if (message === undefined) return { ok: true, value: object };
    const status = forbiddenStatus(kind, requestName || object.metadata.generateName || 'Unknown', '');
    const causes = this.#failures.map((text) => ({ message: text }));
    return { ok: false, status: { ...status, message, reason, details: { ...status.details, causes } } };
  }

  #choose(): readonly Invocation[] {
    const [{ request }, env] = [this.#subject, this.#env];
    return boundPolicies(mutatingAdmissionPolicies, mutatingAdmissionPolicyBindings, request.kind, env).flatMap(
      ({ policy, bindings }) => {
        const seenAs = matchedKind(policy.spec.matchConstraints ?? {}, request, env);
        if (seenAs === undefined) return [];
        const problem = paramKindProblem(policy.spec, env);
        if (problem !== undefined) return this.#fail(policy, undefined, `failed to configure policy: ${problem}`) ?? [];
        return bindings.flatMap(({ metadata: { name: binding }, spec }) => {
          if (matchedKind(spec.matchResources ?? {}, request, env) === undefined) return [];
          const all = paramsOf(policy.spec, spec.paramRef, request, env);
          if ('problem' in all) return this.#fail(policy, binding, `failed to configure binding: ${all.problem}`) ?? [];
          return all.found.map((params) => ({ policy, binding, params, seenAs }));
        });
      },
    );
  }

  /** A returned Status rejects the request, whatever the failure policy is. */
  *#mutate(invocation: Invocation, mutation: Mutation): Task<Status | undefined> {
    const { policy, binding, seenAs } = invocation;
    const subject = this.#subject;
    const shown = yield* show(subject, seenAs);
    if (!shown.ok) return shown.status;
    const { expression = '' } = mutation.jsonPatch ?? mutation.applyConfiguration ?? {};
    const result = evaluateMutation(policy.spec, expression, this.#values(invocation, shown.value));
    const [before, kind, isJsonPatch] = [
      shown.value.object,
      subject.bodyKind ?? seenAs,
      mutation.jsonPatch !== undefined,
    ];
    const patched =
      'problem' in result
        ? result
        : isJsonPatch
          ? applyJsonPatch(before, result.value, this.#env.release)
          : applyConfiguration(before, result.value, kind);
    if ('problem' in patched)
      return 'isFatal' in patched ? internalError(patched.problem) : this.#fail(policy, binding, patched.problem);
    const object = decodePatched(subject, kind, before, patched.value, kind.custom === undefined ? 'Strict' : 'Ignore');
    if (object === undefined) return undefined;
    if (typeof object === 'string')
      return isJsonPatch
        ? internalError(object)
        : this.#fail(
            policy,
            binding,
            `unable to convert unstructured object to ${kind.group}/${kind.version}, Kind=${kind.kind}: ${object}`,
          );
    const taken = yield* fromVersion(subject, seenAs, object);
    if (!taken.ok) return taken.status;
    for (const path of changedPaths(JSON.parse(before), patched.value, ''))
      subject.call.detail.noteAct({ type: 'policyChange', policy: policy.metadata.name, path });
    this.#subject = { ...subject, request: { ...subject.request, object: taken.value } };
    return undefined;
  }

  #values({ seenAs, params }: Invocation, { object, oldObject }: Shown): RequestValues {
    const objects = {
      object: fromJson(JSON.parse(object)),
      oldObject: fromJson(JSON.parse(oldObject)),
      params: fromJson(params),
    };
    return requestValues(this.#subject.request, seenAs, this.#env, objects);
  }

  #fail(
    { metadata: { name }, spec }: MutatingAdmissionPolicy,
    binding: string | undefined,
    problem: string,
  ): undefined {
    const { detail } = this.#subject.call;
    if (spec.failurePolicy === 'Ignore') {
      detail.noteAct({ type: 'policyIgnored', policy: name });
      return undefined;
    }
    detail.objection ??= { type: 'policy', policy: name, phase: 'mutate' };
    this.#failures.push(
      `policy ${binding === undefined ? `"${name}"` : `'${name}' with binding '${binding}'`} denied request: ${problem}`,
    );
  }
}

const MAX_PATHS = 4;

/** Only names, because the values may be secret. */
function changedPaths(before: unknown, after: unknown, path: string): readonly string[] {
  if (!isPlainObject(before) || !isPlainObject(after)) return deepEqual(before, after) ? [] : [path.slice(1)];
  return Object.keys({ ...before, ...after })
    .flatMap((name) => changedPaths(before[name], after[name], `${path}.${name}`))
    .slice(0, MAX_PATHS);
}
