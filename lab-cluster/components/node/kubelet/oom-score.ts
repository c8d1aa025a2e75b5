// Computes how readily the kernel kills a container when its node runs out of memory. Models pkg/kubelet/qos/policy.go.
// Simplified: only /proc shows the value, and requests of the pod itself do not count.
import { qosClassOf } from '../../../api/core/pod/pod-resources.ts';
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { milliValue } from '../../../api/shared/quantities/quantity.ts';

export function oomScoreAdjust({ spec, status }: Pod, container: Container, nodeMemory: string): number {
  const qosClass = status.qosClass ?? qosClassOf(spec);
  if (qosClass === 'Guaranteed' || spec.priorityClassName === 'system-node-critical') return -997;
  if (qosClass === 'BestEffort') return 1000;
  const requestOf = ({ resources }: Container): number => milliValue(resources?.requests?.['memory']);
  // A sidecar is never the first victim in its pod.
  const least = container.restartPolicy === 'Always' ? Math.min(...spec.containers.map(requestOf)) : 0;
  const share = Math.floor((1000 * Math.max(least, requestOf(container))) / milliValue(nodeMemory));
  return Math.min(999, Math.max(3, 1000 - share));
}
