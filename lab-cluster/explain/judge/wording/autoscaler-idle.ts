// The sentences and repairs for the causes that autoscaler-idle.ts finds.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { type Advice, inCluster, lastResort, NO_ADVICE, safe } from '../../../base/text/repair-harm.ts';
import { defineCausesOf } from '../diagnosis.ts';
import { titles } from '../healthy/summary.ts';

const METRICS_SERVER = 'https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml';

export const autoscalerCauses = defineCausesOf('does not scale', {
  targetAtZero: ({ kind, name }: { kind: string; name: string }) => ({
    because: 'its target has 0 replicas, which turns autoscaling off',
    next: safe(`Set spec.replicas of ${kind} ${name} to 1 or more`),
  }),
  foreignPod: ({ message, target, owner }: { message: string; target: KubeObject; owner: KubeObject }) => ({
    because: `${message}; the selector of ${titles([target])} also matches ${titles([owner])}`,
    steps: ['An autoscaler measures all pods that match the selector of its target, also those of other workloads'],
    next: lastResort(
      `Give ${titles([owner])} the request too, and its use will count as well`,
      'downtime',
      'create it again, with pod labels that this selector does not match',
    ),
  }),
  ownPodWithoutRequest: ({ message, target }: { message: string; target: KubeObject }) => ({
    because: message,
    steps: ['Each container of each pod needs the request, also a sidecar, or a pod of an earlier template'],
    next: inCluster(`Compare that pod with the template of ${titles([target])}`),
  }),
  noMetricsServer: () => ({
    because: 'the cluster has no metrics server, so nothing serves the API metrics.k8s.io',
    steps: [
      'Where kubelets sign their own certificates, as with kubeadm or kind, metrics-server needs the argument --kubelet-insecure-tls',
    ],
    next: safe('Install metrics-server', `kubectl apply -f ${METRICS_SERVER}`),
  }),
  reported: ({ reason, message }: { reason: string; message: string }) => ({
    because: message,
    next: adviceOn(reason),
  }),
  atMaximum: ({ maxReplicas }: { maxReplicas: number }) => ({
    state: 'adds no more pods',
    because: `it has reached its maximum of ${maxReplicas}, and the metrics ask for more`,
    next: safe('Raise spec.maxReplicas'),
  }),
});

/** The reason of the condition names the type of the metric, as in FailedGetExternalMetric. */
function adviceOn(reason: string): Advice {
  if (reason.endsWith('ResourceMetric')) return safe('Check that the metrics exist', 'kubectl top pods');
  if (reason.endsWith('Metric'))
    return inCluster('Check that a metrics adapter serves this metric', 'kubectl get apiservices | grep metrics');
  return NO_ADVICE;
}
