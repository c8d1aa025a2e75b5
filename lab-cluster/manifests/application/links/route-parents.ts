// Links a route to its Gateways, and checks that a listener accepts it.
import {
  type BackendReference,
  type Gateway,
  gatewayKeyOf,
  type HttpRoute,
  type Listener,
  type ParentReference,
} from '../../../api/gateway/types.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { matchesSelector } from '../../../api/shared/selectors/selector.ts';
import { coversHost } from '../../../base/text/host-names.ts';
import { listed } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { defineWording } from '../finding.ts';
import { alternativesOf, isUnreadable, lookUp, type Missing } from '../look-up.ts';
import type { Link } from '../model-types.ts';
import { absenceNote, brokenLink, type Fault, namedLink, type Need, replacement } from '../named-link.ts';
import { rows } from '../note-rows.ts';
import { bestName } from '../repairs/best-repair.ts';
import { defineRule } from '../rule.ts';
import type { Surroundings } from '../surroundings.ts';
import { routeKinds } from './reference-grant.ts';

type Refusal = Pick<Fault, 'because' | 'repair' | 'path' | 'note'> & Partial<Pick<Fault, 'outcome'>>;

const causes = defineWording({
  receivesNoRequests: ({ parentRefs, name }: { parentRefs: readonly ParentReference[]; name: string }) => ({
    state: `receives no requests${parentRefs.length > 1 ? ` from ${name}` : ''}`,
  }),
  gatewayElsewhere: (evidence: {
    key: string;
    elsewhere: string;
    name: string;
    at: Path;
    wants: { kind: string; namespace: string | undefined; name: string };
    found: Missing;
  }) => {
    const { key, elsewhere, name, at, wants, found } = evidence;
    return {
      because: `there is no Gateway ${key}; ${elsewhere}/${name} exists`,
      repair: replacement(
        { path: [...at, 'namespace'] },
        elsewhere,
        safe(`Set the namespace in spec.parentRefs to ${elsewhere}`),
      ),
      note: absenceNote(wants, found),
    };
  },
  gatewayMissing: ({ key }: { key: string }) => ({
    because: `there is no Gateway ${key}`,
    advice: safe('Correct name and namespace in spec.parentRefs'),
  }),
  listenerMissing: (evidence: {
    gateway: Gateway;
    sectionName: string;
    names: readonly string[];
    near: string | undefined;
    meant: string | undefined;
    path: Path;
  }) => {
    const { gateway, sectionName, names, near, meant, path } = evidence;
    const title = `Gateway ${gateway.metadata.name}`;
    return {
      because: `${title} has no listener named ${sectionName}${alternativesOf(sectionName, names, near)}`,
      repair: meant
        ? replacement({ path }, meant, safe(`Set sectionName to ${meant}`))
        : safe('Correct sectionName in spec.parentRefs'),
      note: rows(['sectionName', sectionName], ['Listeners', names]),
    };
  },
  portMissing: ({ gateway, port, named }: { gateway: Gateway; port: number; named: readonly Listener[] }) => {
    const title = `Gateway ${gateway.metadata.name}`;
    return {
      because: `${title} has no listener on port ${port}; it has ${listed([...new Set(named.map((listener) => String(listener.port)))])}`,
      repair: safe('Correct port in spec.parentRefs'),
    };
  },
  routeNotAllowed: (evidence: {
    gateway: Gateway;
    route: HttpRoute<{ readonly backendRefs?: readonly BackendReference[] }>;
    namespace: string | undefined;
  }) => {
    const { gateway, route, namespace } = evidence;
    const title = `Gateway ${gateway.metadata.name}`;
    return {
      because: `no listener of ${title} allows ${route.kind}s${namespace === undefined ? '' : ` of the namespace ${namespace}`}`,
      repair: safe('Allow the namespace in allowedRoutes of the listener, or move the route'),
    };
  },
  namespaceLeftOut: ({ gateway, parent }: { gateway: Gateway; parent: ParentReference }) => {
    const title = `Gateway ${gateway.metadata.name}`;
    const text = `Set allowedRoutes.namespaces.from in the listener, or put the route into the namespace ${parent.namespace}`;
    return {
      because: `${title} allows only routes of its own namespace ${parent.namespace}, and the route names no namespace`,
      repair: safe(text),
    };
  },
  otherHostnames: ({
    gateway,
    allowing,
    hostnames,
  }: {
    gateway: Gateway;
    allowing: readonly Listener[];
    hostnames: readonly string[];
  }) => {
    const title = `Gateway ${gateway.metadata.name}`;
    return {
      because: `${title} serves only ${listed(allowing.map(({ hostname = '' }) => hostname))}, and the route has other hostnames`,
      repair: safe('Use a host name that the listener covers'),
      note: rows(['Route', hostnames[0] ?? ''], ['Gateway', allowing.map(({ hostname = '' }) => hostname)]),
    };
  },
});

