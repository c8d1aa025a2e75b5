// Pipes, redirections and `$NAME` are the syntax of a shell. Without a shell the program gets them as plain words.
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import { baseName, commandLinesOf, effectOf, isShellName, type Word } from '../reading/command-lines.ts';
import { imageOf, isBaseSystem } from '../reading/image-facts.ts';
import { forContainers } from '../reading/pod-rule.ts';

const OPERATORS = new Set(['&&', '||', '|', '>', '>>', '<', '2>&1', '&', ';']);
const BUILT_INS = new Set([
  'cd',
  'source',
  'export',
  'exec',
  'exit',
  'set',
  'while',
  'until',
  'for',
  'if',
  'ulimit',
  'eval',
]);
/** Programs that pass their arguments to a shell, or have such operators themselves. */
const INTERPRETERS = /^(?:find|ssh|su|watch|expr|test|\[|awk|perl|envsubst|sed|cmd|powershell|pwsh)(?:\.exe)?$/i;

const FILE_COMMANDS = /^(?:cp|mv|rm|ls|cat|chmod|chown)$/;
/** Quotes in a text do no harm. In a path, an address or a number they do. */
const QUOTED_ADDRESS = /^(-[\w.-]+)=(["'])((?:\/|\w+:\/\/|[\w.-]*:\d)[^\s"']*|\d+|true|false)\2$/;

const causes = defineWording({
  shellSyntax: ({ syntax }: { syntax: Word }) => ({
    because: `only a shell understands ${syntax.text}, and this command runs without one`,
    repair: safe('Let a shell run the line: [sh, -c, LINE]'),
  }),
  doesNotRunCommandAsIntended: () => ({ state: 'does not run the command as intended' }),
  wildcard: ({ text }: { text: string }) => ({
    state: 'does not find its files',
    because: `only a shell replaces the * in ${text} with file names, and this command runs without one`,
    repair: safe('Let a shell run the line: [sh, -c, LINE]'),
  }),
  literalQuotes: ({ option, path, quoted }: { option: string; path: Path; quoted: string | undefined }) => ({
    state: 'gets a value with quotes',
    because: `only a shell removes quotes, so they become part of the value of ${option}`,
    repair: {
      ...safe('Remove the quotes around the value'),
      edits: [{ op: 'set', path, value: `${option}=${quoted}` } as const],
    },
  }),
  shellVariable: (evidence: {
    name: string | undefined;
    canRewrite: boolean;
    path: Path;
    text: string;
    written: string;
  }) => {
    const { name, canRewrite, path, text, written } = evidence;
    return {
      state: `gets the text $${name} instead of its value`,
      because: `only a shell replaces $${name}, and this command runs without one`,
      repair: canRewrite
        ? {
            ...safe(`Write $(${name})`),
            edits: [{ op: 'set', path, value: text.replace(written, () => `$(${name})`) }],
          }
        : safe('Let a shell run the line: [sh, -c, LINE]'),
    };
  },
});

export const needsShell = defineRule<Finding>(
  forContainers(function* (placed, _, around) {
    for (const line of commandLinesOf(placed)) {
      const { words } = line;
      const program = words[0]?.text ?? '';
      if (
        /\s/.test(program) ||
        words.some(({ text }) => isShellName(text) || text === '-c' || INTERPRETERS.test(baseName(text)))
      )
        continue;
      const hasProgram = line.hasProgram || isBaseSystem(imageOf(placed.container, around));
      const isBuiltIn = hasProgram && BUILT_INS.has(program);
      const syntax = isBuiltIn
        ? words[0]
        : words.find(({ text }) => OPERATORS.has(text) && (hasProgram || text !== '2>&1'));
      if (syntax !== undefined) {
        yield {
          name: 'needs-shell',
          ...(isBuiltIn ? effectOf(line) : { outcome: 'may-fail', ...causes.doesNotRunCommandAsIntended() }),
          path: syntax.path,
          ...causes.shellSyntax({ syntax }),
        };
        continue;
      }
      for (const { text, path } of words) {
        if (hasProgram && FILE_COMMANDS.test(baseName(program)) && /^[^-].*\*|^\*/.test(text)) {
          yield { name: 'needs-shell', outcome: 'may-fail', path, ...causes.wildcard({ text }) };
          break;
        }
        const [, option, , quoted] = QUOTED_ADDRESS.exec(text) ?? [];
        if (option !== undefined) {
          yield { name: 'needs-shell', outcome: 'may-fail', path, ...causes.literalQuotes({ option, path, quoted }) };
        }
        const [written, name] = /(?<![$\\])\$\{?([A-Z_][A-Z\d_]*)\b\}?/.exec(text) ?? [];
        const variable = placed.container.env?.find((one) => one.name === name);
        if (written === undefined || (variable === undefined && name !== 'HOSTNAME') || text.includes('\n')) continue;
        const isPlain = written.includes('{') === written.includes('}');
        const canRewrite = line.use === 'start' && variable !== undefined && isPlain;
        yield {
          name: 'variable-not-expanded',
          outcome: 'may-fail',
          path,
          ...causes.shellVariable({ name, canRewrite, path, text, written }),
        };
      }
    }
  }),
);
