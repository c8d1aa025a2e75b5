// Runs the scripts of a check on the simulated computer, so the files are applied exactly as in the learner's terminal.
import type { KubeEvent } from '../../../../api/core/event/types.ts';
import type { Service } from '../../../../api/core/service/types.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { invariant } from '../../../../base/sim/invariant.ts';
import { listed } from '../../../../base/text/phrases.ts';
import { bootToIdle } from '../../../../cluster/boot-to-idle.ts';
import { probeWaits } from '../../../../cluster/observe/probe-watch.ts';
import type { AuditEvent } from '../../../../components/apiserver/audit/audit-record.ts';
import { probeFieldIn, reports } from '../../../../explain/judge/kubernetes-messages.ts';
import { titleOf } from '../../../../manifests/application/object-names.ts';
import { type ScriptResult, ScriptRunner } from '../../../computer/script-runner.ts';
import { inspect } from '../../../rehearsal/run/inspect.ts';
import { selects } from '../../../rehearsal/run/traffic.ts';
import type { Lesson, LessonFolder } from '../../lesson.ts';
import type { StepOf } from '../requirement.ts';
import { visit } from './customers.ts';
import { containerOf, type MilestoneRun } from './milestone-run.ts';
import { hasClosedEndpoint, waitUntilServing } from './ports.ts';
import { refusedFileIn } from './refused-files.ts';
import { attempt, Unmet } from './unmet.ts';

const SCRIPT_LIMIT_MS = 300_000;
const MAX_SCRIPT_EVENTS = 200_000;
const MAX_ERROR_LENGTH = 600;
const NO_OBJECTS = 'no objects passed to apply';
/** kubectl suspects a missing CRD, but the lesson prepares those. */
const UNKNOWN_KIND = '. Compare its apiVersion and kind with the output of kubectl api-resources.';
/** The API server serves the kind of a new CRD only after a moment. */
const ESTABLISH_SECONDS = 2;
/** A load balancer uses a node only after two health checks. */
const BALANCER_SECONDS = 20;

export function prepare(run: MilestoneRun, { files, setup }: Lesson): void {
  invariant(bootToIdle(run.cluster), () => 'the cluster of a check did not start');
  const hidden = Object.fromEntries(Object.entries(setup).map(([path, text]) => [`setup/${path}`, text]));
  const result = runScript(run, run.plan.prepare, { ...files, ...hidden });
  if (result.exitCode !== 0) throw new Unmet(`The lesson's own script rehearsal.prepare fails: ${errorOf(result)}`);
  run.wait(ESTABLISH_SECONDS);
  const sources = Object.keys(files).filter((path) => !/\.(?:ya?ml|md)$/.test(path));
  const edited = sources.filter((path) => path in run.files && run.files[path] !== files[path]);
  if (edited.length > 0) run.assumptions.add(`Images are built from the course's files, without your changes to ${listed(edited)}.`);
}

export function install(run: MilestoneRun): void {
  runOnFiles(run, run.plan.apply, (error) => `Your files could not be applied: ${error}`);
  run.wait(Math.max(0, BALANCER_SECONDS - run.cluster.nowUs / 1_000_000));
  for (const seconds of probeWaits(run.cluster, run.objects)) run.wait(seconds);
  refuseKillingProbes(run);
}

/** A program may end once because another one starts later. A probe that kills it will do so at every start, however late. */
function refuseKillingProbes(run: MilestoneRun): void {
  for (const workload of run.workloads)
    for (const pod of run.podsOf(workload)) {
      const events = run.store.listAt<KubeEvent>('events').filter(({ involvedObject }) => involvedObject.uid === pod.metadata.uid);
      if (!events.some(({ reason, message }) => reason === 'Killing' && reports(message, 'killed-by-probe'))) continue;
      if (canKill(run.cluster.why(run.keyOf(pod))?.cause?.field)) run.fail(workload.object);
      // While the container starts again, the judge blames its readiness probe.
      const failure = events.findLast(({ message = '' }) => canKill(probeFieldIn(message)))?.message ?? 'Its probe failed';
      const text = `The kubelet restarts a container of ${titleOf(workload.object)}. ${failure}. Check that probe's port, path and timing.`;
      throw new Unmet(text, { moment: run.boxOf(workload.object), endsCheck: true });
    }
}

