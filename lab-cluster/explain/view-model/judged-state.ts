// The state of a pod in the legend, for boxes and requests. The judge adds what the status of a pod does not tell.
import type { Pod } from '../../api/core/pod/types.ts';
import { type LiveState, podState } from '../../pictures/legend/states.ts';
import { isBlockedCaller } from '../judge/cause.ts';
import type { Why } from '../judge/why-types.ts';
import { podHealth } from './pod-health.ts';

export function judgedState(pod: Pod, why: Why | undefined): LiveState {
  const state = podState({ ...podHealth(pod), terminating: pod.metadata.deletionTimestamp !== undefined });
  if (why?.verdict !== 'broken' || (state !== 'ready' && state !== 'starting')) return state;
  if (state === 'ready' && isBlockedCaller(why.cause)) return 'waiting';
  // A pod that has not run a container yet has not failed. Something keeps it from starting.
  return pod.status.phase === 'Pending' ? 'waiting' : 'failing';
}
