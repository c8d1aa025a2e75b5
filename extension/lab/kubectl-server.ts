// Serves the cluster of this window to kubectl on 127.0.0.1, and sets KUBECONFIG in new terminals. After a reset, it
// serves the new cluster at the same address, with the same kubeconfig.
import { rmSync } from 'node:fs';
import * as path from 'node:path';
import { vscode } from '../vscode.ts';
import { showError, showWarning } from '../notifications.ts';
import { readSetting } from '../settings.ts';
import { Emitter } from './emitter.ts';
import { textOf } from './errors.ts';
import type { LabClient } from './lab-client.ts';

export interface Served {
  /** `https://127.0.0.1:PORT`. */
  readonly server: string;
  /** Path of the kubeconfig file. */
  readonly kubeconfig: string;
}

/**
 * After a reset, another connection of the computer may use the old port for a moment. So the server tries this port
 * several times.
 */
const attempts = 8;
const retryMs = 500;
/** After the cluster has ended, a reset starts the next one within this time. */
const resetMs = 3_000;

export class KubectlServer implements vscode.Disposable {
  readonly #lab: LabClient;
  readonly #environment: vscode.EnvironmentVariableCollection;
  readonly #folder: string;
  readonly #log: (line: string) => void;
  readonly #changes = new Emitter<Served | undefined>();
  readonly #subscriptions: readonly { dispose(): void }[];
  #served: Served | undefined;
  #warningTimer: NodeJS.Timeout | undefined;
  /**
   * Port and folder with which the last cluster of this window was served. Undefined after the user stopped serving it.
   */
  #lastAddress: { readonly port: number; readonly dir: string } | undefined;

  /**
   * The certificates and the kubeconfig are in the storage folder that VS Code gives the extension for this workspace.
   */
  constructor(lab: LabClient, context: vscode.ExtensionContext, log: (line: string) => void) {
    this.#lab = lab;
    this.#environment = context.environmentVariableCollection;
    this.#folder = (context.storageUri ?? context.globalStorageUri).fsPath;
    this.#log = log;
    // The variables of an earlier window refer to a server that no longer exists.
    this.#environment.clear();
    this.#environment.persistent = false;
    this.#environment.description = 'kubectl uses the simulated cluster of this window';
    this.#subscriptions = [
      lab.onNewCluster(() => void this.#serveNewCluster()),
      lab.onState((state) => {
        if (state === null) this.#clear();
      }),
    ];
  }

  get served(): Served | undefined {
    return this.#served;
  }

  readonly onChange = this.#changes.event;

