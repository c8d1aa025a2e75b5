// Finds the paths that a shell script needs. A word counts as read unless it is known not to be, because a missing file
// can change a mark. Pure.
import { posix } from '../../../base/text/slash-paths.ts';
import { flagInputs, withoutInputFlags, withoutMounts, withoutQuotes, wordsOf } from './named-paths.ts';

export interface NeededPaths {
  /** Their content matters. */
  readonly read: readonly string[];
  /** They only have to exist, as for `ls` or `rm`, which fail otherwise. */
  readonly present: readonly string[];
}

/** These files only mention others. */
export const MENTIONS_ONLY = /(?:\.\w*ignore|\.md)$/;

const HEREDOC = /^(.*?)<<-?[ \t]*["']?(\w+)["']?(.*)\n([^]*?)^[ \t]*\2$/gm;
/** A comment, or a command with the operator that ends it. */
const COMMAND =
  /\s*(?:#.*|((?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|>&|(?<=\S)#|[^\n;|&()#])+)(\|\||\|(?!\s*tee\b[^\n|;&]*ignore\b)|\))?)/g;
const WORD = /(?:"(?:\\.|[^"\\])*"|'[^']*'|\S)+/g;
/** It skips quoted text, in which `>` is no redirection. */
const REDIRECTION = /"(?:\\.|[^"\\])*"|'[^']*'|\d?(>>?|<)[ \t]*("[^"]*"|'[^']*'|[^\s<>]+)/g;
const SUBSTITUTION = /\$\(((?:[^()]|\([^()]*\))*)\)|`([^`]*)`/g;
const KEYWORDS = /^(?:(?:if|then|elif|else|while|until|do|sudo|[!{])\s+)+/;

export function scriptPaths(script: string): NeededPaths {
  const text = script.replaceAll('\r\n', '\n').replaceAll('\\\n', ' ').replace(HEREDOC, withoutData);
  const commands = [...text.matchAll(COMMAND)].map(([, command = '', end]) => commandPaths(command, end));
  return { read: commands.flatMap(({ read }) => read), present: commands.flatMap(({ present }) => present) };
}

/** Of a manifest in a heredoc, only the substitutions run. Any other text may become a script or a kustomization. */
function withoutData(_: string, before: string, _marker: string, after: string, body: string): string {
  const isManifest = /^\s*apiVersion:/m.test(body) && !/^\s*apiVersion:\s*["']?(?:builtin|kustomize)/m.test(body);
  const isData = isManifest || `${before} ${after}`.split(/\s+/).some((word) => MENTIONS_ONLY.test(word));
  return [`${before} ${after}`, ...(isData ? substitutionsIn(body) : [body])].join('\n');
}

function commandPaths(command: string, end: string | undefined): NeededPaths {
  const [inputs, outputs]: [string[], string[]] = [[], []];
  const rest = command
    .replace(KEYWORDS, '')
    .replace(REDIRECTION, (whole, operator: string | undefined, path: string) => {
      if (operator === undefined) return whole;
      (operator === '<' ? inputs : outputs).push(withoutQuotes(path));
      return ' ';
    });
  const isOutputUsed =
    end === '|' || end === ')' || outputs.some((path) => !MENTIONS_ONLY.test(path) && !/^(?:&|\/dev\/)/.test(path));
  const { read, present } = argumentPaths(rest, isOutputUsed ? 'used' : 'shown');
  const substituted = substitutionsIn(command).flatMap(wordsOf);
  return { read: [...read, ...inputs, ...substituted], present: [...present, ...outputs.map(posix.dirname)] };
}

/** If the output of a command is used, a name that it prints may be read later. */
function argumentPaths(command: string, output: 'used' | 'shown'): NeededPaths {
  const [program = '', ...words] = (command.match(WORD) ?? []).map(withoutQuotes);
  const operands = words.filter((word) => !word.startsWith('-'));
  if (/^(?:echo|printf)$/.test(program) && output === 'shown') return { read: [], present: [] };
  if (program === 'ls' && output === 'shown') return { read: [], present: operands };
  if (/^(?:rm|touch|mkdir|chmod|chown|tee)$/.test(program)) return { read: [], present: operands };
  if (/^(?:test|\[\[?)$/.test(program) && !words.includes('-s')) return { read: [], present: operands };
  if (/^(?:cp|mv)$/.test(program) && !words.includes('-t'))
    return { read: operands.slice(0, -1), present: operands.slice(-1) };
  if (!/^(?:k|kubectl|helm)$/.test(program)) return { read: wordsOf(withoutMounts(command)), present: [] };
  // What follows `--` runs in a container.
  const local = command.replace(/\s--\s.*/s, '').replace(/\s--from-literal[ =](?:"[^"]*"|'[^']*'|\S)+/g, '');
  return { read: [...flagInputs(local), ...wordsOf(withoutMounts(withoutInputFlags(local)))], present: [] };
}

function substitutionsIn(text: string): readonly string[] {
  return [...text.matchAll(SUBSTITUTION)].map(([, modern, backquoted = '']) => modern ?? backquoted);
}