export const routeParents = defineRule<Link, HttpRoute>({
  kinds: routeKinds,
  *find(from, around) {
    const { parentRefs = [] } = from.spec ?? {};
    for (const [index, parent] of parentRefs.entries()) {
      if (gatewayKeyOf(from, parent) === undefined) continue;
      const { namespace = from.metadata.namespace, name, sectionName } = parent;
      const at = ['spec', 'parentRefs', index];
      const wants = { kind: 'Gateway', namespace, name };
      const need: Need = {
        from,
        path: [...at, 'name'],
        role: 'needs',
        wants,
        ...(sectionName !== undefined && { part: sectionName }),
      };
      const effect = { outcome: 'fails', ...causes.receivesNoRequests({ parentRefs, name }) } as const;
      const found = lookUp(wants, around);
      const key = namespace === undefined ? name : `${namespace}/${name}`;
      if (found.is === 'missing' && found.elsewhere !== undefined) {
        const { elsewhere } = found;
        yield brokenLink(need, {
          name: 'missing-gateway',
          ...effect,
          ...causes.gatewayElsewhere({ key, elsewhere, name, at, wants, found }),
        });
        continue;
      }
      const link = namedLink(need, { name: 'missing-gateway', ...effect, ...causes.gatewayMissing({ key }) }, around);
      const refusals = (link.targets as readonly Gateway[]).map((gateway) =>
        refusalOf(gateway, from, index, parent, around),
      );
      const [refusal] = refusals;
      const isAccepted = refusal === undefined || refusals.includes(undefined) || isUnreadable(wants, around);
      yield isAccepted ? link : brokenLink(need, { name: 'route-not-accepted', ...effect, ...refusal }, link.targets);
    }
  },
});

function refusalOf(
  gateway: Gateway,
  route: HttpRoute,
  index: number,
  parent: ParentReference,
  around: Surroundings,
): Refusal | undefined {
  const { sectionName, port } = parent;
  const { listeners = [] } = gateway.spec ?? {};
  const named = listeners.filter(({ name }) => (sectionName ?? name) === name);
  if (sectionName !== undefined && named.length === 0) {
    const names = listeners.map(({ name }) => name);
    const path = ['spec', 'parentRefs', index, 'sectionName'];
    const near = bestName({ from: route, path }, sectionName, names, around);
    const meant = near ?? (names.length === 1 ? names[0] : undefined);
    return { path, ...causes.listenerMissing({ gateway, sectionName, names, near, meant, path }) };
  }
  const chosen = named.filter((listener) => (port ?? listener.port) === listener.port);
  if (port !== undefined && chosen.length === 0) {
    return { path: ['spec', 'parentRefs', index, 'port'], ...causes.portMissing({ gateway, port, named }) };
  }
  const allowing = chosen.filter((listener) => allows(listener, gateway, route, around));
  if (allowing.length === 0) {
    const { namespace } = route.metadata;
    return causes.routeNotAllowed({ gateway, route, namespace });
  }
  // A route in the Gateway's own namespace would have no reason to name that namespace.
  const isProbablyElsewhere =
    route.metadata.namespace === undefined &&
    gateway.metadata.namespace !== undefined &&
    (parent.namespace ?? 'default') !== 'default';
  if (
    isProbablyElsewhere &&
    allowing.every(({ allowedRoutes }) => (allowedRoutes?.namespaces?.from ?? 'Same') === 'Same')
  ) {
    return { outcome: 'may-fail', ...causes.namespaceLeftOut({ gateway, parent }) };
  }
  const { hostnames = [] } = route.spec;
  const overlaps = ({ hostname = '' }: Listener): boolean =>
    hostnames.some((name) => coversHost(hostname, name) || coversHost(name, hostname));
  // Other tools fill in such names.
  const isTemplate = [...hostnames, ...allowing.map(({ hostname }) => hostname)].join().includes('$');
  if (hostnames.length === 0 || isTemplate || allowing.some(overlaps)) return undefined;
  return { path: ['spec', 'hostnames'], ...causes.otherHostnames({ gateway, allowing, hostnames }) };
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
