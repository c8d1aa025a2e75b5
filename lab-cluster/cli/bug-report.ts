// What the CLI prints for an error that no command has handled.
import { describeBuild } from '../base/release.ts';
import { bugInCrash, textToSend } from '../base/text/internal-error.ts';
import type { Arguments } from './arguments.ts';

/** The report may end up in a public log of CI. */
const SECRET_VALUE = /((?:pass|secret|token|key)[\w.]*=)[^]+/i;

/** `words` follow `kubelab`. `args` is undefined if the error came while they were parsed. */
export function crashText(error: unknown, words: readonly string[], args: Arguments | undefined): string {
  const bug = bugInCrash(error);
  if (bug === undefined) return `error: ${textToSend(error, bugInCrash)}`;
  const seed = args && seedOf(args);
  const isClient = args !== undefined && 'context' in args && args.command !== 'check';
  return [
    `error: ${bug}`,
    '',
    'This is a bug in kubelab, not your mistake. Please report it with this text,',
    isClient
      ? 'and with the session file from "kubelab save bug.kubelab".'
      : 'and with the files and requests that the command got.',
    'Check them for secrets before you share them.',
    `  version: ${describeBuild()}, Node ${process.version}, ${process.platform} ${process.arch}`,
    `  command: kubelab ${words.map((word) => shellWord(word.replace(SECRET_VALUE, '$1REDACTED'))).join(' ')}`,
    ...(seed === undefined ? [] : [`  seed:    ${seed}`]),
  ].join('\n');
}

function seedOf(args: Arguments): number | string | undefined {
  if (args.command !== 'serve') return 'seed' in args ? args.seed : undefined;
  const saved = args.session ?? args.data;
  return args.seed ?? (saved === undefined ? 1 : `as saved in ${saved}`);
}

function shellWord(word: string): string {
  if (/^[\w./:=,+-]+$/.test(word)) return word;
  return process.platform === 'win32' ? `"${word.replaceAll('"', '""')}"` : `'${word.replaceAll("'", "'\\''")}'`;
}
