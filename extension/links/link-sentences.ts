// What the user reads about a link that was made or opened. Pure.
import type { LinkOutcome } from '../../lab-cluster/features/links/run-link.ts';
import type { WrittenLink } from '../../lab-cluster/features/links/write-link.ts';
import type { LabState } from '../../lab-cluster/host/protocol.ts';
import { clockOf, RELEASE, reopenedText } from '../../lab-cluster/index.ts';
import { named } from '../terminal/sentences.ts';
import type { MadeLink } from './link-support.ts';

/** The links of small clusters are shorter. The summary gives their length without a warning. */
const LONG_CHARACTERS = 16_000;
/** Half of what Firefox takes as an address. */
const MAX_ADDRESS_CHARACTERS = 500_000;

export function describeLink(
  { fragment, instantUs, secrets, isExact, hasResult }: WrittenLink,
  {
    files,
    commands,
    leftOut,
    isPast,
  }: Record<'files' | 'commands' | 'leftOut', readonly string[]> & { readonly isPast: boolean },
): MadeLink {
  const isTooLong = fragment.length > MAX_ADDRESS_CHARACTERS;
  const length = `The link has ${fragment.length.toLocaleString('en')} characters.`;
  const warnings = [
    isPast &&
      'The picture shows the past, so the link leaves out everything that happened later. To share the present, click “To now” first.',
    secrets.length > 0 &&
      `Anyone with the link can read its Secrets and passwords, including deleted ones. Found: ${named(secrets)}.`,
    !isExact &&
      'The history is too long for a link. It holds the objects, volumes and faults, and every process restarts.',
    !hasResult &&
      'The objects and volumes are too large for a link. It holds only the history, so a later release may open it differently. A session file keeps them.',
    leftOut.length > 0 &&
      `Left out as not found, passed through the shell, outside the terminal’s folder, hidden, binary, oddly named, too large or too many: ${named(leftOut)}.`,
    fragment.length > LONG_CHARACTERS &&
      `${length} ${isTooLong ? 'That is too long for a URL, so send it as a file.' : 'Chat or email apps may truncate it, so a file is safer.'}`,
  ].filter((warning) => warning !== false);
  const size = fragment.length > LONG_CHARACTERS ? '' : ` ${length} If an app truncates it, send it as a file.`;
  const summary = `The link opens this cluster at ${clockOf(instantUs)}, with ${contentText(files, commands)}. Nothing is uploaded: the link itself holds all of it.${size}`;
  return { fragment, files, commands, summary, warnings, isTooLong };
}

export function contentText(files: readonly string[], commands: readonly string[]): string {
  return `${files.length} ${files.length === 1 ? 'file' : 'files'} and ${commands.length} ${commands.length === 1 ? 'command' : 'commands'}`;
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
