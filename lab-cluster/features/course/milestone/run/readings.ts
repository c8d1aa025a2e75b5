// The steps that only read the running application.
import { podRequests } from '../../../../api/core/pod/pod-resources.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { counted } from '../../../../base/text/phrases.ts';
import { titleOf } from '../../../../manifests/application/object-names.ts';
import { servicesOf } from '../../../rehearsal/run/traffic.ts';
import { isTrue } from '../../object-match.ts';
import type { StepOf } from '../requirement.ts';
import type { Figures } from '../result-types.ts';
import { containerOf, type MilestoneRun } from './milestone-run.ts';
import { Unmet } from './unmet.ts';

export function runs(run: MilestoneRun, { tiers, least, most }: StepOf<'runs'>): void {
  for (const tier of tiers) {
    const members = run.membersOf([tier]);
    for (const member of members) {
      const other = run.plan.tiers.find((each) => each.image !== tier.image && containerOf(member, each));
      if (other === undefined) continue;
      const text = `${titleOf(member.object)} has ${tier.name} and ${other.name} in one pod, so neither can be scaled or replaced alone. Give each its own pods.`;
      throw new Unmet(text, { moment: run.boxOf(member.object), endsCheck: true });
    }
    const { length } = run.stayingPods(members);
    if (length >= least && length <= most) continue;
    const wanted = length < least ? `needs at least ${least}` : `may have at most ${most}`;
    // With too many pods of a database, chance would decide the further requirements.
    throw new Unmet(`The image ${tier.image} runs in ${counted(length, 'pod')}, but it ${wanted}.`, {
      moment: run.boxOf(members[0]?.object),
      endsCheck: length > most,
    });
  }
}

/** It reads the pods, which also have the defaults of a LimitRange. */
export function containers(run: MilestoneRun, { tiers, where, wanted }: StepOf<'containers'>): void {
  for (const member of run.membersOf(tiers)) {
    const { name } = member.placed.container;
    const running = run
      .stayingPods([member])
      .flatMap(({ spec }) => spec.containers.filter((each) => each.name === name));
    if (!running.every((container) => isTrue(where, container)))
      throw new Unmet(`Container ${name} of ${titleOf(member.object)} needs ${wanted}.`, {
        moment: run.boxOf(member.object),
      });
  }
}

export function internal(run: MilestoneRun, { tiers, allowsRoutes }: StepOf<'internal'>): void {
  for (const member of run.membersOf(tiers)) {
    const { object, spec, placed } = member;
    const moment = run.boxOf(object);
    const open = servicesOf(run, member).find(
      (service) => service.spec.type !== 'ClusterIP' || service.spec.externalIPs?.length,
    );
    if (open !== undefined) {
      const reason = open.spec.type === 'ClusterIP' ? 'externalIPs' : `the type ${open.spec.type}`;
      throw new Unmet(
        `${titleOf(open)} has ${reason}, which opens ${titleOf(object)} to clients outside the cluster.`,
        { moment },
      );
    }
    const route = allowsRoutes ? undefined : routeTo(run, servicesOf(run, member));
    if (route !== undefined)
      throw new Unmet(`${titleOf(route)} leads clients outside the cluster to ${titleOf(object)}.`, { moment });
    if (spec.hostNetwork === true || placed.container.ports?.some(({ hostPort }) => hostPort))
      throw new Unmet(`${titleOf(object)} uses a port of its node, which clients outside the cluster can reach.`, {
        moment,
      });
  }
}

function routeTo({ application, objects }: MilestoneRun, services: readonly KubeObject[]): KubeObject | undefined {
  const uids = new Set(services.map(({ metadata }) => metadata.uid));
  const backendsOf = (object: KubeObject): readonly KubeObject[] =>
    application.linksOf(object).flatMap(({ role, targets }) => (role === 'routes' ? targets : []));
  return objects.find((object) => backendsOf(object).some(({ metadata }) => uids.has(metadata.uid)));
}

export function reserves(run: MilestoneRun, most: StepOf<'reserves'>): void {
  const reserved = reservedBy(run);
  if (reserved.milliCpu <= most.milliCpu && reserved.memoryBytes <= most.memoryBytes) return;
  const [actual, allowed] = [reserved, most].map(
    ({ milliCpu, memoryBytes }) => `${milliCpu}m CPU and ${Math.ceil(memoryBytes / 2 ** 20)}Mi`,
  );
  throw new Unmet(
    `Your pods request ${actual} in total, but only ${allowed} are allowed. A limit without a request also counts as the request.`,
  );
}

export function reservedBy(run: MilestoneRun): Figures['reserved'] {
  const pods = run.stayingPods(run.workloads).filter(({ metadata }) => metadata.namespace === run.namespace);
  const total = (resource: string): number =>
    pods.reduce((sum, { spec }) => sum + (podRequests(spec)[resource] ?? 0), 0);
  return { pods: pods.length, milliCpu: total('cpu'), memoryBytes: total('memory') / 1000 };
}
