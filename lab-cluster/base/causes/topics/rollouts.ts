// The causes that concern updates, evictions and deletions.
import type { CauseEntries } from '../entry.ts';

export const rolloutCauses = {
  'all-pods-replaced': { meaning: 'An update stops all pods before a new one is ready.', in: { test: true } },
  'assumed-prestop': {
    meaning: 'A preStop hook runs a command that its image may not have.',
    in: { test: true },
    origin: 'gap',
  },
  'bare-pod': { meaning: 'No controller replaces a Pod.', in: { test: true } },
  'budget-allows-no-eviction': {
    meaning: 'A PodDisruptionBudget never allows an eviction, so a drain hangs.',
    in: { check: true, test: 'strict-budget' },
    title: 'The PDB allows no evictions.',
    alsoIgnores: 'overlapping-budgets',
  },
  'containers-restarted': { meaning: 'A change restarts containers in their pods.', in: { change: true } },
  'disk-blocks-update': {
    meaning: 'In a rolling update, the new pod needs the disk that the old pod holds.',
    in: { check: true },
    title: 'The old pod holds the disk.',
  },
  'eviction-blocked': { meaning: 'A PodDisruptionBudget allows no eviction at present.', in: { why: true } },
  'failing-prestop': {
    meaning: 'A preStop hook fails, so its container stops while it still gets requests.',
    in: { test: true },
  },
  'fails-at-restart': { meaning: 'After a change, the running pods work and new ones fail.', in: { effect: true } },
  'loose-budget': { meaning: 'A PodDisruptionBudget lets drains evict all ready pods.', in: { test: true } },
  'no-budget': { meaning: 'Without a PodDisruptionBudget, drains evict all ready pods.', in: { test: true } },
  'no-prestop': {
    meaning: 'A container without a preStop hook stops while it still gets requests.',
    in: { test: true },
  },
  'no-rollout': {
    meaning: 'A workload does not replace its pods after a change of its template.',
    in: { change: true },
  },
  'no-room-for-update': {
    meaning: 'A quota, a host port or anti-affinity leaves no room for the additional pod of a rolling update.',
    in: { check: true },
    title: 'An update has no room.',
    alsoIgnores: 'full-quota',
  },
  'overlapping-budgets': { meaning: 'Two PodDisruptionBudgets select one pod, so a drain hangs.', in: { test: true } },
  paused: {
    meaning: 'A rollout is paused, or a Job or CronJob is suspended or waits for its previous run.',
    in: { why: true },
  },
  'pod-outdated': { meaning: 'A pod or a Job still has an earlier template.', in: { why: true } },
  'previous-version': { meaning: 'In an upgrade, the old pods end with their old hooks.', in: { remark: true } },
  'ready-too-early': { meaning: 'A pod gets requests before its port is open.', in: { test: true } },
  'release-label-is-immutable': {
    meaning: 'A label with a version is in a selector or claim template, which cannot change.',
    in: { check: true },
    title: 'This label cannot change.',
  },
  'retry-pending': {
    meaning: 'The cause is gone, and Kubernetes has not tried again yet.',
    in: { why: true },
    origin: 'cluster',
  },
  'short-grace-period': { meaning: 'The grace period ends before the preStop sleep.', in: { test: true } },
  'short-prestop': { meaning: 'A preStop sleep ends while its pod still gets requests.', in: { test: true } },
  'single-replica': {
    meaning: 'The only pod of a workload is gone before its replacement is ready.',
    in: { test: true },
  },
  'template-changed': { meaning: 'A change of a template replaces the pods.', in: { change: true } },
  terminating: { meaning: 'An object is being deleted, and something holds it.', in: { why: true } },
  unavailable: {
    meaning: 'A change leaves a Service without ready pods for a while, or a workload with too few.',
    in: { effect: true },
  },
  'unknown-prestop': {
    meaning: 'Requests are lost unless a preStop hook of unknown duration waits.',
    in: { remark: true },
    origin: 'gap',
  },
  'update-held': { meaning: 'The update strategy of a workload keeps its old pods.', in: { why: true } },
  'update-strategy': {
    meaning: 'The update strategy of a workload leaves it with too few ready pods during a change.',
    in: { change: true },
  },
  'waits-for-pod': { meaning: 'A rollout waits for a pod that was not ready before the change.', in: { change: true } },
} as const satisfies CauseEntries;
