// Tells the user when other people can get into a served cluster, and when the cluster may not call a port of this
// computer.
import { vscode } from '../vscode.ts';
import type { KeyRisk } from '../../lab-cluster/index.ts';
import type { DesktopApp } from '../ports/desktop-app.ts';
import { showWarning } from '../notifications.ts';

const keyRisks: Readonly<Record<KeyRisk, string>> = {
  guessable: 'The keys of this saved cluster can be guessed. While it is served, another user of this computer',
  shared:
    'The keys of this cluster are in a session file. While it is served, another user of this computer with that file',
};

export function createAccessNotices(app: DesktopApp): vscode.Disposable {
  const { lab, kubectl } = app;
  let reported: KeyRisk | undefined;
  const checkKeys = (): void => {
    const risk = kubectl.served && lab.state?.keyRisk;
    if (risk !== undefined && risk !== reported)
      void offer(app, `${keyRisks[risk]} can become its administrator.`, 'Replace Keys', 'kubelab.replaceKeys');
    reported = risk;
  };
  let reportedAccess: string | null = null;
  const checkBindings = async (): Promise<void> => {
    // The cluster can end at any moment.
    const access = kubectl.served === undefined ? null : await lab.call('anonymousAccess', null).catch(() => null);
    if (access !== null && access !== reportedAccess)
      void showWarning(`${access.charAt(0).toUpperCase()}${access.slice(1)}.`);
    reportedAccess = access;
  };
  const offerPort = (port: number): void => {
    const text =
      `The cluster wants to call port ${port} of this computer, for a webhook or an APIService. ` +
      'Nothing was sent, because it has objects from a session file, lesson or import. Allow it only if your own server uses that port.';
    void offer(app, text, `Allow Port ${port}`, 'kubelab.allowPort', port);
  };
  let timeline: number | undefined;
  const checkAll = (): void => {
    checkKeys();
    void checkBindings();
  };
  const follow = lab.onState((state) => {
    if (state?.past?.timeline !== timeline) checkAll();
    timeline = state?.past?.timeline;
  });
  return vscode.Disposable.from(follow, kubectl.onChange(checkAll), lab.onRefusedCall(offerPort));
}

async function offer(
  app: DesktopApp,
  text: string,
  button: string,
  command: string,
  ...args: readonly unknown[]
): Promise<void> {
  app.log(text);
  if ((await showWarning(text, button)) !== undefined && app.lab.isRunning)
    await vscode.commands.executeCommand(command, ...args);
}
