// Tries edits on fresh copies of the learner's cluster, until few of them meet every goal.
import { quoted } from '../../course/submission.ts';
import type { Copies, Copy } from '../copies.ts';
import { type Change, editedLines } from './candidates.ts';
import { type FieldEdit, withEdits } from './field-edits.ts';
import { fewestEdits } from './search.ts';
import { isImmutable } from '../../../base/text/immutable-field.ts';

export interface Proof {
  readonly changes: readonly Change[];
  /** The keys of the objects that had to be deleted and created again. */
  readonly recreated: ReadonlySet<string>;
}

type Edit = Change['edits'][number];

/** The first two limits give every computer the same result. The time is a last resort. */
const LIMITS = { copies: 12, events: 1_500_000, ms: 30_000 };
const MAX_EDITS = 80;
/** Deleting these would also delete data or other objects. */
const NEVER_RECREATED = /^(?:namespaces|nodes|persistentvolumes|customresourcedefinitions)\//;

/** `missed`: what the missed goals say. */
export function proveRepair(
  copies: Copies,
  candidates: readonly Change[],
  missed: string,
  nowMs: () => number,
): Proof | undefined {
  const words = new Set(wordsIn(missed));
  const ranked = candidates
    .flatMap((change) => change.edits.map((edit: Edit) => ({ edit, rank: rankOf(change, edit, words) })))
    .sort((a, b) => b.rank - a.rank)
    .slice(0, MAX_EDITS);
  const spent = { copies: 0, events: 0, startMs: nowMs() };
  let proof: Proof | undefined;
  const passes = (edits: readonly Edit[]): boolean => {
    const changes = candidates
      .map(
        (change) =>
          ({ ...change, edits: (change.edits as readonly Edit[]).filter((edit) => edits.includes(edit)) }) as Change,
      )
      .filter((change) => change.edits.length > 0);
    const [copy, recreated] = [copies.own(), new Set<string>()];
    const isRepaired =
      changes.every((change) => applyChange(change, copy, recreated)) && copy.grade().every(({ isMet }) => isMet);
    spent.copies++;
    spent.events += copy.cluster.eventCount;
    if (isRepaired) proof = { changes, recreated };
    return isRepaired;
  };
  const mayTry = (): boolean =>
    spent.copies < LIMITS.copies && spent.events < LIMITS.events && nowMs() - spent.startMs < LIMITS.ms;
  return (
    fewestEdits(
      ranked.map(({ edit }) => edit),
      passes,
      mayTry,
    ) && proof
  );
}

/**
 * An edit is likely to matter if a missed goal names its field or its values. Names and labels are often a free choice.
 */
function rankOf(change: Change, edit: Edit, missed: ReadonlySet<string>): number {
  const named = (value: unknown): number => {
    const words = wordsIn(JSON.stringify(value) ?? '');
    return words.filter((word) => missed.has(word)).length / Math.max(1, words.length);
  };
  if (change.type === 'command') return named(edit);
  if (change.type === 'file') return 1 + 3 * named(change.path);
  const { path, from, to } = edit as FieldEdit;
  const isFree =
    path.includes('metadata') || /(?:ontainers|volumes|volumeMounts|ports|listeners),\d+,name$/.test(path.join());
  const sort = to === undefined ? 0 : from === undefined ? 0.5 : 1;
  return (
    sort +
    named(change.title) +
    2 * named(path.findLast((key) => typeof key === 'string')) +
    named(from) +
    named(to) -
    (isFree ? 2 : 0)
  );
}

function wordsIn(text: string): readonly string[] {
  return text.toLowerCase().match(/[a-z\d]+/g) ?? [];
}

function applyChange(change: Change, copy: Copy, recreated: Set<string>): boolean {
  const send = (text: string, command: string) => copy.type(`printf '%s\\n' ${quoted(text)} | ${command}`);
  if (change.type === 'command') return copy.type(`timeout 90 ${change.edits[0]}`).exitCode === 0;
  if (change.type === 'file') {
    const place = change.node === undefined ? '' : `ssh ${quoted(change.node)} sudo `;
    return send(editedLines(change).join('\n'), `${place}tee ${quoted(change.path)}`).exitCode === 0;
  }
  const { key, before, edits } = change;
  const manifest = JSON.stringify(withEdits(before, edits));
  if (before === undefined) return send(manifest, 'kubectl apply -f -').exitCode === 0;
  const anyVersion = { path: ['metadata', 'resourceVersion'], from: '', to: undefined };
  const replaced = send(
    JSON.stringify(withEdits(copy.cluster.objectAt(key), [...edits, anyVersion])),
    'kubectl replace -f -',
  );
  if (replaced.exitCode === 0) return true;
  const needsNewObject = isImmutable({ message: replaced.stderr }) || replaced.stderr.includes('Forbidden: ');
  if (NEVER_RECREATED.test(key) || !needsNewObject) return false;
  recreated.add(key);
  return send(manifest, 'timeout 90 kubectl replace --force -f -').exitCode === 0;
}
