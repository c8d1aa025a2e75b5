// Says in two sentences what the small cluster does after the user has deleted a pod.
import type { SmallClusterFrame } from '../protocol.ts';

export function captionOf({ pods, replicas }: Pick<SmallClusterFrame, 'pods' | 'replicas'>): readonly [string, string] {
  const ready = pods.filter(({ state }) => state === 'ready').length;
  const starting = pods.filter(({ state, node }) => state !== 'ready' && state !== 'stopping' && node !== '');
  if (ready >= replicas) return [`${replicas} again.`, 'Kubernetes keeps what you asked for.'];
  if (starting.length === 0)
    return [
      'You deleted a pod.',
      ['No pod is left to answer.', 'The other one still answers.'][ready] ?? 'The others still answer.',
    ];
  const start =
    starting.length === 1 ? `A new one starts on ${starting[0]?.node}.` : `${starting.length} new ones start.`;
  return [`${replicas} wanted, ${ready} left.`, start];
}
