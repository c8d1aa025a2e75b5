// The methods behind Open My App: which addresses the cluster has, whether one is ready, and what is known if it has no
// real page.
import { orderAction, requestAction } from '../../cluster/inputs/request-action.ts';
import { type CompleteWalk, completeWalk } from '../../cluster/observe/observe-request.ts';
import { type KubeObject, loadTry } from '../../index.ts';
import { lacksRealPage } from '../../manifests/application/entrances/missing-page.ts';
import { rankedEntrances, type Serves } from '../../manifests/application/entrances/ranked-entrances.ts';
import { controllerWorkloads } from '../../manifests/application/ingress-controller.ts';
import { objectsBehind } from '../../manifests/application/links/objects-behind.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import { valueAt } from '../../clients/kubectl/values.ts';
import type { Entrance } from '../../pictures/request/entrance-types.ts';
import type { KnownRoute } from '../../pictures/result-types.ts';
import type { Lab } from '../lab.ts';
import { text } from './checks.ts';
import { defineMethod } from './method.ts';
import { orderChecks } from './order-checks.ts';

export interface EntranceRow {
  readonly entrance: Entrance;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  /** Of a Service. */
  readonly type: string | undefined;
  readonly serves: Serves;
  readonly rank: number;
}

export interface EntranceState {
  /** The names of the workloads on its way that are still starting, and of those that are broken. */
  readonly starting: readonly string[];
  readonly broken: readonly string[];
  /** A program behind it has no page that the simulation can produce. */
  readonly mayLackPage: boolean;
}

/** The main one first. */
export const entrances = defineMethod({
  name: 'entrances',
  params: {},
  run: ({ cluster }): readonly EntranceRow[] =>
    rankedEntrances(cluster.parts.application.at()).map(({ object, ...ranked }) => {
      const { namespace = 'default', name } = object.metadata;
      const type = object.kind === 'Service' ? String(valueAt(object, ['spec', 'type'])) : undefined;
      return { ...ranked, kind: object.kind, namespace, name, type };
    }),
});

export const entranceState = defineMethod({
  name: 'entranceState',
  /** `plural/namespace/name` */
  params: { object: text },
  run(lab, { object }): EntranceState {
    const model = lab.cluster.parts.application.at();
    const entry = lab.cluster.objectAt(object);
    const workloads = behind(lab, object).flatMap((each) => workloadOf(each) ?? []);
    const controllers = entry === undefined ? [] : controllerWorkloads(entry, model.around);
    const states = [...workloads.map((each) => each.object), ...controllers].map(
      ({ kind, metadata: { namespace, name } }) => ({
        name,
        why: lab.cluster.why(`${kind.toLowerCase()}s/${namespace}/${name}`),
      }),
    );
    return {
      starting: states
        .filter(({ why }) => why?.verdict === 'waiting' && why.standing === 'transient')
        .map(({ name }) => name),
      broken: states.filter(({ why }) => why?.verdict === 'broken').map(({ name }) => name),
      mayLackPage: workloads.some((workload) =>
        workload.containers.some((placed) => lacksRealPage(workload, placed, model)),
      ),
    };
  },
});

/** Sends the request. Undefined if it fails or gets a real page, both of which the application's tab can show. */
export const tryEntrance = defineMethod({
  name: 'tryEntrance',
  params: orderChecks,
  async run(lab, order): Promise<{ readonly route: KnownRoute; readonly walk: CompleteWalk } | undefined> {
    const { knownRoute, namedDatabases } = loadTry();
    const walk = completeWalk(lab.cluster, (await lab.act(requestAction(order))).walk);
    const route = walk.flow?.path && knownRoute(lab.cluster, walk.flow.path);
    if (route === undefined) return undefined;
    const databases = [];
    for (const { order: probe, factAfter } of namedDatabases(
      neighbours(lab, order.entrance ?? ''),
      lab.cluster.parts.application.at(),
    ))
      databases.push(factAfter(probe && (await lab.act(orderAction(probe))).walk));
    return { route: { ...route, databases }, walk };
  },
});

function behind({ cluster }: Lab, key: string): readonly KubeObject[] {
  const entry = cluster.objectAt(key);
  return entry === undefined ? [] : objectsBehind(entry, cluster.parts.application.at());
}

/**
 * A frontend often calls its backend from the browser, which no setting shows. So the rest of its namespace counts too.
 */
function neighbours(lab: Lab, key: string): readonly KubeObject[] {
  const { around } = lab.cluster.parts.application.at();
  const own = behind(lab, key);
  const namespace = own[0]?.metadata.namespace;
  return [
    ...new Set([
      ...own,
      ...around.objects.filter((each) => each.metadata.namespace === namespace && around.topOwner(each) === each),
    ]),
  ];
}
