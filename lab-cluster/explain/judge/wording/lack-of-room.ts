// The sentences and repairs for the causes that lack-of-room.ts finds.
import type { MilliResources } from '../../../api/core/pod/pod-resources.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { spellMilli } from '../../../api/shared/quantities/quantity.ts';
import { isExtendedResource } from '../../../api/shared/quantities/resource-names.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { remedy, remedyTarget, stepCommand } from '../../../base/text/remedy.ts';
import { type Advice, safe } from '../../../base/text/repair-harm.ts';
import { stopFirst } from '../../../manifests/application/hazards/reading/replicas.ts';
import { defineCauses } from '../diagnosis.ts';

export type RoomRepair = { readonly workload: KubeObject } & (
  | { readonly type: 'lower-requests'; readonly container: string; readonly amounts: MilliResources; readonly stuck: readonly Pod[] }
  | { readonly type: 'stop-first' }
);

export const roomCauses = defineCauses({
  /** `node` has the most room among those that lack it. `largest` is what the largest node offers when it is empty. */
  noRoom(evidence: { resource: string; requested: number; free: number; node: string; largest: number; repair: RoomRepair | undefined }) {
    const { resource, requested, free, node, largest, repair } = evidence;
    if (largest === 0 && isExtendedResource(resource)) {
      const next = safe(`Install a device plugin or DRA driver that offers ${resource}, or remove the request`);
      return { because: `The pod requests ${resource}, and no node has any`, next };
    }
    const isTooLarge = requested > largest;
    const left = free > 0 ? `only ${spellMilli(resource, free)}` : 'none';
    const room = isTooLarge ? `the largest node has ${spellMilli(resource, largest)}` : `${node} has ${left} left`;
    const inWords = safe(`Lower the pod's request for ${resource}, or add a ${isTooLarge ? 'larger node' : 'node'}`);
    return {
      because: `The pod requests ${spellMilli(resource, requested)} ${resource}, and ${room}`,
      steps: isTooLarge ? [] : ['The scheduler adds up the requests of the pods on a node, however little they really use'],
      // The amounts fit the simulated nodes, so a report about files leaves them out.
      next: repair === undefined ? inWords : { ...adviceFor(repair), forFiles: inWords.text },
    };
  },
});

function adviceFor(repair: RoomRepair): Advice {
  const { workload } = repair;
  if (repair.type === 'stop-first') return stopFirst(workload);
  const { container, stuck } = repair;
  const amounts = Object.entries(repair.amounts);
  const total = listed(amounts.map(([resource, milli]) => amountText(resource, milli)));
  const text = `Request at most ${total} for container ${container}`;
  if (workload.kind === 'Pod') return safe(text);
  const target = remedyTarget(`${workload.kind.toLowerCase()}s`, workload.metadata);
  const requests = Object.fromEntries(amounts.map(([resource, milli]) => [resource, spellMilli(resource, milli)]));
  const deletions = stuck.map(({ metadata }) => ({ do: 'delete', target: remedyTarget('pods', metadata) }) as const);
  const edit = remedy(`Request ${total}`, { do: 'set-requests', target, container, requests }, ...deletions);
  return { ...safe(`${text}, so that every pod has room during the rollout`, edit.steps.map(stepCommand).join(' && ')), remedy: edit };
}

function amountText(resource: string, milli: number): string {
  return resource === 'cpu' ? counted(milli / 1000, 'CPU') : `${spellMilli(resource, milli)} of ${resource}`;
}
