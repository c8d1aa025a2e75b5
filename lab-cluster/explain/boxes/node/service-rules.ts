// The Service rules in a node's kernel at a moment, with one of them as an example.
import type { NodeBox, ServiceRules } from '../../../pictures/inside/node/node-types.ts';
import { rulesKept, rulesWritten } from '../../../components/node/kube-proxy/decisions.ts';
import type { ServiceBlock } from '../../../components/node/kube-proxy/service-block.ts';
import { hasEnded } from '../machine-source.ts';
import { type NodeSource, processesOf } from './node-source.ts';

export function rulesAt(source: NodeSource, podIp: string, service: string | undefined): NodeBox['rules'] {
  const { atUs, name, rules } = source;
  if (source.stateOf('machine', name) === 'stopped') return 'none';
  const switches = source.changesOf('machine', name);
  const syncs = source.spans.filter(({ end }) => rulesWritten.factsOf(end) ?? rulesKept.factsOf(end));
  if (syncs.every((span) => hasEnded(span, atUs)) && switches.every((change) => change.atUs <= atUs))
    return rules
      ? { mode: rules.mode, services: rules.blocks.length, example: exampleOf(rules.blocks, podIp, service) }
      : 'none';
  // A reboot clears the kernel.
  const bootUs = switches.findLast((change) => change.atUs <= atUs)?.atUs ?? 0;
  const ends = syncs.filter((span) => hasEnded(span, atUs) && span.startUs >= bootUs).map(({ end }) => end);
  const sync = rulesWritten.factsOf(ends.at(-1)) ?? rulesKept.factsOf(ends.at(-1));
  const written = ends.flatMap((end) => rulesWritten.factsOf(end) ?? []).at(-1);
  const blocks = written?.changes.flatMap(({ next }) => next ?? []) ?? [];
  if (sync) return { mode: sync.mode, services: sync.services, example: exampleOf(blocks, podIp, service) };
  const hasRun = source
    .changesOf('process', processesOf(source).proxy)
    .some((change) => change.atUs >= bootUs && change.atUs <= atUs);
  return hasRun ? 'unrecorded' : 'none';
}

/** The followed Service, one of the followed pod, or else one of the user's. */
function exampleOf(
  blocks: readonly ServiceBlock[],
  podIp: string,
  service: string | undefined,
): ServiceRules['example'] {
  const block =
    blocks.find(({ key }) => key === service) ??
    blocks.find(({ addresses }) => addresses.some((address) => address.startsWith(`${podIp}:`))) ??
    blocks.find(({ key }) => key !== 'default/kubernetes' && !key.startsWith('kube-system/')) ??
    blocks[0];
  if (block === undefined) return undefined;
  const { clusterIP, ports } = block.service.spec;
  return { service: block.key, address: `${clusterIP}:${ports?.[0]?.port}`, endpoints: block.readyEndpoints };
}
