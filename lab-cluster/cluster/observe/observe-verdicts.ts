// Finds the problems and assumptions of the stored objects, now or at an instant. It tells a problem that has just
// appeared from one that lasts, because the objects of a file arrive one after the other.
import type { Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { Application } from '../../manifests/application/application.ts';
import { grouped } from '../../manifests/application/surroundings.ts';
import type { ProblemRow, Verdicts } from '../../explain/view-model/picture-types.ts';
import { failuresOf } from '../../explain/view-model/problem-rows.ts';
import { type JudgedRows, problemKey, verdictRows } from '../../explain/view-model/verdict-rows.ts';
import { type Cause, chainOf } from '../../explain/judge/cause.ts';
import { whyOf } from '../../explain/judge/why.ts';
import { isOfIdlePod, rootCauses } from './root-causes.ts';
import { createWhySource, type WhyParts } from './why-source.ts';

/** A problem is new until it has lasted this long. */
export const SETTLE_US = 2_000_000;

/** A denied request or an error in a log changes no object, so kept rows expire. */
const KEEP_US = 15_000_000;

const rowsOfModel = new WeakMap<
  Application,
  { readonly rows: JudgedRows; readonly atUs: Micros; readonly outages: string }
>();

export function verdictsAt(parts: WhyParts, timeUs?: Micros, settled?: ReadonlySet<string>): Verdicts {
  const model = parts.application.at(timeUs);
  const [kept, atUs] = [rowsOfModel.get(model), timeUs ?? parts.kernel.nowUs];
  // A process or a machine can fail without a change of any object.
  const outages = String([
    ...parts.kernel.processes().flatMap(({ name, up }) => (up ? [] : [name])),
    ...parts.faults.causes(timeUs).map(({ id }) => id),
  ]);
  const isKept = kept?.outages === outages && Math.abs(atUs - kept.atUs) < KEEP_US;
  const rows = isKept ? kept.rows : verdictRows(model, parts.store.catalogAt(timeUs), createWhySource(parts, timeUs));
  // Without a change of any object, a program can recover, and a wait can become a failure.
  if (!isKept && rows.findings.every(({ why }) => why.cause?.name === 'mistake'))
    rowsOfModel.set(model, { rows, atUs, outages });
  const { findings: _findings, risks: _risks, ...verdicts } = rows;
  return { ...verdicts, problems: markedProblems(rows, parts, timeUs, settled) };
}

/** Marks each problem that has just appeared, and each that only follows from another one. */
export function markedProblems(
  rows: JudgedRows,
  parts: WhyParts,
  timeUs?: Micros,
  settled: ReadonlySet<string> = new Set(),
): readonly ProblemRow[] {
  const atUs = timeUs ?? parts.kernel.nowUs;
  const earlierUs = Math.max(0, atUs - SETTLE_US);
  const earlier = createWhySource(parts, earlierUs);
  const hasLasted = (row: ProblemRow): boolean => {
    const stored = parts.store.objectAt(row.object, earlierUs);
    if (stored === undefined) return false;
    if (row.note === undefined)
      return failuresOf(earlier.application(), stored).some(
        ({ name, path }) => problemKey({ ...row, mistake: name, path }) === problemKey(row),
      );
    // No later object of the file takes back a crash.
    if (row.cause?.origin === 'program' || row.cause?.name === 'container-completes') return true;
    // The past lacks the facts of the machines, so it is asked only about an object that has changed since.
    const isUnchanged =
      parts.store.objectAt(row.object, timeUs)?.metadata.resourceVersion === stored.metadata.resourceVersion;
    return isUnchanged || whyOf(earlier, stored).isProblem;
  };
  const young = new Set(rows.problems.filter((row) => !settled.has(problemKey(row)) && !hasLasted(row)));
  const shown = new Set(rows.problems.flatMap((row) => (young.has(row) ? [] : [row.object])));
  const leaders = leadersOf(rows, parts.application.at(timeUs));
  // A mistake in a manifest needs its own repair, but one controller serves all Ingresses.
  const leaderOf = ({ note, mistake, object }: ProblemRow): string | undefined =>
    note !== undefined || mistake === 'missing-class' ? leaders.get(object) : undefined;
  const roots = rows.problems.filter((row) => !young.has(row) && leaderOf(row) === undefined);
  const firstRows = new Map(roots.toReversed().map((row) => [row.object, row]));
  const twins = rootsOfSameEdit(roots);
  return rows.problems.map((row) => {
    const leader = leaderOf(row);
    const follows = leader === undefined ? twins.get(row) : (twins.get(firstRows.get(leader)) ?? leader);
    return {
      ...row,
      isNew: young.has(row) || !shown.has(follows ?? row.object),
      ...(follows !== undefined && { follows }),
    };
  });
}

/**
 * One changed field can break two objects in different ways, such as a Service and its client. The edited object then
 * leads.
 */
function rootsOfSameEdit(roots: readonly ProblemRow[]): ReadonlyMap<ProblemRow | undefined, string> {
  const byField = grouped(roots, ({ since }) =>
    since ? [JSON.stringify([since.action, since.object, since.place.path])] : [],
  );
  const leaders = new Map<ProblemRow, string>();
  for (const same of byField.values()) {
    const leader = same.find(({ object, since }) => object === since?.object) ?? (same[0] as ProblemRow);
    for (const row of same) if (row.object !== leader.object) leaders.set(row, leader.object);
  }
  return leaders;
}

/** For each object that only repeats a problem, the object with the root cause. */
function leadersOf({ problems, findings }: JudgedRows, model: Application): ReadonlyMap<string, string> {
  const broken = new Set(problems.map(({ object }) => object));
  const troubled = findings.filter(({ key }) => broken.has(key));
  const groups = rootCauses(troubled, model);
  const origins = groups.map(({ root }) => originOf(root.why.cause, model));
  const explaining = groups.filter(({ root }, index) => origins[index] === undefined && !isOfIdlePod(root, model));
  const ends = new Map(explaining.map(({ root }) => [root.object, root.key]));
  const leaders = new Map<string, string>();
  for (const [index, { root, affected }] of groups.entries()) {
    const leader = ends.get(origins[index] ?? root.object) ?? root.key;
    for (const { key } of [root, ...affected]) if (key !== leader) leaders.set(key, leader);
  }
  return leaders;
}

/**
 * Where a cause lies that no link of the manifests leads to: at a pod's node, or behind a call that only its log shows.
 */
function originOf(cause: Cause | undefined, { around }: Application): KubeObject | undefined {
  const last = chainOf(cause).at(-1);
  const [object] = last === undefined ? [] : around.named(last.mistake?.object ?? last.object);
  if (last?.name === 'node-unavailable' && object?.kind === 'Pod')
    return around.ofKind('Node').find(({ metadata }) => metadata.name === (object as Pod).spec.nodeName);
  return object === undefined || last === cause ? undefined : around.topOwner(object);
}
