// Links a route to its Gateways, and checks that a listener accepts it.
import { type Gateway, gatewayKeyOf, type HttpRoute, type Listener, type ParentReference } from '../../../api/gateway/types.ts';
import { matchesSelector } from '../../../api/shared/selectors/selector.ts';
import { coversHost } from '../../../base/text/host-names.ts';
import { listed } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { alternativesOf, isUnreadable, lookUp } from '../look-up.ts';
import type { Link } from '../model-types.ts';
import { absenceNote, brokenLink, type Fault, namedLink, type Need, replacement } from '../named-link.ts';
import { bestName } from '../repairs/best-repair.ts';
import { rows } from '../note-rows.ts';
import { defineRule } from '../rule.ts';
import type { Surroundings } from '../surroundings.ts';
import { routeKinds } from './reference-grant.ts';

type Refusal = Pick<Fault, 'because' | 'repair' | 'path' | 'note'> & Partial<Pick<Fault, 'outcome'>>;

export const routeParents = defineRule<Link, HttpRoute>({
  kinds: routeKinds,
  *find(from, around) {
    const { parentRefs = [] } = from.spec ?? {};
    for (const [index, parent] of parentRefs.entries()) {
      if (gatewayKeyOf(from, parent) === undefined) continue;
      const { namespace = from.metadata.namespace, name, sectionName } = parent;
      const at = ['spec', 'parentRefs', index];
      const wants = { kind: 'Gateway', namespace, name };
      const need: Need = { from, path: [...at, 'name'], role: 'needs', wants, ...(sectionName !== undefined && { part: sectionName }) };
      const effect = { outcome: 'fails', state: `receives no requests${parentRefs.length > 1 ? ` from ${name}` : ''}` } as const;
      const found = lookUp(wants, around);
      const key = namespace === undefined ? name : `${namespace}/${name}`;
      if (found.is === 'missing' && found.elsewhere !== undefined) {
        const repair = replacement(
          { path: [...at, 'namespace'] },
          found.elsewhere,
          safe(`Set the namespace in spec.parentRefs to ${found.elsewhere}`),
        );
        const because = `there is no Gateway ${key}; ${found.elsewhere}/${name} exists`;
        yield brokenLink(need, { name: 'missing-gateway', ...effect, because, repair, note: absenceNote(wants, found) });
        continue;
      }
      const because = (hint: string): string => `there is no Gateway ${key}${hint}`;
      const link = namedLink(
        need,
        { name: 'missing-gateway', ...effect, because, advice: safe('Correct name and namespace in spec.parentRefs') },
        around,
      );
      const refusals = (link.targets as readonly Gateway[]).map((gateway) => refusalOf(gateway, from, index, parent, around));
      const [refusal] = refusals;
      const isAccepted = refusal === undefined || refusals.includes(undefined) || isUnreadable(wants, around);
      yield isAccepted ? link : brokenLink(need, { name: 'route-not-accepted', ...effect, ...refusal }, link.targets);
    }
  },
});

function refusalOf(gateway: Gateway, route: HttpRoute, index: number, parent: ParentReference, around: Surroundings): Refusal | undefined {
  const { sectionName, port } = parent;
  const { listeners = [] } = gateway.spec ?? {};
  const title = `Gateway ${gateway.metadata.name}`;
  const named = listeners.filter(({ name }) => (sectionName ?? name) === name);
  if (sectionName !== undefined && named.length === 0) {
    const names = listeners.map(({ name }) => name);
    const path = ['spec', 'parentRefs', index, 'sectionName'];
    const near = bestName({ from: route, path }, sectionName, names, around);
    const meant = near ?? (names.length === 1 ? names[0] : undefined);
    const repair = meant
      ? replacement({ path }, meant, safe(`Set sectionName to ${meant}`))
      : safe('Correct sectionName in spec.parentRefs');
    return {
      path,
      because: `${title} has no listener named ${sectionName}${alternativesOf(sectionName, names, near)}`,
      repair,
      note: rows(['sectionName', sectionName], ['Listeners', names]),
    };
  }
  const chosen = named.filter((listener) => (port ?? listener.port) === listener.port);
  if (port !== undefined && chosen.length === 0) {
    const because = `${title} has no listener on port ${port}; it has ${listed([...new Set(named.map((listener) => String(listener.port)))])}`;
    return { path: ['spec', 'parentRefs', index, 'port'], because, repair: safe('Correct port in spec.parentRefs') };
  }
  const allowing = chosen.filter((listener) => allows(listener, gateway, route, around));
  if (allowing.length === 0) {
    const { namespace } = route.metadata;
    const because = `no listener of ${title} allows ${route.kind}s${namespace === undefined ? '' : ` of the namespace ${namespace}`}`;
    return { because, repair: safe('Allow the namespace in allowedRoutes of the listener, or move the route') };
  }
  // A route in the Gateway's own namespace would have no reason to name that namespace.
  const isProbablyElsewhere =
    route.metadata.namespace === undefined && gateway.metadata.namespace !== undefined && (parent.namespace ?? 'default') !== 'default';
  if (isProbablyElsewhere && allowing.every(({ allowedRoutes }) => (allowedRoutes?.namespaces?.from ?? 'Same') === 'Same')) {
    const because = `${title} allows only routes of its own namespace ${parent.namespace}, and the route names no namespace`;
    const text = `Set allowedRoutes.namespaces.from in the listener, or put the route into the namespace ${parent.namespace}`;
    return { outcome: 'may-fail', because, repair: safe(text) };
  }
  const { hostnames = [] } = route.spec;
  const overlaps = ({ hostname = '' }: Listener): boolean =>
    hostnames.some((name) => coversHost(hostname, name) || coversHost(name, hostname));
  // Other tools fill in such names.
  const isTemplate = [...hostnames, ...allowing.map(({ hostname }) => hostname)].join().includes('$');
  if (hostnames.length === 0 || isTemplate || allowing.some(overlaps)) return undefined;
  const because = `${title} serves only ${listed(allowing.map(({ hostname = '' }) => hostname))}, and the route has other hostnames`;
  return {
    path: ['spec', 'hostnames'],
    because,
    repair: safe('Use a host name that the listener covers'),
    note: rows(['Route', hostnames[0] ?? ''], ['Gateway', allowing.map(({ hostname = '' }) => hostname)]),
  };
}

function allows(
  { allowedRoutes }: Listener,
  gateway: Gateway,
  { kind, metadata: { namespace } }: HttpRoute,
  around: Surroundings,
): boolean {
  const { kinds = [], namespaces: { from = 'Same', selector } = {} } = allowedRoutes ?? {};
  if (kinds.length > 0 && !kinds.some((each) => each.kind === kind)) return false;
  if (from === 'All' || namespace === undefined) return true;
  if (from !== 'Selector') return (gateway.metadata.namespace ?? namespace) === namespace;
  const spaces = around.named({ kind: 'Namespace', name: namespace });
  const labelsOf = ({ metadata }: (typeof spaces)[number]): Record<string, string> => ({
    ...metadata.labels,
    'kubernetes.io/metadata.name': namespace,
  });
  return spaces.length === 0 || spaces.some((space) => matchesSelector(selector, labelsOf(space)));
}
