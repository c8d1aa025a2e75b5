// Compares yq with the recorded answers of the real program, and tests what it rejects.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runCommand } from '../testing.ts';

interface Answer {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

const recorded = JSON.parse(readFileSync(new URL('testdata/recorded.json', import.meta.url), 'utf8')) as {
  readonly files: Readonly<Record<string, string>>;
  readonly cases: readonly (Answer & { readonly command: string })[];
};
const files = Object.fromEntries(Object.entries(recorded.files).map(([name, text]) => [`/tmp/${name}`, text]));

function run(command: string): Answer {
  const { stdout, stderr, exitCode } = runCommand(['bash', '-c', command], { files, folder: '/tmp', toolkit: 'gnu' });
  return { stdout, stderr, exitCode };
}

test.each(recorded.cases)('answers as the real yq: $command', ({ command, ...answer }) => {
  expect(run(command)).toEqual(answer);
});

test.each([
  ['yq ea . p.yaml', 'kubelab does not simulate eval-all'],
  ['yq -o xml p.yaml', 'kubelab does not simulate the value "xml" of the flag -o of yq'],
  [
    'yq -i .kind=Job p.yaml',
    'kubelab does not simulate "Job" in an expression of yq. A text or a key needs double quotes',
  ],
  ["yq -i '.mode = 0644' p.yaml", 'kubelab does not simulate the number 0644 in this form, which would become 644'],
  [
    "V=1.10 yq -i '.tag = env(V)' p.yaml",
    'kubelab does not simulate the number 1.10 in this form, which would become 1.1',
  ],
  [`yq -i '.kind |= sub("(P)od", "$1")' p.yaml`, 'kubelab does not simulate $1 in the replacement of sub'],
  ["printf 'a: &x 1\\nb: *x' | yq .b", 'kubelab does not simulate aliases of YAML'],
  ["printf 'a:\\n\\tb: 1' | yq .a", "bad file '-': yaml: line 2: Tabs are not allowed as indentation"],
])('rejects %s, and leaves the file unchanged', (command, message) => {
  expect(run(`${command} || cat p.yaml`)).toEqual({
    stdout: recorded.files['p.yaml'],
    stderr: `Error: ${message}\n`,
    exitCode: 0,
  });
});
