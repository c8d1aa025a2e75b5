// Gives the readers of a workload their view of a cluster. All of it is read on demand, so a closed box costs nothing.
import { controllerOf, type KubeObject } from '../../api/shared/object/object.ts';
import { slot } from '../../base/sim/machine.ts';
import { type Lifetime, versionAt, type WorkloadSource } from '../../explain/boxes/workload/workload-source.ts';
import { withoutValuesOf } from '../../explain/judge/hidden-secrets.ts';
import { lookKey } from '../../pictures/legend/looks.ts';
import type { Cluster } from '../cluster-types.ts';
import type { ObjectVersion } from './observe-store.ts';
import { secretsAround } from './pod-secrets.ts';
import { readRequests } from './requests/read-requests.ts';
import { RequestEnds } from './requests/request-ends.ts';
import { runningTraffic } from '../traffic/traffic-action.ts';

/** Undefined if the object does not exist at that moment. */
export function workloadSource(cluster: Cluster, object: string, timeUs?: number): WorkloadSource | undefined {
  const { nowUs } = cluster;
  const { store, kernel, packets } = cluster.parts;
  const atUs = Math.min(timeUs ?? nowUs, nowUs);
  const pastUs = atUs < nowUs ? atUs : undefined;
  const workload = store.objectAt(object, pastUs);
  if (workload === undefined) return undefined;
  const { namespace = '', uid } = workload.metadata;
  const lifetimes = <T extends KubeObject>(plural: string, isWanted: (version: T) => boolean): readonly Lifetime<T>[] =>
    store
      .versionsIn(plural, namespace, atUs, (version) => isWanted(version as T))
      .flatMap((versions) => lifetimesIn<T>(versions))
      .filter(({ versions }) => versions.some(({ value }) => isWanted(value)))
      .sort((a, b) => a.createdUs - b.createdUs);
  const [life] = lifetimes(object.slice(0, object.indexOf('/')), ({ metadata }) => metadata.uid === uid);
  if (life === undefined || versionAt(life, atUs) === undefined) return undefined;
  const known = new Map<string, unknown>();
  const ends = new RequestEnds(store, pastUs);
  const secrets = secretsAround(store, workload, store.listAt('secrets', pastUs));
  return {
    ...{ atUs, nowUs, object, workload, life, lifetimes },
    completeFromUs: store.archive?.at(atUs)?.firstComplete.timeUs ?? 0,
    look: lookOf(cluster, workload),
    calendar: kernel.calendar,
    release: store.release,
    list: <T extends KubeObject>(plural: string, whenUs = atUs) =>
      store
        .listAt<T>(plural, whenUs < nowUs ? whenUs : undefined)
        .filter(({ metadata }) => (metadata.namespace ?? namespace) === namespace),
    why: (asked) => slot(known, asked, () => cluster.why(asked, pastUs)),
    isUsersWrite(commit) {
      let span = kernel.trace.get(commit);
      while (span !== undefined && ['commit', 'serve', 'request'].includes(span.kind))
        span = kernel.trace.get(span.cause);
      return span?.kind === 'input';
    },
    hasTraffic: (asked) => runningTraffic(cluster.parts).some(({ target }) => target === asked),
    readRequests: (reader) => readRequests(packets.requests, life.createdUs, reader),
    missedService(request) {
      if (request.pod === '') return ends.serviceOf(request);
      return request.calls?.length ? undefined : ends.backendOf(request);
    },
    masked: (text) => withoutValuesOf(secrets, text),
  };
}

function lookOf(cluster: Cluster, workload: KubeObject): WorkloadSource['look'] {
  const { namespace = '', name } = workload.metadata;
  const owner = controllerOf(workload);
  const key = lookKey(namespace, owner?.kind === 'CronJob' ? owner.name : name);
  // The picture gives workloads their looks, and the command has drawn none.
  if (!cluster.diagrams.looks.all.has(key)) cluster.picture();
  return cluster.diagrams.looks.all.get(key);
}

/** Several objects can have had the same name. */
function lifetimesIn<T extends KubeObject>(all: readonly ObjectVersion[]): readonly Lifetime<T>[] {
  const lifetimes: Lifetime<T>[] = [];
  let versions: Lifetime<T>['versions'][number][] = [];
  for (const [index, { value, timeUs, span }] of all.entries()) {
    if (value === undefined) continue;
    versions.push({ value: value as T, timeUs, span });
    const next = all[index + 1];
    if (next?.value?.metadata.uid === value.metadata.uid) continue;
    lifetimes.push({
      versions,
      last: value as T,
      createdUs: versions[0]?.timeUs ?? timeUs,
      goneUs: next?.timeUs ?? Infinity,
    });
    versions = [];
  }
  return lifetimes;
}
