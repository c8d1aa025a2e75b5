// Reads from a pod's records what its kubelet waits for. No status shows that.
import type { Pod } from '../../api/core/pod/types.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { Micros } from '../../base/sim/sim.ts';
import { type ProbeKind, podRecords, findInPod } from '../../components/node/pod-records.ts';
import type { KubeletWait } from '../../explain/judge/question.ts';

export function kubeletWaitAt(kernel: Kernel, { metadata }: Pod, timeUs: Micros): KubeletWait | undefined {
  const ended = new Set<string>();
  for (const record of podRecords(kernel, metadata.uid).toReversed()) {
    const { name, atUs } = record;
    if (atUs > timeUs || ended.has(name)) continue;
    const since = { name, seconds: (timeUs - atUs) / 1_000_000 };
    if (record.kind === 'exit') ended.add(name);
    if (record.kind === 'signal') return { ...since, for: 'exit', isSignalIgnored: record.isIgnored === true };
    if (record.kind === 'pull' && (record.untilUs ?? Infinity) > timeUs) return { ...since, for: 'pull' };
    if (record.kind === 'hook' && (record.result === 'running' || atUs + record.tookUs > timeUs))
      return { ...since, for: record.hook };
  }
  return undefined;
}

/** The output of a probe whose newest result is a failure. The kubelet leaves out events when a pod has had many. */
export function probeFailureAt(
  kernel: Kernel,
  { metadata }: Pod,
  name: string,
  probe: ProbeKind,
  timeUs: Micros,
): string | undefined {
  const newest = findInPod(
    kernel,
    metadata.uid,
    'probe',
    (each) => each.name === name && each.probe === probe && each.atUs <= timeUs,
  );
  return newest?.result === 'failed' ? (newest.outputs.at(-1)?.value ?? '') : undefined;
}
