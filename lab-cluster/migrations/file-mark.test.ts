// Tests that requests with the header of earlier releases still belong to their actions when they are read.
import { expect, test } from 'vitest';
import { splitActionMark } from '../api/shared/requests/action-mark.ts';
import { inputIn } from '../cluster/time/session-format.ts';
import { sampleText } from '../testing/sessions/earlier-release.node.ts';

function markOf(entry: unknown) {
  const { input } = inputIn(entry, 0);
  if (input.type !== 'api') throw new Error('the input is not a request');
  const { request, mark } = splitActionMark(input.request);
  expect(request.headers).not.toHaveProperty('kubelab-file');
  return mark;
}

test('the five deletions of one command in a hand-in of 0.9.0 have the same mark', () => {
  const { parts } = JSON.parse(sampleText('hand-ins/lesson.kubelab-hand-in', '0.9.0')) as {
    readonly parts: readonly {
      readonly work: { readonly runs: readonly { readonly entries: readonly unknown[] }[] };
    }[];
  };
  const entries = parts.flatMap(({ work }) => work.runs).flatMap((run) => run.entries);
  const marks = entries.filter((entry) => JSON.stringify(entry).includes('kubelab-file')).map(markOf);
  expect(marks).toEqual(Array(5).fill({ id: '1780316464625', command: 'kubectl delete', subject: 'pods' }));
});

test.each([
  ['7 2 web.yaml', { id: '7', command: '', subject: 'web.yaml', objects: 2 }],
  ['malformed', undefined],
])('the header %s gives the mark %j', (header, mark) => {
  expect(
    markOf([1, 1, { type: 'api', request: { method: 'POST', path: '/', headers: { 'kubelab-file': header } } }]),
  ).toEqual(mark);
});
