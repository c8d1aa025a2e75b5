// Finds the request that a check has just sent, in the cluster's log of requests.
import { keyOf } from '../../../api/shared/object/object.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { RequestEnds, ROUTE_PLURALS } from '../../../cluster/observe/requests/request-ends.ts';
import { type LoggedRequest, lossText } from '../../../components/network/request-log.ts';
import { valueAt } from '../../../clients/kubectl/values.ts';
import { parseUrl } from '../../../unix/http/url.ts';
import { nearestTo, rulesOf } from './route-rules.ts';

const LOCAL_POLICY = 'The Service has externalTrafficPolicy Local, so only nodes with one of its pods answer.';
const DNS_PORT = 53;

/** The newest one that began at this instant or later. */
export function requestSince({ parts }: Cluster, startUs: number): LoggedRequest | undefined {
  return [...parts.packets.requests.since(startUs)].findLast(
    ({ origin, port }) => origin === 'user' && port !== DNS_PORT,
  );
}

/** If that request failed: where it ended as a sentence, and the route or Service that had to answer it. */
export function failureSince(
  cluster: Cluster,
  startUs: number,
  url = '',
): { readonly end?: string; readonly suspect?: string | undefined } {
  const [request, { store }] = [requestSince(cluster, startUs), cluster.parts];
  if (request === undefined || request.result?.failure === '') return {};
  const { choice, loss, calls } = request;
  const verdict = lossText(loss);
  if (choice === undefined) {
    const service = new RequestEnds(store, undefined).serviceOf(request);
    const spec = service && valueAt(cluster.objectAt(`services/${service}`), ['spec']);
    const isExternal = request.address !== valueAt(spec, ['clusterIP']);
    const isLocal =
      isExternal &&
      loss?.type === 'rule' &&
      loss.purpose?.type === 'no local endpoints' &&
      valueAt(spec, ['externalTrafficPolicy']) === 'Local';
    return { end: isLocal ? `${verdict} ${LOCAL_POLICY}` : verdict, suspect: service && `services/${service}` };
  }
  if (choice.route !== undefined)
    return { end: lossText(calls?.at(-1)?.loss), suspect: `${ROUTE_PLURALS[choice.route.kind]}/${choice.route.key}` };
  // A route that no Gateway has accepted has no rules in the proxy. Of several routes, any one could be meant.
  const routes =
    store.catalog.kindOfCollection(ROUTE_PLURALS.HTTPRoute) === undefined ? [] : store.listAt(ROUTE_PLURALS.HTTPRoute);
  const [only] = routes.length === 1 ? routes : [];
  return {
    end: `No routing rule matches this request.${nearestRuleText(cluster, url)}`,
    suspect: only && `${ROUTE_PLURALS.HTTPRoute}/${keyOf(only)}`,
  };
}

function nearestRuleText({ parts: { store } }: Cluster, url: string): string {
  const { host = '', target = '' } = parseUrl(url) ?? {};
  const rules = (['Ingress', 'HTTPRoute'] as const).flatMap((kind) =>
    (store.catalog.kindOfCollection(ROUTE_PLURALS[kind]) === undefined
      ? []
      : store.listAt(ROUTE_PLURALS[kind])
    ).flatMap((route) =>
      rulesOf(kind, valueAt(route, ['spec'])).map((rule) => ({ ...rule, owner: `${kind} ${route.metadata.name}` })),
    ),
  );
  const [rule] = rules.toSorted(nearestTo({ host, path: target }));
  if (rule === undefined) return '';
  const conditions = `${rule.host && ` for ${rule.host}`}${rule.headers && ` with the header ${rule.headers}`}`;
  const note = rule.type === 'Exact' && rule.path !== target ? ' Exact matches only that path, and none below it.' : '';
  return ` The nearest one is ${rule.type} ${rule.path || '/'}${conditions} in ${rule.owner}.${note}`;
}
