// Finds the flags that cost the learner a goal: it goes back to before their command, and types the rest again with
// other flags.
import { quoted } from '../../course/submission.ts';
import type { TimedCommand } from '../../hand-in/work.ts';
import type { Copies } from '../copies.ts';
import { fewestEdits } from '../repair/search.ts';
import type { Repair } from '../review-types.ts';
import { callsIn, isLook, partsOf } from './calls.ts';
import { correctedLine, type FlagEdit, flagEdits } from './flag-edits.ts';

const LIMITS = { copies: 12, events: 1_000_000, ms: 20_000, pauseSeconds: 30 };
/** The exit code after Ctrl+C. */
const INTERRUPTED = 130;
/** Later commands depend on these, and a copy's shell is new. */
const SETS_SHELL = /^(?:(?:cd|export|alias)\b[^;&|\n]*|\w+=(?:"[^"]*"|'[^']*'|\$\(.*\)|\S*))$/;

/** `met`: for each goal, whether the learner has met it. Undefined unless other flags meet these goals and more. */
export function flagRepair(
  copies: Copies,
  commands: readonly TimedCommand[],
  met: readonly boolean[],
  nowMs: () => number,
): Repair | undefined {
  const candidates = flagEdits(commands, copies.solution);
  const spent = { copies: 0, events: 0, startMs: nowMs() };
  const mayTry = (): boolean =>
    spent.copies < LIMITS.copies && spent.events < LIMITS.events && nowMs() - spent.startMs < LIMITS.ms;
  const metWith = (edits: readonly FlagEdit[], first = firstCommand(edits)): readonly boolean[] => {
    const copy = copies.before(first);
    copy.type(scriptFrom(first, commands, edits));
    const results = copy.grade();
    spent.copies++;
    spent.events += copy.cluster.eventCount;
    return results.map(({ isMet }) => isMet);
  };
  let best = { edits: [] as readonly FlagEdit[], met };
  while (best.met.includes(false)) {
    const before = best;
    const helps = (more: readonly FlagEdit[]): boolean => {
      const edits = [...before.edits, ...more];
      const now = metWith(edits);
      const isBetter = gained(before.met, now) > 0 && gained(now, best.met) === 0;
      if (isBetter) best = { edits, met: now };
      return isBetter;
    };
    const untried = candidates.filter((edit) => !before.edits.includes(edit));
    if (fewestEdits(untried, helps, mayTry) === undefined) break;
  }
  // Typing the same commands again may help by itself, because the files are those of the end.
  if (best.edits.length === 0 || gained(met, metWith([], firstCommand(best.edits))) > 0) return undefined;
  return { ...repairOf(best.edits, commands), ...(best.met.includes(false) && { gainedGoals: gained(met, best.met) }) };
}

function gained(before: readonly boolean[], after: readonly boolean[]): number {
  return after.filter((isMet, goal) => isMet && before[goal] !== true).length;
}

function firstCommand(edits: readonly FlagEdit[]): number {
  return Math.min(...edits.map(({ command }) => command));
}

function scriptFrom(first: number, commands: readonly TimedCommand[], edits: readonly FlagEdit[]): string {
  const lines = commands.flatMap(({ line, exitCode, atMs }, index) => {
    const corrected = correctedLine(line, index, edits);
    const typed = `eval ${quoted(corrected)} </dev/null`;
    const calls = callsIn(line);
    if (index < first) return SETS_SHELL.test(line) ? [typed] : [];
    const needsPerson = calls.some((call) =>
      /^(?:vim?|nano|exit|kubectl edit)(?: |$)/.test(partsOf(call).operands.join(' ')),
    );
    const isLeftOut = corrected === line && (exitCode === INTERRUPTED || needsPerson || calls.every(isLook));
    const seconds = Math.min(LIMITS.pauseSeconds, Math.ceil((atMs - (commands[index - 1]?.atMs ?? 0)) / 1000));
    return [`sleep ${seconds}`, ...(isLeftOut ? [] : [typed])];
  });
  // Only a terminal has the alias.
  return ['k() { kubectl "$@"; }', ...lines].join('\n');
}

function repairOf(edits: readonly FlagEdit[], commands: readonly TimedCommand[]): Repair {
  const changed = [...commands.entries()].filter(([index]) => edits.some(({ command }) => command === index));
  const faults = (index: number, show: (flag: string) => string): string =>
    edits
      .filter(({ command }) => command === index)
      .map(({ from, to }) =>
        from === ''
          ? `${show(to)} is missing`
          : to === ''
            ? `${show(from)} must go`
            : `${show(from)} should be ${show(to)}`,
      )
      .join(', and ');
  const subject = (place: number): string =>
    changed.length === 1 ? 'your command' : place === 0 ? 'one command' : 'another';
  return {
    parts: changed.map(([index, { line }]) => ({
      title: 'Your command',
      lines: [
        { change: 'removed', text: line },
        { change: 'added', text: correctedLine(line, index, edits) },
      ],
    })),
    sentence: changed.map(([index], place) => `In ${subject(place)}, ${faults(index, codeSpan)}.`).join(' '),
    origins: changed.map(([command]) => ({ command, text: faults(command, (flag) => flag) })),
  };
}

function codeSpan(flag: string): string {
  return `\`${flag.replaceAll('`', "'").replaceAll(/\s+/g, ' ')}\``;
}
