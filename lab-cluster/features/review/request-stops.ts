// Reads the settings of an Ingress, HTTPRoute or Service that decide about one request.
import type { Service } from '../../api/core/service/types.ts';
import { valueAt } from '../../clients/kubectl/values.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { ROUTE_PLURALS } from '../../cluster/observe/requests/request-ends.ts';
import type { ProxyChoice } from '../../unix/network.ts';
import { nearestTo, type Rule, rulesOf } from '../exam/grading/route-rules.ts';
import type { Stop } from './review-types.ts';

export interface Place {
  readonly title: string;
  readonly main: readonly string[];
  /** These are shown only if the two clusters differ in them. */
  readonly more: readonly string[];
}

export function comparedStops(wanted: Place | undefined, yours: Place | undefined): readonly [Stop, Stop] | undefined {
  const stopOf = ({ title, main, more }: Place, other: Place): Stop => ({
    title,
    settings: [
      ...main.map((text, index) => ({ text, differs: text !== other.main[index] })),
      ...more.flatMap((text, index) => (text === (other.more[index] ?? text) ? [] : [{ text, differs: true }])),
    ],
  });
  return wanted && yours && [stopOf(wanted, yours), stopOf(yours, wanted)];
}

export function servicePlace(cluster: Cluster, key: string | undefined): Place | undefined {
  if (key === undefined) return undefined;
  const title = `Service ${key.split('/')[1]}`;
  const { spec } = (cluster.objectAt(`services/${key}`) as Service | undefined) ?? {};
  if (spec === undefined) return { title, main: ['does not exist'], more: [] };
  const selector = Object.entries(spec.selector ?? {}).map(([label, value]) => `${label}=${value}`);
  const ports = (spec.ports ?? []).flatMap(({ port, targetPort }) => [`${port}`, '→', `${targetPort ?? port}`]);
  return { title, main: ports, more: [selector.sort().join(',') || 'no selector', spec.type ?? ''] };
}

/** Shows the rule with the backend that the proxy chose, or else the one that comes nearest to the request. */
export function routePlace(
  cluster: Cluster,
  route: ProxyChoice['route'],
  asked: { readonly host: string; readonly path: string; readonly service: string | undefined },
): Place | undefined {
  if (route === undefined) return undefined;
  const title = `${route.kind} ${route.key.split('/')[1]}`;
  const spec = valueAt(cluster.objectAt(`${ROUTE_PLURALS[route.kind]}/${route.key}`), ['spec']);
  const isChosen = ({ backend }: Rule): number => Number(` ${backend}`.includes(` ${asked.service?.split('/')[1]}:`));
  const [rule] = rulesOf(route.kind, spec).toSorted((a, b) => isChosen(b) - isChosen(a) || nearestTo(asked)(a, b));
  if (rule === undefined) return { title, main: [spec === undefined ? 'does not exist' : 'no rules'], more: [] };
  return {
    title,
    main: [rule.type, rule.path],
    more: [rule.host || 'any host', rule.headers || 'any headers', `→ ${rule.backend}`],
  };
}
