// Tests that the diffs of a solution run as edits.
import { describe, expect, test } from 'vitest';
import { lessonOf } from '../../../testing/course/course.ts';
import { runCommand } from '../../../unix/testing.ts';
import { startHeadless, strict } from '../lesson-run.ts';
import { runnable } from './runnable.ts';
import { solutionParts } from './solution-parts.ts';

const edit = (command: string, diff: string): string => `${command} <<'DIFF'\n${diff}\nDIFF\n`;
const edited = (text: string, diff: string) =>
  runCommand(['sh', '-c', `${runnable(edit('vi a', diff))}cat a`], {
    files: { '/w/a': text },
    folder: '/w',
    toolkit: 'gnu',
  });

describe('a diff', () => {
  test.each([
    ['changes the first occurrence', 'a\na\n', '-a\n+b', 'b\na\n'],
    ['shifts added lines to the right', '    a:\n      b\n', ' a:\n+  c\n   b', '    a:\n      c\n      b\n'],
    ['shifts added lines to the left', 'a:\n', '     a:\n+      c', 'a:\n  c\n'],
    ['continues after the previous hunk', 'x\ny\nx\n', ' y\n@@\n-x\n+z', 'x\ny\nz\n'],
    ['appends a hunk without old lines', 'a', '+  b', 'a\n  b\n'],
    ['matches empty lines', 'a\n\nb\n', ' a\n\n-b', 'a\n\n'],
    ['compares numbers as text', '1.0\n1\n', '-1\n+2', '1.0\n2\n'],
    ['keeps special characters', '.*\n', `-.*\n+'$a' "\\n" & %s`, `'$a' "\\n" & %s\n`],
  ])('%s', (_, text, diff, stdout) => {
    expect(edited(text, diff)).toMatchObject({ stdout, stderr: '' });
  });

  test('that does not fit names its hunk, and changes nothing', () => {
    expect(edited('a\nb:\nc\n', '-a\n@@\n b:\n-  c')).toMatchObject({
      stdout: 'a\nb:\nc\n',
      stderr:
        'hunk 2 of the diff does not fit: a lacks these lines after the previous hunk, or indents them differently: b: | c\n',
    });
  });

  test.each([
    ["vi a <<'DIFF'\n+a", 'the diff that begins in line 1 must end with a line "DIFF"'],
    [
      edit('vi a', 'a'),
      'each line of the diff that begins in line 1 must begin with a space, -, + or @@, but one is "a"',
    ],
    [edit('vi a', ' a'), 'the diff that begins in line 1 must have a line that begins with - or +'],
  ])('is refused if it is malformed: %j', (solution, problem) => {
    const tasks = [{ title: 'A', goals: [{ title: 'G', object: 'cm/a' }], solution }];
    expect(() => lessonOf({ tasks })).toThrow(`tasks[0].solution: ${problem}`);
  });
});

test('edits objects and the files of a node, and fails like kubectl if the server rejects the change', () => {
  const run = startHeadless(
    lessonOf({
      cluster: { preset: 'kubeadm', workers: 1 },
      start: 'kubectl create cm a --from-literal=size=small',
      tasks: [
        { title: 'A', goals: [{ title: 'G', object: 'cm/b' }], solution: edit('kubectl edit cm a', '-size: tiny') },
      ],
    }),
  );
  const script = [
    edit('kubectl -n default edit cm a', '-size: small\n+size: large'),
    edit('ssh control-plane kubectl edit cm a', '-size: large\n+size: huge'),
    edit('ssh node-1 sudo vi /etc/note', '+Grüße'),
    'ssh node-1 cat /etc/note; kubectl get cm a -o jsonpath={.data.size}',
  ];
  expect(run.type(strict(script.join(''))).output).toBe('configmap/a edited\nconfigmap/a edited\nGrüße\nhuge');
  expect(run.type(edit('kubectl edit cm a', '-size: huge\n+a b: huge')).stderr).toContain(
    'no valid changes were saved',
  );
  expect(run.solve()).toMatch(/hunk 1 of the diff does not fit: .* size: tiny/);
});

test('a here-document of another command is no edit, and its lines are no comments', () => {
  const document = edit('cat > a', '# text');
  expect(runnable(document)).toBe(document);
  expect(solutionParts(`# One.\n# Two.\n${document}${edit('vi a', '-a\n@@\n+b')}`)).toEqual([
    { type: 'comment', text: 'One.\nTwo.' },
    { type: 'commands', text: document.trimEnd() },
    { type: 'edit', command: 'vi a', hunks: [[{ change: 'removed', text: 'a' }], [{ change: 'added', text: 'b' }]] },
  ]);
});

test('commands are shown as a person types them', () => {
  expect(solutionParts(edit('ssh node-1 vi a', '+a'))).toMatchObject([{ command: 'ssh -t node-1 vi a' }]);
  expect(solutionParts('curl web || true\n')).toEqual([{ type: 'commands', text: 'curl web' }]);
});
