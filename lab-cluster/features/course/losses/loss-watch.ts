// Notices that a learner has destroyed what the current task needs, and knows how far an undo must go back.
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { type Check, checksIn, type World } from '../check.ts';
import { testCheck } from '../checks/registry.ts';
import { lastCommand } from './commands.ts';
import type { Progress } from '../progress.ts';
import type { SavedDeletion } from '../saved-attempts.ts';
import type { Selection } from '../selection.ts';
import { BEFORE_RELOAD, type Deletion, Deletions, SETTLING_US } from './deletions.ts';
import { type ClusterFor, findLoss, type Search } from './find-loss.ts';

export interface Loss {
  readonly text: string;
  /** The place in history before the harm. Undefined if the history does not reach that far. */
  readonly at: number | undefined;
}

export class LossWatch {
  readonly progress: Progress;
  readonly #deletions: Deletions;
  /** The `needs` of the task that do not hold. */
  readonly #unmet = new Map<Check, Loss & { readonly timeUs: number }>();
  #tested = '';
  #cluster: Cluster;
  #search: { readonly key: string; readonly steps: Search<readonly Deletion[]> } | undefined;
  #found: { readonly key: string; readonly task: number; readonly deletions: readonly Deletion[] } | undefined;

  constructor(progress: Progress) {
    this.progress = progress;
    this.#cluster = progress.cluster;
    this.#deletions = new Deletions(progress);
    progress.deletions = () => this.#save();
  }

  /** Of several losses the oldest, because its undo also repairs the others. */
  get loss(): Loss | undefined {
    const { cluster, current, task, lostGoal } = this.progress;
    const found = this.#found?.task === current ? this.#found.deletions : [];
    const gone = found.filter((each) => this.#deletions.isLasting(each));
    const losses: Loss[] = [
      ...(gone.length === 0 ? [] : [lossOf(gone, current)]),
      ...(task?.needs ?? [])
        .flatMap((need) => this.#unmet.get(need) ?? [])
        .filter(({ timeUs }) => cluster.nowUs - timeUs >= SETTLING_US),
    ];
    if (lostGoal !== undefined)
      losses.push({
        text: `The goal “${lostGoal.title}” had to hold the whole time, and can no longer be met.`,
        at: this.#changeBefore(lostGoal.at),
      });
    return losses.sort((a, b) => (a.at ?? 0) - (b.at ?? 0))[0];
  }

  /** Whether `search` has work to do. */
  get isInDoubt(): boolean {
    const { cluster, task } = this.progress;
    const { lasting } = this.#deletions;
    const isSettled = lasting.length > 0 && lasting.every(({ dueUs }) => cluster.nowUs >= dueUs);
    return isSettled && task !== undefined && cluster.inputsEndUs === undefined && this.#found?.key !== this.#key;
  }

  /** Call this after each event. */
  observe(): void {
    const { cluster, task } = this.progress;
    this.#deletions.observe();
    if (cluster !== this.#cluster) [this.#search, this.#found] = [undefined, undefined];
    this.#cluster = cluster;
    if (task?.needs !== undefined) this.#testNeeds(task.needs);
  }

  /** Continues the trials on copies of the cluster until `mustPause`. */
  search(clusterFor: ClusterFor, mustPause: () => boolean): void {
    const [key, { lasting }, { current: task }] = [this.#key, this.#deletions, this.progress];
    if (this.#search?.key !== key) this.#search = { key, steps: findLoss(this.progress, lasting, clusterFor) };
    let step = this.#search.steps.next();
    while (step.done !== true && !mustPause()) step = this.#search.steps.next();
    if (step.done !== true) return;
    this.#search = undefined;
    // The sentence names the first ones.
    const deletions = step.value.toSorted((a, b) => Number(this.#isCentral(b)) - Number(this.#isCentral(a)));
    this.#found = { key, task, deletions };
  }

  #save(): readonly SavedDeletion[] {
    const found = this.#found?.key === this.#key ? this.#found : undefined;
    return this.#deletions.lasting.map((deletion) => {
      const { at, dueUs: _, ...saved } = deletion;
      if (found === undefined || at === BEFORE_RELOAD) return saved;
      return { ...saved, verdict: { task: found.task, isNeeded: found.deletions.includes(deletion) } };
    });
  }

  get #key(): string {
    return [this.progress.current, ...this.#deletions.lasting.map(({ object, at }) => `${object}@${at}`)].join(' ');
  }

  #isCentral({ kind, name }: Deletion): boolean {
    const checks = checksIn(this.progress.task?.goals.map(({ check }) => check));
    const named = checks.flatMap(
      ({ fields }) => (fields as { readonly selection?: Selection } | undefined)?.selection ?? [],
    );
    return named.some((selection) => selection.kind === kind && selection.name === name);
  }

  #testNeeds(needs: readonly Check[]): void {
    const { cluster, current } = this.progress;
    const tested = `${current} ${cluster.revision} ${cluster.lifeCount}`;
    if (tested === this.#tested) return;
    this.#tested = tested;
    const world: World = {
      cluster,
      interactions: [],
      marks: new Map(),
      doubt: undefined,
      isEarned: undefined,
      test: (check) => testCheck(check, world),
    };
    for (const need of needs) {
      const { holds, text } = world.test(need);
      if (holds) this.#unmet.delete(need);
      else if ((this.#unmet.get(need)?.timeUs ?? Number.POSITIVE_INFINITY) > cluster.nowUs)
        this.#unmet.set(need, {
          text: `This task cannot be solved as things are. ${text}`,
          at: this.#changeBefore(cluster.eventCount),
          timeUs: cluster.nowUs,
        });
    }
  }

  #changeBefore(place: number): number | undefined {
    const { cluster, startedAt } = this.progress;
    const earlier = cluster.inputs.filter(({ eventCount }) => eventCount <= place);
    return cluster.inputsEndUs === undefined ? lastCommand(earlier, startedAt)?.eventCount : undefined;
  }
}

function lossOf(gone: readonly Deletion[], task: number): Loss {
  const at = gone[0]?.at === BEFORE_RELOAD ? undefined : gone[0]?.at;
  const isProved = at !== undefined || gone.some(({ verdict }) => verdict?.task === task);
  return { text: goneText(gone, isProved ? 'needs' : 'may need'), at };
}

function goneText(gone: readonly Deletion[], needs: string): string {
  const namespaces = gone.filter(({ kind }) => kind === 'Namespace');
  const [first, second, ...more] = (namespaces.length > 0 ? namespaces : gone).map(
    ({ kind, name }) => `${kind} ${name}`,
  );
  if (second === undefined) return `The ${first} was deleted, and this task ${needs} it or a replacement.`;
  const others = more.length === 0 ? `the ${second}` : `${more.length + 1} other objects`;
  return `The ${first} and ${others} were deleted, and this task ${needs} at least one of them.`;
}
