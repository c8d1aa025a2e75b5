// The custom resources that a gateway controller reads, and the copy of the cluster from which it decides.
import type { Deployment } from '../../../api/apps/deployment/types.ts';
import type { Namespace } from '../../../api/core/namespace/kind.ts';
import type { Secret } from '../../../api/core/secret/kind.ts';
import type { Service } from '../../../api/core/service/types.ts';
import type { EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import type {
  BackendReference,
  Gateway,
  GatewayClass,
  HttpRoute,
  Reference,
  ReferenceGrant,
} from '../../../api/gateway/types.ts';
import { GATEWAY_GROUP } from '../../../api/gateway/types.ts';
import { defineKind, type Kind } from '../../../api/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { RouteFilter, RouteMatch } from '../../../unix/servers/gateway/table.ts';

export interface Filter extends RouteFilter {
  readonly extensionRef?: Reference;
  readonly requestMirror?: {
    readonly backendRef: BackendReference;
    readonly percent?: number;
    readonly fraction?: { readonly numerator: number; readonly denominator?: number };
  };
}

export interface Rule {
  readonly matches?: readonly RouteMatch[];
  readonly filters?: readonly Filter[];
  readonly backendRefs?: readonly (BackendReference & { readonly filters?: readonly Filter[] })[];
  readonly timeouts?: { readonly request?: string; readonly backendRequest?: string };
}

export type Route = HttpRoute<Rule>;

interface Objects<T> {
  /** By `namespace/name`. */
  get(key: string): T | undefined;
  list(): Iterable<T>;
}

export interface Known {
  readonly classes: Objects<GatewayClass>;
  readonly gateways: Objects<Gateway>;
  readonly routes: Objects<Route>;
  readonly grants: Objects<ReferenceGrant>;
  readonly namespaces: Objects<Namespace>;
  readonly secrets: Objects<Secret>;
  readonly services: Objects<Service>;
  /** Those of proxies. Absent if the controller creates none. */
  readonly deployments: Objects<Deployment> | undefined;
  /** The implementation's own settings, such as an EnvoyProxy. */
  readonly parameters: Objects<KubeObject> | undefined;
  /** By the key of their Service. */
  slicesOf(service: string): readonly EndpointSlice[];
}

/** What a client needs to know of a custom resource. */
export function clientKind<T extends KubeObject>(apiVersion: string, kind: string, plural: string): Kind<T> {
  const [group = '', version = ''] = apiVersion.split('/');
  const names = { kind, plural, singular: kind.toLowerCase(), shortNames: [], categories: [] };
  return defineKind<T>({
    group,
    version,
    ...names,
    namespaced: kind !== 'GatewayClass',
    subresources: ['status'],
    columns: [],
    isCustom: true,
  });
}

export const gatewayClasses = clientKind<GatewayClass>(`${GATEWAY_GROUP}/v1`, 'GatewayClass', 'gatewayclasses');
export const gateways = clientKind<Gateway>(`${GATEWAY_GROUP}/v1`, 'Gateway', 'gateways');
export const httpRoutes = clientKind<Route>(`${GATEWAY_GROUP}/v1`, 'HTTPRoute', 'httproutes');
/** Releases before 1.5 have no v1 of this kind. */
export const referenceGrants = clientKind<ReferenceGrant>(
  `${GATEWAY_GROUP}/v1beta1`,
  'ReferenceGrant',
  'referencegrants',
);
