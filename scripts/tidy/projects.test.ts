// Checks the TypeScript projects. An editor shows false errors in a file without a project, and a file in two is
// checked twice.
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { expect, test } from 'vitest';
import { packageProgram } from '../lib/programs.mjs';
import { listFiles, root } from './sources.ts';

interface Project {
  readonly files: readonly string[];
  readonly references: readonly { readonly path: string }[];
}

test('every code file belongs to exactly one of the projects in tsconfig.json', () => {
  const counts = new Map<string, number>();
  for (const { path: place } of readProject('.').references) {
    const folder = place.endsWith('.json') ? path.posix.dirname(place) : place;
    for (const file of readProject(place).files.map((name) => path.posix.join(folder, name)))
      counts.set(file, (counts.get(file) ?? 0) + 1);
  }
  const code = listFiles().filter((file) => /(?<!\.d)\.(ts|mjs)$/.test(file));
  expect(
    code.filter((file) => counts.get(file) !== 1).map((file) => `${file}: ${counts.get(file) ?? 0} projects`),
  ).toEqual([]);
  expect(code.length).toBeGreaterThan(1000);
});

function readProject(place: string): Project {
  const words = [packageProgram('typescript', 'tsc').script, '--showConfig', '--project', place];
  return JSON.parse(execFileSync(process.execPath, words, { cwd: root, encoding: 'utf8' })) as Project;
}
