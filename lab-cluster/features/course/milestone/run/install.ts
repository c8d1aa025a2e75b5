// Installs the learner's application as `kubelab test` installs any other, and waits until it works.
import type { KubeEvent } from '../../../../api/core/event/types.ts';
import type { Service } from '../../../../api/core/service/types.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { listed } from '../../../../base/text/phrases.ts';
import { probeFieldIn, reports } from '../../../../explain/judge/kubernetes-messages.ts';
import { titleOf } from '../../../../manifests/application/object-names.ts';
import type { Workload } from '../../../../manifests/application/workload.ts';
import type { Refusal } from '../../../../manifests/project/refused-file.ts';
import { inspect, reportNewFailures } from '../../../rehearsal/run/inspect.ts';
import { install } from '../../../rehearsal/run/install.ts';
import { reportLateNamespaces } from '../../../rehearsal/run/late-namespaces.ts';
import { selects } from '../../../rehearsal/run/traffic.ts';
import { visit } from './customers.ts';
import { LearnerFiles } from './learner-files.ts';
import { containerOf, type MilestoneRun } from './milestone-run.ts';
import { allListen, hasClosedEndpoint, waitUntilServing } from './ports.ts';
import { attempt, Unmet } from './unmet.ts';

export const NOT_APPLIED = 'Your files could not be applied';
/** A load balancer uses a node only after two health checks. */
const BALANCER_SECONDS = 20;
const NO_OBJECTS = `${NOT_APPLIED}: there are no objects to apply. The manifests are still empty.`;
const KUSTOMIZATION = /^(?:kustomization\.ya?ml|Kustomization)$/;
const READ_BY_KUBECTL = /\.(?:ya?ml|json)$/;

/**
 * Like kubectl, it goes on after a rejected file. It then fails with the first one, and leaves `run.isPartial` set if
 * anything runs.
 */
export function installFolder(run: MilestoneRun, folder: string): void {
  const files = filesIn(run, folder);
  const refusals: Refusal[] = [...files.unreadable];
  if (refusals.length === 0 && files.release.isEmpty) throw new Unmet(NO_OBJECTS);
  const unmet = attempt(() => {
    reportLateNamespaces(run, files.release);
    install(run, files.release, (refusal) => void refusals.push(refusal));
  });
  const [first] = refusals;
  if (first === undefined && unmet !== undefined) throw unmet;
  if (first === undefined) return waitUntilWorking(run);
  const { text, place, rejection } = files.describe(first);
  run.isPartial = unmet === undefined && run.workloads.length > 0 && attempt(() => startWhatCanRun(run)) === undefined;
  throw new Unmet(`${NOT_APPLIED}: ${text}`, { place, rejection });
}

/**
 * The learner deploys the folder with one `kubectl apply`, so it's either an overlay or the files that kubectl reads.
 * The reader of projects is more lenient: it passes over a file that doesn't look like a manifest, and finds overlays
 * in subfolders.
 */
function filesIn(run: MilestoneRun, folder: string): LearnerFiles {
  const prefix = `${folder}/`.replace(/^\.\//, '').replace(/\/+$/, '/');
  const written = Object.keys(run.files).filter((path) => path.startsWith(prefix) && run.files[path]?.trim());
  if (written.some((path) => KUSTOMIZATION.test(path.slice(prefix.length)))) return new LearnerFiles(run, [folder]);
  const manifests = written.filter((path) => READ_BY_KUBECTL.test(path)).sort();
  const nested = manifests.find((path) => KUSTOMIZATION.test(path.replace(/.*\//, '')));
  if (nested !== undefined)
    throw new Unmet(
      `${NOT_APPLIED}: kubectl would read ${nested} as a manifest. To use it, list its folder in ${prefix}kustomization.yaml.`,
      {
        place: { file: nested, line: 1 },
      },
    );
  if (manifests.length === 0) throw new Unmet(NO_OBJECTS);
  return new LearnerFiles(run, manifests);
}

/** A workload that needs a rejected object never starts, so the requirements mustn't count its pods. */
function startWhatCanRun(run: MilestoneRun): void {
  const isServing = (workload: Workload): boolean => run.isComplete(workload) && allListen(run, workload);
  run.waitUntil(() => run.workloads.every(isServing));
  for (const workload of run.workloads) if (!isServing(workload)) run.failed.add(run.keyOf(workload.object));
  waitUntilServing(run);
  watchProbes(run);
}

export function waitUntilWorking(run: MilestoneRun): void {
  waitUntilServing(run);
  const isPending = ({ spec, status }: Service): boolean =>
    spec.type === 'LoadBalancer' && !status.loadBalancer.ingress?.length;
  run.waitUntil(() => !run.store.listAt<Service>('services').some(isPending));
  inspectObjects(run);
}

/** Waits for what comes later than the pods: load balancers, probes, and the exits that are already scheduled. */
export function watchStart(run: MilestoneRun): void {
  watchProbes(run);
  // What needs a rejected object is bound to fail.
  if (!run.isPartial) reportNewFailures(run);
}

function watchProbes(run: MilestoneRun): void {
  run.wait(Math.max(0, BALANCER_SECONDS - run.cluster.nowUs / 1_000_000));
  Array.from(run.whileAnythingIsLeft());
  refuseKillingProbes(run);
}

/**
 * A program may end once because another one starts later. A probe that kills it will do so at every start, however
 * late.
 */
function refuseKillingProbes(run: MilestoneRun): void {
  for (const workload of run.workloads)
    for (const pod of run.podsOf(workload)) {
      const events = run.store
        .listAt<KubeEvent>('events')
        .filter(({ involvedObject }) => involvedObject.uid === pod.metadata.uid);
      if (!events.some(({ reason, message }) => reason === 'Killing' && reports(message, 'killed-by-probe'))) continue;
      if (canKill(run.cluster.why(run.keyOf(pod))?.cause?.field)) run.fail(workload.object);
      // While the container starts again, the judge blames its readiness probe.
      const failure =
        events.findLast(({ message = '' }) => canKill(probeFieldIn(message)))?.message ?? 'Its probe failed';
      const text = `The kubelet restarts a container of ${titleOf(workload.object)}. ${failure}. Check that probe's port, path and timing.`;
      throw new Unmet(text, { moment: run.boxOf(workload.object), endsCheck: true });
    }
}

function canKill([probe]: Path = []): boolean {
  return probe === 'livenessProbe' || probe === 'startupProbe';
}

/** A broken Service or route has no box, so the request of a customer shows it. */
function inspectObjects(run: MilestoneRun): void {
  const unmet = mixedService(run) ?? attempt(() => inspect(run));
  if (unmet === undefined) return;
  const { customer } = run.plan;
  const moment = unmet.moment ?? (customer && attempt(() => visit(run, customer))?.moment);
  throw new Unmet(unmet.message, { moment, endsCheck: true });
}

/** The judge does not know the tiers, and would blame the port. */
function mixedService(run: MilestoneRun): Unmet | undefined {
  if (!hasClosedEndpoint(run)) return undefined;
  for (const service of run.store.listAt<Service>('services')) {
    const selected = run.workloads.filter((workload) => selects(service, workload));
    const tiers = new Set(
      selected.flatMap((workload) => run.plan.tiers.find((tier) => containerOf(workload, tier)) ?? []),
    );
    const names = listed(selected.map(({ object }) => titleOf(object)));
    if (tiers.size > 1)
      return new Unmet(
        `${titleOf(service)} selects the pods of ${names}. Give each tier a label of its own, and select that.`,
      );
  }
  return undefined;
}
