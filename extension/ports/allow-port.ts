// Lets a cluster with objects from a session file, lesson or import call a webhook or an aggregated server on this
// computer.
import { vscode } from '../vscode.ts';
import { defineCommand, when } from '../commands/command.ts';
import { isTrusted } from '../commands/palette/picker-conditions.ts';

export const allowPort = defineCommand({
  id: 'kubelab.allowPort',
  title: 'Allow Calls to a Local Port',
  palette: false,
  needsCluster: false,
  picker: { name: 'network', hint: 'for your own webhook or aggregated API server', when: isTrusted },
  enablement: when.trusted,
  async run(app, argument) {
    const port = typeof argument === 'number' ? argument : await askForPort();
    if (port === undefined) return;
    await app.lab.call('allowPort', { port });
    const text = `The cluster may call port ${port} of this computer`;
    app.log(text);
    vscode.window.setStatusBarMessage(`$(check) ${text}`, 8000);
  },
});

async function askForPort(): Promise<number | undefined> {
  const text = await vscode.window.showInputBox({
    title: 'Allow calls to a local port',
    prompt: 'The port of your own webhook or aggregated server on 127.0.0.1',
    validateInput: (typed) =>
      /^[1-9]\d{0,4}$/.test(typed) && Number(typed) <= 65_535 ? undefined : 'Type a port from 1 to 65535.',
  });
  return text === undefined ? undefined : Number(text);
}
