// Checks that the code in the page uses only the stated part of VS Code's API, and only commands that the page has.
import { OBJECT_ACTIONS } from '../../lab-cluster/base/text/object-actions.ts';
import { expect, test } from 'vitest';
import { workbenchMembers } from '../../extension/host/workbench.ts';
import * as standIn from '../../extension/web-app/vscode.ts';
import { transformSync } from 'esbuild';
import { importsOf, listFiles, readSource } from './sources.ts';

/** The page replaces what these do (web-app/frame/arrangement.ts). */
const ARRANGING = /^extension\/layout\//;

/** The files of the extension that the page runs, without their types and comments. */
const programs = new Map<string, string>();
const files = new Set(['extension/web-app/main.ts']);
for (const file of files) {
  const source = readSource(file);
  programs.set(file, transformSync(source.text, { loader: 'ts' }).code);
  for (const { target, isTypeOnly } of importsOf(source))
    if (!isTypeOnly && /^extension\/.*\.ts$/.test(target)) files.add(target);
}

const uses = [...programs].flatMap(([file, code]) => [
  ...[...code.matchAll(/(?<![/"\w.])vscode\.(\w+)(?:\.(\w+))?/g)].map(([, space = '', member]) => ({
    file,
    space,
    member,
  })),
  ...[...code.matchAll(/\{([\w\s,]+)\} = vscode\.(\w+);/g)].flatMap(([, names = '', space = '']) =>
    names.split(',').map((name) => ({ file, space, member: name.trim() })),
  ),
]);
const stated: Readonly<Record<string, readonly string[]>> = workbenchMembers;

test('the page has every function, class and constant of VS Code that its code uses', () => {
  const exported: Readonly<Record<string, unknown>> = standIn;
  const isThere = (space: string, member: string | undefined): boolean =>
    space in exported &&
    (member === undefined || (stated[space]?.includes(member) ?? member in Object(exported[space])));
  expect(uses.length).toBeGreaterThan(500);
  expect(uses.filter(({ space, member }) => !isThere(space, member))).toEqual([]);
});

test('no member is stated without being used', () => {
  const used = new Set(uses.map(({ space, member }) => `${space}.${member}`));
  const all = Object.entries(stated).flatMap(([space, members]) => members.map((member) => `${space}.${member}`));
  expect(all.filter((name) => !used.has(name))).toEqual([]);
});

test('the page has every command of VS Code that its code runs', () => {
  const ofPage = [...programs]
    .flatMap(([file, code]) => (file.startsWith('extension/web-app/') ? [code] : []))
    .join('\n');
  const run = [...programs]
    .filter(([file]) => !ARRANGING.test(file))
    .flatMap(([, code]) => [...code.matchAll(/executeCommand\("((?!kubelab\.)[^"]+)"/g)].map(([, id]) => id));
  expect(run).toContain('vscode.diff');
  expect(run.filter((id) => !ofPage.includes(`"${id}":`) && !ofPage.includes(`register("${id}"`))).toEqual([]);
});

test('the page has every command that a lesson names', () => {
  const lessons = listFiles().filter((file) => /^walkthroughs\/.*\.yaml$/.test(file));
  const titles = lessons.flatMap((file) =>
    [...readSource(file).text.matchAll(/\*\*Kubelab: (?:[^*]+ > )?([^*]+)\*\*/g)].map(([, title]) => title),
  );
  const commands = [...files]
    .filter((file) => file.startsWith('extension/commands/'))
    .map((file) => readSource(file).text);
  expect(titles).toContain('Rewind Time');
  expect(
    titles.filter(
      (title) =>
        !OBJECT_ACTIONS.some(({ label, needs }) => label === title && needs !== 'ports') &&
        !commands.some((text) => text.includes(`title: '${title}'`)),
    ),
  ).toEqual([]);
});
