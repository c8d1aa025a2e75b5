// Tests that a session file, a link and a hand-in hold what the user saw after an Undo or a Redo, and nothing else.
import { expect, test } from 'vitest';
import { gradeHandIn } from '../features/hand-in/grade-hand-in.ts';
import { readLink } from '../features/links/link-text.ts';
import { Learner } from '../testing/hand-in/learner.ts';
import { marksIn, sampleLesson } from '../testing/hand-in/samples.ts';
import { TypedLab } from '../testing/sessions/typed-lab.ts';

const PASSWORD = 'hunter2';
const NAMES = 'kubectl get configmaps,secrets -o name | grep -v root-ca | xargs echo';

const linkOf = (lab: TypedLab) => lab.call('makeLink', { files: {}, commands: [] });

/** All that a link holds, unpacked. */
function contentOf(fragment: string): string {
  return JSON.stringify(readLink(fragment), (_, value) => (typeof value === 'bigint' ? String(value) : value));
}

async function labAfter(moves: readonly ('undo' | 'redo')[]): Promise<TypedLab> {
  const lab = await TypedLab.start({ workers: 1 });
  lab.type('kubectl create configmap kept; sleep 2');
  lab.type(`kubectl create secret generic undone --from-literal=password=${PASSWORD}; sleep 2`);
  for (const move of moves) await lab.call(move, null);
  return lab;
}

test.each([
  { moves: ['undo'], names: 'configmap/kept' },
  { moves: ['undo', 'redo'], names: 'configmap/kept secret/undone' },
] as const)('after $moves, a session file and a link replay to $names', async ({ moves, names }) => {
  const lab = await labAfter(moves);
  const { text } = await lab.call('saveSessionFile', null);
  const { fragment } = await linkOf(lab);
  const other = await TypedLab.start({ workers: 1 });

  expect(await other.call('openSessionFile', { text })).toMatchObject({ outcome: 'replayed', missing: [] });
  expect(other.cluster.traceHash).toBe(lab.cluster.traceHash);
  expect(other.type(NAMES)).toBe(names);

  await other.call('openLink', { address: fragment });
  expect(other.cluster.traceHash).toBe(lab.cluster.traceHash);
  expect(other.type(NAMES)).toBe(names);
});

test('neither a link nor a session file has an undone Secret, until Redo brings it back', async () => {
  const lab = await labAfter(['undo']);
  const secret = new RegExp(`undone|${PASSWORD}|${btoa(PASSWORD)}`);
  const link = await linkOf(lab);
  expect(contentOf(link.fragment)).not.toMatch(secret);
  expect(link.secrets).toEqual([]);
  expect((await lab.call('saveSessionFile', null)).text).not.toMatch(secret);

  await lab.call('redo', null);
  const redone = await linkOf(lab);
  expect(contentOf(redone.fragment)).toMatch(secret);
  expect(redone.secrets).toContain('Secret default/undone');
  expect((await lab.call('saveSessionFile', null)).text).toMatch(secret);
});

test('a link has no words that kubelab has recorded from the files of an ended container', async () => {
  const lab = await TypedLab.start({ workers: 1 });
  const script = 'echo "tcp-backlog 5" > /tmp/r.conf; timeout 2 redis-server /tmp/r.conf; true';
  lab.type(`kubectl run once --image=redis:7 --restart=Never --command -- sh -c '${script}'; sleep 30`);
  const recorded = /\\"type\\":\\"directives/;
  expect(JSON.stringify(lab.cluster.save()?.files)).toMatch(recorded);
  expect(contentOf((await linkOf(lab)).fragment)).not.toMatch(recorded);
});

test('a hand-in has the marks that the learner saw after an Undo, and after a Redo that did nothing', async () => {
  const folder = sampleLesson('lessons/labels');
  const learner = new Learner('Learner 1', folder);
  const gradedMarks = async (): Promise<readonly string[]> => {
    const grade = gradeHandIn(await learner.handIn('lesson/labels'), [{ folder }]);
    expect(grade.notes).toEqual([]);
    return marksIn(grade);
  };
  await learner.start();
  await learner.type('kubectl get pods');
  await learner.type('kubectl label $(kubectl get pods -o name | tail -n 1) chosen=yes');
  expect(learner.seen[1]).toBe('10');

  await learner.lab.ask('undo', null);
  expect(learner.seen[1]).toBe('00');
  expect(await gradedMarks()).toEqual(learner.seen.filter(Boolean));

  expect((await learner.lab.ask('redo', null)).redone).toBeUndefined();
  await learner.type('kubectl label $(kubectl get pods -o name | tail -n 1) chosen=yes');
  expect(learner.seen[1]).toBe('10');
  expect(await gradedMarks()).toEqual(learner.seen.filter(Boolean));
});