  /** Serves the running cluster, unless it is served already. Rejects with the reason if that fails. */
  async start(port = readSetting(vscode.workspace.getConfiguration(), 'kubelab.kubectl.port')): Promise<Served> {
    if (this.#served !== undefined) return this.#served;
    const { served, dir } = await this.#serve(port);
    this.#lastAddress = { port: Number(new URL(served.server).port), dir };
    // kubectl must not use the cached discovery of an earlier cluster at the same address.
    removeFolder(cacheOf(served));
    this.#publish(served);
    return served;
  }

  async stop(): Promise<void> {
    this.#lastAddress = undefined;
    if (this.#served === undefined) return;
    this.#clear();
    await this.#lab.call('unserve', null);
  }

  dispose(): void {
    clearTimeout(this.#warningTimer);
    this.#environment.clear();
    for (const subscription of this.#subscriptions) subscription.dispose();
    removeFolder(this.#windowDir);
  }

  /** A folder that only this window uses. It is deleted when the window closes. */
  get #windowDir(): string {
    return path.join(this.#folder, `serve-${process.pid}`);
  }

  async #serve(port: number): Promise<{ readonly served: Served; readonly dir: string }> {
    // The previous worker of this window was terminated and left the folder locked. With the same name, the new worker
    // can use it.
    const holder = 'window';
    const shared = path.join(this.#folder, 'serve');
    const attempt = async (dir: string): Promise<{ served: Served; dir: string }> => ({
      served: await this.#lab.call('serve', { port, dir, holder }),
      dir,
    });
    if (this.#lastAddress !== undefined) return attempt(this.#lastAddress.dir);
    // Another window with the same workspace may have locked the folder. If the port is taken, the second attempt fails
    // too.
    return attempt(shared).catch(async (error: unknown) => {
      const found = await attempt(this.#windowDir);
      this.#log(`${textOf(error)}; this window keeps its certificates in ${this.#windowDir}`);
      return found;
    });
  }

  /** Serves a new cluster if the previous one was served, or if the setting asks for it. */
  async #serveNewCluster(): Promise<void> {
    // The keys of an exam's clusters follow from its seed, and a link gets no port.
    if (this.#lab.hasExam || this.#lab.state?.isIsolated === true) return;
    const { port } = this.#lastAddress ?? {};
    if (port === undefined && !readSetting(vscode.workspace.getConfiguration(), 'kubelab.kubectl.serve')) return;
    for (let attempt = 1; ; attempt += 1) {
      try {
        await this.start(port);
        return;
      } catch (error) {
        if (this.#lastAddress === undefined || attempt === attempts || !this.#lab.isRunning)
          return this.offerFreePort(error, () => undefined);
      }
      await new Promise((resolve) => setTimeout(resolve, retryMs));
    }
  }

  /**
   * Shows why the cluster could not be served, and offers a free port. Calls `then` if the user accepts and that works.
   */
  offerFreePort(error: unknown, then: (served: Served) => void): void {
    const text = `The cluster is not served to kubectl: ${textOf(error)}`;
    this.#log(text);
    void showWarning(text, 'Use a Free Port').then((choice) => {
      if (choice !== undefined) this.start(0).then(then, (again: unknown) => showError(textOf(again)));
    });
  }

  #publish(served: Served): void {
    this.#served = served;
    for (const [name, value] of Object.entries(variablesOf(served))) this.#environment.replace(name, value, always);
    // A terminal of WSL gets only the variables in this list. Without them, its kubectl would use the user's own
    // cluster.
    if (process.platform === 'win32') this.#environment.append('WSLENV', ':KUBECONFIG/p:KUBECACHEDIR/p');
    this.#log(`kubectl reaches the cluster at ${served.server}; KUBECONFIG is ${served.kubeconfig}`);
    this.#notify();
  }

  #clear(): void {
    if (this.#served === undefined) return;
    this.#served = undefined;
    this.#environment.clear();
    this.#notify();
    clearTimeout(this.#warningTimer);
    this.#warningTimer = setTimeout(() => this.#explainTerminals(), resetMs);
  }

  /**
   * Warns that new terminals use the user's own clusters again. Open terminals keep the kubeconfig of the cluster that
   * ended, so kubectl cannot connect there.
   */
  #explainTerminals(): void {
    // After a reset, the next cluster is served at the same address, or another message says why not.
    const isReplaced = this.#lastAddress !== undefined && this.#lab.state !== null;
    if (this.#served !== undefined || isReplaced || !hasRealTerminals()) return;
    void showWarning(
      'The simulated cluster is no longer served to kubectl. In new and relaunched terminals of this window, kubectl uses your own clusters again.',
    );
  }

  #notify(): void {
    void vscode.commands.executeCommand('setContext', 'kubelab.served', this.#served !== undefined);
    this.#changes.fire(this.#served);
  }
}

/**
 * The shell integration sets the variables again, because a shell start-up file may have exported another KUBECONFIG
 * before it.
 */
const always: vscode.EnvironmentVariableMutatorOptions = {
  applyAtProcessCreation: true,
  applyAtShellIntegration: true,
};

export function variablesOf(served: Served): Readonly<Record<'KUBECONFIG' | 'KUBECACHEDIR', string>> {
  return { KUBECONFIG: served.kubeconfig, KUBECACHEDIR: cacheOf(served) };
}

/** Windows refuses while a program has a file in it open. What stays does no lasting harm. */
function removeFolder(folder: string): void {
  try {
    rmSync(folder, { recursive: true, force: true, maxRetries: 2 });
  } catch {
    // kubectl renews its cache when it misses a kind.
  }
}

/** The folder in which kubectl caches the discovery of the cluster. */
function cacheOf({ kubeconfig }: Served): string {
  return path.join(path.dirname(kubeconfig), 'cache');
}

/** Terminals that an extension draws itself run no kubectl of this computer. */
export function hasRealTerminals(): boolean {
  return vscode.window.terminals.some(({ creationOptions }) => !('pty' in creationOptions));
}