function canKill([probe]: Path = []): boolean {
  return probe === 'livenessProbe' || probe === 'startupProbe';
}

export function script(run: MilestoneRun, { script: text, tiers, failed }: StepOf<'script'>): void {
  if (tiers.length === 0) return runOnFiles(run, text, (error) => failed ?? error);
  for (const member of run.membersOf(tiers)) {
    const [pod] = run.stayingPods([member]);
    const command = `kubectl exec -n ${run.namespace} ${pod?.metadata.name} -c ${member.placed.container.name} -- sh -c "$(cat script)"`;
    const result = runScript(run, command, { script: text });
    if (result.exitCode !== 0) throw new Unmet(failed ?? errorOf(result), { moment: run.boxOf(member.object) });
  }
}

/** The objects that the script writes belong to the application, and must work. */
function runOnFiles(run: MilestoneRun, text: string, describe: (error: string) => string): void {
  const { cluster, store, applied } = run;
  const written: string[] = [];
  const refused: AuditEvent[] = [];
  const endAudit = cluster.onAudit((event) => {
    const {
      sourceIPs: [source],
      verb,
      objectRef,
      responseStatus,
    } = event;
    if (objectRef === undefined || source !== cluster.parts.machines.laptop.address || !['create', 'patch', 'update'].includes(verb))
      return;
    if (responseStatus?.status === 'Failure') refused.push(event);
    const { resource, apiGroup, namespace, name } = objectRef;
    // The collection of a custom kind has its group in its name.
    for (const collection of [resource, `${resource}.${apiGroup}`]) written.push([collection, namespace || [], name].flat().join('/'));
  });
  const result = runScript(run, text, run.files);
  endAudit();
  if (result.exitCode !== 0) {
    const error = errorOf(result);
    const file = refusedFileIn(run, { text, error, refused });
    throw new Unmet(describe(file?.text ?? error), { place: file?.place, endsCheck: written.length > 0 });
  }
  if (written.length === 0) return;
  for (const key of written) if (store.objectAt(key) !== undefined) applied.add(key);
  waitUntilServing(run);
  const isPending = ({ spec, status }: Service): boolean => spec.type === 'LoadBalancer' && !status.loadBalancer.ingress?.length;
  run.waitUntil(() => !store.listAt<Service>('services').some(isPending));
  inspectObjects(run);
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
    const tiers = new Set(selected.flatMap((workload) => run.plan.tiers.find((tier) => containerOf(workload, tier)) ?? []));
    const names = listed(selected.map(({ object }) => titleOf(object)));
    if (tiers.size > 1)
      return new Unmet(`${titleOf(service)} selects the pods of ${names}. Give each tier a label of its own, and select that.`);
  }
  return undefined;
}

function runScript(run: MilestoneRun, text: string, files: LessonFolder): ScriptResult {
  let events = 0;
  const reasonToStop = (): string | undefined =>
    run.isOverworked || ++events > MAX_SCRIPT_EVENTS ? 'needs more work than a check allows' : undefined;
  return new ScriptRunner(run.cluster, { files, reasonToStop, isOfCourse: true }).run(`set -e; ${text}`, SCRIPT_LIMIT_MS);
}

function errorOf({ stderr, exitCode }: ScriptResult): string {
  const lines = new Set(stderr.replaceAll('\nensure CRDs are installed first', UNKNOWN_KIND).trim().split('\n'));
  const joined = [...lines].map((line) => line.replace(/^error: /, '').trim()).join(' ');
  const text = joined === NO_OBJECTS ? `${NO_OBJECTS}. The manifests are still empty.` : joined;
  return text.length > MAX_ERROR_LENGTH ? `${text.slice(0, MAX_ERROR_LENGTH)}…` : text || `a script ended with exit code ${exitCode}`;
}
