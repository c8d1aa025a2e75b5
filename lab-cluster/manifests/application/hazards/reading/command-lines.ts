// Reads the command lines of a container in one form: its own, those of its probes, and those of its hooks.
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { CANNOT_START, failingProbe } from '../../pod-failures.ts';
import type { PlacedContainer } from '../../workload.ts';
import { plainStatement, readScript, type Script, type Statement } from './script.ts';

export const PROBES = ['startupProbe', 'livenessProbe', 'readinessProbe'] as const;
const HOOKS = ['postStart', 'preStop'] as const;

export interface CommandLine {
  readonly use: 'start' | (typeof PROBES)[number] | (typeof HOOKS)[number];
  readonly words: readonly Word[];
  /** False for `args` without `command`: the entry point of the image gets the words. */
  readonly hasProgram: boolean;
  /** The first word is a shell. */
  readonly shell?: ShellCall;
  /** What stands behind `-c`, if it can be read. */
  readonly script?: Script | undefined;
  /** The commands of the shell's script, or else the line as one command. Undefined if the script cannot be read. */
  readonly statements: readonly Statement[] | undefined;
}

export interface Word {
  readonly text: string;
  readonly path: Path;
}

interface ShellCall<T = Word> {
  /** The shell has `-c`, so its first operand is a script. Otherwise it is a file. */
  readonly isInline: boolean;
  readonly operands: readonly T[];
}

const known = new WeakMap<PlacedContainer, readonly CommandLine[]>();

const causes = defineWording({
  stopsWithoutPreStopHook: () => ({ state: 'stops without its preStop hook' }),
});

export function commandLinesOf(placed: PlacedContainer): readonly CommandLine[] {
  const before = known.get(placed);
  if (before !== undefined) return before;
  const { container, path } = placed;
  const words = (texts: readonly string[] | undefined, ...field: Path): readonly Word[] =>
    (texts ?? []).map((text, index) => ({ text, path: [...path, ...field, index] }));
  const command = words(container.command, 'command');
  const lines = [
    ...lineOf('start', [...command, ...words(container.args, 'args')]).map((line) => ({
      ...line,
      hasProgram: command.length > 0,
    })),
    ...PROBES.flatMap((probe) => lineOf(probe, words(container[probe]?.exec?.command, probe, 'exec', 'command'))),
    ...HOOKS.flatMap((hook) =>
      lineOf(hook, words(container.lifecycle?.[hook]?.exec?.command, 'lifecycle', hook, 'exec', 'command')),
    ),
  ];
  known.set(placed, lines);
  return lines;
}

/** Undefined if the container has neither `command` nor `args`. */
export function startLineOf(placed: PlacedContainer): CommandLine | undefined {
  return commandLinesOf(placed).find(({ use }) => use === 'start');
}

/** The script behind `sh -c`. */
export function scriptOf({ shell }: CommandLine): Word | undefined {
  return shell?.isInline === true ? shell.operands[0] : undefined;
}

/** The field with the script, or else with the program. */
export function pathOfLine(line: CommandLine): Path {
  return (scriptOf(line) ?? line.words[0])?.path ?? [];
}

/** The seconds for which the line certainly sleeps. With `count`, only its first commands count. */
export function sleepSecondsOf(line: CommandLine | undefined, count?: number): number {
  const statements = (line?.statements ?? []).filter(({ words }) => words.length > 0).slice(0, count);
  const end = statements.findIndex(({ words }) => words[0] === 'exit');
  const sleeps = statements
    .slice(0, end < 0 ? undefined : end)
    .filter((one) => !one.isBackground && !one.isGuarded && !one.isConditional);
  return sleeps.reduce(
    (sum, { words: [program = '', time] }) => sum + (baseName(program) === 'sleep' ? Number(time) || 0 : 0),
    0,
  );
}

/**
 * The words and assigned values of all commands of the line, without comments. A script that cannot be read is one
 * word.
 */
export function textsOf(line: CommandLine): readonly string[] {
  return (
    line.statements?.flatMap(({ words, values, inputs }) => [...values, ...words, ...inputs]) ??
    line.words.map(({ text }) => text)
  );
}

/** Whether the line may install or download programs, or looks for them. */
export function mayAddPrograms({ statements, script }: CommandLine): boolean {
  const adds = ({ words: [program = '', ...rest] }: Statement): boolean =>
    /^(?:command|which|type|install|install_packages)$/.test(program) ||
    rest.some((word) => (/^(?:chmod|ln)$/.test(program) ? word.includes('bin/') : /^(?:add|install)$/.test(word)));
  return statements === undefined || statements.some(adds) || script?.changed.has('PATH') === true;
}

/** `/usr/bin/date` is `date`. */
export function baseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

export function isShellName(word: string): boolean {
  return /^(?:ba|a|da|z)?sh$/.test(baseName(word));
}

/** What follows if the line fails. A pod is stopped even if its preStop hook fails, so that is no certain failure. */
export function effectOf({ use }: CommandLine): Pick<Finding, 'outcome' | 'state' | 'stopsPod'> {
  if (use === 'start') return { outcome: 'fails', ...CANNOT_START };
  if (use === 'preStop') return { outcome: 'may-fail', ...causes.stopsWithoutPreStopHook() };
  return { outcome: 'fails', ...failingProbe(use) };
}

/** Kubernetes turns `$$(date)` into `$(date)` before the shell sees it. */
export function unescaped(script: string): string {
  return script.replace(/\$(?=\$[\w({])/g, '');
}

function lineOf(use: CommandLine['use'], words: readonly Word[]): readonly CommandLine[] {
  const [first] = words;
  if (first === undefined) return [];
  const own = [plainStatement(words.map(({ text }) => text))];
  if (!isShellName(first.text)) return [{ use, words, hasProgram: true, statements: own }];
  const shell = shellCallOf(words);
  if (!shell.isInline) return [{ use, words, hasProgram: true, shell, statements: own }];
  const script = readScript(unescaped(shell.operands[0]?.text ?? ''));
  return [{ use, words, hasProgram: true, shell, script, statements: script?.statements }];
}

export function shellCallOf<T extends Pick<Word, 'text'>>(words: readonly T[]): ShellCall<T> {
  let isInline = false;
  let index = 1;
  for (; /^[-+][\w-]*$/.test(words[index]?.text ?? ''); index++) {
    const option = words[index]?.text ?? '';
    isInline ||= /^-[a-z]*c[a-z]*$/i.test(option);
    // `-o pipefail` takes the next word.
    if (/^[-+][a-z]*o[a-z]*$/i.test(option)) index++;
  }
  return { isInline, operands: words.slice(index) };
}
