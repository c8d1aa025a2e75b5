// The causes that concern nodes, resources, quotas and autoscalers.
import type { CauseEntries } from '../entry.ts';

export const schedulingCauses = {
  'autoscaler-idle': {
    meaning: 'An autoscaler lacks its metrics, or has reached its limit.',
    in: { why: true },
    origin: 'cluster',
  },
  'autoscaler-needs-request': {
    meaning: 'An autoscaler measures utilization, and a container has no request.',
    in: { check: true },
    title: 'The autoscaler needs a request.',
  },
  'dead-machine': {
    meaning: 'A dead node gets requests until its failure is detected.',
    in: { remark: true },
    origin: 'cluster',
  },
  'device-claim-invalid': {
    meaning: 'A claim for devices, its template or its class is missing or invalid.',
    in: { why: true },
  },
  'limit-range-violated': {
    meaning: 'A LimitRange rejects the requests or limits of a pod.',
    in: { check: true },
    title: 'A LimitRange rejects the pods.',
    futureTitle: 'A LimitRange will reject the pods.',
  },
  'memory-limit-too-small': {
    meaning: 'The memory limit is below the heap size, or below what the program needs.',
    in: { check: true, change: true },
    title: 'The memory limit is too small.',
    observedAs: 'out-of-memory',
  },
  'missing-scale-target': {
    meaning: 'An autoscaler names a workload that does not exist or cannot be scaled.',
    in: { check: true },
    title: 'The autoscaler has no target.',
  },
  'more-replicas-than-nodes': {
    meaning: 'Only one pod fits on each node, and there are more replicas than nodes.',
    in: { check: true },
    title: 'There are too few nodes.',
  },
  'no-device': { meaning: 'No node has a free device for a claim.', in: { why: true }, origin: 'cluster' },
  'no-node': { meaning: 'The cluster has no node of the sort that a pod needs.', in: { why: true }, origin: 'cluster' },
  'no-node-fits': {
    meaning: 'A pod asks for a label that no node has, or for a node whose taint it does not tolerate.',
    in: { check: true },
    origin: 'cluster',
    title: 'No node fits the pods.',
  },
  'node-lacks-feature': { meaning: 'A node lacks a feature that a pod needs.', in: { why: true }, origin: 'cluster' },
  'node-not-ready': { meaning: 'A node reports that it is not ready.', in: { why: true }, origin: 'cluster' },
  'node-unavailable': {
    meaning: 'A node is cordoned or short of a resource, or its kubelet does not run.',
    in: { why: true },
    origin: 'cluster',
  },
  'not-spread': { meaning: 'All pods of a workload can land on one node or in one zone.', in: { test: true } },
  'out-of-memory': { meaning: 'A container was killed because it ran out of memory.', in: { why: true } },
  'pods-refused': { meaning: 'The API server rejects the pods that a controller creates.', in: { why: true } },
  'quota-has-no-room': {
    meaning: 'The pods need more than a ResourceQuota allows.',
    in: { check: true, test: 'full-quota' },
    title: 'The quota has no room.',
  },
  'quota-needs-resources': {
    meaning: 'A ResourceQuota counts a resource that a container does not set.',
    in: { check: true },
    title: 'The quota needs resources.',
  },
  'replicas-beside-autoscaler': {
    meaning: 'A workload with an autoscaler sets replicas, so each apply resets the count.',
    in: { check: true },
    title: 'Each apply resets the replicas.',
  },
  'replicas-reset': {
    meaning: 'A change resets the replicas of a workload that has an autoscaler.',
    in: { change: true },
  },
  'scaled-to-zero': {
    meaning: 'A workload has no pods, because it is scaled to zero.',
    in: { why: true, change: true },
  },
  'two-autoscalers': {
    meaning: 'Two autoscalers control one workload.',
    in: { check: true },
    title: 'Two autoscalers compete.',
  },
  unschedulable: { meaning: 'The scheduler finds no node for a pod.', in: { why: true } },
  'wrong-unit': {
    meaning: 'A request or limit has a unit that makes it far too small or too large.',
    in: { check: true },
    title: 'The unit is wrong.',
    observedAs: 'out-of-memory',
  },
} as const satisfies CauseEntries;
