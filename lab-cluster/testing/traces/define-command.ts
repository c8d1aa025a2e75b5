// Defines how a kubectl command is sent again: the requests that kubectl 1.34 would send.
import type { Kind } from '../../api/kind.ts';
import { findKind } from '../../api/registry.ts';
import { type CommandLine, flagList, pairs } from './command-line.ts';
import type { Terminal } from './terminal.ts';

export interface ReplayedCommand {
  /** The first word or words of the command: `scale`, `rollout undo`. */
  readonly names: readonly string[];
  /** `line.words` lacks the name. Throws an error if it does not understand the words. */
  run(terminal: Terminal, line: CommandLine): void | Promise<void>;
}

export function defineCommand(command: ReplayedCommand): ReplayedCommand {
  return command;
}

export interface TargetName {
  readonly kind: Kind;
  readonly name: string;
}

/**
 * The objects that the words name: `deploy/web`, `deploy web`, `sts a b`. With `--all` or `-l`, every such object of
 * the kind.
 */
export function targetsOf(terminal: Terminal, line: CommandLine): readonly TargetName[] {
  const { words, flags } = line;
  const [first = '', ...names] = words;
  if (first.includes('/')) {
    return words
      .filter((word) => word.includes('/'))
      .map((word) => ({ kind: kindNamed(word.slice(0, word.indexOf('/'))), name: word.slice(word.indexOf('/') + 1) }));
  }
  const kind = kindNamed(first);
  if (!flags.has('all') && !flags.has('selector')) return names.map((name) => ({ kind, name }));
  const labels = Object.entries(pairs(flagList(line, 'selector')));
  return terminal
    .list(kind)
    .filter(({ metadata }) => labels.every(([key, value]) => metadata.labels?.[key] === value))
    .map(({ metadata }) => ({ kind, name: metadata.name }));
}

export function firstTarget(terminal: Terminal, line: CommandLine): TargetName {
  const [target] = targetsOf(terminal, line);
  if (target === undefined) throw new Error('no object named');
  return target;
}

export function kindNamed(word: string): Kind {
  const kind = findKind(word);
  if (kind === undefined) throw new Error(`no resource type "${word}"`);
  return kind;
}
