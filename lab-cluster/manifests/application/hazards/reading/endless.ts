// Decides from its tree whether a command line certainly never ends.
import type { SyntaxNode, While } from 'unbash';
import { loadShellParser } from '../../../../unix/load-shell-parser.ts';
import { baseName, type CommandLine } from './command-lines.ts';
import { isTest, wordsOfCommand } from './script.ts';

export type Endless = 'loop' | 'wait';

/** These end a script, or run code that could. */
const LEAVES = /^(?:exit|return|exec|kill|pkill|killall|trap|eval|source|\.)$/;

export function endlessPartOf(line: CommandLine): Endless | undefined {
  const { script, words, statements = [] } = line;
  if (script === undefined) return waitsForever(words.map(({ text }) => text)) ? 'wait' : undefined;
  const options = [
    ...words.map(({ text }) => text),
    ...statements.flatMap((one) => (one.words[0] === 'set' ? one.words : [])),
  ];
  const part = endlessIn(script.tree);
  // With -e, any command that fails ends a loop.
  return part === 'loop' && options.some((word) => /^-\w*e|^errexit$/.test(word)) ? undefined : part;
}

function endlessIn(node: SyntaxNode): Endless | undefined {
  switch (node.type) {
    case 'Script':
    case 'CompoundList':
      return endlessInList(node.commands);
    case 'AndOr':
      return endlessInList(node.operators.includes('||') ? node.commands.slice(0, 1) : node.commands);
    case 'Statement':
      return node.background === true ? undefined : endlessIn(node.command);
    case 'Redirected':
      return endlessIn(node.command);
    case 'Subshell':
    case 'BraceGroup':
      return endlessIn(node.body);
    case 'While':
      return alwaysRepeats(node) && !runs(node.body, LEAVES) && !runs(node.body, /^break$/) ? 'loop' : undefined;
    case 'Command':
      return waitsForever(wordsOfCommand(node)) ? 'wait' : undefined;
    default:
      return undefined;
  }
}

function endlessInList(nodes: readonly SyntaxNode[]): Endless | undefined {
  for (const node of nodes) {
    const part = endlessIn(node);
    // Only the list of an `&&` has a bare test, and the rest of that list depends on it.
    if (part !== undefined || runs(node, LEAVES) || isTest(node)) return part;
  }
  return undefined;
}

function alwaysRepeats({ kind, clause }: While): boolean {
  const last = clause.commands.at(-1)?.command;
  const always = kind === 'while' ? /^(?:(?:\S*\/)?true|:|\[ \w+ \]|sleep \d\S*)$/ : /^false$/;
  return last?.type === 'Command' && always.test(wordsOfCommand(last).join(' '));
}

function runs(node: SyntaxNode, names: RegExp): boolean {
  let isFound = node.type === 'Command' && names.test(node.name?.value ?? '');
  loadShellParser().forEachChild(node, (child) => {
    isFound ||= runs(child, names);
  });
  return isFound;
}

function waitsForever([program = '', ...rest]: readonly string[]): boolean {
  const name = baseName(program);
  if (name === 'sleep') return rest.some((word) => word.startsWith('inf'));
  return name === 'tail' && rest.some((word) => /^-[fF]$/.test(word)) && !rest.some((word) => word.startsWith('--pid'));
}
