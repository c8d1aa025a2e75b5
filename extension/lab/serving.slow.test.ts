// Tests serving the cluster to kubectl: the address, the variables of terminals, and the check of the terminal's
// kubectl.
import { existsSync, mkdirSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { expect } from 'vitest';
import { scenariosIn } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';

const scenario = scenariosIn(import.meta.dirname);
const check = 'kubectl config current-context';

function untilServed(user: User): Promise<unknown> {
  const { kubectl } = user.app;
  return user.does('waits for the server', () => kubectl.served ?? new Promise((resolve) => kubectl.onChange(resolve)));
}

function shellPrints(user: User, output: string, line = check, terminal = user.terminal): Promise<unknown> {
  return user.does(`sees ${JSON.stringify(output)} after ${line}`, () =>
    user.window.terminals.execute(terminal, line, output),
  );
}

scenario(
  'serve',
  'a served cluster keeps its address after a reset, until the user stops serving',
  {},
  async (user) => {
    await user.runs('unserve');
    await user.runs('serve');
    await user.clicks('Copy KUBECONFIG');
    await user.waits(0.5);
    user.sees('status bar', ...user.window.dialogs.statusBar);
    const { served } = user.app.kubectl;
    const cache = user.installation.path('workspace-storage/serve/cache');
    mkdirSync(cache, { recursive: true });
    user.window.window.createTerminal({ name: 'bash' });
    user.window.changeSetting('terminal.integrated.shellIntegration.enabled', false);
    await user.runs('serve');
    await user.quietly(async () => {
      await user.runs('reset');
      await untilServed(user);
    });
    expect([user.app.kubectl.served, existsSync(cache)]).toEqual([served, false]);
    await user.waits(3);
    await user.runs('unserve');
    await user.waits(3);
    await user.quietly(() => user.runs('reset'));
    expect(user.app.kubectl.served).toBeUndefined();
    user.terminal.dispose();
    user.window.changeSetting('terminal.integrated.shellIntegration.enabled', true);
    await user.runs('openClusterView');
    await user.runs('serve');
    await user.runs('stop');
    await user.waits(3);
  },
);

scenario(
  'serve-risks',
  'the user is offered a free port, and warned if others can get into the served cluster',
  {},
  async (user) => {
    const taken = createServer();
    await user.does('runs another server', () => new Promise<void>((resolve) => taken.listen(0, '127.0.0.1', resolve)));
    try {
      user.window.changeSetting('kubelab.kubectl.port', (taken.address() as AddressInfo).port);
      await user.quietly(async () => {
        for (const command of ['saveSession', 'openSession'])
          await user.withoutTime(() => user.runs(command, user.uri('session.kubelab')));
        await user.dismissesMessages();
      });
      const subjects = '[{ kind: User, name: "system:anonymous" }]';
      const roleRef = '{ kind: ClusterRole, name: cluster-admin }';
      await user.has(
        `{ apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: { name: open }, subjects: ${subjects}, roleRef: ${roleRef} }`,
        0.1,
      );
      await user.runs('serve');
      await user.does('clicks [Use a Free Port]', () => {
        user.window.dialogs.click('Use a Free Port');
        return new Promise((resolve) => user.app.kubectl.onChange(resolve));
      });
      await user.clicks('Replace Keys');
      await user.runs('fork', { timeUs: user.app.lab.state?.timeUs });
      await user.clicks('Open a Terminal');
    } finally {
      taken.close();
    }
  },
);

scenario(
  'kubectl-terminal',
  'each shell of the terminal for kubectl is checked for the right cluster',
  { hasCluster: false, settings: { 'kubelab.kubectl.serve': true } },
  async (user) => {
    await user.quietly(async () => {
      await user.runs('start');
      await untilServed(user);
      await user.runs('pause');
    });
    const other = user.window.window.createTerminal({ name: 'bash' });
    await user.runs('openTerminal');
    const shellIntegration = { executeCommand: (line: string) => user.sees('the shell runs', line) };
    await user.does('sees the shell start', () => {
      user.window.terminals.integrations.fire({ terminal: other, shellIntegration: undefined });
      user.window.terminals.integrations.fire({
        terminal: Object.assign(user.terminal, { shellIntegration }),
        shellIntegration,
      });
    });
    await shellPrints(user, 'kubernetes-admin@kubelab\r\n');
    await shellPrints(user, 'production\r\n', 'ls');
    await shellPrints(user, 'production\r\n', check, other);
    await user.does('closes the other terminal', () => other.dispose());
    await shellPrints(user, 'bash: kubectl: command not found\r\n');
    await shellPrints(user, 'production\r\n');
    await user.dismissesMessages();
    await user.waits(1);
    user.terminal.processId = Promise.resolve(101);
    await user.waits(1);
    await shellPrints(user, 'production\r\n');
    await user.clicks('Close the Terminal');
    await user.runs('openTerminal');
    await user.waits(14);
    await user.waits(1);
    await user.runs('openTerminal');
    await user.does('closes the terminal', () => user.terminal.dispose());
    await user.waits(16);
    user.window.env.shell = 'C:\\Windows\\System32\\CMD.exe';
    await user.runs('openTerminal');
  },
);
