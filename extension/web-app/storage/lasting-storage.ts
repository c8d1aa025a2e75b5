// Asks the browser not to evict the page's storage, once the learner has something to lose.
import type { Course } from '../../lessons/course.ts';
import type { Shell } from '../shell.ts';

const ADVISED = 'page.advisedCopy';
const ADVICE =
  'This browser may delete your progress if you stay away for a while, or if its disk is full. Save a copy to be safe.';

/**
 * A browser may agree later, when it knows the site better. So the page asks after each passed lesson, but advises only
 * once.
 */
export function protectProgress(
  { storage: { isSaved, settings }, messages, report }: Shell,
  { progress, homework }: Course,
): void {
  const countPassed = (): number => [...progress.records.values()].filter(({ isFinished }) => isFinished).length;
  const ask = async (): Promise<void> => {
    if ((await isGranted()) || settings.get(ADVISED) === true) return;
    void settings.update(ADVISED, true);
    if ((await messages.show('info', ADVICE, 'Save a Copy')) !== undefined) await homework.transfer.exportFile();
  };
  let passed = countPassed();
  progress.onChange(() => {
    if (isSaved && countPassed() > passed) ask().catch(report);
    passed = countPassed();
  });
}

async function isGranted(): Promise<boolean> {
  try {
    return await navigator.storage.persist();
  } catch {
    // A page from plain HTTP cannot ask.
    return false;
  }
}
