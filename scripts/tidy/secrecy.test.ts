// Checks that only a few files know whether a drill, an exam or an open question hides something. All others get their
// data through a gate: see "What a drill hides" in docs/internals/editor.md.
import { expect, test } from 'vitest';
import { importsOf, typescriptSources } from './sources.ts';

const FLAG = /\b(?:hides(?:Causes|Answer|Explanations)|hiddenUpTo)\b/;

/** The files that may name a flag, each with the reason. */
const MAY_NAME: Readonly<Record<string, string>> = {
  'extension/lessons/lesson-strip.ts': 'A lesson declares here what it hides.',
  'lab-cluster/cluster/faults/board.ts': "It owns the cluster's flag.",
  'lab-cluster/cluster/observe/secrecy.ts': "It is the gate of the cluster's observers.",
  'lab-cluster/features/cluster-commands/secrecy.ts': 'It is the gate of the commands of `kubelab`.',
  'lab-cluster/host/secrecy.ts': "It is the gate of the lab's methods.",
  'webview/dev/play-lesson.ts': 'It declares a lesson in place of the extension, for screenshots.',
  'webview/dev/show.ts': 'It declares a drill in place of the extension, for screenshots.',
  'webview/protocol.ts': 'Its message carries the flags to the view.',
  'webview/store/secrecy.ts': "It is the view's gate.",
};

const sources = typescriptSources().filter(({ isTest }) => !isTest);

test('only the owners, the gates and the messages name what a drill hides', () => {
  const naming = sources.filter(({ text }) => FLAG.test(text)).map(({ file }) => file);
  expect(naming, 'Take the data out in a gate, so that its consumer need not ask').toEqual(Object.keys(MAY_NAME));
});

test('only the gates of the extension and the view read the table of hidden parts', () => {
  const readers = sources.filter((source) =>
    importsOf(source).some(({ target }) => target === 'webview/secrecy-table.ts'),
  );
  expect(readers.map(({ file }) => file)).toEqual(['extension/activity/secrecy.ts', 'webview/store/secrecy.ts']);
});
