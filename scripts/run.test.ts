// Tests how the npm scripts and the tools start.
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { helpOf } from './lib/script-help.mjs';
import { TOOLS } from './lib/tools.mjs';
import { readSource, root } from './tidy/sources.ts';

const { scripts } = JSON.parse(readSource('package.json').text) as {
  readonly scripts: Readonly<Record<string, string>>;
};
// npm itself runs `prepare`, after an installation.
const commands = Object.entries(scripts).filter(([name]) => name !== 'prepare' && name !== 'tool');
const help = (name = ''): string => helpOf(`scripts/${name}.mjs`) ?? readSource(`scripts/${name}.mjs`).text;
const run = (...words: string[]) =>
  spawnSync(process.execPath, ['scripts/run.mjs', ...words], { cwd: root, encoding: 'utf8' });

test.each(commands)('%s starts through run.mjs, and both its help and the manual name it', (name, command) => {
  expect(command).toMatch(/^node scripts\/run\.mjs /);
  const named = new RegExp(`npm (run )?${name}(?![\\w-])`);
  expect(help(command.split(' ')[2])).toMatch(named);
  expect(named.test(readSource('docs/internals/development.md').text)).toBe(true);
});

test('the list names each tool, and the help of each tool says how to run it', () => {
  const { stdout, status } = run('tool');
  expect([status, stdout.match(/^ {2}\S+/gm)?.map((name) => name.trim())]).toEqual([0, [...TOOLS.keys()]]);
  expect([...TOOLS].filter(([name, script]) => !help(script).includes(`npm run tool -- ${name}`))).toEqual([]);
});

test('an unknown tool is an error that says how to list them', () => {
  expect(run('tool', '../x')).toMatchObject({
    status: 2,
    stderr: 'There is no tool "../x". "npm run tool" lists them.\n',
  });
});

test('--help prints the flags of a tool and of its program, and runs neither', () => {
  const { stdout } = run('tool', 'soak', '--help');
  expect(stdout).toMatch(/^npm run tool -- soak: [^]*--preset NAME/);
  expect(stdout).not.toMatch(/\d+ passed|\/\//);
});
