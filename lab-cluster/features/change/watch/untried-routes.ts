// Finds the routes of the new version that no request has shown to work. A route that fails in both versions has no effect.
import type { ObjectName } from '../../../manifests/application/model-types.ts';
import type { Observed } from './observed.ts';
import { answersTo, probesOf } from './requests.ts';
import { idOf } from './snapshot.ts';

/** No simulated proxy serves most of these, such as a GRPCRoute or Traefik's IngressRoute. */
const ROUTE = /^(?:Ingress|VirtualService|HTTPProxy)$|Route$/;

export function untriedRoutesOf({ cluster, changes, after }: Observed): readonly ObjectName[] {
  const rulings = new Map([...after.rulings].filter(([, { object }]) => ROUTE.test(object.kind)));
  const answers = [...answersTo(probesOf({ ...after, rulings }), cluster)];
  return [...changes].flatMap(([id, { name, next }]) => {
    if (next === undefined || !ROUTE.test(name.kind)) return [];
    const own = answers.filter(([{ object }]) => idOf(object) === id);
    return own.length > 0 && own.every(([, { result }]) => /^[1-4]/.test(result?.status ?? '')) ? [] : name;
  });
}
