// Keeps the problems and assumptions of the running cluster for the tree, the CodeLenses and the list of problems.
import { type AssumptionRow, type ProblemRow, type Verdicts, type Why, brokenStates } from '../../lab-cluster/index.ts';
import { countedProblems } from '../../lab-cluster/pictures/counted-problems.ts';
import type { Secrecy } from '../activity/secrecy.ts';
import { Emitter, type Subscription } from '../lab/emitter.ts';
import type { LabClient } from '../lab/lab-client.ts';
import type { Health } from './summary.ts';

/** Objects are written `plural/namespace/name` or `plural/name`. */
export interface VerdictSource {
  /** Without verdicts, the lack of a problem doesn't prove that an object works. */
  readonly hasVerdicts: boolean;
  /** Those that have lasted, one for each cause. */
  readonly problems: readonly ProblemRow[];
  /** Also those that follow from the problem of another object. */
  problemsOf(object: string): readonly ProblemRow[];
  /** Undefined unless it is broken. The pods of a workload have this too, but no problem of their own. */
  brokenState(object: string): string | undefined;
  assumptionOf(object: string): AssumptionRow | undefined;
}

/** Only a verdict makes an object red. If there are no verdicts, the status decides. */
export function shownHealth(
  status: Health,
  isBroken: boolean,
  { hasVerdicts }: Pick<VerdictSource, 'hasVerdicts'>,
): Health {
  if (isBroken) return 'bad';
  return status === 'bad' && hasVerdicts ? 'busy' : status;
}

const none: Verdicts = { problems: [], assumptions: [] };

export class ClusterVerdicts implements VerdictSource {
  readonly #lab: LabClient;
  readonly #secrecy: Secrecy;
  readonly #changes = new Emitter<ReadonlySet<string>>();
  readonly #subscriptions: readonly Subscription[];
  #received = none;
  #broken: ReadonlyMap<string, string> = new Map();
  #problems: readonly ProblemRow[] = [];
  #byObject = new Map<string, ProblemRow[]>();
  #assumptions: ReadonlyMap<string, AssumptionRow> = new Map();
  /** The rows of each object as text, to find the objects that changed. */
  #texts: ReadonlyMap<string, string> = new Map();

  constructor(lab: LabClient, secrecy: Secrecy) {
    this.#lab = lab;
    this.#secrecy = secrecy;
    this.#subscriptions = [
      // The cluster may end meanwhile.
      lab.onNewCluster(() => void lab.call('followVerdicts', { on: true }).catch(() => undefined)),
      lab.onVerdicts((verdicts) => this.#take(verdicts)),
      lab.onState((state) => {
        if (state === null) this.#take(none);
      }),
      secrecy.onChange(() => this.#take(this.#received)),
    ];
  }

  /** Fires with the objects whose rows have changed. */
  readonly onChange = this.#changes.event;

  get problems(): readonly ProblemRow[] {
    return this.#problems;
  }

  get reminders(): readonly ProblemRow[] {
    return this.#shown?.reminders ?? [];
  }

  problemsOf(object: string): readonly ProblemRow[] {
    return this.#byObject.get(object) ?? [];
  }

  assumptionOf(object: string): AssumptionRow | undefined {
    return this.#assumptions.get(object);
  }

  brokenState(object: string): string | undefined {
    return this.#broken.get(object);
  }

  /** Undefined while there are no verdicts, and for an object that doesn't exist. */
  async why(object: string): Promise<Why | undefined> {
    return this.hasVerdicts ? this.#lab.call('why', { object }) : undefined;
  }

  get hasVerdicts(): boolean {
    return this.#shown !== undefined;
  }

  dispose(): void {
    for (const subscription of this.#subscriptions) subscription.dispose();
  }

  get #shown(): Verdicts | undefined {
    return this.#secrecy.shown('verdicts', this.#received);
  }

  #take(verdicts: Verdicts): void {
    this.#received = verdicts;
    const shown = this.#shown ?? none;
    const lasting = shown.problems.filter(({ isNew }) => !isNew);
    this.#problems = countedProblems(lasting);
    this.#assumptions = new Map(verdicts.assumptions.map((row) => [row.object, row]));
    this.#byObject = new Map();
    for (const row of lasting) this.#byObject.set(row.object, [...this.problemsOf(row.object), row]);
    this.#broken = brokenStates(shown);
    const texts = new Map(this.#broken);
    for (const row of [...lasting, ...this.reminders, ...verdicts.assumptions])
      texts.set(row.object, `${texts.get(row.object) ?? ''}${JSON.stringify(row)}`);
    const before = this.#texts;
    this.#texts = texts;
    const changed = new Set(
      [...before.keys(), ...texts.keys()].filter((object) => before.get(object) !== texts.get(object)),
    );
    if (changed.size > 0) this.#changes.fire(changed);
  }
}
