// Tests that the CLI reads each kind of file from disk, in each form in which users save it.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { trialsOf } from '../features/course/check-lesson.ts';
import type { Output } from '../host/node/terminal-output.ts';
import {
  ANY_FORM,
  CHART_FILES,
  configMapText,
  type FileKind,
  misreadForms,
  OVERLAY_FILES,
  VALUES,
} from '../testing/fixtures/saved-forms.ts';
import { parseArguments } from './arguments.ts';
import { readingOf } from './check-file.ts';
import { check } from './check.ts';
import { readImageFolder } from './image-folder.ts';
import { lessonAt } from './lesson-folder.ts';
import { readRunInputs } from './run-inputs.ts';
import { readNamedProject } from './named-project.ts';

const top = mkdtempSync(path.join(tmpdir(), 'kubelab-forms-'));
afterAll(() => rmSync(top, { recursive: true }));

/** What `run` would apply, if `check` passes. */
function checked(...words: readonly string[]): string {
  const args = parseArguments(['check', ...words]);
  if (args.command !== 'check') throw new Error(JSON.stringify(args));
  const lines: string[] = [];
  const output: Output = { out: (line) => void lines.push(line), err: (line) => void lines.push(line) };
  if (check(args, output) !== 0) throw new Error(lines.join('\n'));
  return applied(...words);
}

function applied(...words: readonly string[]): string {
  const args = parseArguments(['run', ...words]);
  if (args.command !== 'run') throw new Error(JSON.stringify(args));
  const texts = (
    readRunInputs(readNamedProject(args, { isLiteral: true }), args, { out: () => {}, err: () => {} }) ?? []
  ).map((input) => {
    if ('rendered' in input) return input.rendered.text();
    if (input.errors.length > 0) throw new Error(input.errors.join('\n'));
    return JSON.stringify(input.objects);
  });
  return texts.join('');
}

const LESSON =
  'title: Grüße\nsummary: A.\ntasks:\n  - {title: A, text: A., solution: "true", goals: [{title: A, object: namespace/default}]}\n';
/** A lesson with invalid bytes loads, and its check begins with a warning. */
const LESSON_FILE = {
  ...ANY_FORM,
  shows: (bytes: Buffer) => (bytes.includes('üß', 'latin1') ? 'Save the file as UTF-8","isWarning":true' : 'Grüße'),
  read(folder: string): string {
    const lesson = lessonAt(folder);
    return JSON.stringify(lesson.misread === undefined ? lesson : trialsOf(lesson).next().value);
  },
};

test.each<FileKind & { readonly read: (folder: string) => string }>([
  ...[...CHART_FILES, ...OVERLAY_FILES].map((kind) => ({ ...kind, read: checked })),
  { ...VALUES, name: 'own.yaml', read: (folder) => checked(folder, '--values', path.join(folder, 'own.yaml')) },
  { name: 'checked.yaml', text: configMapText('Grüße'), read: checked },
  { name: 'applied.yaml', text: configMapText('Grüße'), read: applied },
  {
    name: 'applied.json',
    text: '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c"},\n"data": {"a": "Grüße"}}\n',
    read: applied,
  },
  {
    ...ANY_FORM,
    name: 'other-tool.yaml',
    text: 'a: Grüße\n',
    others: { 'c.yaml': configMapText('Grüße') },
    read: checked,
  },
  {
    name: 'image.yaml',
    text: 'image: shop\n# Grüße\nenv: {A: Grüße}\n',
    read: (folder) => JSON.stringify(readImageFolder(folder)),
  },
  { name: 'lesson.yaml', text: LESSON, ...LESSON_FILE },
  {
    name: 'files/a.yaml',
    text: configMapText('Grüße'),
    others: { 'lesson.yaml': LESSON.replace('Grüße', 'A') },
    ...LESSON_FILE,
  },
])('reads $name', (kind) => {
  const misread = misreadForms(kind, (files) => {
    const folder = path.join(mkdtempSync(path.join(top, 'form-')), 'c');
    for (const [name, bytes] of files) {
      mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
      writeFileSync(path.join(folder, name), bytes);
    }
    try {
      return { ok: true, output: kind.read(folder) };
    } catch (error) {
      return { ok: false, output: String(error).replaceAll(path.sep, '/') };
    }
  });
  expect(misread).toEqual([]);
});

test('the editor warns where it could not decode a manifest, and leaves other YAML alone', () => {
  const text = configMapText('Gr\ufffd');
  expect(readingOf('-', text).problems).toMatchObject([
    { start: text.length - 2, message: expect.stringContaining('save it as UTF-8') },
  ]);
  expect(readingOf('-', 'a: \ufffd').problems).toEqual([]);
});
