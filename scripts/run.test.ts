// Tests how the npm scripts start.
import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { helpOf } from './lib/script-help.mjs';
import { readSource, root } from './tidy/sources.ts';

const { scripts } = JSON.parse(readSource('package.json').text) as { readonly scripts: Readonly<Record<string, string>> };
// npm itself runs `prepare`, after an installation.
const commands = Object.entries(scripts).filter(([name]) => name !== 'prepare');

test.each(commands)('%s starts through run.mjs, and both its help and the manual name it', (name, command) => {
  expect(command).toMatch(/^node scripts\/run\.mjs /);
  const script = `scripts/${command.split(' ')[2]}.mjs`;
  const named = new RegExp(`npm (run )?${name}(?![\\w-])`);
  expect(helpOf(script) ?? readSource(script).text).toMatch(named);
  expect(named.test(readSource('docs/internals/development.md').text)).toBe(true);
});

test('--help prints the flags of a script and of its program, and runs neither', () => {
  const help = execFileSync(process.execPath, ['scripts/run.mjs', 'soak', '--help'], { cwd: root, encoding: 'utf8' });
  expect(help).toMatch(/^npm run soak: [^]*--preset NAME/);
  expect(help).not.toMatch(/\d+ passed|\/\//);
});
