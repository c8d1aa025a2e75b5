// Defines tests that drive the extension as a user, and compare the whole transcript with a file in testdata/.
import path from 'node:path';
import { expect, test } from 'vitest';
import { startClock, stopClock } from './clock.ts';
import { Installation } from './installation.ts';
import { replaceWorkers } from './threads.ts';
import { User, type WindowOptions } from './user.ts';

/** `file` is the name of the transcript, without its extension. */
type Scenario = (file: string, name: string, options: WindowOptions, act: (user: User) => Promise<void>) => void;

/**
 * `folder` has the folder testdata/. `npm run unit -- PATH -u` writes the transcripts anew. They lack what `unordered`
 * matches.
 */
export function scenariosIn(folder: string, unordered?: RegExp): Scenario {
  return (file, name, options, act) =>
    test(name, async () => {
      const transcript = await withUser(options, async (user) => {
        await act(user);
        return unordered === undefined ? user.transcript : user.transcript.replace(unordered, '');
      });
      await expect(withoutChance(transcript)).toMatchFileSnapshot(path.join(folder, 'testdata', `${file}.txt`));
    });
}

/** Opens a window for `act`, and removes all traces afterwards. */
export async function withUser<T>(options: WindowOptions, act: (user: User) => Promise<T>): Promise<T> {
  await loadLazyParts();
  const user = new User(new Installation(options), options);
  const restoreWorkers = replaceWorkers(user.threads);
  startClock();
  try {
    await user.openWindow();
    user.window.screen.lines.length = 0;
    if (options.hasCluster !== false) await user.quietly(() => user.runs('start'));
    const result = await act(user).catch(async (error: unknown) => {
      await user.closeWindow().catch(() => undefined);
      throw new Error(`The test failed after:\n${user.transcript.slice(-1500)}`, { cause: error });
    });
    await user.closeWindow();
    return result;
  } finally {
    for (const thread of user.threads) void thread.terminate();
    stopClock();
    restoreWorkers();
    user.installation.remove();
  }
}

/** The first import of a module reads a file. Its transcript would have another order than those of later tests. */
function loadLazyParts(): Promise<unknown> {
  return Promise.all([
    import('../../app-page/open-entrance.ts'),
    import('../../events/events-panel.ts'),
    import('../../editor/refactor/name-uses.ts'),
    import('../../editor/refactor/save-object.ts'),
    import('../../secrets/secret-editor.ts'),
    import('../../secrets/secret-stores.ts'),
    import('../../debug/adapter.ts'),
    import('../../debug/questions.ts'),
    import('../../etcd/key-browser.ts'),
    import('../../faults/apply.ts'),
    import('../../faults/repair.ts'),
    import('../../faults/short-forms.ts'),
    import('../../inside/offer-fix.ts'),
    import('../../ports/open-site.ts'),
    import('../../time/time-commands.ts'),
    import('../../tour/tour.ts'),
    import('../../commands/apply/apply-previewed.ts'),
  ]);
}

/**
 * Replaces what the computer chooses: free ports, the process ID, the names of temporary folders, and facts of
 * compressed files.
 */
function withoutChance(text: string): string {
  return text
    .replace(/(127\.0\.0\.1|localhost|kubectl |here ):\d{4,5}\b/g, '$1:PORT')
    .replace(/(kubectl port-forward \S+ -n \S+ )\d+:/g, '$1PORT:')
    .replace(/\bport \d+ on /g, 'port PORT on ')
    .replace(/\(\d+ KiB\)/g, '(SIZE)')
    .replace(/hash [\da-f]{16}/g, 'hash HASH')
    .replaceAll(`serve-${process.pid}`, 'serve-PID')
    .replace(/\/[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/g, '/UUID');
}
