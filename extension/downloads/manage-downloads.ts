// The list in which the user takes consent back, and exports, imports or clears the download cache.
import { host } from '#host';
import { decodeText, EncodingError } from '../../lab-cluster/base/text/file-text.ts';
import { cacheText, type ListedEntry, parseCache } from '../../lab-cluster/host/downloads/cache-format.ts';
import { CACHE_MEGABYTES, type DownloadCache } from '../../lab-cluster/host/downloads/download-cache.ts';
import { textOf } from '../lab/errors.ts';
import { showInformation } from '../notifications.ts';
import { vscode } from '../vscode.ts';
import { ALLOWED_HOSTS, PRIVATE_ADDRESSES, setUserSetting, userSetting } from './consent.ts';

interface Action extends vscode.QuickPickItem {
  /** Resolves with what it has done. */
  readonly run: () => Promise<string | undefined>;
}

const filters = { 'Download caches': ['json'] };

export async function manageDownloads(cache: DownloadCache): Promise<void> {
  const entries = await cache.list().catch(() => []);
  const exporting = {
    label: 'Export the Cache…',
    detail: 'Saves one file for computers without internet.',
    run: () => exportCache(cache),
  };
  const actions: readonly Action[] = [
    {
      label: 'Import a Cache…',
      detail: 'Commands then use its files instead of downloading them.',
      run: () => importCache(cache),
    },
    ...(entries.length === 0 ? [] : [exporting]),
    {
      label: 'Clear the Cache',
      description: filesText(entries),
      run: () => cache.clear().then(() => 'The download cache is empty.'),
    },
    ...removals(ALLOWED_HOSTS, 'Stop Allowing', 'Kubelab will ask before the next download from'),
    ...removals(PRIVATE_ADDRESSES, 'Stop Trusting', 'Kubelab no longer allows a private address for'),
  ];
  const done = await (
    await vscode.window.showQuickPick(actions, { title: 'Downloads', placeHolder: 'What do you want to do?' })
  )?.run();
  if (done !== undefined) void showInformation(done);
}

export async function chooseFile(
  options: vscode.OpenDialogOptions,
  maxMegabytes: number,
): Promise<Uint8Array | undefined> {
  const [uri] = (await vscode.window.showOpenDialog(options)) ?? [];
  if (uri === undefined) return undefined;
  if ((await vscode.workspace.fs.stat(uri)).size > maxMegabytes * 1e6)
    throw new Error(`it is larger than ${maxMegabytes} MB`);
  return vscode.workspace.fs.readFile(uri);
}

/** One action for each entry of the setting. The entry ends both texts. */
function removals(setting: string, label: string, done: string): readonly Action[] {
  return userSetting(setting).map((name) => ({
    label: `${label} ${name}`,
    async run() {
      const others = userSetting(setting).filter((other) => other !== name);
      await setUserSetting(setting, others);
      return `${done} ${name}.`;
    },
  }));
}

async function exportCache(cache: DownloadCache): Promise<string | undefined> {
  const defaultUri = vscode.Uri.joinPath(host.homeFolder(), 'kubelab-downloads.json');
  const uri = await vscode.window.showSaveDialog({ title: 'Export the download cache', defaultUri, filters });
  if (uri === undefined) return undefined;
  const entries = await cache.entries();
  await vscode.workspace.fs.writeFile(uri, new TextEncoder().encode(cacheText(entries)));
  return `Exported ${filesText(entries)} from ${hostsText(entries)}.`;
}

async function importCache(cache: DownloadCache): Promise<string | undefined> {
  try {
    const bytes = await chooseFile({ title: 'Import a download cache', filters }, CACHE_MEGABYTES);
    if (bytes === undefined) return undefined;
    const entries = parseCache(decodeText(bytes, 'the download cache'));
    if (entries.length === 0) throw new Error('it has no downloads');
    await cache.add(entries.map((entry) => ({ ...entry, isImported: true })));
    return `Imported ${filesText(entries)} from ${hostsText(entries)}.`;
  } catch (error) {
    const reason = error instanceof EncodingError ? error.reason : textOf(error);
    throw new Error(`The file cannot be imported, because ${reason.replace(/\.$/, '')}.`);
  }
}

function filesText({ length }: readonly ListedEntry[]): string {
  return length === 1 ? '1 file' : `${length} files`;
}

function hostsText(entries: readonly ListedEntry[]): string {
  const hosts = [...new Set(entries.map(({ url }) => url.split('/')[2]?.slice(0, 100)))];
  return hosts.slice(0, 10).join(', ') + (hosts.length > 10 ? ` and ${hosts.length - 10} more` : '');
}
