// Tests which mutants a solution gets.
import { expect, test } from 'vitest';
import { readAnswers } from './kept-answers.ts';
import { mutantsOf } from './mutants.ts';

const mutants = (script: string, text = '') =>
  Object.fromEntries(mutantsOf(script, text).map((each) => [each.name, each.script]));

test('leaves comments and reading commands alone', () => {
  expect(
    mutants("# It's --all.\nkubectl -n a get pods --all | grep x\nssh node-1 sudo journalctl --lines=3\n"),
  ).toEqual({});
});

test('changes the value of a flag, and drops a switch and a command', () => {
  expect(mutants('kubectl run a --port=80\nkubectl drain b --force')).toEqual({
    'kubectl run: change --port': 'kubectl run a --port=79\nkubectl drain b --force',
    'kubectl drain: drop': 'kubectl run a --port=80\ntrue',
    'kubectl drain: drop --force': 'kubectl run a --port=80\nkubectl drain b ',
  });
});

test('mutates the fields of a manifest, but not its kind or a name that the task leaves free', () => {
  const apply = (fields: string): string => `kubectl apply -f - <<'END'\nkind: Pod\nspec: { ${fields} }\nEND\n`;
  expect(mutants(apply('name: web, tty: true, size: 2Gi'))).toEqual({
    'kubectl apply: drop spec.tty': apply('name: web,  size: 2Gi'),
    'kubectl apply: change spec.size': apply('name: web, tty: true, size: 1Gi'),
  });
  expect(mutants(apply('name: web'), 'Name it `web`.')).toEqual({
    'kubectl apply: change spec.name': apply('name: webx'),
  });
});

test('mutates the added lines of a diff, and undoes a change that is not YAML', () => {
  const edit = (diff: string): string => `vi a <<'DIFF'\n${diff}\nDIFF\n`;
  expect(mutants(edit('-port: 1\n+port: 80\n@@\n-USER 0\n+USER 7'))).toEqual({
    'vi: change port': edit('-port: 1\n+port: 79\n@@\n-USER 0\n+USER 7'),
    'vi: undo USER': edit('-port: 1\n+port: 80\n@@\n USER 0'),
  });
});

test('a kept answer can vary the solution, but only in a text that the solution has', () => {
  expect(readAnswers({ wrong: [{ replace: 'a', with: 'b', append: 'c' }] }, 'a a').wrong).toEqual(['b b\nc']);
  expect(() => readAnswers({ wrong: [{ replace: 'x' }] }, 'a')).toThrow('replace: the solution does not contain "x"');
});
