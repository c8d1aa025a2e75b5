// Watches a cluster while a new version is applied over the previous one, and says what that does.
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { ImageDefinition } from '../../components/node/images/image-definition.ts';
import { workloadSuccessors } from '../../manifests/application/successors.ts';
import { type Workload, workloadOf } from '../../manifests/application/workload.ts';
import type { Step } from '../../manifests/project/delivery/step-types.ts';
import { changedFields } from '../forecast/changed-fields.ts';
import { gradeOf } from '../runner/answers.ts';
import type { TrialRun } from '../runner/trial-run.ts';
import { isQuestion, type Question } from '../runner/result/ledger.ts';
import type { TrialFindings } from '../try/findings.ts';
import type { Written } from '../try/trial.ts';
import type { ChangeRequest, EnvironmentReport, Side } from './change-types.ts';
import { deletedData } from './effects/data/data-deleted.ts';
import { unmountedData } from './effects/data/data-unmounted.ts';
import { keptFromFirstStart } from './effects/data/first-start.ts';
import { unusableData } from './effects/data/old-data.ts';
import { uninstalledReleases } from './effects/data/uninstalled.ts';
import { lostDependencies, lostObjects, oldRisks, stoppedUnits } from './effects/failures.ts';
import { lostReferences } from './effects/lost-references.ts';
import { changedPages } from './effects/network/changed-pages.ts';
import { changedPaths } from './effects/network/changed-paths.ts';
import { lostNetwork } from './effects/network/lost-network.ts';
import { downtime } from './effects/network/unavailable.ts';
import { updatedServices } from './effects/network/updated-services.ts';
import { withWorseAnswers } from './effects/network/worse-answers.ts';
import { newTroubles } from './effects/new-findings.ts';
import { newWarnings } from './effects/new-warnings.ts';
import { unjudgedChanges } from './effects/not-judged.ts';
import { blockedRollouts } from './effects/pods/blocked-rollout.ts';
import { brokenFiles } from './effects/pods/broken-files.ts';
import { lostRights, revokedTokens } from './effects/pods/lost-rights.ts';
import { oldConfiguration } from './effects/pods/old-configuration.ts';
import { restrictedPrograms } from './effects/pods/restricted.ts';
import { uncheckedCode, uncheckedRoutineEdits } from './effects/pods/unchecked-code.ts';
import { randomValues } from './effects/random-value.ts';
import { repairs } from './effects/repaired.ts';
import { alteredObjects } from './effects/writes/altered.ts';
import { lostInMerge } from './effects/writes/lost-in-merge.ts';
import { possibleRejections } from './effects/writes/may-be-rejected.ts';
import { rejections } from './effects/writes/rejected.ts';
import { removedObjects } from './effects/writes/removed.ts';
import { hadTrouble, sharedTroubles } from './watch/comparison.ts';
import { evidenceOf } from './watch/evidence.ts';
import { manifestOf, objectChanges } from './watch/object-changes.ts';
import type { Finding, Observed } from './watch/observed.ts';
import { effectOf, notJudgedOf } from './watch/reported.ts';
import { type Answers, askAgain, askBelow, askPrevious } from './watch/requests.ts';
import { withoutRepeats } from './watch/repeats.ts';
import { type Restarted, restartPods } from './watch/restart.ts';
import { findingsIn, idOf, judged, namesakeIn, type Snapshot, snapshotOf, Version } from './watch/snapshot.ts';
import { untriedRoutesOf } from './watch/untried-routes.ts';

interface WatchRequest extends Pick<ChangeRequest, 'accepted' | 'showPath'>, Readonly<Record<Side, Written>> {
  readonly cluster: Cluster;
  readonly runner: TrialRun;
  /** What a second apply of the previous version has written. */
  readonly control: readonly Step[];
}

export interface Watched extends Omit<EnvironmentReport, 'name' | 'outcome' | 'kubernetes' | 'applications'> {
  /** All that the new version leaves open, also those that the previous one did. */
  readonly questions: readonly Question[];
}

const RULES: readonly ((observed: Observed, restarted: Restarted) => readonly Finding[])[] = [
  deletedData,
  unmountedData,
  uninstalledReleases,
  rejections,
  possibleRejections,
  brokenFiles,
  keptFromFirstStart,
  downtime,
  updatedServices,
  oldConfiguration,
  lostInMerge,
  revokedTokens,
  lostRights,
  repairs,
  lostObjects,
  stoppedUnits,
  newTroubles,
  lostDependencies,
  oldRisks,
  newWarnings,
  blockedRollouts,
  unusableData,
  restrictedPrograms,
  uncheckedCode,
  lostReferences,
  lostNetwork,
  removedObjects,
  alteredObjects,
  unjudgedChanges,
];

/**
 * Create it once the previous version has settled. It reads the stored history, so the caller may run the cluster
 * freely.
 */
export class ChangeWatcher {
  readonly #request: WatchRequest;
  readonly #start: Pick<Observed, 'cluster' | 'previous' | 'next' | 'before' | 'asked'>;
  readonly #answers: Answers;
  readonly #answersBelow: Answers;
  readonly #previousRun: TrialFindings;
  #rebuilt: Observed['rebuilt'] = new Set();

