// Proves repairs by further rounds: first all together, and then each alone, as far as a limit of work allows.
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import { listed } from '../../base/text/phrases.ts';
import { canBeIgnored } from './causes/cause.ts';
import type { ProvenRepair } from './rehearsal-types.ts';
import { joined, planText, type RepairPlan } from './repairs/repair.ts';
import type { Merged, Round, Rounds } from './rounds.ts';
import { scenarios } from './scenarios/registry.ts';

/** One weakness can hide another. The repair then grows by that of the hidden one, and gets a further round. */
const MAX_ROUNDS = 3;
/**
 * A repair is tried alone only if the whole rehearsal then stays below so many events. Online Boutique needs twice as
 * many without.
 */
const MAX_EVENTS = 500_000;

type Plans = ReadonlyMap<Merged, RepairPlan>;
type Alone = 'proven' | 'refuted' | 'untried';

interface Trial {
  readonly rounds: Rounds;
  readonly first: Round;
}

/** The proven repairs by the keys of their findings. Undefined if the caller has cancelled. */
export async function proveRepairs(
  rounds: Rounds,
  first: Round,
): Promise<ReadonlyMap<string, ProvenRepair> | undefined> {
  const trial = { rounds, first };
  const plans = await proveTogether(trial);
  if (plans === undefined) return undefined;
  const proven = new Map<string, ProvenRepair>();
  for (const [finding, plan] of plans) {
    const others = [...plans].flatMap(([other, its]) => (contains(plan, its) ? [] : [other]));
    const alone = others.length === 0 ? 'proven' : await tryAlone(trial, finding, plan);
    if (alone === undefined) return undefined;
    proven.set(finding.key, {
      text: planText(plan),
      changes: plan.changes.map((change) => ({
        ...change,
        place: rounds.setup.release.placeOf(change.object, change.edits[0]?.path ?? []),
      })),
      isProvenWithOthers: alone !== 'proven',
      proof: proofText(alone, others),
    });
  }
  return proven;
}

async function proveTogether(trial: Trial): Promise<Plans | undefined> {
  const { rounds, first } = trial;
  const plans = new Map(
    first.seen.flatMap((seen) => (seen.plan !== undefined && counts(seen) ? [[seen, seen.plan] as const] : [])),
  );
  for (let attempt = 0; attempt < MAX_ROUNDS && plans.size > 0; attempt++) {
    // Every run starts the application, so only the findings of `start` need that scenario again.
    const played = first.played.flatMap(({ scenario: { name, alsoProvenBy } }) =>
      name === 'start' ? [] : [name, alsoProvenBy],
    );
    const names = [...plans.keys()].flatMap((finding) =>
      isOfStart(finding) ? ['start'] : [...played, ...finding.scenarios],
    );
    const round = await rounds.play(
      scenarios.filter(({ name }) => names.includes(name)),
      [...plans.values()].flatMap(({ changes }) => changes),
    );
    if (round === undefined) return undefined;
    let isProven = true;
    for (const [finding, plan] of plans) {
      const left = round.seen.filter((seen) => refutes(trial, seen, finding));
      if (left.length === 0) continue;
      isProven = false;
      const more = left.flatMap((seen) => (seen.key === finding.key ? [] : (seen.plan ?? [])));
      if (more.length === left.length) plans.set(finding, joined([plan, ...more]));
      else plans.delete(finding);
    }
    if (isProven) return plans;
  }
  return new Map();
}

/** Simplified: only the scenarios of the finding run. The others have run with all repairs. */
async function tryAlone(trial: Trial, finding: Merged, { changes }: RepairPlan): Promise<Alone | undefined> {
  const { rounds, first } = trial;
  const names = scenarios.flatMap(({ name, alsoProvenBy }) =>
    finding.scenarios.includes(name) ? [name, alsoProvenBy] : [],
  );
  const chosen = scenarios.filter(({ name }) => names.includes(name));
  const costs = chosen.map(
    (wanted) => (first.played.find(({ scenario }) => scenario === wanted) ?? first.played[0])?.events ?? 0,
  );
  if (costs.reduce((sum, events) => sum + events, rounds.events) > MAX_EVENTS) return 'untried';
  const round = await rounds.play(chosen, changes);
  return round && (round.seen.some((seen) => refutes(trial, seen, finding)) ? 'refuted' : 'proven');
}

function proofText(alone: Alone, others: readonly Merged[]): string {
  if (alone === 'proven') return 'Proven by a second run.';
  const names = others.map(({ cause, object }) => `${cause}:${object?.name}`);
  const company =
    names.length > 3 ? 'all other repairs of this report' : `the repair of ${listed([...new Set(names)])}`;
  return `Proven only together with ${company}. ${alone === 'refuted' ? 'On its own, it was not enough' : 'It was not tried on its own'}.`;
}

function contains(plan: RepairPlan, other: RepairPlan): boolean {
  return other.changes.every((change) => plan.changes.some((own) => deepEqual(own, change)));
}

function counts(seen: Merged): boolean {
  return seen.verdict !== 'unavoidable' && !seen.isIgnored;
}

/**
 * The finding is still there, or its workload has a new problem. A repair of the start need not repair what comes after
 * the start.
 */
function refutes(trial: Trial, seen: Merged, finding: Merged): boolean {
  if (seen.key === finding.key) return true;
  if (!counts(seen) || !isNew(trial, seen)) return false;
  if (seen.subject !== undefined && seen.subject !== finding.subject) return false;
  return !isOfStart(finding) || seen.scenarios.includes('start');
}

/** A known finding is new in a further scenario: a looser budget can turn a blocked drain into an outage. */
function isNew({ first }: Trial, seen: Merged): boolean {
  // These gaps only show once their workload runs. But a repair can move a mount.
  if (seen.verdict === 'not-judged' && canBeIgnored(seen.cause) && seen.cause !== 'changed-mount') return false;
  const known = first.seen.find(({ key }) => key === seen.key);
  if (known === undefined) return true;
  return (
    seen.verdict === 'finding' &&
    first.played.some(({ scenario: { name } }) => seen.scenarios.includes(name) && !known.scenarios.includes(name))
  );
}

function isOfStart({ scenarios: names }: Merged): boolean {
  return names.every((name) => name === 'start');
}
