// Decides which Kubernetes the editor checks for and starts: that of the running cluster, or else the config's, or else
// the setting's.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { decodeText } from '../../lab-cluster/base/text/file-text.ts';
import { releaseChoiceFor } from '../../lab-cluster/manifests/project/config/release-choice.ts';
import { CONFIG_FILE } from '../../lab-cluster/manifests/project/project-root.ts';
import { chosenRelease, type ReleaseChoice } from '../../lab-cluster/index.ts';
import type { ManifestClient } from '../editor/manifest-client.ts';
import type { WorkspaceFiles } from '../editor/workspace-files.ts';
import { hasPath } from '../host/places.ts';
import { Emitter } from '../lab/emitter.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { readSetting } from '../settings.ts';
import { pathOf } from '../sources/uris.ts';

export interface WantedRelease {
  readonly choice: ReleaseChoice;
  readonly isFromConfig: boolean;
  /** The user asks for no particular version. */
  readonly isLatest: boolean;
}

export class KubernetesVersion implements vscode.Disposable {
  readonly #lab: LabClient;
  readonly #reader: ManifestClient;
  readonly #changes = new Emitter<void>();
  readonly #subscriptions: vscode.Disposable;
  #config: ReleaseChoice = {};
  #sent = '';
  #isDisposed = false;

  /** Fires when files must be checked again. */
  readonly onChange = this.#changes.event;

  constructor(lab: LabClient, reader: ManifestClient, files: WorkspaceFiles) {
    this.#lab = lab;
    this.#reader = reader;
    this.#subscriptions = vscode.Disposable.from(
      lab.onState(() => this.#update()),
      vscode.workspace.onDidChangeConfiguration(() => this.#update()),
      files.onChangeOnDisk((uri) => (uri?.path.endsWith(CONFIG_FILE) ?? true) && void this.forNewCluster()),
      reader.onStart(() => void this.forNewCluster()),
    );
    this.#update();
  }

  get running(): ReleaseChoice | undefined {
    const { version, featureGates = {} } = this.#lab.state?.kubernetes ?? {};
    return version === undefined ? undefined : { kubernetes: version, featureGates };
  }

  /** For a project whose config names no version. */
  get usual(): ReleaseChoice {
    return this.running ?? ofSetting();
  }

  /**
   * Reads the config again. Simplified: of several folders with a config, the first one that names a version or gates
   * counts for all.
   */
  async forNewCluster(): Promise<WantedRelease> {
    const folders = (vscode.workspace.workspaceFolders ?? []).filter(({ uri }) => hasPath(uri));
    const configs = await Promise.all(folders.map(({ uri }) => this.#configIn(uri).catch(() => ({}))));
    const config: ReleaseChoice = configs.find((each) => Object.keys(each).length > 0) ?? {};
    this.#config = config;
    this.#update();
    const isLatest = (config.kubernetes ?? ofSetting().kubernetes) === 'latest';
    return { choice: this.#wanted(), isFromConfig: config.kubernetes !== undefined, isLatest };
  }

  dispose(): void {
    this.#isDisposed = true;
    this.#subscriptions.dispose();
  }

  #wanted(): ReleaseChoice {
    return releaseChoiceFor({ usual: ofSetting() }, this.#config);
  }

  /** Rejects if the folder has no readable config. Most configs name no version, and need no worker. */
  async #configIn(folder: vscode.Uri): Promise<ReleaseChoice> {
    const uri = vscode.Uri.joinPath(folder, CONFIG_FILE);
    // After a reload, the cluster would wait long for a request through the window.
    if (host.diskFolder(folder) !== undefined && !(await host.files.exists(host.pathOf(uri)))) return {};
    const text = decodeText(await vscode.workspace.fs.readFile(uri), uri.path);
    if (this.#isDisposed || !/kubernetes|featureGates/.test(text)) return {};
    return (await this.#reader.call('checkConfig', { path: pathOf(uri), text })).choice;
  }

  #update(): void {
    const choice = this.running ?? this.#wanted();
    const { minor, switches } = chosenRelease(choice);
    const key = minor + JSON.stringify(switches);
    if (key === this.#sent) return;
    this.#sent = key;
    this.#reader.setRelease(choice);
    this.#changes.fire();
  }
}

function ofSetting(): ReleaseChoice {
  return { kubernetes: readSetting(vscode.workspace.getConfiguration(), 'kubelab.kubernetes') };
}
