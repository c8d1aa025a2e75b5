// Asks for the verdict of each object of an application that has settled, and notes what the simulation only assumes.
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { listed } from '../../../base/text/phrases.ts';
import { imageOf } from '../../../manifests/application/hazards/reading/image-facts.ts';
import { kindKeyOf } from '../../../manifests/application/surroundings.ts';
import { chainOf } from '../../../explain/judge/cause.ts';
import { objectsBehind } from '../../../manifests/application/links/objects-behind.ts';
import { countedFailure, failureIn, lastRuledOn } from '../../runner/answers.ts';
import { caveatOfNeed, caveatsOf } from '../../runner/result/caveats.ts';
import type { Caveat } from '../../runner/result/ledger.ts';
import { mainProbes, type Probe } from '../../runner/probes.ts';
import type { RehearsalRun } from './rehearsal-run.ts';
import { needsOfRun } from './stand-ins.ts';
import { wantedPods } from './workloads.ts';
import { hasFinding, type Why } from '../../../explain/judge/why-types.ts';
import { rootCauses } from '../../../cluster/observe/root-causes.ts';
import { ask } from '../../runner/ask.ts';
import { isActiveCronJob } from '../../runner/watch/cron-jobs.ts';
import { startAssumptionsOf } from '../../../explain/judge/records/start-assumptions.ts';

interface Answer {
  readonly key: string;
  readonly object: KubeObject;
  readonly why: Why;
}

/** Load balancers, proxies and the first metrics come later than the pods. */
const LATE_PARTS_SECONDS = 90;
const LOOK_SECONDS = 5;

export function inspect(run: RehearsalRun): void {
  const isStarting = (pod: Pod): boolean =>
    !run.failed.has(run.ownerOf(pod)) && !isPodReady(pod) && pod.status?.phase !== 'Succeeded';
  run.waitForJobs();
  let found = newFailures(run);
  for (
    let waited = 0;
    waited < LATE_PARTS_SECONDS && (found.length > 0 || run.store.listAt<Pod>('pods').some(isStarting));
    waited += LOOK_SECONDS
  ) {
    run.wait(LOOK_SECONDS);
    found = newFailures(run);
  }
  for (const object of found) run.fail(object);
  leaveOutFollowers(run);
  for (const { object } of run.workloads.filter((workload) => wantedPods(workload) === 0))
    run.report({ type: 'untried', object, obstacle: { name: 'no-node' } });
  noteAssumptions(run);
}

/** Sends the runner's requests, and reports the failures that no earlier finding explains. */
export function askApplication(
  run: RehearsalRun,
  probes: readonly Probe[] = mainProbes(run.objects, run.cluster),
): void {
  if (probes.length === 0) return;
  const answers = ask(run.cluster, probes);
  for (const object of newFailures(run)) excuseUnprovenCall(run, object, answers);
  // A request can show the judge a problem, such as a hidden start page.
  reportNewFailures(run);
  for (const [probe, answer] of answers) {
    const isExplained = objectsBehind(probe.object, run.application).some((each) => run.failed.has(run.keyOf(each)));
    const failure = isExplained ? undefined : countedFailure(run.cluster, probe, answer);
    if (failure !== undefined) run.report({ type: 'bad-answer', object: probe.object, failure });
  }
}

/** The judge takes kubelab's own call for one of the program, which may never make it. */
function excuseUnprovenCall(run: RehearsalRun, object: KubeObject, answers: ReturnType<typeof ask>): void {
  const key = run.keyOf(object);
  for (const [probe, answer] of answers) {
    const failure =
      probe.type === 'call' && run.keyOf(probe.object) === key ? failureIn(run.cluster, probe, answer) : undefined;
    if (failure?.certainty !== 'unproven' || failure.call.loss === undefined) continue;
    run.report({ type: 'bad-answer', object, failure });
    run.failed.add(key);
    return;
  }
}

export function caveatsOfRun(run: RehearsalRun): readonly Caveat[] {
  const ofNeeds = needsOfRun(run)
    .filter(({ standIn }) => standIn.isKinder)
    .map(caveatOfNeed);
  return [...caveatsOf([...run.applied].flatMap((key) => lastRuledOn(run.cluster, key) ?? [])), ...ofNeeds];
}

/** Call this after the CronJobs have had their Jobs. Until then, nothing has recorded their unread settings. */
export function noteSettingsOfCronJobs(run: RehearsalRun): void {
  const source = run.cluster.whySource();
  for (const object of run.objects.filter(isActiveCronJob))
    for (const { name, text } of startAssumptionsOf(object, source))
      if (name === 'ignored-setting') run.assumptions.add(`${object.kind} ${object.metadata.name}: ${text}.`);
}

