// Reviews the work on one exam task or drill, by comparing copies of the learner's cluster with a solved one. It
// changes no score.
import { readWork } from '../hand-in/read-work.ts';
import { commandsOf, type Work, type WorkSource } from '../hand-in/work.ts';
import { type Copies, type Copy, copiesOf } from './copies.ts';
import { type Change, candidatesOf } from './repair/candidates.ts';
import { originsOf, shortValue } from './repair/origins.ts';
import { proveRepair } from './repair/prove-repair.ts';
import { partOf } from './repair/repair-diff.ts';
import { requestPairOf } from './request-path.ts';
import type { Findings, Repair } from './review-types.ts';
import { flagRepair } from './flags/flag-repair.ts';

/** The solution explains a larger change better. */
const MAX_CHANGED_LINES = 24;
const MAX_VALUE = 60;

export class Review {
  readonly findings: Findings;
  readonly #work: Work;
  readonly #copies: Copies;
  readonly #own: Copy;
  readonly #solved: ReturnType<Copies['solved']>;
  readonly #nowMs: () => number;

  /** Throws an error if the work is damaged, or exceeds a limit of replays. `nowMs` reads a real clock. */
  constructor(text: string, source: WorkSource, nowMs = (): number => 0) {
    this.#nowMs = nowMs;
    this.#work = readWork(text);
    const copies = (this.#copies = copiesOf(this.#work, source, { nowMs }));
    const own = (this.#own = copies.own());
    const results = own.grade();
    const solved = (this.#solved = results.every(({ isMet }) => isMet) ? undefined : copies.solved());
    const goals = results.map((result, index) => {
      const check = copies.goals[index]?.check;
      return {
        ...result,
        request: solved && check && result.miss && requestPairOf(check, result.miss, own, solved.copy),
      };
    });
    this.findings = { goals, hint: own.hint };
  }

  /** It takes much longer than the findings. Undefined if no small change has helped. */
  findRepair(): Repair | undefined {
    const [copies, own, solved] = [this.#copies, this.#own, this.#solved];
    // A drill that ended during a rollout needs only time, so any change would seem to repair it.
    own.type('true');
    const met = own.grade().map(({ isMet }) => isMet);
    if (solved === undefined || !met.includes(false)) return undefined;
    const flags = flagRepair(copies, commandsOf(this.#work), met, this.#nowMs);
    if (flags !== undefined && flags.gainedGoals === undefined) return flags;
    const whole = this.#repairOfState(solved);
    return whole && flags
      ? { ...whole, sentence: flags.sentence, origins: [...flags.origins, ...whole.origins] }
      : (whole ?? flags);
  }

  #repairOfState(solved: NonNullable<ReturnType<Copies['solved']>>): Repair | undefined {
    const [copies, own] = [this.#copies, this.#own];
    const missed = this.findings.goals.flatMap(({ found, miss, request }) => {
      const settings = request?.yours.stops.flatMap((stop) =>
        stop.settings.flatMap(({ text, differs }) => (differs ? [stop.title, text] : [])),
      );
      return [found, miss?.wanted, ...(settings ?? [])];
    });
    const proof = proveRepair(
      copies,
      candidatesOf(copies, own, solved.copy, solved.revision),
      missed.join(' '),
      this.#nowMs,
    );
    if (proof === undefined) return undefined;
    const { changes, recreated } = proof;
    const parts = changes.map((change) => ({
      ...partOf(change, own.files()),
      isRecreated: change.type === 'object' && recreated.has(change.key),
    }));
    if (parts.flatMap(({ lines }) => lines).filter(({ change }) => change !== 'kept').length > MAX_CHANGED_LINES)
      return undefined;
    return {
      parts,
      sentence: sentenceOf(changes),
      origins: changes.flatMap((change) => originsOf(change, this.#work, own)),
    };
  }
}

function sentenceOf([change, ...others]: readonly Change[]): string | undefined {
  if (change?.type !== 'object' || change.edits.length > 1 || others.length > 0) return undefined;
  const { path = [], from, to } = change.edits[0] ?? {};
  const [field, own, right] = [path.at(-1), shortValue(from, MAX_VALUE), shortValue(to, MAX_VALUE)];
  if (typeof field !== 'string' || own === undefined || right === undefined) return undefined;
  return `${change.title} has \`${field}: ${own}\`. With \`${right}\`, it meets every goal.`;
}
