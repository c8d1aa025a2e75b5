// Links a ServiceMonitor to the Services that it selects, and to their named ports.
import type { Service } from '../../../../api/core/service/types.ts';
import { valueAt } from '../../../../api/shared/schema/field-path.ts';
import type { Labels } from '../../../../api/shared/selectors/selector.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { isMap, stringAt } from '../../../../clients/kubectl/values.ts';
import { defineWording } from '../../finding.ts';
import type { Link } from '../../model-types.ts';
import { brokenLink, unknownLink, wholeLink } from '../../named-link.ts';
import { defineRule } from '../../rule.ts';
import { grouped, isInNamespace, type Surroundings } from '../../surroundings.ts';
import { withServicePort } from '../service-port-fault.ts';

const causes = defineWording({
  findsNothingToScrape: () => ({ state: 'finds nothing to scrape' }),
  labelOnlyInSelector: ({
    other,
    wants,
  }: {
    other: Service;
    wants: { kind: string; namespace: string | undefined; name: string };
  }) => ({
    because: `it selects Services by their own labels, and Service ${other.metadata.name} has ${wants.name} only in its selector`,
    repair: safe(`Add ${wants.name} to metadata.labels of the Service`),
    note: { title: 'The monitor matches no Service.' },
  }),
});

/** Another Service with these labels may come from elsewhere. */
const EFFECT = { outcome: 'may-fail', ...causes.findsNothingToScrape() } as const;
const SELECTOR = ['spec', 'selector', 'matchLabels'];

/** Simplified: only `matchLabels` selects. */
export const monitoredServices = defineRule<Link>({
  kinds: ['ServiceMonitor.monitoring.coreos.com'],
  find(from, around) {
    const written = valueAt(from, SELECTOR);
    const pairs = pairsOf(isMap(written) ? (written as Labels) : undefined);
    const [first] = pairs;
    if (first === undefined) return [];
    const [any, names] = ['any', 'matchNames'].map((field) => valueAt(from, ['spec', 'namespaceSelector', field]));
    const spaces = any === true ? [undefined] : Array.isArray(names) ? (names as string[]) : [from.metadata.namespace];
    const near = (around.index(byPair).get(first) ?? []).filter((service) =>
      spaces.some((space) => isInNamespace(service, space)),
    );
    const matches = (labels: Labels | undefined): boolean => pairs.every((pair) => pairsOf(labels).includes(pair));
    const services = near.filter(({ metadata }) => matches(metadata.labels));
    const wants = { kind: 'Service', namespace: spaces[0], name: services[0]?.metadata.name ?? pairs.join(',') };
    const need = { from, path: SELECTOR, role: 'governs', wants } as const;
    if (services.length === 0) {
      const other = near.find(({ spec }) => matches(spec.selector));
      if (other === undefined) return [unknownLink(need, 'no Service here has its labels')];
      return [
        brokenLink(need, {
          name: 'selector-matches-nothing',
          ...EFFECT,
          other,
          ...causes.labelOnlyInSelector({ other, wants }),
        }),
      ];
    }
    return [valueAt(from, ['spec', 'endpoints'])].flat().map((endpoint, index) => {
      const [port, link] = [stringAt(endpoint, 'port'), wholeLink(need, services)];
      return port
        ? withServicePort(link, port, { ...EFFECT, path: ['spec', 'endpoints', index, 'port'] }, around)
        : link;
    });
  },
});

function pairsOf(labels: Labels = {}): readonly string[] {
  return Object.entries(labels).map(([key, value]) => `${key}=${value}`);
}

/** By the pairs of their labels and of their selectors. */
function byPair(around: Surroundings): ReadonlyMap<string, readonly Service[]> {
  return grouped(around.ofKind<Service>('Service'), ({ metadata, spec }) => [
    ...new Set([...pairsOf(metadata.labels), ...pairsOf(spec.selector)]),
  ]);
}
