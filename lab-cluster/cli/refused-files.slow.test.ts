// Tests that try, try --from, test and grade explain a refused file in the same way: its line, the fix, and then the
// original error.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { ACCEPTED, refusedFiles } from '../testing/refused-files.ts';
import { parseArguments } from './arguments.ts';
import { runCommand } from './run-command.ts';

const MILESTONE = 'walkthroughs/lessons/71-cafe-deployment';
const top = mkdtempSync(path.join(tmpdir(), 'kubelab-refused-'));
afterAll(() => rmSync(top, { recursive: true }));

function folderWith(text: string): string {
  const folder = mkdtempSync(path.join(top, 'app-'));
  mkdirSync(path.join(folder, 'k8s'));
  writeFileSync(path.join(folder, 'k8s', 'web.yaml'), text);
  return folder;
}

async function kubelab(...words: readonly string[]): Promise<{ readonly code: number; readonly text: string }> {
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  const code = await runCommand(parseArguments(words), { out: print, err: print });
  return { code, text: lines.join(' ').replaceAll(/\s+/g, ' ') };
}

const commands: Readonly<Record<string, (folder: string) => readonly string[]>> = {
  try: (folder) => ['try', folder],
  'try --from': (folder) => ['try', folder, '--from', folderWith(ACCEPTED)],
  test: (folder) => ['test', folder, '--only', 'start'],
  grade: (folder) => ['grade', MILESTONE, '--submission', folder],
};

describe.each(Object.entries(commands))('kubelab %s', (_, wordsFor) => {
  test.each(refusedFiles)('explains $mistake', async ({ text: file, line, says }) => {
    const { code, text } = await kubelab(...wordsFor(folderWith(file)));
    expect(text).toMatch(new RegExp(`web\\.yaml:${line}\\b`));
    expect(text).toMatch(says);
    expect(text).not.toContain('A requirement of milestone');
    expect(code).toBe(1);
  });
});
