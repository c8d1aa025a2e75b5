// Gives a reloaded remote window its storage back. If the connection breaks before a reload, the earlier extension host
// runs on for hours. It keeps VS Code's lock on the workspace's storage folder `ID`, so the new one gets the empty
// folder `ID-1`. The new host therefore asks the others, through files, whether they still have a window.
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { decodeText } from '../../lab-cluster/base/text/file-text.ts';
import { livingHolder, lockText } from '../../lab-cluster/host/node/disk/directory-lock.ts';

/** Names the process of the host that answers in this folder. */
const LISTENER = 'window.pid';
/** The host deletes it when it has checked its window. */
const QUESTION = 'window.question';
/** Names the folder that the host uses. */
const USED = 'window.used';
/** The host renames USED to this when it has stopped. */
const RELEASED = 'window.released';
/** VS Code tries this many folders for a workspace. */
const FOLDERS = 10;
const POLL_MS = 250;
const WINDOW_TIMEOUT_MS = 8000;
const ANSWER_TIMEOUT_MS = 30_000;

export interface StorageUser {
  /** The folder that VS Code has given to this host. */
  readonly given: string;
  readonly used: string;
  /** Settles when the window has answered. */
  pingWindow(): PromiseLike<unknown>;
  /** Saves everything, and releases all locks. */
  stop(): Promise<void>;
}

/** The storage folders of the other running hosts of this workspace. */
export function otherHosts(given: string): readonly string[] {
  return foldersOfWorkspace(given).filter((folder) => folder !== given && hasListener(folder));
}

/** Stops the hosts that have lost their window. Returns the first folder of the workspace that is then free. */
export async function reclaimStorage(given: string): Promise<string> {
  const released = await Promise.all(otherHosts(given).map((folder) => ask(folder).catch(() => '')));
  const taken = otherHosts(given).map((folder) => textIn(folder, USED));
  return (
    foldersOfWorkspace(given).find(
      (folder) => folder === given || (released.includes(folder) && !taken.includes(folder)),
    ) ?? given
  );
}

/** Answers the questions of later hosts, until the returned function is called. */
export function offerStorage(user: StorageUser): () => void {
  const file = (name: string): string => path.join(user.given, name);
  let answering: Promise<void> | undefined;
  const answer = async (): Promise<void> => {
    if (!existsSync(file(RELEASED)) && !(await hasWindow(user))) {
      await user.stop();
      renameSync(file(USED), file(RELEASED));
    }
    rmSync(file(QUESTION), { force: true });
  };
  const clear = (): void => {
    for (const name of [LISTENER, QUESTION, USED, RELEASED]) rmSync(file(name), { force: true });
  };
  try {
    mkdirSync(user.given, { recursive: true });
    clear();
    writeFileSync(file(USED), user.used);
    writeFileSync(file(LISTENER), lockText(''));
  } catch {
    // The cluster's start reports a folder that cannot be written.
    return () => undefined;
  }
  const listenAgain = (): void => (answering = undefined);
  const timer = setInterval(() => {
    if (existsSync(file(QUESTION))) answering ??= answer().then(listenAgain, listenAgain);
  }, POLL_MS);
  return () => {
    clearInterval(timer);
    clear();
  };
}

function hasWindow(user: StorageUser): Promise<boolean> {
  const answered = (): boolean => true;
  return Promise.race([user.pingWindow().then(answered, answered), pause(WINDOW_TIMEOUT_MS).then(() => false)]);
}

/** Returns the folder that the host has released, or ''. */
async function ask(folder: string): Promise<string> {
  const question = path.join(folder, QUESTION);
  writeFileSync(question, '');
  for (let ms = 0; ms < ANSWER_TIMEOUT_MS && existsSync(question) && hasListener(folder); ms += POLL_MS)
    await pause(POLL_MS);
  return hasListener(folder) ? textIn(folder, RELEASED) : folder;
}

function foldersOfWorkspace(given: string): readonly string[] {
  // An ID can begin with a minus sign.
  const first = path.dirname(given).replace(/(?<=\w)-\d$/, '');
  return Array.from({ length: FOLDERS }, (_, index) =>
    path.join(index === 0 ? first : `${first}-${index}`, path.basename(given)),
  );
}

function hasListener(folder: string): boolean {
  return livingHolder(textIn(folder, LISTENER), '') !== undefined;
}

function textIn(folder: string, name: string): string {
  try {
    return decodeText(readFileSync(path.join(folder, name)), name);
  } catch {
    return '';
  }
}

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
