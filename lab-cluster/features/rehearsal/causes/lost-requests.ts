// Explains a request that was lost, by what had happened to the pod that should have answered it.
import { lastingStatuses } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { holdsOwnData } from '../run/data-folders.ts';
import type { RehearsalRun } from '../run/rehearsal-run.ts';
import type { Loss, WorkloadLoss } from '../run/symptom.ts';
import { serverOf, wantedPods } from '../run/workloads.ts';
import { defineWording, type Explanation } from './cause.ts';
import { whyEndingPodFails } from './ending-pods.ts';
import { barePod, whyNoPodIsReady } from './missing-pods.ts';
import { undeclaredTarget } from './ports.ts';
import { keepsRestarting } from './restarts.ts';

const words = defineWording({
  publishesUnready: ({ service }: Loss) => ({
    because: `Service ${service.metadata.name} also sends requests to pods that are not ready`,
    advice: safe('Use this setting only in a headless Service for peers'),
  }),
  changedService: ({ field, loss }: { field: 'selector' | 'ports'; loss: Loss }) => ({
    because: `the upgrade changes the ${field} of Service ${loss.service.metadata.name} while the old pods still serve it`,
    advice: safe(
      field === 'ports'
        ? 'Keep the port, and use a name as targetPort in both versions'
        : 'Give the pods the new labels in one release, and change the selector in the next',
    ),
  }),
  holdsData: () => ({ because: 'one pod holds the data, and only a program that replicates it could avoid the pause' }),
  undetected: () => ({ because: 'a dead node still gets requests until its failure is detected' }),
  deadDns: () => ({
    because: "its other pods failed while a pod of the cluster's DNS was on a dead node",
    advice: safe('Check whether its probes depend on DNS'),
  }),
  noProbe: (name: string) => ({
    because: `container ${name} has no readiness probe, so a new pod gets requests before its program listens`,
  }),
  earlyProbe: ({ name, port }: { name: string; port: number }) => ({
    because: `the readiness probe of container ${name} passes before port ${port} is open`,
  }),
});

export function whyRequestIsLost(loss: Loss, run: RehearsalRun): Explanation | undefined {
  const { workload } = loss;
  const served = workload && { ...loss, workload };
  return (
    undeclaredTarget(loss, run) ??
    barePod(loss.object, run) ??
    keepsRestarting(loss, run) ??
    (served && deadEndpoints(served, run)) ??
    changedService(loss, run) ??
    (served && singleCopy(served, run)) ??
    (loss.fate === 'dead-machine' ? { cause: 'dead-machine', ...words.undetected() } : served && byFate(served, run))
  );
}

function byFate(loss: WorkloadLoss, run: RehearsalRun): Explanation | undefined {
  if (loss.fate === 'no-pods') return whyNoPodIsReady(loss, run) ?? lostDns(run);
  if (loss.fate === 'closed') return lostDns(run) ?? readyTooEarly(loss, run);
  return loss.fate === 'ending' ? whyEndingPodFails(loss, run) : undefined;
}

/** A Service that publishes unready pods sends requests to those that start, end or have died. */
function deadEndpoints(loss: WorkloadLoss, run: RehearsalRun): Explanation | undefined {
  const { service, fate } = loss;
  if (service.spec.publishNotReadyAddresses !== true || run.disturbance === 'none') return undefined;
  if (fate !== 'closed' && fate !== 'ending') return undefined;
  return {
    cause: 'dead-endpoints',
    object: service,
    field: ['spec', 'publishNotReadyAddresses'],
    ...words.publishesUnready(loss),
  };
}

/** An upgrade changes a Service at once, while its pods change one by one. */
function changedService(loss: Loss, run: RehearsalRun): Explanation | undefined {
  if (run.disturbance !== 'update') return undefined;
  const { service, fate, pod, port } = loss;
  const first = run.store.versionsOf(run.keyOf(service))[0]?.value;
  const field = fate === 'no-pods' ? 'selector' : 'ports';
  const hasPort = pod?.spec.containers.some(({ ports }) => ports?.some(({ containerPort }) => containerPort === port));
  if ((field === 'ports' && hasPort !== false) || deepEqual(valueAt(first, ['spec', field]), service.spec[field]))
    return undefined;
  return {
    cause: 'changed-service',
    object: service,
    field: ['spec', field],
    ...words.changedService({ field, loss }),
  };
}

/** The only pod of a database cannot be replaced without a pause. More replicas would not share its data. */
function singleCopy(loss: WorkloadLoss, run: RehearsalRun): Explanation | undefined {
  if (loss.fate !== 'no-pods' && !run.deadNodes.has(loss.pod?.spec.nodeName ?? '')) return undefined;
  if (run.disturbance === 'none' || wantedPods(loss) !== 1 || !holdsOwnData(run, loss.workload)) return undefined;
  return { cause: 'single-copy', isOpenEnded: run.disturbance === 'power-loss', ...words.holdsData() };
}

/** Pods on living machines have failed while a pod of the cluster's DNS was dead, so the cluster may be the reason. */
function lostDns(run: RehearsalRun): Explanation | undefined {
  const servers = run.store.listAt<Pod>('pods').filter(({ metadata }) => metadata.labels?.['k8s-app'] === 'kube-dns');
  return servers.some(({ spec }) => run.deadNodes.has(spec.nodeName ?? ''))
    ? { cause: 'lost-dns', ...words.deadDns() }
    : undefined;
}

function readyTooEarly({ workload, port, pod }: WorkloadLoss, run: RehearsalRun): Explanation | undefined {
  const { container, path } = serverOf(workload, port);
  const { name } = container;
  const hasRestarted =
    pod !== undefined && lastingStatuses(pod).some((status) => status.name === name && status.restartCount > 0);
  if (run.disturbance === 'none' || hasRestarted) return undefined;
  if (container.readinessProbe === undefined) return { cause: 'ready-too-early', field: path, ...words.noProbe(name) };
  return { cause: 'ready-too-early', field: [...path, 'readinessProbe'], ...words.earlyProbe({ name, port }) };
}
