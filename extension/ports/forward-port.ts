// Forwards a port of this computer to a port of a pod, and opens it in the browser.
import { ACTION_NAMES } from '../../lab-cluster/base/text/object-actions.ts';
import { vscode } from '../vscode.ts';
import type { App } from '../app.ts';
import type { Service } from '../kube/shapes.ts';
import { readObject } from '../pods/container-ref.ts';
import { type ForwardablePort, portsOfPod, portsOfService } from '../pods/forwardable-ports.ts';
import { openInBrowser } from '../pods/open-in-browser.ts';
import { defineCommand, when } from '../commands/command.ts';
import { type PodTarget, podTarget } from '../commands/inspect/container-target.ts';
import type { DesktopApp } from './desktop-app.ts';
import { kubectlLine, showKubectl } from '../kube/kubectl-line.ts';

const title = ACTION_NAMES.forwardPort;

export const forwardPort = defineCommand({
  id: 'kubelab.forwardPort',
  title,
  needsCluster: true,
  icon: '$(radio-tower)',
  enablement: when.trusted,
  keywords: 'port-forward',
  async run(app: DesktopApp, argument) {
    if (!(await app.ensureCluster())) return;
    const target = await podTarget(app, argument, title);
    const chosen = target && (await choosePort(app, target));
    if (target === undefined || chosen === undefined) return;
    const { ref } = target;
    const forward = await app.forwards.start({
      name: `${ref.namespace === app.namespace ? '' : `${ref.namespace}/`}${ref.name}:${chosen.shown}`,
      port: chosen.port,
      ref,
    });
    showKubectl(app, kubectlLine('port-forward', ref, `${forward.localPort}:${chosen.shown}`));
    app.log(`# ${forward.address} is forwarded to ${forward.target.name}`);
    openInBrowser(forward);
  },
});

async function choosePort(app: App, { ref, pod }: PodTarget): Promise<ForwardablePort | undefined> {
  const ports =
    ref.plural === 'services' ? portsOfService(await readObject<Service>(app.api, ref), pod) : portsOfPod(pod);
  if (ports.length === 0) return askForPort();
  if (ports.length === 1) return ports[0];
  const items = ports.map((port) => ({ label: String(port.shown), description: port.name, port }));
  return (await vscode.window.showQuickPick(items, { title, placeHolder: 'Which port?' }))?.port;
}

/** A container may listen on ports that its pod does not declare. */
async function askForPort(): Promise<ForwardablePort | undefined> {
  const isPort = (text: string): boolean => /^\d{1,5}$/.test(text) && Number(text) > 0 && Number(text) < 65_536;
  const text = await vscode.window.showInputBox({
    title,
    prompt: 'The pod declares no port. Which port does its program listen on?',
    validateInput: (value) => (isPort(value) ? undefined : 'must be between 1 and 65535, inclusive'),
  });
  return text === undefined ? undefined : { port: Number(text), shown: Number(text), name: '' };
}
