// Finds the backend of a request from the rules of all Ingresses, as ingress-nginx configures its nginx.
import { perlPattern } from '../../../base/text/user-pattern.ts';
import type { IngressBackend, IngressObject, IngressPath } from './objects.ts';
import { annotationOf, flagOf, itemsOf, rewriteTargetOf } from './rules/annotations.ts';

export interface Route {
  readonly ingress: IngressObject;
  readonly backend: IngressBackend;
  /** The path for the backend, after rewrite-target. */
  readonly path: string;
  /** The path of the rule that matched. */
  readonly rulePath: string;
  /** The Ingress that gets a part of these requests. */
  readonly canary?: Pick<Route, 'ingress' | 'backend'>;
}

/**
 * `ingresses` in the order of their age: the oldest wins if two have the same path. Undefined: the default backend
 * answers.
 */
export function findRoute(all: readonly IngressObject[], host: string, path: string): Route | undefined {
  const ingresses = all.filter((ingress) => !isCanary(ingress));
  const server = serverName(ingresses, host);
  const rules = ingresses.flatMap((ingress) =>
    (ingress.spec.rules ?? [])
      .filter((rule) => (rule.host ?? '') === server)
      .map((rule) => ({ ingress, paths: rule.http?.paths ?? [] })),
  );
  const places = rules.flatMap(({ ingress, paths }) => paths.map((place) => ({ ingress, place })));
  // A regular expression in one Ingress makes nginx treat all paths of the host as such.
  const isPattern = places.some(
    ({ ingress: { metadata }, place }) =>
      flagOf(metadata.annotations, 'use-regex') === true ||
      rewriteTargetOf(metadata.annotations, place.path ?? '/') !== undefined,
  );
  const matching = places.filter(({ place }) => matches(place, path, isPattern));
  const exact = isPattern ? undefined : matching.find(({ place }) => place.pathType === 'Exact');
  const best =
    exact ??
    matching.reduce<(typeof matching)[number] | undefined>(
      (a, b) => (a !== undefined && lengthOf(a.place) >= lengthOf(b.place) ? a : b),
      undefined,
    );
  if (best !== undefined) {
    const { ingress, place } = best;
    const canary = canaryOf(all, server, place);
    return {
      ingress,
      backend: place.backend,
      path: rewritten(ingress, place, path),
      rulePath: place.path ?? '/',
      ...(canary && { canary }),
    };
  }
  const own = rules.map(({ ingress }) => ingress);
  const fallback = (own.length > 0 ? own : ingresses.filter(({ spec }) => (spec.rules ?? []).length === 0)).find(
    ({ spec }) => spec.defaultBackend !== undefined,
  );
  return fallback?.spec.defaultBackend === undefined
    ? undefined
    : { ingress: fallback, backend: fallback.spec.defaultBackend, path, rulePath: '/' };
}

function isCanary({ metadata }: IngressObject): boolean {
  return flagOf(metadata.annotations, 'canary') === true;
}

/** A canary has no effect unless another Ingress has the same host, path and path type. */
function canaryOf(
  ingresses: readonly IngressObject[],
  server: string,
  { path, pathType }: IngressPath,
): Route['canary'] {
  for (const ingress of ingresses.filter(isCanary)) {
    const paths = (ingress.spec.rules ?? []).flatMap((rule) =>
      (rule.host ?? '') === server ? (rule.http?.paths ?? []) : [],
    );
    const same = paths.find((place) => place.path === path && place.pathType === pathType);
    if (same !== undefined) return { ingress, backend: same.backend };
  }
  return undefined;
}

/**
 * The host of the rules that apply: the request's own, the one whose alias it is, a wildcard for its first label, or
 * rules without host.
 */
function serverName(ingresses: readonly IngressObject[], host: string): string {
  const hosts = new Set(ingresses.flatMap(({ spec }) => (spec.rules ?? []).map((rule) => rule.host ?? '')));
  const wildcard = host.replace(/^[^.]+/, '*');
  if (hosts.has(host)) return host;
  const aliased = ingresses.find(({ metadata }) => {
    const aliases = annotationOf(metadata.annotations, 'server-alias');
    return aliases !== undefined && itemsOf(aliases).some((alias) => alias === host || alias === wildcard);
  });
  return aliased?.spec.rules?.[0]?.host ?? (hosts.has(wildcard) ? wildcard : '');
}

function lengthOf({ path = '/' }: IngressPath): number {
  return path.length;
}

function matches({ path: rule = '/', pathType }: IngressPath, path: string, isPattern: boolean): boolean {
  if (isPattern) return groupsOf(rule, pathType, path) !== undefined;
  if (pathType === 'Exact') return path === rule;
  if (pathType !== 'Prefix') return path.startsWith(rule);
  const prefix = rule.replace(/\/$/, '');
  return path === prefix || path.startsWith(`${prefix}/`);
}

function groupsOf(
  rule: string,
  pathType: IngressPath['pathType'],
  path: string,
): readonly (string | undefined)[] | undefined {
  const pattern = perlPattern(`^${rule}${pathType === 'Exact' ? '$' : ''}`, { ignoresCase: true });
  return typeof pattern === 'string' ? undefined : pattern(path)?.groups;
}

/** The target replaces the whole path. `$1` is the first group of the rule's path. */
function rewritten(ingress: IngressObject, { path: rule = '/', pathType }: IngressPath, path: string): string {
  const target = rewriteTargetOf(ingress.metadata.annotations, rule);
  const found = target === undefined ? undefined : groupsOf(rule, pathType, path);
  if (target === undefined || found === undefined) return path;
  const next = target.replace(/\$(\d)/g, (_, group: string) => found[Number(group)] ?? '');
  return next.startsWith('/') ? next : `/${next}`;
}

/** Whether a request without TLS is sent to https://. The rule applies to hosts with a certificate. */
export function isRedirected(ingress: IngressObject, host: string): boolean {
  if (flagOf(ingress.metadata.annotations, 'force-ssl-redirect') === true) return true;
  const hasTls = (ingress.spec.tls ?? []).some(
    ({ hosts = [] }) => hosts.includes(host) || hosts.includes(host.replace(/^[^.]+/, '*')),
  );
  return hasTls && flagOf(ingress.metadata.annotations, 'ssl-redirect') !== false;
}
