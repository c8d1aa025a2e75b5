// Registers the debugger of the cluster with VS Code, and starts its session. The adapter is loaded with the first
// session.
import { vscode } from '../vscode.ts';
import type { Manifests } from '../editor/manifests.ts';
import { showInformation } from '../notifications.ts';
import type { DebugServices } from './services.ts';
import { debugConfiguration, hasManifestsKey } from '../window/registry.ts';
import type { DebugAdapter } from './adapter.ts';

export class DebugSupport implements vscode.Disposable {
  readonly #services: () => DebugServices;
  readonly #subscriptions: vscode.Disposable[];
  #adapter: DebugAdapter | undefined;
  #starting: Promise<DebugAdapter | undefined> | undefined;
  #gutter: vscode.Disposable | undefined;

  constructor(services: () => DebugServices, lab: DebugServices['lab'], manifests: Manifests) {
    this.#services = services;
    const { type } = debugConfiguration;
    const firstManifest = manifests.onDidRead(({ document }) => {
      if (!manifests.hasManifests(document)) return;
      void vscode.commands.executeCommand('setContext', hasManifestsKey, true);
      firstManifest.dispose();
    });
    this.#subscriptions = [
      firstManifest,
      vscode.debug.registerDebugConfigurationProvider(type, {
        // Without a launch.json, the configuration is empty. A window has one cluster, and so one session.
        resolveDebugConfiguration: async (_, given) => {
          const document = vscode.window.activeTextEditor?.document;
          if (!given.request && !lab.isRunning && document?.languageId === 'yaml' && !looksLikeManifest(document)) {
            void showInformation('This file has no Kubernetes manifest, so Kubelab has nothing to debug.');
            return undefined;
          }
          return this.#session === undefined && (await services().ensureCluster())
            ? { ...debugConfiguration, ...given }
            : undefined;
        },
      }),
      vscode.debug.registerDebugAdapterDescriptorFactory(type, {
        createDebugAdapterDescriptor: async () => {
          this.#adapter = new (await import('./adapter.ts')).DebugAdapter(services());
          return new vscode.DebugAdapterInlineImplementation(this.#adapter);
        },
      }),
      vscode.Disposable.from(lab.onNewCluster(() => this.#watchGutter())),
    ];
  }

  get isAttached(): boolean {
    return this.#session !== undefined;
  }

  /** Starts the session unless it runs. Resolves when the breakpoints are set. Undefined if it did not start. */
  attach(): Promise<DebugAdapter | undefined> {
    return (this.#starting ??= this.#start().finally(() => (this.#starting = undefined)));
  }

  /**
   * Call this before a manifest is applied, so that the breakpoints in its file work without a click on Run and Debug.
   */
  async attachFor(document: vscode.TextDocument | undefined): Promise<void> {
    const isOwn = (breakpoint: vscode.Breakpoint): boolean => fileOf(breakpoint) === document?.uri.toString();
    if (document !== undefined && vscode.workspace.isTrusted && vscode.debug.breakpoints.some(isOwn))
      await this.attach();
  }

  dispose(): void {
    this.#gutter?.dispose();
    vscode.Disposable.from(...this.#subscriptions).dispose();
  }

  get #session(): DebugAdapter | undefined {
    return this.#adapter?.isEnded === false ? this.#adapter : undefined;
  }

  async #start(): Promise<DebugAdapter | undefined> {
    if (this.#session === undefined)
      await vscode.debug.startDebugging(undefined, debugConfiguration, { suppressSaveBeforeStart: true });
    await this.#session?.configured;
    return this.#session;
  }

  /** A click in the gutter of the manifest that the user edits starts the session, if a cluster runs. */
  #watchGutter(): void {
    this.#gutter ??= vscode.debug.onDidChangeBreakpoints(({ added }) => {
      const { lab } = this.#services();
      const document = vscode.window.activeTextEditor?.document;
      if (
        document === undefined ||
        !lab.isRunning ||
        !added.some((breakpoint) => fileOf(breakpoint) === document.uri.toString())
      )
        return;
      if (looksLikeManifest(document)) void this.attachFor(document);
    });
  }
}

/** It reads the text, because there is no parsed manifest for a moment after each edit. */
function looksLikeManifest(document: vscode.TextDocument): boolean {
  return /(?:^|[{,])\s*"?apiVersion"?\s*:/m.test(document.getText());
}

/** Undefined for a breakpoint that is disabled or has no file. */
function fileOf(breakpoint: vscode.Breakpoint): string | undefined {
  return breakpoint.enabled && breakpoint instanceof vscode.SourceBreakpoint
    ? breakpoint.location.uri.toString()
    : undefined;
}
