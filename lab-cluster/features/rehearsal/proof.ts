// Proves repairs by a second round. All repairs share that round, because a round for each would take too long.
import type { ProvenRepair } from './rehearsal-types.ts';
import { joined, type RepairPlan } from './repairs/repair.ts';
import { isIgnored, type Merged, type Round, type Rounds } from './rounds.ts';
import { scenarios } from './scenarios/registry.ts';

/** One weakness can hide another. The repair then grows by that of the hidden one, and gets a further round. */
const MAX_ROUNDS = 3;

/** The proven repairs by the keys of their findings. Undefined if the caller has cancelled. */
export async function proveRepairs(
  rounds: Rounds,
  first: Round,
  ignored: readonly string[],
): Promise<ReadonlyMap<string, ProvenRepair> | undefined> {
  const counts = (seen: Merged): boolean => seen.verdict !== 'unavoidable' && !isIgnored(seen, ignored);
  const known = new Set(first.seen.map(({ key }) => key));
  const plans = new Map(first.seen.flatMap((seen) => (seen.plan !== undefined && counts(seen) ? [[seen, seen.plan] as const] : [])));
  for (let attempt = 0; attempt < MAX_ROUNDS && plans.size > 0; attempt++) {
    // Every run starts the application, so only the findings of `start` need that scenario again.
    const played = first.played.flatMap(({ scenario: { name, alsoProvenBy } }) => (name === 'start' ? [] : [name, alsoProvenBy]));
    const names = [...plans.keys()].flatMap((finding) => (isOfStart(finding) ? ['start'] : [...played, ...finding.scenarios]));
    const round = await rounds.play(
      scenarios.filter(({ name }) => names.includes(name)),
      [...plans.values()].flatMap(({ changes }) => changes),
    );
    if (round === undefined) return undefined;
    let isProven = true;
    for (const [finding, plan] of plans) {
      const left = round.seen.filter((seen) => counts(seen) && refutes(seen, finding, known));
      if (left.length === 0) continue;
      isProven = false;
      const more = left.flatMap((seen) => (seen.key === finding.key ? [] : (seen.plan ?? [])));
      if (more.length === left.length) plans.set(finding, joined([plan, ...more]));
      else plans.delete(finding);
    }
    const proven = ({ text, changes }: RepairPlan): ProvenRepair => ({
      text,
      changes: changes.map((change) => ({ ...change, place: rounds.setup.release.placeOf(change.object, change.edits[0]?.path ?? []) })),
      isProvenWithOthers: plans.size > 1,
    });
    if (isProven) return new Map([...plans].map(([{ key }, plan]) => [key, proven(plan)]));
  }
  return new Map();
}

/** The finding is still there, or its workload has a new problem. A repair of the start need not repair what comes after the start. */
function refutes(seen: Merged, finding: Merged, known: ReadonlySet<string>): boolean {
  if (seen.key === finding.key) return true;
  if (known.has(seen.key) || (seen.subject !== undefined && seen.subject !== finding.subject)) return false;
  return !isOfStart(finding) || seen.scenarios.includes('start');
}

function isOfStart({ scenarios: names }: Merged): boolean {
  return names.every((name) => name === 'start');
}
