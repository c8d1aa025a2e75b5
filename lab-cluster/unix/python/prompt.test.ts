// Tests Python's prompt in a terminal.
import { expect, test } from 'vitest';
import { openShell } from '../../testing/fixtures/terminal-user.ts';
import { servers } from '../servers/registry.ts';

const openPrompt = () =>
  openShell({ shell: 'python3', tools: servers, environment: { PATH: '/usr/local/bin:/usr/bin:/bin' } });

/** What the terminal shows after the echo of each line. */
function answers(lines: readonly string[]): readonly string[] {
  const user = openPrompt();
  return lines.map((line) =>
    user
      .type(`${line}\r`)
      .replaceAll('\r', '')
      .slice(line.length + 1),
  );
}

test('prints the values of expressions, except None', () => {
  expect(openPrompt().greeting).toMatch(/^Python 3\..*>>> $/s);
  expect(answers(['a = 2', "a * 'b'; a", 'None'])).toEqual(['>>> ', "'bb'\n2\n>>> ", '>>> ']);
});

test('waits for the end of a block, of brackets and of a long text', () => {
  expect(answers(['for a in 1, 2:', ' print(a)', '', '[1,', '2]', '"""a', 'b"""'])).toEqual([
    '... ',
    '... ',
    '1\n2\n>>> ',
    '... ',
    '[1, 2]\n>>> ',
    '... ',
    "'a\\nb'\n>>> ",
  ]);
});

test.each([
  ['1 / 0', /^Traceback.*File "<stdin>", line 1, in <module>.*ZeroDivisionError: division by zero\n>>> $/s],
  ['1 +', /SyntaxError: .*\n>>> $/],
  ['eval("1")', /^kubelab does not simulate eval in Python\n>>> $/],
])('goes on after the error of %s', (line, expected) => expect(answers([line])[0]).toMatch(expected));

test.each([
  ['exit(3)\r', 3],
  ['\x04', 0],
])('ends at %j with the code %i', (keys, code) => {
  const user = openPrompt();
  user.type(keys);
  expect(user.exitCode()).toBe(code);
});
