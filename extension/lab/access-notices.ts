// Tells the user when other people may have the keys of a served cluster, and when the cluster may not call a port of this computer.
import { vscode } from '../vscode.ts';
import type { KeyRisk } from '../../lab-cluster/index.ts';
import type { App } from '../app.ts';
import { showWarning } from '../notifications.ts';

const keyRisks: Readonly<Record<KeyRisk, string>> = {
  guessable: 'The keys of this saved cluster can be guessed. While it is served, another user of this computer',
  shared: 'The keys of this cluster are in a session file. While it is served, another user of this computer with that file',
};

export function createAccessNotices(app: App): vscode.Disposable {
  const { lab, kubectl } = app;
  let reported: KeyRisk | undefined;
  const checkKeys = (): void => {
    const risk = kubectl.served && lab.state?.keyRisk;
    if (risk !== undefined && risk !== reported)
      void offer(app, `${keyRisks[risk]} can become its administrator.`, 'Replace Keys', 'kubelab.replaceKeys');
    reported = risk;
  };
  const offerPort = (port: number): void => {
    const text =
      `The cluster wants to call port ${port} of this computer, for a webhook or an APIService. ` +
      'Nothing was sent, because it has objects from a session file, lesson or import. Allow it only if your own server uses that port.';
    void offer(app, text, `Allow Port ${port}`, 'kubelab.allowPort', port);
  };
  return vscode.Disposable.from(lab.onState(checkKeys), kubectl.onChange(checkKeys), lab.onRefusedCall(offerPort));
}

async function offer(app: App, text: string, button: string, command: string, ...args: readonly unknown[]): Promise<void> {
  app.log(text);
  if ((await showWarning(text, button)) !== undefined && app.lab.isRunning) await vscode.commands.executeCommand(command, ...args);
}
