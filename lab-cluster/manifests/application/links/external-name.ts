// Links a Service of type ExternalName to the Service of the cluster that it stands for.
import type { Service } from '../../../api/core/service/types.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { defineWording } from '../finding.ts';
import type { Link } from '../model-types.ts';
import { brokenLink, namedLink, type Need, replacement } from '../named-link.ts';
import { defineRule } from '../rule.ts';
import { serviceHostOf } from './service-host.ts';

const causes = defineWording({
  pointsToNameDoesNotResolve: () => ({ state: 'points to a name that does not resolve' }),
  shortName: ({
    host,
    namespace,
    right,
    need,
  }: {
    host: string;
    namespace: string | undefined;
    right: string;
    need: Need;
  }) => {
    const advice = safe(`Write ${right}`);
    return {
      because: `its externalName ${host} is not a full name, and DNS adds no search domain to it`,
      // Files without a namespace can be applied to any, and a quick fix writes no guess.
      repair: namespace === undefined ? advice : replacement(need, right, advice),
    };
  },
});

const EFFECT = { name: 'missing-service', outcome: 'fails', ...causes.pointsToNameDoesNotResolve() } as const;
const DOMAIN = '.svc.cluster.local';

export const externalName = defineRule<Link, Service>({
  kinds: ['Service'],
  find(from, around) {
    const host = from.spec.type === 'ExternalName' ? from.spec.externalName?.replace(/\.$/, '') : undefined;
    const named = host === undefined ? undefined : serviceHostOf(host, from.metadata.namespace, around);
    if (host === undefined || named === undefined || named.isOfPod) return [];
    const { wants } = named;
    const need: Need = { from, path: ['spec', 'externalName'], role: 'routes', wants };
    if (host.endsWith(DOMAIN) && named.isMalformed !== true)
      return [namedLink(need, { ...EFFECT, suffix: `.${wants.namespace}${DOMAIN}` }, around)];
    const targets = around.named(wants).filter((service) => service !== from);
    const [target] = targets;
    if (target === undefined) return [];
    const namespace = target.metadata.namespace ?? wants.namespace;
    const right = `${wants.name}.${namespace ?? 'NAMESPACE'}${DOMAIN}`;
    return [brokenLink(need, { ...EFFECT, ...causes.shortName({ host, namespace, right, need }) }, targets)];
  },
});
