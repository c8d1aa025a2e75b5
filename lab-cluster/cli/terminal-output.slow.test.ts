// Tests that control sequences in manifests and logs reach the terminal as plain text.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { printable } from '../base/text/printable.ts';
import { parseArguments } from './arguments.ts';
import { check } from './check.ts';
import { run } from './run.ts';
import { terminalOutput } from '../host/node/terminal-output.ts';

const ESCAPES = String.raw`apiVersion: v1
kind: Pod
metadata: {name: p}
spec:
  containers: [{name: c, image: busybox, command: [sh, -c, 'printf "\033]52;c;aGk=\007\033[2Jboom\n"; exit 1']}]
---
apiVersion: v1
kind: Pod
metadata: {name: q}
spec:
  containers: [{name: c, image: "x\e]0;IMAGE\a"}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: c}
"\e]0;FIELD\a\x9b2J": 1
`;

const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-escapes-'));
afterAll(() => rmSync(folder, { recursive: true }));

test.each(['run', 'check'])('kubelab %s prints no control character', async (command) => {
  const file = path.join(folder, 'escapes.yaml');
  writeFileSync(file, ESCAPES);
  let printed = '';
  const collect = (text: unknown): boolean => (printed += String(text)) !== '';
  const spies = [process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write').mockImplementation(collect));
  const args = parseArguments([command, file]);
  try {
    if (args.command === 'run') await run(args, terminalOutput);
    if (args.command === 'check') check(args, terminalOutput);
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
  expect(printed).toContain(']0;FIELD');
  expect(printed).not.toMatch(/[^\P{Cc}\n]/u);
});

test('escaped JSON keeps its value, and ordinary text stays', () => {
  const value = 'a\u009b\u007f\u202e\r';
  expect(JSON.parse(printable(JSON.stringify(value)))).toBe(value);
  expect(printable(`ü\t→\r\n${value}`)).toBe('ü\t→\na\\u009b\\u007f\\u202e\\u000d');
});
