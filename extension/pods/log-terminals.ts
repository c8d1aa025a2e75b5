// Opens the terminals that follow logs, and opens them again after a reload, because VS Code restores no terminal of an
// extension.
import { isOwn } from '../activity/activity.ts';
import type { Activities } from '../activity/activities.ts';
import type { KubeApi } from '../../lab-cluster/clients/kubectl/kube-api.ts';
import type { ObjectRef } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { isClosedByWindow } from '../lab/returning-terminal.ts';
import type { Terminals } from '../terminal/terminals.ts';
import { vscode } from '../vscode.ts';
import { type ContainerRef, containerTitle } from './container-ref.ts';
import { startLog } from './log.ts';
import { startMergedLogs } from './merged-logs.ts';
import { PodTerminal } from './pod-terminal.ts';

/** One container, or all pods of a workload or Service. */
export type LogSource = { readonly container: ContainerRef } | { readonly ref: ObjectRef };

interface Services {
  readonly extension: vscode.ExtensionContext;
  readonly lab: LabClient;
  readonly api: KubeApi;
  readonly activities: Activities;
  readonly terminals: Terminals;
  readonly clusterIsBack: Promise<void>;
}

const KEY = 'kubelab.followedLogs';

export class LogTerminals implements vscode.Disposable {
  readonly #services: Services;
  /** Those that show the user's own cluster. */
  readonly #lasting = new Map<vscode.Terminal, LogSource>();
  readonly #subscription: vscode.Disposable;

  constructor(services: Services) {
    this.#services = services;
    this.#subscription = vscode.window.onDidCloseTerminal((terminal) => {
      if (this.#lasting.delete(terminal) && !isClosedByWindow(terminal)) this.#remember();
    });
  }

  open(source: LogSource, { preserveFocus = false } = {}): void {
    const { lab, api, activities } = this.#services;
    const [name, pty] =
      'container' in source
        ? [containerTitle(source.container), new PodTerminal({ lab, api, ...source }, startLog)]
        : [source.ref.name, new PodTerminal({ lab, api, ...source }, startMergedLogs)];
    const terminal = vscode.window.createTerminal({
      name: `Logs: ${name}`,
      pty,
      iconPath: new vscode.ThemeIcon('output'),
    });
    terminal.show(preserveFocus);
    if (!isOwn(activities.current)) return;
    this.#lasting.set(terminal, source);
    this.#remember();
  }

  async reopen(): Promise<void> {
    const { extension, activities, lab, terminals, clusterIsBack } = this.#services;
    const sources = extension.workspaceState.get<readonly LogSource[]>(KEY, []);
    if (sources.length === 0) return;
    await clusterIsBack;
    // In an untrusted folder, a new terminal would make VS Code ask its question.
    const isWanted = lab.isRunning && isOwn(activities.current) && !terminals.needsTrust;
    if (isWanted) for (const source of sources) this.open(source, { preserveFocus: true });
    else this.#remember();
  }

  dispose(): void {
    this.#subscription.dispose();
  }

  #remember(): void {
    void this.#services.extension.workspaceState.update(KEY, [...this.#lasting.values()]);
  }
}
