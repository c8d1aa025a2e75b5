// Answers the terminals' requests for downloads, in all three hosts.
import { host } from '#host';
import { createBrowserTransport } from '../../lab-cluster/host/downloads/browser-transport.ts';
import { entryOf } from '../../lab-cluster/host/downloads/cache-format.ts';
import { indexedStore } from '../../lab-cluster/host/downloads/cache-stores.ts';
import { DOWNLOAD_LIMITS, notDownloaded, type Policy } from '../../lab-cluster/host/downloads/checked-get.ts';
import { DownloadCache } from '../../lab-cluster/host/downloads/download-cache.ts';
import { Downloader } from '../../lab-cluster/host/downloads/downloader.ts';
import type { NetworkSettings, Transport } from '../../lab-cluster/host/downloads/transport.ts';
import type { DownloadRequest, DownloadResult, TerminalQuestion } from '../../lab-cluster/index.ts';
import { textOf } from '../lab/errors.ts';
import { showError, showInformation, showWarning } from '../notifications.ts';
import { vscode } from '../vscode.ts';
import { Consent, PRIVATE_ADDRESSES, userSetting } from './consent.ts';
import { chooseFile, manageDownloads } from './manage-downloads.ts';
import { checkSavedFile, linkToSave, type WantedFile } from './saved-file.ts';

/** Lets the user supply a file that the browser cannot get. */
export type AskForFile = (wanted: WantedFile) => Promise<Uint8Array | undefined>;

interface Command {
  readonly downloader: Downloader;
  readonly transport: Transport;
  readonly consent: Consent;
  mayAskForFile: boolean;
}

const MAX_COMMANDS = 100;
/** A registry wants a token, so the user cannot save these files from a tab either. */
const OF_REGISTRY = /\/v2\/(?:$|.+\/(?:manifests|blobs|tags)\/)/;

export class EditorDownloads {
  readonly #cache: DownloadCache;
  readonly #askForFile: AskForFile | undefined;
  readonly #commands = new Map<string, Command>();
  readonly #running = new Map<number, AbortController>();
  /** Downloads take turns, so that the user gets one question at a time. */
  #last: Promise<unknown> = Promise.resolve();

  constructor(storage: string, askForFile: AskForFile | undefined) {
    this.#cache = new DownloadCache(indexedStore((...steps) => host.largeTexts(host.path.join(storage, ...steps))));
    this.#askForFile = askForFile;
  }

  download({
    id,
    command,
    request,
  }: Extract<TerminalQuestion, { readonly type: 'download' }>): Promise<DownloadResult> {
    const controller = new AbortController();
    this.#running.set(id, controller);
    const own = this.#commandNamed(command);
    const result = this.#last.then(() => this.#download(request, own, controller.signal));
    this.#last = result
      .catch(() => undefined)
      .then(() => this.#running.get(id) === controller && this.#running.delete(id));
    return result;
  }

  cancel(id: number): void {
    this.#running.get(id)?.abort();
  }

  /** The next worker counts its commands from the start. */
  forgetWorker(): void {
    for (const controller of this.#running.values()) controller.abort();
    this.#commands.clear();
  }

  manage(): Promise<void> {
    return manageDownloads(this.#cache);
  }

  #commandNamed(name: string): Command {
    const command = this.#commands.get(name) ?? this.#newCommand();
    this.#commands.set(name, command);
    for (const old of [...this.#commands.keys()].slice(0, -MAX_COMMANDS)) this.#commands.delete(old);
    return command;
  }

  #newCommand(): Command {
    const transport = host.transport(networkSettings()) ?? createBrowserTransport(fetch);
    return {
      downloader: new Downloader(this.#cache, ({ isImported }) => isImported),
      transport,
      consent: new Consent({
        hidesAddresses: transport.resolve === undefined,
        isWebApp: this.#askForFile !== undefined,
      }),
      mayAskForFile: !host.hasPorts,
    };
  }

  async #download(request: DownloadRequest, command: Command, signal: AbortSignal): Promise<DownloadResult> {
    const result = await command.downloader.download(request, policyOf(command, signal));
    if (result.ok || result.reason !== 'failed' || !command.mayAskForFile || signal.aborted) return result;
    const withAdvice = (advice: string): DownloadResult => notDownloaded('failed', `${result.sentence} ${advice}`);
    if (OF_REGISTRY.test(request.url))
      return withAdvice('Use desktop VS Code or the CLI, or import a download cache from there.');
    const bytes = await this.#askForFile?.({
      link: linkToSave(request.url),
      problem: result.sentence,
      maxMegabytes: DOWNLOAD_LIMITS.megabytes,
      check: (saved) => checkSavedFile(request.url, saved),
    });
    if (bytes !== undefined) return this.#useFile(request, bytes);
    command.mayAskForFile = false;
    if (this.#askForFile !== undefined)
      return withAdvice('Save the file yourself, run the command again, and drop the file on the page.');
    this.#offerToChoose(request).catch((error: unknown) =>
      showError(`The file cannot be used, because ${textOf(error)}.`),
    );
    return withAdvice('Save the file yourself, and choose it in the notification.');
  }

  /** The dialogs of VS Code for the web take no dropped files, but its Explorer does. */
  async #offerToChoose(request: DownloadRequest): Promise<void> {
    const text = `The browser cannot download ${linkToSave(request.url)}. Save that file yourself, drag it into the Explorer, and then choose it.`;
    if ((await showWarning(text, 'Choose File…')) === undefined) return;
    const bytes = await chooseFile({ title: 'Choose the saved file' }, DOWNLOAD_LIMITS.megabytes);
    if (bytes === undefined) return;
    const checked = await checkSavedFile(request.url, bytes);
    if (typeof checked === 'string') throw new Error(`it ${checked}`);
    await this.#useFile(request, checked);
    void showInformation('The file is in the download cache. Run the command again.');
  }

  async #useFile(request: DownloadRequest, bytes: Uint8Array): Promise<DownloadResult> {
    const file = {
      ok: true,
      status: 200,
      headers: {},
      body: host.byteText(bytes),
      url: new URL(request.url).href,
    } as const;
    await this.#cache.add([{ ...entryOf(request, file), isImported: true }]);
    return file;
  }
}

function networkSettings(): NetworkSettings {
  return {
    proxy: userSetting('http.proxy')[0],
    noProxy: userSetting('http.noProxy').join(','),
    proxyAuthorization: userSetting('http.proxyAuthorization')[0],
    isProxySupportOff: userSetting('http.proxySupport')[0] === 'off',
    usesSystemAuthorities:
      vscode.workspace.getConfiguration().inspect('http.systemCertificates')?.globalValue !== false,
  };
}

function policyOf({ transport, consent }: Command, signal: AbortSignal): Policy {
  return {
    transport,
    async objection(url, from) {
      if (!signal.aborted && (await consent.mayContinue(url, from))) return undefined;
      return `You did not allow the download from ${url.host}. To be asked again, repeat the command.`;
    },
    // The answer to the question can change the setting.
    get privateAddresses() {
      return userSetting(PRIVATE_ADDRESSES);
    },
    privateOption: `the setting ${PRIVATE_ADDRESSES}`,
    limits: DOWNLOAD_LIMITS,
    signal,
  };
}
