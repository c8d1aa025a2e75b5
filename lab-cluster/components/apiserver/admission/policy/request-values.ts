// Converts a request to CEL values. All policies that see the request under the same kind share them.
// Models apiserver/pkg/admission/plugin/cel/condition.go, CreateAdmissionRequest and CreateNamespaceObject.
import { accountUserName } from '../../../../api/core/service-account/token.ts';
import { renamed } from '../../../../api/custom/versions.ts';
import type { Kind } from '../../../../api/kind.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import type { UserInfo } from '../../../../api/shared/requests/request.ts';
import {
  type AccessAnswer,
  type AccessQuestion,
  authorizerValue,
  requestResourceValue,
} from '../../../../api/cel/functions/authorizer.ts';
import { fromJson, type Value } from '../../../../api/cel/values.ts';
import type { AdmissionEnv, AdmissionRequest } from '../plugin.ts';
import { namespaceOf } from './match.ts';

export type RequestValues = Readonly<Record<string, Value>>;

/**
 * `seenAs` is the version of the request's kind that the policy's rules name. `objects` are the objects in that
 * version.
 */
export function requestValues(
  request: AdmissionRequest,
  seenAs: Kind,
  env: AdmissionEnv,
  objects = objectValues(request, seenAs),
): RequestValues {
  const { kind, subresource = '', namespace = '', requestName: name, user, dryRun } = request;
  const ask = (question: AccessQuestion): AccessAnswer => answer(question, user, env);
  const about = { group: kind.group, resource: kind.plural, subresource, namespace, name };
  return {
    ...objects,
    namespaceObject: fromJson(shownNamespace(namespaceOf(request, env))),
    request: fromJson({
      uid: '',
      ...requestFacts(request, seenAs),
      object: null,
      oldObject: null,
      dryRun,
      options: request.options(),
    }),
    authorizer: authorizerValue(ask),
    'authorizer.requestResource': requestResourceValue(ask, about),
  };
}

function objectValues({ kind, operation, object, oldObject }: AdmissionRequest, seenAs: Kind): RequestValues {
  return {
    object: operation === 'DELETE' ? null : fromJson(shownAs(seenAs, kind, object)),
    oldObject: oldObject === undefined ? null : fromJson(shownAs(seenAs, kind, oldObject)),
  };
}

function shownAs(target: Kind, kind: Kind, object: KubeObject): KubeObject {
  // The body of a subresource has a kind of its own, so it is not converted to another version.
  if (target === kind || object.kind !== kind.kind) return object;
  if (kind.custom !== undefined) return renamed(kind.custom.spec, object, target.apiVersion);
  const stored = kind.storedAs === undefined ? object : kind.storedAs.toStored(object);
  return target.storedAs === undefined ? stored : target.storedAs.fromStored(stored);
}

function namesOf({ group, version, kind, plural }: Kind): { readonly kind: object; readonly resource: object } {
  return { kind: { group, version, kind }, resource: { group, version, resource: plural } };
}

/** The fields of an AdmissionRequest that say who asks for what, in Go's order. */
export function requestFacts(
  { kind, operation, subresource = '', namespace = '', requestName: name, user, object }: AdmissionRequest,
  seenAs: Kind,
): object {
  // The body of a subresource has a kind of its own.
  const isPart = object.kind !== kind.kind;
  const names = isPart ? { ...namesOf(kind), kind: kindOf(object) } : namesOf(kind);
  // A Namespace object counts as being in the namespace of its own name.
  const inside = kind.group === '' && kind.plural === 'namespaces' ? object.metadata.name : namespace;
  return {
    ...(isPart ? { ...namesOf(seenAs), kind: names.kind } : namesOf(seenAs)),
    ...(subresource === '' ? {} : { subResource: subresource }),
    requestKind: names.kind,
    requestResource: names.resource,
    ...(subresource === '' ? {} : { requestSubResource: subresource }),
    ...(name === '' ? {} : { name }),
    ...(inside === '' ? {} : { namespace: inside }),
    operation,
    userInfo: {
      username: user.name,
      ...(user.uid === undefined ? {} : { uid: user.uid }),
      groups: user.groups,
      ...(user.extra === undefined ? {} : { extra: user.extra }),
    },
  };
}

function kindOf({ apiVersion, kind }: KubeObject): object {
  const at = apiVersion.indexOf('/');
  return { group: at < 0 ? '' : apiVersion.slice(0, at), version: apiVersion.slice(at + 1), kind };
}

/** Policies do not see the namespace's owners and managed fields. */
function shownNamespace(namespace: KubeObject | undefined): object | null {
  if (namespace === undefined) return null;
  const { managedFields: _fields, ownerReferences: _owners, ...metadata } = namespace.metadata;
  return { ...namespace, apiVersion: undefined, kind: undefined, metadata };
}

/** Asks the authorisers of this server. */
function answer(question: AccessQuestion, requester: UserInfo, { authorizers }: AdmissionEnv): AccessAnswer {
  const { serviceAccount, verb, path, group, resource, subresource, namespace, name, fieldSelector } = question;
  const opinion = authorizers.authorize({
    user: serviceAccount === undefined ? requester : accountUser(serviceAccount),
    verb,
    isResource: path === undefined,
    group,
    resource,
    subresource,
    namespace,
    name,
    path: path ?? '',
    fieldSelector,
  });
  return { isAllowed: opinion.decision === 'allow', reason: opinion.reason };
}

function accountUser({ namespace, name }: { readonly namespace: string; readonly name: string }): UserInfo {
  return {
    name: accountUserName(namespace, name),
    groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`],
  };
}
