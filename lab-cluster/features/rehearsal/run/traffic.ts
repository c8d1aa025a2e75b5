// Sends steady requests to the Services and routes of the application while a scenario disturbs it.
import type { Service } from '../../../api/core/service/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { matchesLabels } from '../../../api/shared/selectors/selector.ts';
import { kindKeyOf } from '../../../manifests/application/surroundings.ts';
import type { Workload } from '../../../manifests/application/workload.ts';
import { trafficAction } from '../../../cluster/traffic/traffic-action.ts';
import { SYNC_MS } from '../variations.ts';
import { LossReader } from './losses.ts';
import type { RehearsalRun } from './rehearsal-run.ts';
import { portsOfOtherContainers } from './service-ports.ts';
import type { Disturbance } from './symptom.ts';

/** A request has its result after so many seconds. */
const ANSWER_SECONDS = 3;
/** A dead machine loses requests for most of a minute, and an ending pod only for a moment. */
const RATES = { 'power-loss': 1, other: 5 } as const;

/** Reports each request that fails during `act`, or before all rules have followed it. */
export function underTraffic(run: RehearsalRun, disturbance: Disturbance, act: () => void): void {
  const { cluster } = run;
  const targets = targetsOf(run);
  const { rulesLagMs, balancerLagMs } = run.variation.timing;
  const lagSeconds = (rulesLagMs + SYNC_MS + (targets.some(followsPods) ? balancerLagMs : 0)) / 1000;
  run.waitForPrograms();
  run.wait(lagSeconds);
  const reader = new LossReader(run);
  const perSecond = RATES[disturbance === 'power-loss' ? disturbance : 'other'];
  for (const object of targets) {
    const morePorts = morePortsOf(run, object);
    const order = {
      action: 'start',
      target: run.keyOf(object),
      perSecond,
      isRehearsal: true,
      ...(morePorts.length > 0 && { morePorts }),
    } as const;
    cluster.act(trafficAction(order), ({ isRejected, lines }) => {
      if (isRejected) run.report({ type: 'untried', object, obstacle: { name: 'no-traffic', error: lines.join(' ') } });
    });
  }
  run.hasSentRequests ||= targets.some(isService);
  run.disturbance = disturbance;
  run.onSecond = () => reader.readUntil(cluster.nowUs - ANSWER_SECONDS * 1_000_000);
  act();
  run.wait(lagSeconds);
  cluster.act(trafficAction({ action: 'stop' }));
  run.wait(ANSWER_SECONDS);
  run.onSecond = undefined;
  // Only a deleted pod keeps answering after it has left its Service.
  if (disturbance === 'none' || disturbance === 'power-loss') return;
  const asked = new Set(targets.map((object) => run.keyOf(object)));
  for (const service of run.objects.filter(isService)) if (asked.has(run.keyOf(service))) reader.reportRace(service);
}

/** Its load balancer sends only to the nodes that have one of its pods. */
export function followsPods(object: KubeObject): boolean {
  return isService(object) && object.spec.type === 'LoadBalancer' && object.spec.externalTrafficPolicy === 'Local';
}

export function servicesOf(run: RehearsalRun, workload: Workload): readonly Service[] {
  return run.objects.filter(isService).filter((service) => selects(service, workload));
}

/** A headless Service beside another one, or one that lists unready pods, is for peers. */
export function clientServicesOf(run: RehearsalRun, workload: Workload): readonly Service[] {
  const all = servicesOf(run, workload);
  const balanced = all.filter(({ spec }) => spec.clusterIP !== 'None');
  return balanced.length > 0
    ? balanced
    : all.filter(({ spec }) => spec.publishNotReadyAddresses !== true && spec.ports?.length);
}

function morePortsOf(run: RehearsalRun, object: KubeObject): readonly number[] {
  if (!isService(object) || (object.spec.ports?.length ?? 0) < 2) return [];
  return run.workloads.flatMap((workload) =>
    selects(object, workload) ? portsOfOtherContainers(run, object, workload) : [],
  );
}

function targetsOf(run: RehearsalRun): readonly KubeObject[] {
  const { objects, workloads } = run;
  const services = workloads.flatMap((workload) => {
    const chosen = clientServicesOf(run, workload);
    const { kind, metadata } = workload.object;
    if (chosen.length === 0 && run.failed.size === 0)
      run.assumptions.add(`${kind} ${metadata.name} has no Service for clients, so it got no requests, and may pause.`);
    return chosen;
  });
  if (services.some(({ spec }) => spec.clusterIP === 'None'))
    run.assumptions.add('Clients of a headless Service use its first TCP port, and do not cache its addresses.');
  if (services.some(({ spec }) => (spec.ports?.length ?? 0) > 1))
    run.assumptions.add(
      'Requests went to the first TCP port of each Service, and to one port of each further container, except ports for monitoring.',
    );
  if (objects.some(({ kind }) => kind === 'NetworkPolicy'))
    run.assumptions.add('The NetworkPolicies allow the clients of each Service inside the cluster.');
  return [...new Set(services), ...objects.filter((object) => ['Ingress', 'HTTPRoute'].includes(kindKeyOf(object)))];
}

function isService(object: KubeObject): object is Service {
  return kindKeyOf(object) === 'Service';
}

export function selects({ metadata, spec }: Service, { object, labels }: Workload): boolean {
  return (
    metadata.namespace === object.metadata.namespace &&
    Object.keys(spec.selector ?? {}).length > 0 &&
    matchesLabels(spec.selector, labels)
  );
}
