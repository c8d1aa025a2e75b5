// One question to the authorisers: may this user do this to this resource or path? Requests and access reviews are
// converted to it.
// Models apiserver/pkg/authorization/authorizer.Attributes.
import { pathSegment } from '../../../api/shared/names/names.ts';
import type { ApiRequest, UserInfo } from '../../../api/shared/requests/request.ts';
import { queryText } from '../rest/options.ts';
import type { RequestedResource, ResourceRequest, Route } from '../request/route.ts';

export interface Access {
  readonly user: UserInfo;
  readonly verb: string;
  /** False for paths such as `/healthz`. Then only `path` counts. */
  readonly isResource: boolean;
  readonly group: string;
  readonly resource: string;
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
  readonly path: string;
  /** The selector as it was sent, for example `spec.nodeName=a,metadata.name=b`. */
  readonly fieldSelector: string;
}

export function accessOf(request: ApiRequest, target: Route, user: UserInfo): Access {
  const nothing = '';
  const requested =
    target.type === 'resource' ? requestedOf(target) : target.type === 'refused' ? target.requested : undefined;
  if (requested === undefined) {
    const path = typeof request.path === 'string' ? request.path : nothing;
    return {
      user,
      verb: target.verb,
      isResource: false,
      group: nothing,
      resource: nothing,
      subresource: nothing,
      namespace: nothing,
      name: nothing,
      path,
      fieldSelector: nothing,
    };
  }
  const isRead = target.verb === 'list' || target.verb === 'watch';
  const selects = requested.name === '' && (isRead || target.verb === 'deletecollection');
  const fieldSelector = selects ? queryText(request.query, 'fieldSelector') : nothing;
  return {
    user,
    // Kubernetes has no verb for OPTIONS, so only a rule for all verbs allows it.
    verb: String(request.method) === 'OPTIONS' ? nothing : target.verb,
    isResource: true,
    group: requested.group,
    resource: requested.resource,
    subresource: requested.subresource,
    namespace: requested.namespace,
    name: isRead && fieldSelector !== nothing ? selectedName(fieldSelector) : requested.name,
    path: nothing,
    fieldSelector,
  };
}

function requestedOf({ kind, namespace, name = '', subresource = '' }: ResourceRequest): RequestedResource {
  return {
    group: kind.group,
    version: kind.version,
    resource: kind.plural,
    subresource,
    // A Namespace object counts as being in the namespace of its own name, so that roles in that namespace can permit
    // access to it.
    namespace: namespace ?? (kind.plural === 'namespaces' && kind.group === '' ? name : ''),
    name,
  };
}

/**
 * The name that the field selector asks for. A list of one object by name needs only the permission for that name; a
 * deletecollection does not have this exception.
 */
function selectedName(fieldSelector: string): string {
  const name = selectedValue(fieldSelector, 'metadata.name') ?? '';
  return pathSegment(name).length === 0 ? name : '';
}

/** The value that a field selector requires for a field. Undefined if it does not require exactly one. */
export function selectedValue(fieldSelector: string, field: string): string | undefined {
  for (const term of fieldSelector.split(',')) {
    const at = term.indexOf('=');
    if (at < 0 || term[at - 1] === '!' || term.slice(0, at).trim() !== field) continue;
    return term.slice(term[at + 1] === '=' ? at + 2 : at + 1).trim();
  }
  return undefined;
}
