// Compares the two versions of each Service, for the harms that no request of the run shows.
import type { Service } from '../../../../api/core/service/types.ts';
import { listed } from '../../../../base/text/phrases.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { workloadCounts } from '../../../../explain/view-model/workload-counts.ts';
import { podPortOf, workloadsOf } from '../../../../manifests/application/hazards/network/policy-reach.ts';
import { objectNameOf, titleOf } from '../../../../manifests/application/object-names.ts';
import { lastingOf, repositoryOf } from '../../../../manifests/application/successors.ts';
import type { Workload } from '../../../../manifests/application/workload.ts';
import { fieldsBelow } from '../../../forecast/changed-fields.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { ROLLING_KINDS } from '../../../runner/restart.ts';
import { idOf, isWell } from '../../watch/snapshot.ts';
import { titlesOf } from '../../watch/words.ts';

export function updatedServices(observed: Observed): readonly Finding[] {
  return [...observed.changes.values()].flatMap(({ before, after }) => {
    if (before === undefined || after?.kind !== 'Service' || after.apiVersion !== 'v1') return [];
    return [movedPorts, lostAddresses, mixedBackends].flatMap((rule) =>
      rule(before as Service, after as Service, observed),
    );
  });
}

/**
 * The Service moves before its pods. That does not fail, because a program may listen on a port that it does not
 * declare.
 */
function movedPorts(old: Service, object: Service, { before, after }: Observed): readonly Finding[] {
  if (!isWell(before.rulings.get(idOf(old))) || !isWell(after.rulings.get(idOf(object)))) return [];
  const [oldPorts, newPorts] = [
    workloadsOf(old, before.model.around).flatMap(portsOf),
    workloadsOf(object, after.model.around).flatMap(portsOf),
  ];
  return (object.spec.ports ?? []).flatMap(({ port, name: portName, targetPort }, index): readonly Finding[] => {
    const { ports = [] } = old.spec;
    const target = (ports.find((each) => each.port === port) ?? ports.find((each) => each.name === portName))
      ?.targetPort;
    if (target === undefined) return [];
    const from = oldPorts.find(({ name, containerPort }) => name === target || containerPort === target);
    const isTarget = ({ containerPort }: { containerPort: number }): boolean => containerPort === targetPort;
    if (from === undefined || oldPorts.some(isTarget) || !newPorts.some(isTarget)) return [];
    const text = `${titleOf(object)} sends to port ${targetPort} at once, while the old pods still have port ${from.containerPort}. Requests to them can fail.`;
    const advice = safe('Use a name as targetPort in both versions');
    const fields = [['spec', 'ports', index, 'targetPort']];
    return [{ kind: 'unavailable', reason: 'port-moved', object, fields, others: [from.owner], text, advice }];
  });
}

function portsOf({ object, containers }: Workload) {
  return containers
    .flatMap(({ container }) => container.ports ?? [])
    .map((port) => ({ ...port, owner: objectNameOf(object) }));
}

function lostAddresses(old: Service, object: Service, { changes }: Observed): readonly Finding[] {
  const { previous, fields = [] } = changes.get(idOf(object)) ?? {};
  if (previous === undefined) return [];
  const [had, has] = [nodePortsOf(old), nodePortsOf(object)];
  // The user's cluster has allocated other numbers than the simulation.
  const fixed = nodePortsOf(previous as Service).filter((port) => !has.includes(port));
  const lost = [
    ...(old.spec.type === 'LoadBalancer' && object.spec.type !== 'LoadBalancer' ? ['its load balancer'] : []),
    ...fixed.map((port) => `node port ${port}`),
    ...(fixed.length === 0 && had.length > 0 && has.length === 0
      ? [had.length === 1 ? 'its node port' : 'its node ports']
      : []),
  ];
  if (lost.length === 0) return [];
  const causes = ['type', 'ports'].flatMap((name) => fieldsBelow(fields, 'spec', name));
  const text = `${titleOf(object)} loses ${listed(lost)}. Clients outside the cluster can no longer connect there.`;
  const advice = safe('Move those clients to another address first');
  return [{ kind: 'may-fail', reason: 'address-lost', object, fields: causes, text, advice }];
}

function nodePortsOf({ spec }: Service): readonly number[] {
  return [...new Set(spec.ports?.flatMap(({ nodePort }) => nodePort || []))];
}

/** It keeps its pods, and now also selects those of another program. A canary has the same image in another version. */
function mixedBackends(old: Service, object: Service, { before, after }: Observed): readonly Finding[] {
  if (object.spec.clusterIP === 'None') return [];
  const selected = new Set(workloadsOf(old, before.model.around).map((each) => idOf(each.object)));
  const all = workloadsOf(object, after.model.around).filter(hasPods);
  const kept = all.filter((each) => selected.has(idOf(each.object)));
  const programs = new Set(kept.flatMap(lastingOf).map(repositoryOf));
  const sharesPort = (added: Workload): boolean =>
    (object.spec.ports ?? []).some((port) => podPortOf(port, added) && kept.some((each) => podPortOf(port, each)));
  const hasOtherImage = (each: Workload): boolean =>
    !lastingOf(each).some((placed) => programs.has(repositoryOf(placed)));
  const added = all.filter((each) => hasOtherImage(each) && sharesPort(each));
  if (added.length === 0) return [];
  const others = added.map((each) => objectNameOf(each.object));
  const text = `${titleOf(object)} now also selects the pods of ${titlesOf(others)}, which run another image. They get some of the requests for ${titlesOf(kept.map((each) => each.object))}.`;
  const advice = safe('Give the new pods labels that the selector does not match');
  return [{ kind: 'may-fail', reason: 'backends-mixed', object, fields: [['spec', 'selector']], others, text, advice }];
}

function hasPods({ object }: Workload): boolean {
  return ROLLING_KINDS.includes(object.kind) && workloadCounts(object).wanted > 0;
}
