// Starts the cluster and shows its progress, reports failures and crashes, and sets the context keys that menus depend on.
import { vscode } from '../vscode.ts';
import type { LabOptions, LabState } from '../../lab-cluster/host/protocol.ts';
import { DEFAULT_PRESET, type ImageDefinition, presetNamed } from '../../lab-cluster/index.ts';
import { readSetting } from '../settings.ts';
import { textOf } from './errors.ts';
import type { Lab } from './lab.ts';
import { readUserImages } from './user-images.ts';

export interface ClusterStarter extends vscode.Disposable {
  /** Resolves to true when the cluster is running, or to false if it did not start, after an error message. */
  ensure(): Promise<boolean>;
}

export function createClusterStarter(lab: Lab, log: (line: string) => void): ClusterStarter {
  const keys = new ContextKeys();
  const ensure = async (): Promise<boolean> => {
    if (lab.isRunning) return true;
    if (lab.state?.phase === 'failed') await lab.stop();
    try {
      await vscode.window.withProgress({ location: vscode.ProgressLocation.Window, title: 'Starting the cluster' }, async (progress) => {
        const subscription = lab.onState((state) => {
          const step = state?.boot.find((part) => !part.done);
          if (step !== undefined) progress.report({ message: `${step.part}: ${step.text}` });
        });
        await lab.start({ ...options(), images: await readImages() }).finally(() => subscription.dispose());
      });
      return true;
    } catch (error) {
      log(`The cluster did not start: ${textOf(error)}`);
      void offerRestart(`The cluster did not start: ${firstLine(textOf(error))}`);
      return false;
    }
  };
  const readImages = async (): Promise<readonly ImageDefinition[]> => {
    const { images, problems } = await readUserImages();
    const [first, ...others] = problems;
    for (const problem of problems) log(problem);
    if (first !== undefined) {
      const more = others.length === 0 ? '' : ` (and ${others.length} more in the output “Kubelab”)`;
      void vscode.window.showWarningMessage(`${first}${more}`);
    }
    return images;
  };
  const offerRestart = async (text: string): Promise<void> => {
    const choice = await vscode.window.showErrorMessage(text, 'Restart');
    if (choice === 'Restart') await ensure();
  };
  const subscriptions = [
    lab.onState((state) => keys.update(state)),
    lab.onCrash((reason) => {
      log(reason);
      void offerRestart(`${firstLine(reason)} All objects in the cluster are lost.`);
    }),
  ];
  return Object.assign(vscode.Disposable.from(...subscriptions), { ensure });
}

function options(): LabOptions {
  const configuration = vscode.workspace.getConfiguration();
  return {
    seed: readSetting(configuration, 'kubelab.seed'),
    // kubectl and other tools compute the ages of objects from the real clock.
    timeOfDay: true,
    workers: readSetting(configuration, 'kubelab.workers'),
    ...(readSetting(configuration, 'kubelab.maxWorkers') === 0 ? {} : { maxWorkers: readSetting(configuration, 'kubelab.maxWorkers') }),
    preset: presetNamed(readSetting(configuration, 'kubelab.preset'))?.name ?? DEFAULT_PRESET.name,
    runtime: readSetting(configuration, 'kubelab.runtime'),
    ...(readSetting(configuration, 'kubelab.standby') && { standby: true }),
    speed: readSetting(configuration, 'kubelab.speed'),
  };
}

function firstLine(text: string): string {
  return text.split('\n')[0] ?? text;
}

/** Sets a key only when it changes, because the state arrives several times a second. */
class ContextKeys {
  readonly #values = new Map<string, boolean>();

  update(state: LabState | null): void {
    this.#set('kubelab.active', state !== null);
    this.#set('kubelab.starting', state?.phase === 'starting');
    this.#set('kubelab.paused', state?.paused ?? false);
  }

  #set(key: string, value: boolean): void {
    if ((this.#values.get(key) ?? false) === value) return;
    this.#values.set(key, value);
    void vscode.commands.executeCommand('setContext', key, value);
  }
}
