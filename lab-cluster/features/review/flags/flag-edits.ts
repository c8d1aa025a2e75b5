// Pairs the learner's commands with those of the solution, and lists the flags in which they differ. Pure.
import type { TimedCommand } from '../../hand-in/work.ts';
import { type Call, callsIn, type Flag, isLook, partsOf } from './calls.ts';

export interface FlagEdit {
  /** The index of the learner's command. */
  readonly command: number;
  readonly start: number;
  /** Empty for a missing flag. */
  readonly from: string;
  /** Empty for a flag that must go. */
  readonly to: string;
}

const LIMITS = { commands: 200, characters: 4000 };
/**
 * They say where the result goes. A learner may write a manifest first, where the solution creates the object at once.
 */
const OUTPUT_FLAGS = new Set(['--dry-run', '-o', '--output']);

/** Wrong values come first, and flags that only the learner has come last. */
export function flagEdits(commands: readonly Omit<TimedCommand, 'atMs'>[], solution: string): readonly FlagEdit[] {
  const wanted = callsIn(solution).filter((call) => !isLook(call));
  const pairs = [...commands.entries()].slice(-LIMITS.commands).flatMap(([command, { line, exitCode }]) =>
    callsIn(line.length > LIMITS.characters ? '' : line)
      .filter((own) => !isLook(own))
      .flatMap((own) =>
        wanted.map((right) => ({ command, own, right, fit: fitOf(own, right) * (exitCode === 0 ? 1 : 0.7) })),
      ),
  );
  const paired = new Set<Call>();
  const edits = pairs
    .sort((a, b) => b.fit - a.fit || b.command - a.command)
    .flatMap(({ command, own, right, fit }) => {
      if (fit === 0 || paired.has(own) || paired.has(right)) return [];
      paired.add(own).add(right);
      return differences(own, right).map((edit) => ({ ...edit, command }));
    });
  const rank = ({ from, to }: FlagEdit): number => (to === '' ? 2 : from === '' ? 1 : 0);
  return edits.sort((a, b) => rank(a) - rank(b));
}

export function correctedLine(line: string, command: number, edits: readonly FlagEdit[]): string {
  return edits
    .filter((edit) => edit.command === command)
    .sort((a, b) => a.start - b.start)
    .reduceRight((text, { start, from, to }) => {
      const before = text.slice(0, to === '' ? start - 1 : start);
      return `${before}${from === '' ? ' ' : ''}${to}${text.slice(start + from.length)}`;
    }, line);
}

/** 0 unless both call the same command of the same program. */
function fitOf(own: Call, right: Call): number {
  const [a, b] = [partsOf(own, right), partsOf(right, own)];
  if (a.operands[0] !== b.operands[0] || a.operands[1] !== b.operands[1]) return 0;
  const shared = a.operands.filter((word) => b.operands.includes(word)).length;
  return shared + a.flags.filter((flag) => b.flags.some((other) => isSame(flag, other))).length / 10;
}

function differences(own: Call, right: Call): readonly Omit<FlagEdit, 'command'>[] {
  const counts = ({ name }: Flag): boolean => own.isCaptured === right.isCaptured || !OUTPUT_FLAGS.has(name);
  const [given, wanted] = [partsOf(own, right).flags.filter(counts), partsOf(right, own).flags.filter(counts)];
  let extra = given.filter((flag) => !wanted.some((other) => isSame(flag, other)));
  const { start = 0, text = '' } = own.words.at(-1) ?? {};
  const edits = wanted
    .filter((flag) => !given.some((other) => isSame(flag, other)))
    .flatMap((flag) => {
      const wrong =
        extra.find(({ name }) => name === flag.name) ??
        extra.find((other) => mayAbbreviate(flag, other) || (flag.value !== undefined && other.value === flag.value));
      extra = extra.filter((other) => other !== wrong);
      // The learner's shell lacks the variables of the solution.
      if (/\$[{\w]/.test(flag.text.replaceAll(/'[^']*'/g, ''))) return [];
      return [{ start: wrong?.start ?? start + text.length, from: wrong?.text ?? '', to: flag.text }];
    });
  return [...edits, ...extra.map((flag) => ({ start: flag.start, from: flag.text, to: '' }))];
}

function isSame(a: Flag, b: Flag): boolean {
  return a.value === b.value && (a.name === b.name || mayAbbreviate(a, b));
}

function mayAbbreviate(a: Flag, b: Flag): boolean {
  return a.name === b.name.slice(1, 3) || b.name === a.name.slice(1, 3);
}
