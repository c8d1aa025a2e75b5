// Computes the lines that differ between two versions of an object, with some context.
import { findEdits } from '../../base/text/line-edits.ts';
import type { DiffLine } from './picture-types.ts';
import { yamlLines } from './yaml-lines.ts';

const CONTEXT = 2;
const MAX_LINES = 80;
const GAP: DiffLine = { mark: ' ', text: '…' };

/** If one version is missing, all lines are marked as added or removed. Equal objects give no lines. */
export function diffObjects(before: unknown, after: unknown): readonly DiffLine[] {
  const old = yamlLines(before);
  const now = yamlLines(after);
  if (old.length === 0) return shortened(now.map((text) => ({ mark: '+', text })));
  if (now.length === 0) return shortened(old.map((text) => ({ mark: '-', text })));
  return shortened(withContext(diffLines(old, now)));
}

/** The lines of an object without a comparison. */
export function objectLines(object: unknown): readonly DiffLine[] {
  return shortened(yamlLines(object).map((text) => ({ mark: ' ', text })));
}

function shortened(lines: readonly DiffLine[]): readonly DiffLine[] {
  return lines.length <= MAX_LINES ? lines : [...lines.slice(0, MAX_LINES), GAP];
}

/** All lines of both versions in order. Equal lines appear once. */
export function diffLines(old: readonly string[], now: readonly string[]): readonly DiffLine[] {
  const lines: DiffLine[] = [];
  const add = (mark: DiffLine['mark'], texts: readonly string[]): void => {
    for (const text of texts) lines.push({ mark, text });
  };
  let done = 0;
  for (const { from, to, newFrom, newTo } of findEdits(old, now)) {
    add(' ', old.slice(done, from));
    add('-', old.slice(from, to));
    add('+', now.slice(newFrom, newTo));
    done = to;
  }
  add(' ', old.slice(done));
  return lines;
}

/** Keeps the lines near a change and its parent keys, so that the reader sees where the line belongs. */
function withContext(lines: readonly DiffLine[]): readonly DiffLine[] {
  const kept = new Set<number>();
  lines.forEach((line, index) => {
    if (line.mark === ' ') return;
    for (let near = Math.max(0, index - CONTEXT); near <= Math.min(lines.length - 1, index + CONTEXT); near++)
      kept.add(near);
    for (const parent of parentsOf(lines, index)) kept.add(parent);
  });
  const shown: DiffLine[] = [];
  let last = -1;
  for (const index of [...kept].sort((a, b) => a - b)) {
    if (index > last + 1) shown.push(GAP);
    shown.push(lines[index] as DiffLine);
    last = index;
  }
  if (shown.length > 0 && last < lines.length - 1) shown.push(GAP);
  return shown;
}

/** The parent keys of a line: the nearest lines above with smaller indentation. */
function parentsOf(lines: readonly DiffLine[], index: number): readonly number[] {
  const parents: number[] = [];
  let indent = indentOf(lines[index] as DiffLine);
  for (let above = index - 1; above >= 0 && indent > 0; above--) {
    const line = lines[above] as DiffLine;
    if (indentOf(line) >= indent || line.mark === '+') continue;
    indent = indentOf(line);
    parents.push(above);
  }
  return parents;
}

function indentOf({ text }: DiffLine): number {
  return text.length - text.trimStart().length;
}
