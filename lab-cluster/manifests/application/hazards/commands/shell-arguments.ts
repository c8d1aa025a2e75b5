// A shell runs only the one word after `-c`. Without `-c`, that word is the name of a file.
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { hasTemplateMark } from '../../placeholders.ts';
import { defineRule } from '../../rule.ts';
import {
  type CommandLine,
  commandLinesOf,
  effectOf,
  isShellName,
  unescaped,
  type Word,
} from '../reading/command-lines.ts';
import { forContainers, type Hazard } from '../reading/pod-rule.ts';
import { invalidLineOf } from '../reading/script.ts';

const causes = defineWording({
  noScript: () => ({
    because: 'the shell has -c, but no script follows',
    repair: safe('Add the script as the next item'),
  }),
  scriptAsFile: ({ hasOption }: { hasOption: boolean }) => ({
    because: hasOption
      ? '-c and the script are one item'
      : 'without -c, the shell takes this item as the name of a file',
    repair: safe('Write -c as a separate item, before the script'),
  }),
  splitScript: ({ canJoin, path, value }: { canJoin: boolean; path: Path; value: readonly string[] }) => ({
    state: 'runs only part of its command',
    because: 'the shell runs only the first item after -c, and ignores the rest',
    repair: { ...safe('Write the whole script as one item'), ...(canJoin && { edits: [{ op: 'set', path, value }] }) },
  }),
  syntaxError: ({ isOneLine, number }: { isOneLine: boolean; number: number }) => ({
    because: `the script has a syntax error${isOneLine ? '' : ` near its line ${number}`}`,
    repair: safe(`Close each quote, if and loop${isOneLine ? ', and write ; before then, fi, do and done' : ''}`),
  }),
});

export const shellArguments = defineRule<Finding>(forContainers((placed) => commandLinesOf(placed).flatMap(hazardsOf)));

function hazardsOf(line: CommandLine): readonly Hazard[] {
  if (line.shell === undefined) return [];
  const [script, ...rest] = line.shell.operands;
  const effect = { name: 'shell-arguments', ...effectOf(line) } as const;
  if (script === undefined) {
    if (!line.shell.isInline) return [];
    return [{ ...effect, path: line.words.at(-1)?.path ?? [], ...causes.noScript() }];
  }
  if (!line.shell.isInline) {
    if (!/\S\s+\S/.test(script.text)) return [];
    const hasOption = /^-\w*c\s/.test(script.text);
    return [{ ...effect, path: script.path, ...causes.scriptAsFile({ hasOption }) }];
  }
  const [extra] = rest;
  // The further words are $0, $1 and so on. By convention the first one names the script. A lost `wait` or `true`
  // changes nothing.
  const isName =
    rest.length === 1 && (/^(?:--?|_|wait|true|)$/.test(extra?.text ?? '') || isShellName(extra?.text ?? ''));
  const usesWords = [...(line.script?.parameters ?? [])].some((name) => /^[\d@*#]/.test(name));
  if (extra === undefined || isName || usesWords) return syntaxError(line, script);
  const path = script.path.slice(0, -1);
  const isOneWord = /^\S+$/.test(script.text);
  const isOneList = rest.every((word) => word.path.at(-2) === path.at(-1));
  const before = line.words.filter((word) => word.path.at(-2) === path.at(-1)).slice(0, -1 - rest.length);
  const canJoin = isOneWord && isOneList && rest.every(({ text }) => /^\S+$/.test(text));
  const value = [...before.map(({ text }) => text), [script, ...rest].map(({ text }) => text).join(' ')];
  return [
    { name: 'shell-arguments', outcome: 'may-fail', path: extra.path, ...causes.splitScript({ canJoin, path, value }) },
  ];
}

function syntaxError(line: CommandLine, { text, path }: Word): readonly Hazard[] {
  const number = invalidLineOf(unescaped(text));
  // CR LF has a warning of its own, and the parser does not know zsh.
  if (number === undefined || text.includes('\r') || hasTemplateMark(text) || line.words[0]?.text.endsWith('zsh'))
    return [];
  const isOneLine = !text.trim().includes('\n');
  // A shell runs the lines before the error, and one of them may never return.
  return [
    {
      name: 'script-syntax-error',
      ...effectOf(line),
      ...(!isOneLine && { outcome: 'may-fail' }),
      path,
      ...causes.syntaxError({ isOneLine, number }),
    },
  ];
}
