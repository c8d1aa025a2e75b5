// Reads the rules of Ingresses and HTTPRoutes in one form, with the places of their fields.
import type { HttpRoute } from '../../../api/gateway/types.ts';
import type { Ingress } from '../../../api/networking/ingress/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import type { Surroundings } from '../../../manifests/application/surroundings.ts';

export interface RouteRule {
  readonly object: KubeObject;
  /** Empty for all hosts. */
  readonly host: string;
  readonly hostField: Path;
  readonly path: string;
  readonly pathField: Path;
  readonly isExact: boolean;
  /** What else it demands: `method POST`, `header version`. */
  readonly demands: readonly string[];
}

interface Match {
  readonly path?: { readonly type?: string; readonly value?: string };
  readonly method?: string;
  readonly headers?: readonly { readonly name: string }[];
  readonly queryParams?: readonly { readonly name: string }[];
}

type MatchingRoute = HttpRoute<{ readonly matches?: readonly Match[] }>;

export function routeRules(around: Surroundings): readonly RouteRule[] {
  return [
    ...around.ofKind<Ingress>('Ingress').flatMap(rulesOfIngress),
    ...around.ofKind<MatchingRoute>('HTTPRoute').flatMap(rulesOfRoute),
  ];
}

/** A regular expression counts up to its first special character. */
export function coversPath({ path, isExact }: RouteRule, asked: string): boolean {
  return isExact ? asked === path : `${asked}/`.startsWith(`${path.replace(/\/?(?:\.?[(*[$].*)?$/, '')}/`);
}

function rulesOfIngress(object: Ingress): readonly RouteRule[] {
  return (object.spec.rules ?? []).flatMap(({ host = '', http }, rule) =>
    (http?.paths ?? []).map(({ path = '/', pathType }, index) => ({
      object,
      host,
      path,
      hostField: ['spec', 'rules', rule, 'host'],
      pathField: ['spec', 'rules', rule, 'http', 'paths', index, 'path'],
      isExact: pathType === 'Exact',
      demands: [],
    })),
  );
}

function rulesOfRoute(object: MatchingRoute): readonly RouteRule[] {
  const { hostnames = [], rules = [] } = object.spec;
  const paths = rules.flatMap(({ matches = [{}] }, rule) =>
    matches.map(({ path, method, headers = [], queryParams = [] }: Match, index) => ({
      path: path?.value ?? '/',
      pathField: ['spec', 'rules', rule, 'matches', index, 'path'],
      isExact: path?.type === 'Exact',
      demands: [
        ...(method ? [`method ${method}`] : []),
        ...headers.map(({ name }) => `header ${name}`),
        ...queryParams.map(({ name }) => `parameter ${name}`),
      ],
    })),
  );
  return (hostnames.length === 0 ? [''] : hostnames).flatMap((host, index) =>
    paths.map((each) => ({ ...each, object, host, hostField: ['spec', 'hostnames', index] })),
  );
}
