// A policy can reveal the objects that it reads as parameters. So users may write a policy or binding only if they may
// read these objects. Models pkg/registry/admissionregistration/*admissionpolicy*/authz.go.
import { invalidStatus } from '../../../api/shared/errors/status-errors.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { forbidden } from '../../../api/shared/errors/field-errors.ts';
import type { PolicyBinding } from '../../../api/admissionregistration/bindings.ts';
import type { AdmissionPolicy } from '../../../api/admissionregistration/policies.ts';
import { mutatingAdmissionPolicies } from '../../../api/admissionregistration/mutating-admission-policy/kind.ts';
import { mutatingAdmissionPolicyBindings } from '../../../api/admissionregistration/mutating-admission-policy-binding/kind.ts';
import { validatingAdmissionPolicies } from '../../../api/admissionregistration/validating-admission-policy/kind.ts';
import { validatingAdmissionPolicyBindings } from '../../../api/admissionregistration/validating-admission-policy-binding/kind.ts';
import type { UserInfo } from '../../../api/shared/requests/request.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { type AdmissionEnv, type AdmissionRequest, writes } from '../admission/plugin.ts';
import { registryKey } from '../storage/registry-key.ts';
import { MASTERS } from './authorize.ts';

type ParamKind = AdmissionPolicy['spec']['paramKind'];

/** Returns an error if the user may not write this policy or binding. Undefined for all other kinds. */
export function paramAccess(request: AdmissionRequest, env: AdmissionEnv): Status | undefined {
  const { operation, user } = request;
  if ((operation !== 'CREATE' && operation !== 'UPDATE') || user.groups.includes(MASTERS)) return undefined;
  if (writes(request, validatingAdmissionPolicies) || writes(request, mutatingAdmissionPolicies))
    return refusalOf(request, 'spec.paramKind', policyProblem(request, env));
  if (writes(request, validatingAdmissionPolicyBindings))
    return refusalOf(request, 'spec.paramRef', bindingProblem(request, env));
  if (writes(request, mutatingAdmissionPolicyBindings))
    return refusalOf(request, 'spec.paramRef', mutatingBindingProblem(request, env));
  return undefined;
}

function refusalOf({ kind, name }: AdmissionRequest, field: string, problem: string | undefined): Status | undefined {
  return problem === undefined ? undefined : invalidStatus(kind, name, [forbidden(field, problem)]);
}

function policyProblem(request: AdmissionRequest<AdmissionPolicy>, env: AdmissionEnv): string | undefined {
  const { paramKind } = request.object.spec;
  const before = request.oldObject?.spec.paramKind;
  if (paramKind === undefined || deepEqual(paramKind, before) || mayRead(request, env, paramKind, '*', '*'))
    return undefined;
  const { kind = '', apiVersion = '' } = paramKind;
  return `user ${userText(request.user)} must have "get" permission on all objects of the referenced paramKind (kind=${kind}, apiVersion=${apiVersion})`;
}

function bindingProblem(request: AdmissionRequest<PolicyBinding>, env: AdmissionEnv): string | undefined {
  const { paramRef, policyName = '' } = request.object.spec;
  const before = request.oldObject?.spec;
  if (paramRef === undefined || (deepEqual(paramRef, before?.paramRef) && before?.policyName === policyName))
    return undefined;
  const policy = env.cache.get(
    validatingAdmissionPolicies,
    registryKey(validatingAdmissionPolicies, undefined, policyName),
  );
  if (mayRead(request, env, policy?.spec.paramKind, paramRef.namespace ?? '', paramRef.name ?? '')) return undefined;
  return `user ${userText(request.user)} does not have "get" permission on the object referenced by paramRef`;
}

function mutatingBindingProblem(request: AdmissionRequest<PolicyBinding>, env: AdmissionEnv): string | undefined {
  const { paramRef, policyName = '' } = request.object.spec;
  const policy = env.cache.get(
    mutatingAdmissionPolicies,
    registryKey(mutatingAdmissionPolicies, undefined, policyName),
  );
  const [verb, user] = [paramRef?.name ? 'get' : 'list', userText(request.user)];
  if (
    paramRef === undefined ||
    mayRead(request, env, policy?.spec.paramKind, paramRef.namespace ?? '', paramRef.name ?? '', verb)
  )
    return undefined;
  // Upstream swaps the user and the verb here.
  if (policy !== undefined)
    return `user ${verb} does not have "${user}" permission on the object referenced by paramRef`;
  return `unable to get policy ${policyName} to determine minimum required permissions and user ${user} does not have "${verb}" permission for all groups, versions and resources`;
}

/** If the kind of the parameters is unknown, the user needs permission for all resources. */
function mayRead(
  { user }: AdmissionRequest,
  { authorizers, cache }: AdmissionEnv,
  paramKind: ParamKind,
  namespace: string,
  name: string,
  verb = 'get',
): boolean {
  const { apiVersion, kind = '' } = paramKind ?? {};
  const group = apiVersion === undefined ? '*' : apiVersion.includes('/') ? (apiVersion.split('/')[0] ?? '') : '';
  const resource = cache.catalog.kindOf(apiVersion ?? '', kind)?.plural ?? '*';
  const access = {
    user,
    verb,
    isResource: true,
    group,
    resource,
    subresource: '',
    namespace,
    name,
    path: '',
    fieldSelector: '',
  };
  return authorizers.authorize(access).decision === 'allow';
}

/** Prints a user like Go: `&{ann  [dev] map[]}`. */
function userText({ name, uid = '', groups, extra = {} }: UserInfo): string {
  const entries = Object.entries(extra).sort(([left], [right]) => (left < right ? -1 : 1));
  return `&{${name} ${uid} [${groups.join(' ')}] map[${entries.map(([key, values]) => `${key}:[${values.join(' ')}]`).join(' ')}]}`;
}
