// Finds the routes of the new version that no request has shown to work. A route that fails in both versions has no
// effect.
import type { ObjectName } from '../../../manifests/application/model-types.ts';
import { nameKey } from '../../../manifests/application/object-names.ts';
import { grouped } from '../../../manifests/application/surroundings.ts';
import { gradeOf } from '../../runner/answers.ts';
import type { Observed } from './observed.ts';
import type { Asked } from './requests.ts';
import { idOf } from './snapshot.ts';

/** No simulated proxy serves most of these, such as a GRPCRoute or Traefik's IngressRoute. */
const ROUTE = /^(?:Ingress|VirtualService|HTTPProxy)$|Route$/;

export function untriedRoutesOf({ changes, runs }: Observed, answers: readonly Asked[]): readonly ObjectName[] {
  const byObject = grouped(answers, ({ probe }) => [idOf(probe.object)]);
  return [...changes].flatMap(([id, { name, next }]) => {
    const own = byObject.get(id) ?? [];
    if (own.some(({ hasMissedWorkload }) => hasMissedWorkload)) return name;
    if (next === undefined || !ROUTE.test(name.kind)) return [];
    const ofRun = runs.next.requests.filter(({ entry }) => nameKey(entry) === id);
    const gotThrough = [
      ...own.map((answer) => gradeOf(answer) !== 'failed'),
      ...ofRun.map(({ result }) => result === 'works' || result === 'assumed'),
    ];
    return gotThrough.length > 0 && gotThrough.every(Boolean) ? [] : name;
  });
}
