// The routing table that a gateway controller sends to its proxies. Matches and filters have the fields of an
// HTTPRoute.
import type { Certificate } from '../../sockets/certificate.ts';

/** The port on which a proxy receives its table and answers probes. */
export const ADMIN_PORT = 19_000;
/** The client address of a controller. No other client can have it, so no other client can change the table. */
export const CONTROLLER_ADDRESS = 'controller:0';

export interface RoutingTable {
  /** The most specific host name comes first. */
  readonly listeners: readonly TableListener[];
}

export interface TableListener {
  readonly port: number;
  /** Empty: all hosts. */
  readonly hostname: string;
  /** Absent for plain HTTP. */
  readonly certificates?: readonly Certificate[];
  /** In the order of their precedence. */
  readonly entries: readonly TableEntry[];
}

export interface TableEntry {
  /** `httproute/default/shop/rule/0` */
  readonly name: string;
  /** Empty: all hosts. */
  readonly hostname: string;
  readonly match: RouteMatch;
  readonly filters: readonly RouteFilter[];
  readonly backends: readonly TableBackend[];
  /** They receive a copy of a share of the requests. */
  readonly mirrors: readonly { readonly endpoints: readonly string[]; readonly share: number }[];
  readonly timeoutMs?: number;
}

export interface TableBackend {
  readonly weight: number;
  /** `address:port` of each ready pod. Absent if the reference is invalid. */
  readonly endpoints?: readonly string[];
  readonly filters: readonly RouteFilter[];
}

export interface ValueMatch {
  readonly type?: 'Exact' | 'RegularExpression';
  readonly name: string;
  readonly value: string;
}

export interface RouteMatch {
  readonly path?: { readonly type?: 'Exact' | 'PathPrefix' | 'RegularExpression'; readonly value?: string };
  readonly method?: string;
  readonly headers?: readonly ValueMatch[];
  readonly queryParams?: readonly ValueMatch[];
}

export interface HeaderChanges {
  readonly set?: readonly { readonly name: string; readonly value: string }[];
  readonly add?: readonly { readonly name: string; readonly value: string }[];
  readonly remove?: readonly string[];
}

export interface PathChange {
  readonly replaceFullPath?: string;
  readonly replacePrefixMatch?: string;
}

export interface Redirect {
  readonly scheme?: string;
  readonly hostname?: string;
  readonly port?: number;
  readonly path?: PathChange;
  readonly statusCode?: number;
}

export interface Cors {
  readonly allowOrigins?: readonly string[];
  readonly allowMethods?: readonly string[];
  readonly allowHeaders?: readonly string[];
  readonly exposeHeaders?: readonly string[];
  readonly allowCredentials?: boolean;
  readonly maxAge?: number;
}

export interface RouteFilter {
  readonly type: string;
  readonly requestHeaderModifier?: HeaderChanges;
  readonly responseHeaderModifier?: HeaderChanges;
  readonly requestRedirect?: Redirect;
  readonly urlRewrite?: { readonly hostname?: string; readonly path?: PathChange };
  readonly cors?: Cors;
}

/** The ports that Traefik opens at its start, because of options such as `--entryPoints.web.address=:8000`. */
export function entryPointsOf(argv: readonly string[]): readonly number[] {
  const ports = argv.map((word) => Number(/^--entrypoints\.[^.=]+\.address=.*:(\d+)(?:\/tcp)?$/i.exec(word)?.[1]));
  return ports.filter((port) => port > 0 && port < 65_536 && port !== ADMIN_PORT);
}
