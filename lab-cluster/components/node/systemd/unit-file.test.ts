// Tests how unit files, drop-ins and environment files become a command line.
import { expect, test } from 'vitest';
import { createKernel } from '../../../base/sim/kernel.ts';
import { type HostReader, hostReader } from '../host-reader.ts';
import { installFiles } from '../installed-files.ts';
import { expandCommand } from './command-line.ts';
import { readEnvironment } from './launch.ts';
import { readUnit } from './unit-file.ts';

const UNIT = '/usr/lib/systemd/system/a.service';
const OWN = '/etc/systemd/system/a.service';

function readerOf(texts: Readonly<Record<string, string>>): HostReader {
  const machine = createKernel({ seed: 1 }).machine('node-1', '10.0.1.1');
  installFiles(machine, () => Object.entries(texts).map(([path, content]) => ({ [path]: { content } })));
  return hostReader(machine);
}

test("drop-ins apply in the order of their names, and the administrator's hides the package's", () => {
  const files = readerOf({
    [UNIT]: '[Service]\nExecStart=/bin/first\n',
    [`${UNIT}.d/10-a.conf`]: '[Service]\nRestart=always\n',
    [`${UNIT}.d/30-c.conf`]: '[Service]\nExecStart=\nExecStart=/bin/last \\\n# no part of it\n  --flag\n',
    [`${OWN}.d/10-a.conf`]: '[Service]\nRestart=no\n',
    [`${OWN}.d/20-b.conf`]: '[Service]\nExecStart=\nExecStart=/bin/middle\n',
    [`${OWN}.d/40-d.conf.bak`]: '[Service]\nExecStart=\n',
  });
  const { sources, values, problems } = readUnit(files, 'a');
  expect(sources.map(({ path }) => path)).toEqual([
    UNIT,
    `${OWN}.d/10-a.conf`,
    `${OWN}.d/20-b.conf`,
    `${UNIT}.d/30-c.conf`,
  ]);
  expect([Object.fromEntries(values), problems]).toEqual([{ ExecStart: ['/bin/last  --flag'], Restart: ['no'] }, []]);
});

test.each([
  ['ExecStart=/bin/b', 'loaded', ':1: Assignment outside of section. Ignoring.'],
  ['[service]\nExecStart=', 'loaded', ":1: Unknown section 'service'. Ignoring."],
  ['[Service', 'bad-setting', ":1: Invalid section header '[Service'"],
  ['[Service]\nExecstart=/bin/b', 'loaded', ":2: Unknown key 'Execstart' in section [Service], ignoring."],
  ['[Service]\nUser=nobody', 'loaded', ':2: kubelab does not simulate User=, so it has no effect.'],
  ['[Service]\nRestart=yes', 'loaded', ':2: Failed to parse service restart specifier, ignoring: yes'],
  ['[Service]\nRestartSec=ten', 'loaded', ':2: Failed to parse sec value, ignoring: ten'],
  ['[Service]\nEnvironment=A=1 --v=2', 'loaded', ':2: Invalid environment assignment, ignoring: --v=2'],
  ['[Service]\nEnvironment="A=1', 'loaded', ':2: Invalid syntax, ignoring: "A=1'],
  [
    '[Service]\nExecStart=',
    'bad-setting',
    'a.service: Service has no ExecStart=, ExecStop=, or SuccessAction=. Refusing.',
  ],
  [
    '[Service]\nExecStart=/bin/b',
    'bad-setting',
    'a.service: Service has more than one ExecStart= setting, which is only allowed for Type=oneshot services. Refusing.',
  ],
])('the drop-in %j leaves the unit %s', (text, load, problem) => {
  const path = `${OWN}.d/x.conf`;
  const unit = readUnit(readerOf({ [UNIT]: '[Service]\nExecStart=/bin/a\n', [path]: text }), 'a');
  expect([unit.load, unit.problems.map((each) => each.replace(path, ''))]).toEqual([load, [problem]]);
});

test('environment files override Environment=, and only one with a dash may be missing', () => {
  const service =
    '[Service]\nExecStart=/bin/a\nEnvironmentFile=/a\nEnvironmentFile=-/b\nEnvironment="A=unit" "B=two words"\n';
  const files = readerOf({ [UNIT]: service, '/a': '# C=1\nA="--x --y"\nexport D=1\nE=plain words \n' });
  const expected = { PATH: expect.any(String) as string, A: '--x --y', B: 'two words', E: 'plain words' };
  expect(readEnvironment(files, readUnit(files, 'a'))).toEqual(new Map(Object.entries(expected)));
  expect(readEnvironment(readerOf({}), readUnit(files, 'a'))).toBe('No such file or directory');
});

test('a variable is split into words only without braces, and an empty one leaves no word', () => {
  expect(expandCommand('-/bin/a $A ${A} $NONE x$A "a b" $$', new Map([['A', "1 '2 3'"]]))).toEqual({
    argv: ['/bin/a', '1', '2 3', "1 '2 3'", 'x$A', 'a b', '$'],
    mayFail: true,
  });
});
