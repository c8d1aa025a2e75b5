// Links a route of the Gateway API to its Services, their ports, and the grants that it needs.
import type { BackendReference, HttpRoute } from '../../../api/gateway/types.ts';
import { defineWording } from '../finding.ts';
import type { Link } from '../model-types.ts';
import { namedLink } from '../named-link.ts';
import { defineRule } from '../rule.ts';
import { grantLinks, routeKinds } from './reference-grant.ts';
import { withServicePort } from './service-port-fault.ts';

const causes = defineWording({
  noBackend: ({ from }: { from: HttpRoute<{ readonly backendRefs?: readonly BackendReference[] }> }) => ({
    state: from.kind === 'HTTPRoute' ? 'answers with 500' : 'reaches no backend',
  }),
});

export const routeBackends = defineRule<Link, HttpRoute>({
  kinds: routeKinds,
  *find(from, around) {
    const { state } = causes.noBackend({ from });
    for (const [rule, { backendRefs = [] }] of (from.spec?.rules ?? []).entries()) {
      for (const [index, reference] of backendRefs.entries()) {
        const { group = '', kind = 'Service', namespace = from.metadata.namespace, name, port, weight } = reference;
        if (group !== '' || kind !== 'Service') continue;
        const at = ['spec', 'rules', rule, 'backendRefs', index];
        const wants = { kind, namespace, name };
        const need = {
          from,
          path: [...at, 'name'],
          role: 'routes',
          wants,
          ...(port !== undefined && { part: String(port) }),
        } as const;
        // A backend with the weight 0 gets no requests.
        const link = namedLink(
          need,
          weight === 0 ? 'optional' : { name: 'missing-service', outcome: 'fails', state },
          around,
        );
        const isChecked = weight !== 0 && port !== undefined;
        yield isChecked
          ? withServicePort(link, port, { state, outcome: 'fails', path: [...at, 'port'] }, around)
          : link;
        if (isChecked) yield* grantLinks(link, state, around);
      }
    }
  },
});
