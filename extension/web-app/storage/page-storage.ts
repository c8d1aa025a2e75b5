// Opens what the browser has saved, and gives this tab its part of it.
import { workspaceKeys } from '../../home/saved-learner.ts';
import { portableName } from '../../terminal/file-names.ts';
import { Memento } from './memento.ts';
import { Store } from './store.ts';
import { claimTabNumber } from './tab-number.ts';

export type PageStorage = Awaited<ReturnType<typeof openStorage>>;

/**
 * With `memory`, the page neither reads nor changes what the browser has saved. `lessonId`: that of any lesson of the
 * course.
 */
export async function openStorage(kind: 'browser' | 'memory', lessonId: string) {
  const store = new Store();
  if (kind === 'browser') await store.connect();
  const isSaved = store.isConnected;
  const tab = isSaved ? await claimTabName(store, lessonId) : 'memory';
  return {
    store,
    tab,
    isSaved,
    globalState: new Memento(store, 'global'),
    workspaceState: new Memento(store, `tab ${tab}`),
    settings: new Memento(store, 'settings'),
  };
}

/**
 * Several courses may share one host, and none can continue the lesson of another. A teacher's lessons have ids with
 * the course's name.
 */
async function claimTabName(store: Store, lessonId: string): Promise<string> {
  const name = /^workspace\/([^/]+)/.exec(lessonId)?.[1];
  const course = name === undefined ? '' : `${portableName(name)}-`;
  // The clock of a mock exam keeps running, so the next visit must find it, whichever tab it began in.
  const inExam = store.keys(`tab ${course}`).flatMap((key) => {
    const [number, memory] = key.slice(`tab ${course}`.length).split(':');
    return memory === workspaceKeys.runningExam && Number(number) > 0 ? [Number(number)] : [];
  });
  return `${course}${await claimTabNumber(course, inExam)}`;
}