  constructor(request: WatchRequest) {
    const { cluster } = request;
    const [previous, next] = [new Version(request.previous, cluster), new Version(request.next, cluster)];
    this.#request = request;
    const objects = previous.objectsIn(cluster.parts.application.at());
    const before = snapshotOf(cluster, previous, objects);
    this.#previousRun = findingsIn(request.runner, previous, before);
    this.#answers = askPrevious(before, cluster);
    const isEdited = (route: KubeObject): boolean => !deepEqual(namesakeIn(previous, route), namesakeIn(next, route));
    this.#answersBelow = askBelow(this.#answers, isEdited, cluster);
    const hasFailed = [...this.#answers.values(), ...this.#answersBelow.values()].some(
      (answer) => gradeOf(answer) !== 'good',
    );
    this.#start = {
      cluster,
      previous,
      next,
      before,
      asked: hasFailed ? snapshotOf(cluster, previous, objects) : before,
    };
  }

  /** For the installer: the change is not to blame for an object that its tool waits for in vain. */
  readonly excuses = (live: KubeObject): boolean => {
    const ruled = judged(this.#start.cluster, this.#start.next, live);
    return (
      ruled === undefined || !['broken', 'incomplete'].includes(ruled.ruling.state) || hadTrouble(ruled, this.#start)
    );
  };

  /** A model reads the images when it is first asked, so those of the previous version are asked before. */
  replaceImages(images: readonly ImageDefinition[]): void {
    const { cluster, previous, before } = this.#start;
    for (const { model } of [previous, before]) for (const object of model.around.objects) model.mistakesOf(object);
    cluster.apply({ type: 'registry', change: 'project', images });
    this.#rebuilt = new Set(images.map(({ project }) => project?.name));
  }

  /** Lets the cluster settle, and then restarts pods. So call it last. */
  async finish(steps: readonly Step[]): Promise<Watched> {
    const observed = await this.#observe(steps);
    const ask = (): Answers => askAgain(this.#answers, observed);
    const after = ask();
    const restarted = await restartPods(observed, this.#request.runner);
    const rounds = { before: this.#answers, after, restarted: restarted.rulings.size === 0 ? after : ask() };
    const ofRules = withoutRepeats([...RULES.flatMap((rule) => rule(observed, restarted)), ...randomValues(observed)]);
    const findings = [
      ...withWorseAnswers(observed, rounds, ofRules),
      ...changedPages(observed, rounds),
      ...changedPaths(observed, rounds, this.#answersBelow),
    ];
    const evidence = evidenceOf(observed);
    return {
      effects: findings.flatMap((each) =>
        each.kind === 'not-judged' ? [] : effectOf(each, each.kind, observed, this.#request),
      ),
      notJudged: findings.flatMap((each) =>
        each.kind === 'not-judged' ? notJudgedOf(each, observed, this.#request) : [],
      ),
      questions: observed.runs.next.ledger.filter(isQuestion),
      untriedRoutes: untriedRoutesOf(observed, [...after.values()]),
      ...sharedTroubles(observed),
      ...evidence,
      assumptions: [...uncheckedRoutineEdits(observed), ...evidence.assumptions],
    };
  }

  async #observe(steps: readonly Step[]): Promise<Observed> {
    const { cluster, previous, next, before } = this.#start;
    const written = steps.flatMap((step) => ('after' in step ? (manifestOf(step) ?? []) : []));
    const objects = (): readonly KubeObject[] => next.objectsIn(cluster.parts.application.at(), written);
    const isUntouched = (object: KubeObject): boolean => namesakeIn(before, object) === object;
    // An untouched workload that failed may recover.
    const moving = objects().filter(
      (each) => !isUntouched(each) || before.rulings.get(idOf(each))?.ruling.state !== 'well',
    );
    await this.#request.runner.run({
      objects: moving,
      hasNewFiles: steps.some((step) => updatesMountedFiles(step, before)),
    });
    const known = { ...this.#start, steps, after: snapshotOf(cluster, next, objects()) };
    const stored = [before, known.after].flatMap(({ model }) => model.around.ofKind('Secret'));
    const withValues = [
      ...previous.manifests,
      ...next.manifests,
      ...steps.flatMap((step) => manifestOf(step) ?? []),
      ...stored,
    ];
    const successors = workloadSuccessors(workloadsIn(before), workloadsIn(known.after));
    return {
      ...known,
      changes: objectChanges({ ...known, control: this.#request.control }),
      successors,
      rebuilt: this.#rebuilt,
      secrets: withValues.filter(({ kind }) => kind === 'Secret'),
      projects: { previous: previous.written.request.project, next: next.written.request.project },
      runs: { previous: this.#previousRun, next: findingsIn(this.#request.runner, next, known.after) },
    };
  }
}

function updatesMountedFiles(step: Step, before: Snapshot): boolean {
  if (step.type !== 'updated' || !['ConfigMap', 'Secret'].includes(step.before.kind)) return false;
  if (changedFields(step.before, step.after).every(([first]) => first === 'metadata')) return false;
  const mounts = ({ object }: Workload): boolean =>
    before.model
      .linksOf(object)
      .some(({ path, targets }) => path.includes('volumes') && targets.map(idOf).includes(idOf(step.before)));
  return workloadsIn(before).some(mounts);
}

function workloadsIn({ rulings }: Snapshot): readonly Workload[] {
  return [...rulings.values()].flatMap(({ object }) => workloadOf(object) ?? []);
}
