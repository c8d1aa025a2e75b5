// Gives the request flow its view of a cluster.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { podRecords } from '../../components/node/pod-records.ts';
import { nodeLoads } from '../../components/scheduler/node-loads.ts';
import { explainDecision } from '../../components/scheduler/explain.ts';
import type { Cluster } from '../cluster-types.ts';
import type { FlowSource } from '../../explain/request-flow/flow-source.ts';
import { deniedAccess } from '../../explain/request-flow/subjects/denied-access.ts';
import { LazyRow } from '../../explain/view-model/span-row.ts';
import { objectOfKey } from './observe-store.ts';
import { disclosureOf } from './secrecy.ts';

export function flowSource(cluster: Cluster): FlowSource {
  const { store, kernel, application } = cluster.parts;
  const objects = new Map<string, string | undefined>();
  return disclosureOf(cluster).flowSource({
    catalog: store.catalog,
    nowUs: cluster.nowUs,
    span(id) {
      const record = kernel.trace.get(id);
      return record && new LazyRow(record, record.end);
    },
    withCause: (span, cause) => new LazyRow(span, kernel.trace.get(span.id)?.end ?? {}, cause),
    endOf: (id) => kernel.trace.get(id)?.end ?? {},
    detail: (id) => kernel.trace.get(id)?.end.detail,
    *spansFrom(fromUs, ring) {
      for (const record of kernel.trace.between(fromUs, cluster.nowUs, ring === 'background'))
        yield new LazyRow(record, record.end);
    },
    application: (timeUs) => application.at(timeUs < cluster.nowUs ? timeUs : undefined),
    objectOfKey: (key) => objects.get(key) ?? objects.set(key, objectOfKey(key)?.object).get(key),
    podRecords: (uid) => podRecords(kernel, uid),
    machineOf: (process) => kernel.processes().find(({ name }) => name === process)?.machine.name,
    versions: (object, revision) => store.versionsAround(object, revision),
    objectAt: <T extends KubeObject>(object: string, timeUs: number) => store.objectAt(object, timeUs) as T | undefined,
    listAt: (plural, timeUs) => store.listAt(plural, timeUs),
    schedulerTable: explainDecision,
    nodeLoads,
    why: (object, timeUs) => cluster.why(object, timeUs < cluster.nowUs ? timeUs : undefined),
    deniedAccess: (access, timeUs, asked) => deniedAccess((plural) => store.listAt(plural, timeUs), access, asked),
    isAssumed: (pod) =>
      application
        .at()
        .assumptionsOf(pod)
        .some(({ about }) => about === 'image'),
  });
}
