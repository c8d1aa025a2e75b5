// Decides which V8 code caches a command uses, when it saves them, and where.
import { channel } from 'node:diagnostics_channel';
import { accessSync, constants, mkdirSync, statSync } from 'node:fs';
import path from 'node:path';

/** Compiled code loads sooner if there is less of it, so the commands that users wait for have files of their own. */
export type CacheName = 'program' | 'run' | 'check' | 'help' | 'try' | 'change' | 'test' | 'grade';

export interface CachePlan {
  readonly name: CacheName;
  /** A cache has only the code that has run. A command that ends before it does its work would save too little. */
  readonly savesAfter: 'success' | 'report' | 'never';
  /** V8 rejects a cache that was saved with other flags, so they are set before any bundle loads. */
  readonly v8Flags: readonly string[];
}

/** Commands publish here when they have a report. Their exit code 1 can also mean that they never began. */
export const reports = channel('kubelab:report');

export function cachePlan([command = '', ...words]: readonly string[]): CachePlan {
  const has = (flag: string): boolean => words.some((word) => word.startsWith(flag));
  if (words.includes('--help') || words.includes('-h')) return { name: 'program', savesAfter: 'never', v8Flags: [] };
  if (command === 'check' && words.length > 0) return { name: 'check', savesAfter: 'report', v8Flags: [] };
  if (command === 'help' && words.length > 0) return { name: 'help', savesAfter: 'success', v8Flags: [] };
  if (command === 'try') return { name: has('--from') ? 'change' : 'try', savesAfter: 'report', v8Flags: [] };
  if (command === 'grade' && has('--submission'))
    return { name: 'grade', savesAfter: 'success', v8Flags: ['--no-turbo-inlining'] };
  // Each thread optimises the same code again. Inlining doubles that work, and gains less than it costs.
  if (command === 'test') return { name: 'test', savesAfter: 'report', v8Flags: ['--no-turbo-inlining'] };
  const startsCluster = ['run', 'serve', 'shell'].includes(command) || (command === 'envtest' && has('--secure-port'));
  return {
    name: command === 'run' && !has('--preset') ? 'run' : 'program',
    savesAfter: startsCluster ? 'success' : 'never',
    v8Flags: [],
  };
}

/** Returns a function that collects savers of caches. They run when this thread exits, if `shouldSave` agrees. */
export function saveAtExit(shouldSave: (exitCode: number) => boolean): (save: () => void) => void {
  const savers: (() => void)[] = [];
  process.once('exit', (exitCode) => {
    if (shouldSave(exitCode)) for (const save of savers) save();
  });
  return (save) => savers.push(save);
}

/**
 * The user's folder for the caches of a program in a read-only `folder`, as after `sudo npm install --global`.
 * Otherwise undefined.
 */
export function userCacheFolder(folder: string, environment: NodeJS.ProcessEnv): string | undefined {
  if (isWritable(folder)) return undefined;
  const { XDG_CACHE_HOME: caches, HOME: home = '' } = environment;
  const own = path.join(caches || path.join(home, '.cache'), 'kubelab');
  if (!path.isAbsolute(own)) return undefined;
  try {
    mkdirSync(own, { recursive: true, mode: 0o700 });
    // A cache is code, so no other user may be able to replace it.
    const { uid, mode } = statSync(own);
    return uid === process.getuid?.() && (mode & 0o022) === 0 ? own : undefined;
  } catch {
    return undefined;
  }
}

function isWritable(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}
