// Tests that a learner who destroys what a task needs is told so, and that Undo goes back far enough.
import { expect, test } from 'vitest';
import { HostedLab } from '../testing/fixtures/hosted-lab.ts';

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';
const blue = { title: 'It is blue', object: 'configmap/wall', has: { data: { colour: 'blue' } } };
const paint = {
  title: 'Paint',
  goals: [blue],
  solution: `kubectl patch configmap wall -p '{"data":{"colour":"blue"}}'`,
};

async function inLesson(...tasks: readonly object[]) {
  const lab = new HostedLab();
  const lesson = {
    title: 'T',
    cluster: { workers: 1 },
    start: 'kubectl create cm wall; kubectl create cm spare',
    tasks,
  };
  await lab.call('startLesson', { folder: { 'lesson.yaml': JSON.stringify(lesson) } }, 1);
  return {
    state: () => lab.messages.filter((each) => 'event' in each && each.event === 'lesson').at(-1)?.state,
    remove: (name: string, waitMs = 8_000) =>
      lab.call('api', { method: 'DELETE', path: `${CONFIG_MAPS}/${name}` }, waitMs),
    create: (name: string, immutable = false) =>
      lab.call(
        'api',
        {
          method: 'POST',
          path: CONFIG_MAPS,
          body: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, immutable },
        },
        8_000,
      ),
    has: async (name: string) =>
      (await lab.call('api', { method: 'GET', path: `${CONFIG_MAPS}/${name}` })).code === 200,
    undo: () => lab.call('undoInLesson', null, 8_000),
  };
}

test('names a needed object, and one undo goes back past later changes, but keeps a harmless deletion', async () => {
  const { state, remove, create, has, undo } = await inLesson(paint);
  await remove('spare');
  expect(state()?.loss).toBeUndefined();
  await remove('wall');
  await create('later');
  expect(state()?.loss).toEqual({
    text: 'The ConfigMap wall was deleted, and this task needs it or a replacement.',
    canUndo: true,
  });
  await undo();
  expect([state()?.loss, await has('wall'), await has('spare'), await has('later')]).toEqual([
    undefined,
    true,
    false,
    false,
  ]);
});

test('reports a deletion of an earlier task once it matters, and withdraws that when the object is back', async () => {
  const first = {
    title: 'Make',
    goals: [{ title: 'It exists', object: 'cm/brush' }],
    solution: 'kubectl create cm brush',
  };
  const { state, remove, create } = await inLesson(first, paint);
  await remove('wall');
  expect(state()?.loss).toBeUndefined();
  await create('brush');
  expect(state()).toMatchObject({ current: 1, loss: { canUndo: true } });
  await create('wall');
  expect(state()?.loss).toBeUndefined();
});

test('stays quiet if the solution creates the object again', async () => {
  const solution = 'kubectl create cm wall --from-literal=colour=blue --dry-run=client -o yaml | kubectl apply -f -';
  const { state, remove } = await inLesson({ ...paint, solution });
  await remove('wall');
  expect(state()).toEqual(expect.not.objectContaining({ loss: expect.anything() }));
});

test('does not blame a harmless deletion for another mistake', async () => {
  const { state, remove, create } = await inLesson(paint);
  await remove('spare', 500);
  await remove('wall', 500);
  await create('wall', true);
  expect(state()?.loss).toBeUndefined();
});

test.each([
  [{ goals: [blue, { title: 'The spare stays', always: { object: 'cm/spare' } }] }, /spare/],
  [{ needs: [{ object: 'cm/spare' }] }, /There is no ConfigMap spare/],
])('undoes back to where %j still held', async (fields, text) => {
  const { state, remove, create, has, undo } = await inLesson({ ...paint, ...fields });
  await remove('spare');
  await create('later');
  expect(state()?.loss?.text).toMatch(text);
  await undo();
  expect([state()?.loss, await has('spare')]).toEqual([undefined, true]);
});
