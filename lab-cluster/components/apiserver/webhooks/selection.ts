// Decides by its selectors and match conditions whether a webhook is called for a request that its rules name.
// Models ShouldCallHook of apiserver/pkg/admission/plugin/webhook/generic.
import { namespaces } from '../../../api/core/namespace/kind.ts';
import { forbiddenStatus, notFoundStatus } from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isEmptySelector, matchesSelector } from '../../../api/shared/selectors/selector.ts';
import { fromJson } from '../../../api/cel/values.ts';
import { admissionEnv } from '../admission/admit.ts';
import { matchesConditions } from '../admission/policy/evaluate.ts';
import { requestValues } from '../admission/policy/request-values.ts';
import { registryKey } from '../storage/registry-key.ts';
import type { Hook } from './hook-index.ts';
import type { Shown, Subject } from './subject.ts';

/** A Status rejects the request. */
export function isSelected({ webhook }: Hook, { server, request }: Subject): boolean | Status {
  const { namespaceSelector = {}, objectSelector = {} } = webhook;
  const { kind, operation, subresource, object, oldObject } = request;
  const hasLabels = (one: KubeObject | undefined): boolean =>
    one?.metadata !== undefined && matchesSelector(objectSelector, one.metadata.labels);
  if (!isEmptySelector(objectSelector) && !hasLabels(object) && !hasLabels(oldObject)) return false;
  const isNamespace = kind === namespaces;
  const name = isNamespace ? object.metadata.name : request.namespace;
  // Namespace selectors do not exclude other cluster-scoped objects.
  if (isEmptySelector(namespaceSelector) || (!isNamespace && name === undefined)) return true;
  const isWritten = isNamespace && subresource === undefined && operation !== 'DELETE';
  const namespace = isWritten ? object : server.cache.get(namespaces, registryKey(namespaces, undefined, name ?? ''));
  return namespace === undefined
    ? notFoundStatus(namespaces, name ?? '')
    : matchesSelector(namespaceSelector, namespace.metadata.labels);
}

/** A Status rejects the request. */
export function meetsConditions(
  { webhook, seenAs }: Hook,
  { call, server, request }: Subject,
  shown: Shown,
): boolean | Status {
  const { matchConditions = [], failurePolicy = 'Fail' } = webhook;
  if (matchConditions.length === 0) return true;
  const objects = { object: fromJson(JSON.parse(shown.object)), oldObject: fromJson(JSON.parse(shown.oldObject)) };
  const values = requestValues(request, seenAs, admissionEnv(server, call.ctx), objects);
  const outcome = matchesConditions({ matchConditions, failurePolicy }, values);
  return typeof outcome === 'string' ? forbiddenStatus(request.kind, request.requestName, outcome) : outcome;
}
