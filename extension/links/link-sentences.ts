// What the user reads about a link that was made or opened. Pure.
import { counted } from '../../lab-cluster/base/text/phrases.ts';
import type { Link } from '../../lab-cluster/features/links/link-format.ts';
import type { LinkOutcome } from '../../lab-cluster/features/links/run-link.ts';
import { filesThatLookSecret } from '../../lab-cluster/features/links/secret-text.ts';
import type { WrittenLink } from '../../lab-cluster/features/links/write-link.ts';
import type { LabState } from '../../lab-cluster/host/protocol.ts';
import { clockOf, RELEASE, reopenedText } from '../../lab-cluster/index.ts';
import type { Question } from '../notifications.ts';
import { named } from '../terminal/sentences.ts';
import type { MadeLink } from './link-support.ts';

/** The links of small clusters are shorter. The summary gives their length without a warning. */
const LONG_CHARACTERS = 16_000;
/** Half of what Firefox takes as an address. */
const MAX_ADDRESS_CHARACTERS = 500_000;
const MAX_ASKED_LINES = 6;
const MAX_ASKED_CHARACTERS = 160;

export function describeLink(
  { fragment, instantUs, secrets, secretsOutsideFiles, isExact, hasResult }: WrittenLink,
  {
    files,
    commands,
    leftOut,
    isPast,
  }: Record<'files' | 'commands' | 'leftOut', readonly string[]> & { readonly isPast: boolean },
): MadeLink {
  const warnings = [
    isPast &&
      'The picture shows the past, so the link leaves out everything that happened later. To share the present, click “To now” first.',
    secrets.length > 0 &&
      `Anyone with the link can read its Secrets and passwords, including deleted ones. Found: ${named(secrets)}.`,
    !isExact &&
      'The history is too long for a link. It holds the objects, volumes and faults, and every process restarts.',
    !hasResult &&
      'The objects and volumes are too large for a link. It holds only the history, so a later release may open it differently. A session file keeps them.',
  ].filter((warning) => warning !== false);
  const summary = `The link opens this cluster at ${clockOf(instantUs)}, with ${contentText(files, commands)}.`;
  const link = { scope: 'cluster', fragment, files, commands, summary, warnings, secretsOutsideFiles } as const;
  return withLengthAdvice({ ...link, leftOut });
}

export function describeFilesLink(fragment: string, texts: Link['files'], leftOut: readonly string[]): MadeLink {
  const files = Object.keys(texts);
  const secret = filesThatLookSecret(texts);
  const summary = `The link opens ${counted(files.length, 'file')} beside a new, empty cluster.`;
  const warnings =
    secret.length === 0
      ? []
      : [`Anyone with the link can read its files, and there may be a Secret or a password in ${named(secret)}.`];
  const link = { scope: 'files', fragment, files, commands: [], summary, warnings, secretsOutsideFiles: [] } as const;
  return withLengthAdvice({ ...link, leftOut });
}

function withLengthAdvice(link: Omit<MadeLink, 'isTooLong'>): MadeLink {
  const length = `${link.fragment.length.toLocaleString('en')} characters`;
  const isTooLong = link.fragment.length > MAX_ADDRESS_CHARACTERS;
  if (link.fragment.length <= LONG_CHARACTERS)
    return { ...link, summary: `${link.summary} It has ${length}.`, isTooLong };
  const advice = isTooLong
    ? 'That is too long for a URL, so send it as a file.'
    : 'Chat or email apps may truncate it, so a file is safer.';
  return { ...link, warnings: [...link.warnings, `The link has ${length}. ${advice}`], isTooLong };
}

/** Both kinds of link lack the same files. The list is empty if they lack none. */
export function leftOutWarnings({ leftOut }: MadeLink): readonly string[] {
  if (leftOut.length === 0) return [];
  return [
    `The link lacks ${named(leftOut)}. A file stays out if it’s missing, hidden, your own copy of an example, binary, too large, oddly named, outside the terminal’s folder or only read by the shell, or if there are too many.`,
  ];
}

export const SCOPE_TITLES = { files: 'Only the files', cluster: 'The whole cluster' } as const;
export const NOTHING_IS_UPLOADED = 'Nothing is uploaded: the link itself holds everything.';

