// What a user does and sees on the lesson page.
import type { FromPage, Page, RunningPage } from '../../../webview/lesson/protocol.ts';
import { flags, joined } from './screen.ts';
import type { User } from './user.ts';
import { stateInPage } from './cluster-page.ts';

function lessonPage(user: User): Page | undefined {
  return user.window.panels.find('kubelab.lesson')?.received.at(-1) as Page | undefined;
}

/** Sends the message of a button, and shows the page afterwards. */
export async function presses(user: User, message: FromPage, seconds = 0): Promise<void> {
  await user.does(`presses ${JSON.stringify(message)}`, () => {
    user.window.panels.find('kubelab.lesson')?.fromPage.fire(message);
    return new Promise((resolve) => setTimeout(resolve, seconds * 1000));
  });
  seesPage(user);
}

export function seesPage(user: User): void {
  const page = lessonPage(user);
  const title = user.window.panels.find('kubelab.lesson')?.title;
  user.sees(title === undefined ? 'the closed page' : `page "${title}"`, ...(page === undefined ? [] : linesOf(page)));
}

/** The strip of the lesson in the cluster view. */
export function seesStrip(user: User): void {
  user.sees('strip', stateInPage(user).lesson);
}

function linesOf(page: Page): readonly string[] {
  switch (page.kind) {
    case 'start':
      return ['no lesson'];
    case 'starting':
      return [`starting ${page.entry.id}`];
    case 'moment':
      return [`the ${page.shows} of “${page.title}”`];
    case 'end':
      return [`the end of ${page.entry.id}`];
    case 'broken':
      return [`broken ${page.entry.id}`, ...page.problems];
    case 'reading':
      return [
        joined(
          `reading ${page.entry.id}`,
          JSON.stringify(page.record),
          page.hasClock && 'with clock',
          page.running && `${page.running} runs`,
        ),
      ];
    case 'running':
      return runningLines(page);
  }
}

function runningLines({
  entry,
  attempt,
  state,
  shown,
  skipped,
  next,
  isBusy,
  ...page
}: RunningPage): readonly string[] {
  const tasks = state.tasks
    .map(({ status, answer }) => (answer === undefined ? status : `${status} (answer ${answer})`))
    .join(', ');
  const drill = page.drill && {
    ...page.drill,
    leftMs: page.drill.leftMs && Math.round(page.drill.leftMs / 1000) * 1000,
  };
  return [
    joined(
      `${entry.id}, attempt ${attempt}, shows task ${shown}${flags({ busy: isBusy })}`,
      tasks,
      skipped && `${skipped} skipped`,
      `next: ${next?.id}`,
    ),
    page.role && `role: ${page.roleTitle} in ${page.analogy} words`,
    drill && `drill: ${JSON.stringify(drill)}`,
    page.notice && `notice: ${page.notice}`,
    page.replaced.length > 0 && `replaced: ${page.replaced.join(', ')}`,
    page.whatIf && `what if: ${page.whatIf.output.trim()}`,
  ].filter((line) => typeof line === 'string' && line !== '') as readonly string[];
}