/** Reports the problems that the judge has found since it was last asked. */
export function reportNewFailures(run: RehearsalRun): void {
  for (const object of newFailures(run)) run.fail(object);
}

/** Leaves out the objects that would only repeat the finding of a failed one. */
export function leaveOutFollowers(run: RehearsalRun): void {
  if (run.failed.size === 0) return;
  for (const group of groupsByCause(run, ({ why }) => why.standing !== undefined))
    if (group.some(({ key }) => run.failed.has(key))) for (const { key } of group) run.failed.add(key);
}

/** One object for each cause that has no finding yet. */
function newFailures(run: RehearsalRun): readonly KubeObject[] {
  const groups = groupsByCause(run, failsAtStart).filter((group) => !group.some(({ key }) => run.failed.has(key)));
  return groups.map(([root]) => root.object);
}

/** The scenarios `drain` and `restart` show what budgets and volumes do. */
function failsAtStart({ object, why }: Answer): boolean {
  if (object.kind === 'PodDisruptionBudget' || !why.isProblem) return false;
  return !chainOf(why.cause).some(({ mistake }) => mistake?.name === 'data-outside-volume');
}

/** Groups the failed and the wanted objects. The one with the cause comes first. */
function groupsByCause(
  run: RehearsalRun,
  isWanted: (answer: Answer) => boolean,
): readonly (readonly [Answer, ...Answer[]])[] {
  const answers = [...run.applied].flatMap((key) => {
    const answer = lastRuledOn(run.cluster, key);
    return answer === undefined ? [] : [{ key, object: answer.object, why: answer.why }];
  });
  const troubled = answers.filter((answer) => run.failed.has(answer.key) || isWanted(answer));
  return rootCauses(troubled, run.application).map(({ root, affected }) => [root, ...affected]);
}

function noteAssumptions(run: RehearsalRun): void {
  const { application } = run;
  const source = run.cluster.whySource();
  const images = run.workloads.flatMap(({ containers }) =>
    containers.map(({ container }) => imageOf(container, application.around)),
  );
  // An image that was pushed to the cluster's registry runs its own program.
  const undescribed = images.filter(
    ({ definition, traits }) => definition === undefined && !(traits?.built && traits.project === undefined),
  );
  const unknown = [...new Set(undescribed.map(({ name }) => name.replace(/.*\//, '')))];
  if (unknown.length > 0)
    run.assumptions.add(
      `No image file describes ${listed(unknown, 20)}. Such a program listens on the declared ports, passes its probes once it has started, and answers without other Services.`,
    );
  for (const object of run.objects) {
    const why = run.cluster.why(run.keyOf(object));
    if (!isActiveCronJob(object) && why?.assumptions?.some(({ name }) => name === 'not-run'))
      run.assumptions.add(`${object.kind} ${object.metadata.name} was not run, so nothing shows that it succeeds.`);
    else if (why && hasFinding(why) && why.standing === 'idle' && why.place?.object.uid === object.metadata.uid)
      run.assumptions.add(`${why.text} No pod fails because of that, so it is not a finding.`);
    else if (why && hasFinding(why) && why.standing === 'past' && why.cause?.container !== undefined)
      run.assumptions.add(
        `${object.kind} ${object.metadata.name} failed at first and then recovered, which is not a finding.`,
      );
    const own = startAssumptionsOf(object, source).filter((each) => each.object.metadata.uid === object.metadata.uid);
    const isCustom = kindKeyOf(object) !== object.kind;
    for (const assumption of own) {
      const { about, name, text } = assumption;
      if (run.assumptions.has(`${text}.`)) continue;
      if (about === 'operator' && isCustom)
        run.report({ type: 'untried', object, obstacle: { name: 'assumed', assumption } });
      else if (name !== 'unknown-image') run.assumptions.add(`${object.kind} ${object.metadata.name}: ${text}.`);
    }
    const ownsPods =
      isCustom &&
      application.around.objects.some(
        ({ kind, metadata }) =>
          /^(?:Pod|Deployment|\w+Set)$/.test(kind) &&
          metadata.ownerReferences?.some(({ uid }) => uid === object.metadata.uid),
      );
    if (ownsPods) run.report({ type: 'untried', object, obstacle: { name: 'operator-pods' } });
  }
}
