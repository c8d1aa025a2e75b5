// Tests when the user's turning away from the view outranks an action that is still running.
import { expect, test } from 'vitest';
import { RunningActions } from './running-actions.ts';

function begin(actions: RunningActions): () => Promise<void> {
  let finish = (): void => undefined;
  const ended = actions.run(() => new Promise<void>((resolve) => (finish = resolve)));
  return () => (finish(), ended);
}

test('leaving the view overtakes a running action, but not one that begins afterwards', async () => {
  const actions = new RunningActions();
  const endSlow = begin(actions);
  expect(actions.isOvertaken).toBe(false);
  actions.noteLeaving();
  expect(actions.isOvertaken).toBe(true);
  const endLater = begin(actions);
  expect(actions.isOvertaken).toBe(false);
  await endLater();
  expect(actions.isOvertaken).toBe(true);
  await endSlow();
  expect(actions.isOvertaken).toBe(false);
});

test('an action that has closed the view itself is not overtaken', async () => {
  const actions = new RunningActions();
  const end = begin(actions);
  actions.noteLeaving();
  actions.beginAgain();
  expect(actions.isOvertaken).toBe(false);
  await end();
});

test('an action that fails has ended too', async () => {
  const actions = new RunningActions();
  await expect(actions.run(() => Promise.reject(new Error('No cluster')))).rejects.toThrow('No cluster');
  actions.noteLeaving();
  expect(actions.isOvertaken).toBe(false);
});