/** The question that the user must answer before they get a link with Secrets that its files don't show. */
export function secretsQuestion({ secretsOutsideFiles: names }: MadeLink): Question {
  const isOne = names.length === 1;
  return {
    message: `Share the ${isOne ? 'Secret' : 'Secrets'} ${named(names)} too?`,
    detail: `${isOne ? 'This Secret has' : 'These Secrets have'} content that isn’t in the files you’re sharing. The link reveals it, along with any values that you’ve since changed or deleted.`,
    action: isOne ? 'Share the Secret' : 'Share the Secrets',
  };
}

/** For a link that the user takes to their own editor. */
export function secretsInCopy(names: readonly string[]): string {
  return `The link and the file contain the ${names.length === 1 ? 'Secret' : 'Secrets'} ${named(names)}, so keep them to yourself.`;
}

export function contentText(files: readonly string[], commands: readonly string[]): string {
  const parts = [
    files.length > 0 && counted(files.length, 'file'),
    commands.length > 0 && counted(commands.length, 'command'),
  ];
  return parts.filter(Boolean).join(' and ') || 'no files or commands';
}

/** Lists the commands for the question before a link opens. Empty if the link replays a recording instead. */
export function commandsToRun({ commands, history, result }: Link): string {
  if (history !== undefined || result !== undefined || commands.length === 0) return '';
  const lines = commands.flatMap((command) => printable(command).split('\n'));
  const shown = lines
    .slice(0, MAX_ASKED_LINES)
    .map((line) => (line.length > MAX_ASKED_CHARACTERS ? `${line.slice(0, MAX_ASKED_CHARACTERS)}…` : line));
  const rest = lines.length - shown.length;
  return ['It runs:', ...shown, ...(rest > 0 ? [`and ${counted(rest, 'more line')}`] : [])].join('\n');
}

/** What the terminal of a link shows first: the commands that have run, and what they printed. */
export function scriptText(commands: readonly string[], output: string): string | undefined {
  if (commands.length === 0) return undefined;
  const lines = ['This link ran:', ...commands.map((line) => `$ ${line}`), output.replaceAll('\r\n', '\n')];
  return printable(`${lines.join('\n').trimEnd()}\n`);
}

/** For a link without commands. */
export function emptyClusterText(hasFiles: boolean): string {
  return `This link opens a new, empty cluster.${hasFiles ? ' None of its files have been applied yet.' : ''}`;
}

export function openedText(
  outcome: LinkOutcome,
  state: LabState | null,
): { readonly text: string; readonly isWarning: boolean } {
  const paused = `The cluster is paused at ${clockOf(state?.timeUs ?? 0)}`;
  if (outcome.type === 'replayed') return { text: `${paused}, exactly as it was shared.`, isWarning: false };
  if (outcome.type === 'stored' || outcome.type === 'repeated') {
    const { release } = outcome;
    const why =
      release === undefined
        ? 'The link has no history'
        : `${originText(release)}, so its history does not replay exactly`;
    const missing = outcome.type === 'stored' ? outcome.missing : [];
    return { text: `${why}. ${reopenedText(outcome, missing)} ${paused}.`, isWarning: outcome.type === 'stored' };
  }
  if (outcome.type === 'script') {
    const ended = outcome.exitCode === 0 ? 'have run' : `ended with exit code ${outcome.exitCode}`;
    return {
      text: `The commands in the link ${ended}.${state?.paused === true ? ` ${paused}.` : ''}`,
      isWarning: outcome.exitCode !== 0,
    };
  }
  const { release, rejected } = outcome;
  const failures = rejected === 0 ? '' : ` The API server rejected ${rejected} of their writes.`;
  const text = `${originText(release)}. Its commands ran again, but this is not the exact instant: names and times may differ.${failures} ${paused}.`;
  return { text, isWarning: true };
}

function originText(release: string): string {
  return release === RELEASE
    ? 'Another build of kubelab made this link'
    : `Kubelab ${release} made this link, and this is ${RELEASE}`;
}

/** A link's texts must not control a terminal, or change the direction of other text. */
export function printable(text: string): string {
  return text.replace(/(?![\n\t])[\p{Cc}\p{Bidi_Control}]/gu, '?');
}
