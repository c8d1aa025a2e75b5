// Whether a policy or its binding applies to a request.
// Models apiserver/pkg/admission/plugin/policy/matching and plugin/webhook/predicates.
import type { MatchResources, Rule } from '../../../../api/admissionregistration/match-rules.ts';
import { namespaces } from '../../../../api/core/namespace/kind.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import type { Kind } from '../../../../api/kind.ts';
import { kinds } from '../../../../api/registry.ts';
import { isEmptySelector, matchesSelector } from '../../../../api/shared/selectors/selector.ts';
import { storedKindOf } from '../../../../api/stored-version.ts';
import { registryKey } from '../../storage/registry-key.ts';
import type { AdmissionEnv, AdmissionRequest } from '../plugin.ts';

/** The namespace of a request; undefined for cluster-scoped objects. */
export function namespaceOf({ namespace }: AdmissionRequest, { cache }: AdmissionEnv): KubeObject | undefined {
  return namespace === undefined ? undefined : cache.get(namespaces, registryKey(namespaces, undefined, namespace));
}

/**
 * Returns the kind under which the rules match the request: its own, or the same resource in another version. Undefined
 * if they do not match. With matchPolicy Exact only the request's own version counts.
 */
export function matchedKind(match: MatchResources, request: AdmissionRequest, env: AdmissionEnv): Kind | undefined {
  if (!matchesNamespace(match, request, env) || !matchesObject(match, request)) return undefined;
  const versions = [request.kind, ...(match.matchPolicy === 'Exact' ? [] : otherVersionsOf(request.kind, env))];
  const namedBy = (rule: Rule): Kind | undefined => versions.find((kind) => matchesRule(rule, kind, request));
  if ((match.excludeResourceRules ?? []).some((rule) => namedBy(rule) !== undefined)) return undefined;
  const rules = match.resourceRules ?? [];
  if (rules.length === 0) return request.kind;
  // A rule with the request's own version takes precedence over one with another version.
  if (rules.some((rule) => matchesRule(rule, request.kind, request))) return request.kind;
  return rules.map(namedBy).find((kind) => kind !== undefined);
}

const others = new Map<Kind, readonly Kind[]>();

/** Other kinds that serve the same stored objects, in another group or version. */
export function otherVersionsOf(kind: Kind, { cache }: Pick<AdmissionEnv, 'cache'>): readonly Kind[] {
  if (kind.custom !== undefined)
    return cache.catalog.versionsOf(kind.resource).filter(({ version }) => version !== kind.version);
  let known = others.get(kind);
  if (known === undefined) {
    const stored = storedKindOf(kind);
    known = kinds.filter((other) => other !== kind && other.computed !== true && storedKindOf(other) === stored);
    others.set(kind, known);
  }
  return known;
}

function matchesNamespace(
  { namespaceSelector }: MatchResources,
  request: AdmissionRequest,
  env: AdmissionEnv,
): boolean {
  if (namespaceSelector === undefined || isEmptySelector(namespaceSelector)) return true;
  const isNamespace = request.kind.resource === namespaces.resource;
  // Namespace selectors do not exclude cluster-scoped objects.
  if (request.namespace === undefined && !isNamespace) return true;
  const labels = (isNamespace ? request.object : namespaceOf(request, env))?.metadata.labels;
  return matchesSelector(namespaceSelector, labels);
}

function matchesObject({ objectSelector }: MatchResources, { object, oldObject }: AdmissionRequest): boolean {
  if (objectSelector === undefined || isEmptySelector(objectSelector)) return true;
  // The options of a connection have no metadata.
  return [object, oldObject].some(
    (one) => one?.metadata !== undefined && matchesSelector(objectSelector, one.metadata.labels),
  );
}

function has(list: readonly string[] | undefined, value: string): boolean {
  return (list ?? []).some((one) => one === '*' || one === value);
}

export function matchesRule(
  rule: Rule,
  kind: Kind,
  request: Pick<AdmissionRequest, 'operation' | 'subresource' | 'requestName'>,
): boolean {
  const { operation, subresource = '', requestName: name } = request;
  if (rule.scope === 'Namespaced' && !kind.namespaced) return false;
  if (rule.scope === 'Cluster' && kind.namespaced) return false;
  if (!has(rule.operations, operation) || !has(rule.apiGroups, kind.group)) return false;
  if (!has(rule.apiVersions, kind.version)) return false;
  const resource = (rule.resources ?? []).some((text) => {
    const [plural = '', sub = ''] = text.split('/');
    return (plural === '*' || plural === kind.plural) && (sub === '*' || sub === subresource);
  });
  return resource && ((rule.resourceNames ?? []).length === 0 || (rule.resourceNames ?? []).includes(name));
}
