// The steps of a user who edits and applies a file, and reads its CodeLenses after each one.
import { lensRowsOf } from './lenses.ts';
import type { User } from './user.ts';

/** The lines of a transcript that say nothing about CodeLenses. */
export const OTHER_LINES = /^(?: {2}context: .*|\n> waits .*)\n/gm;
export const settings = { 'kubelab.openClusterViewOnApply': false };

export async function looks(user: User, seconds = 1): Promise<void> {
  await user.waits(seconds);
  const rows = [...lensRowsOf(user)].filter(([, row]) => row.length > 1);
  user.sees(
    'CodeLenses',
    ...rows.map(([line, row]) => `line ${line + 1}: ${row.map(({ title }) => title).join(' | ')}`),
  );
}

export async function edits(user: User, text: string, newText: string): Promise<void> {
  await user.replaces(text, newText);
  await looks(user);
}

export async function applies(user: User): Promise<void> {
  await user.does('applies the file');
  await user.quietly(() => user.runs('applyFile'));
  await user.call('skip', { ms: 20_000 });
  await looks(user, 2);
}

export async function titles(user: User): Promise<string> {
  await user.waits(2);
  return String([...lensRowsOf(user).values()].flat().map(({ title }) => title));
}
