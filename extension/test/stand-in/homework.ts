// What a learner and a teacher do on Home: they open its pages, hand in, and grade.
import { expect } from 'vitest';
import type { FromExamPage } from '../../../webview/exam/protocol.ts';
import type { FromHome, HomeState } from '../../../webview/home/protocol.ts';
import type { User } from './user.ts';

/** Returns all that the page has received so far. */
export async function sends(user: User, message: FromHome | FromExamPage, page = 'kubelab.home'): Promise<HomeState> {
  await user.does('clicks', () => {
    user.window.panels.find(page)?.fromPage.fire(message);
    return new Promise((resolve) => setTimeout(resolve, 1000));
  });
  return Object.assign({}, ...(user.window.panels.find(page)?.received ?? [])) as HomeState;
}

export async function opens(user: User, route: string): Promise<HomeState> {
  await user.does('follows a link', () => user.app.course.load().home.open(route));
  return sends(user, { type: 'ready' });
}

/** Saves the file `work`. Returns the score on the page Hand in, and the row on the class page. */
export async function handsIn(user: User, subject: string) {
  await opens(user, `#/hand-in/${subject}`);
  expect((await sends(user, { type: 'saveHandIn', name: ' ' })).handIn?.problem).toContain('Enter your name');
  const { handIn } = await sends(user.answers(user.uri('work').fsPath), { type: 'saveHandIn', name: 'Learner 1' });
  await sends(user, { type: 'teach', action: 'clear' });
  const { teach } = await sends(user, {
    type: 'teach',
    action: 'add',
    given: { file: 'work', text: user.read('work') },
  });
  return { score: handIn?.summary?.score, ...teach?.rows.at(-1) };
}
