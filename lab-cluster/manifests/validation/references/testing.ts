// Helpers for the tests of this folder. In their texts, `‸` marks the cursor.
import { FileObjects } from '../assist/known-objects.ts';
import type { Search } from './reference-types.ts';
import { renameAt } from './rename.ts';

export type Texts = Readonly<Record<string, string>>;

const ROOT = 'file:///project/';

export function searchIn(texts: Texts): Search {
  const [name = '', marked = ''] = Object.entries(texts).find(([, text]) => text.includes('‸')) ?? [];
  const files = new Map(
    Object.entries(texts).map(([file, text]) => [ROOT + file, new FileObjects(text.replace('‸', ''))]),
  );
  return { files, file: ROOT + name, offset: marked.indexOf('‸'), namespace: 'default' };
}

/**
 * The texts after the rename, and `file:line doubt` for each line that it leaves. It throws the reason for a refusal.
 */
export function renamed(texts: Texts, name: string): { readonly texts: Texts; readonly left: readonly string[] } {
  const renaming = renameAt(searchIn(texts), name);
  if ('problem' in renaming) throw new Error(renaming.problem);
  const after = Object.entries(texts).map(([file, text]) => {
    const lines = text.replace('‸', '').split('\n');
    const own = renaming.changes
      .filter((change) => change.file === ROOT + file)
      .toSorted((a, b) => b.column - a.column);
    for (const { line, column, text: old, newText } of own)
      lines[line] = `${lines[line]?.slice(0, column)}${newText}${lines[line]?.slice(column + old.length)}`;
    return [file, lines.join('\n')] as const;
  });
  const left = renaming.left.map(({ file, line, doubt }) => `${file.slice(ROOT.length)}:${line + 1} ${doubt}`);
  return { texts: Object.fromEntries(after), left };
}

/** In these texts, `«old»` marks each name that must change. All other text must stay. */
export function expectation(texts: Texts, name: string): { readonly before: Texts; readonly after: Texts } {
  const each = (change: (text: string) => string): Texts =>
    Object.fromEntries(Object.entries(texts).map(([file, text]) => [file, change(text)]));
  return {
    before: each((text) => text.replace(/[«»]/g, '')),
    after: each((text) => text.replace('‸', '').replace(/«[^»]*»/g, name)),
  };
}
