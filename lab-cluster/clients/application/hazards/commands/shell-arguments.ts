// A shell runs only the one word after `-c`. Without `-c`, that word is the name of a file.
import type { Mistake } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import { type CommandLine, commandLinesOf, effectOf, isShellName } from '../reading/command-lines.ts';
import { forContainers, type Hazard } from '../reading/pod-rule.ts';

export const shellArguments = defineRule<Mistake>(forContainers((placed) => commandLinesOf(placed).flatMap(hazardsOf)));

function hazardsOf(line: CommandLine): readonly Hazard[] {
  if (line.shell === undefined) return [];
  const [script, ...rest] = line.shell.operands;
  const effect = { name: 'shell-arguments', ...effectOf(line) } as const;
  if (script === undefined) {
    if (!line.shell.isInline) return [];
    const because = 'the shell has -c, but no script follows';
    return [{ ...effect, path: line.words.at(-1)?.path ?? [], because, repair: { text: 'Add the script as the next item' } }];
  }
  if (!line.shell.isInline) {
    if (!/\S\s+\S/.test(script.text)) return [];
    const hasOption = /^-\w*c\s/.test(script.text);
    const because = hasOption ? '-c and the script are one item' : 'without -c, the shell takes this item as the name of a file';
    return [{ ...effect, path: script.path, because, repair: { text: 'Write -c as a separate item, before the script' } }];
  }
  const [extra] = rest;
  // The further words are $0, $1 and so on. By convention the first one names the script. A lost `wait` or `true` changes nothing.
  const isName = rest.length === 1 && (/^(?:--?|_|wait|true|)$/.test(extra?.text ?? '') || isShellName(extra?.text ?? ''));
  if (extra === undefined || isName || /\$\{?[\d@*#]/.test(script.text)) return [];
  const path = script.path.slice(0, -1);
  const isOneWord = /^\S+$/.test(script.text);
  const isOneList = rest.every((word) => word.path.at(-2) === path.at(-1));
  const before = line.words.filter((word) => word.path.at(-2) === path.at(-1)).slice(0, -1 - rest.length);
  const canJoin = isOneWord && isOneList && rest.every(({ text }) => /^\S+$/.test(text));
  const value = [...before.map(({ text }) => text), [script, ...rest].map(({ text }) => text).join(' ')];
  return [
    {
      name: 'shell-arguments',
      outcome: 'may-fail',
      state: 'runs only part of its command',
      path: extra.path,
      because: 'the shell runs only the first item after -c, and ignores the rest',
      repair: { text: 'Write the whole script as one item', ...(canJoin && { edits: [{ op: 'set', path, value }] }) },
    },
  ];
}
