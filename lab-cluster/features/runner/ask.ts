// Sends the requests of probes. Where a Service or a route spreads them over several workloads, each of these must
// answer.
import type { Service } from '../../api/core/service/types.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { RequestEnds, ROUTE_PLURALS } from '../../cluster/observe/requests/request-ends.ts';
import type { LoggedRequest } from '../../components/network/logged-request.ts';
import { workloadsBehind } from '../../manifests/application/entrances/ranked-entrances.ts';
import { itemsAt } from '../../manifests/project/release.ts';
import { GRADES, gradeOf, requestOf } from './answers.ts';
import { type Probe, readyPodOf } from './probes.ts';
import { type Answer, answersTo } from './requests.ts';

/** A program can make calls after its answer. They must not meet what the caller does next. */
const AFTERMATH_US = 1_000_000;
/** So many requests almost surely reach a canary that gets a tenth of them. */
const MAX_TRIES = 50;

/** Calls come after the requests of visitors, because a program may set up its database for its first visitor. */
export function ask<P extends Probe>(cluster: Cluster, probes: readonly P[]): ReadonlyMap<P, Answer> {
  const answersOf = (type: Probe['type']): ReadonlyMap<P, Answer> =>
    answersTo(cluster, new Map(probes.filter((probe) => probe.type === type).map((probe) => [probe, probe.order])));
  const visits = [...answersOf('entrance')].map(
    ([probe, first]) => [probe, worstAnswer(cluster, probe, first)] as const,
  );
  const answers = new Map([...visits, ...answersOf('call')]);
  if (answers.size > 0) cluster.runUntil(cluster.nowUs + AFTERMATH_US);
  return answers;
}

/** Repeats a request until it has failed, or has reached each workload that could get it. */
function worstAnswer(cluster: Cluster, probe: Probe, first: Answer): Answer {
  const ends = new RequestEnds(cluster.parts.store, undefined);
  const unasked = new Set<string | undefined>(
    callsOf(requestOf(first)).flatMap((call) => sharingWorkloads(cluster, ends, call)),
  );
  let [answer, worst] = [first, first];
  for (let tries = 1; ; tries++) {
    if (GRADES.indexOf(gradeOf(answer)) > GRADES.indexOf(gradeOf(worst))) worst = answer;
    for (const { pod } of callsOf(requestOf(answer))) unasked.delete(ends.ownersOf(pod).at(-1)?.metadata.uid);
    if (unasked.size === 0 || gradeOf(worst) === 'failed') return worst;
    if (tries === MAX_TRIES) return { ...worst, hasMissedWorkload: true };
    answer = answersTo(cluster, new Map([[probe, probe.order]])).get(probe) ?? answer;
  }
}

/** The UIDs of the workloads among which chance has chosen for this call. Empty if there was no choice. */
function sharingWorkloads(cluster: Cluster, ends: RequestEnds, call: LoggedRequest): readonly (string | undefined)[] {
  const model = cluster.parts.application.at();
  const backends = weightedBackends(cluster, ends, call);
  const keys = backends.length > 0 ? backends : [ends.serviceOf(call)];
  const services = keys.flatMap((key) => (cluster.objectAt(`services/${key}`) as Service | undefined) ?? []);
  const serving = services
    .flatMap((service) => workloadsBehind(service, model))
    .filter(({ object }) => readyPodOf(object, model));
  return serving.length > 1 ? serving.map(({ object }) => object.metadata.uid) : [];
}

/** The Service that a proxy has chosen, and the others of the same rule of an HTTPRoute. */
function weightedBackends(cluster: Cluster, ends: RequestEnds, call: LoggedRequest): readonly string[] {
  const { route, backend } = call.choice ?? {};
  if (typeof backend !== 'object') return backend === undefined ? [] : [backend];
  const references = itemsAt(cluster.objectAt(`${ROUTE_PLURALS.HTTPRoute}/${route?.key}`), [
    'spec',
    'rules',
    backend.rule,
    'backendRefs',
  ]);
  return references.flatMap((reference, index) => {
    const key = ends.backendOf({ ...call, choice: { ...call.choice, backend: { rule: backend.rule, index } } });
    return valueAt(reference, ['weight']) === 0 ? [] : (key ?? []);
  });
}

function callsOf(request: LoggedRequest): readonly LoggedRequest[] {
  return [request, ...(request.calls ?? []).flatMap(callsOf)];
}
