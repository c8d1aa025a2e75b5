// Tests the commands that open shells and logs of containers, forward ports, and open Services in the browser.
import { get } from 'node:http';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { deploymentText, podText, serviceText, together } from '../test/manifests.ts';
import { scenariosIn, withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';

const scenario = scenariosIn(import.meta.dirname);
const row = (plural: string, name: string): string => `object::${plural}/default/${name}`;
const busybox = (name: string, script: string, more = ''): string =>
  `{ name: ${name}, image: busybox, command: [sh, -c, '${script}']${more} }`;

/**
 * Asks a port that the extension has opened for its page, as a browser does that knows the port under the name `host`.
 */
async function visits(user: User, address: string, host = '127.0.0.1'): Promise<void> {
  const { port } = new URL(address.includes('//') ? address : `http://${address}`);
  const answer = await user.withoutTime(() =>
    user.does(
      `visits the port as ${host}`,
      () =>
        new Promise<string>((resolve) => {
          const request = get(
            { host: '127.0.0.1', port, headers: { host: `${host}:${port}`, 'accept-language': 'en' }, agent: false },
            (response) => {
              text(response).then(
                (body) => resolve(`${response.statusCode} ${/<title>(.*?)</.exec(body)?.[1] ?? ''}`),
                () => resolve('no answer'),
              );
            },
          );
          request.on('error', () => resolve('no answer'));
        }),
    ),
  );
  user.sees('browser', answer);
  await user.waits(0.3);
}

scenario('shells', 'a shell opens in the chosen container, and says why it has ended', {}, async (user) => {
  const inits = `initContainers: [${busybox('setup', 'echo prepared')}, ${busybox('sidecar', 'sleep 999', ', restartPolicy: Always')}]`;
  const pods = [
    podText(
      'app',
      `{ terminationGracePeriodSeconds: 1, ${inits}, containers: [${busybox('app', 'echo up; sleep 999')}] }`,
    ),
  ];
  await user.has(
    together(
      ...pods,
      deploymentText('web', 1),
      deploymentText('none', 0),
      serviceText('bare', 'ClusterIP').replace('selector: { app: web }, ', ''),
    ),
  );
  await user.runs('openShell');
  await user.runs('openShell', row('pods', 'app'));
  for (const target of [row('deployments', 'none'), row('services', 'bare'), row('pods', 'gone'), row('boats', 'ark')])
    await user.runs('openShell', target);
  await user.runs('openShell', row('deployments', 'web'));
  user.terminal.pty?.setDimensions?.({ columns: 120, rows: 30 });
  await user.types('stty size; echo ä $0');
  await user.types('exit');
  await user.answers('app').runs('openShell', row('pods', 'app'));
  await user.types('exit 3');
  await user.types('');
  await user.answers('app').runs('openShell', row('pods', 'app'));
  await user.types('kill -9 $$');
  await user.waits(4);
  await user.waits(2);
  await user.answers('sidecar').runs('openShell', row('pods', 'app'));
  await user.runs('delete', row('pods', 'app'));
  await user.waits(8);
  await user.runs('openShell', row('deployments', 'web'));
  await user.does('closes the terminal', () => user.terminal.dispose());
  expect(user.thread('The cluster').methods.at(-1)).toBe('closeSession');
  await user.runs('openShell', row('deployments', 'web'));
  await user.runs('rewind', { timeUs: 5_000_000 });
  await user.waits(1);
});

scenario('logs', 'a log follows the runs of its container until the pod or the cluster ends', {}, async (user) => {
  const job = podText(
    'job',
    `{ restartPolicy: Never, initContainers: [${busybox('setup', 'echo prepared')}], containers: [${busybox('job', 'echo done')}] }`,
  );
  const ticker = podText('ticker', `{ containers: [${busybox('ticker', 'while true; do echo tick; sleep 1; done')}] }`);
  await user.has(
    together(job, ticker, podText('crash', `{ containers: [${busybox('crash', 'echo started; sleep 6; exit 3')}] }`)),
    5,
  );
  await user.answers('setup').runs('followLogs', row('pods', 'job'));
  await user.runs('followLogs', row('pods', 'ticker'));
  await user.types('ignored');
  await user.waits(1);
  await user.does('presses Ctrl+C', () => user.terminal.pty?.handleInput?.('\x03'));
  await user.waits(1);
  await user.runs('followLogs', row('pods', 'crash'));
  await user.waits(16);
  await user.runs('delete', row('pods', 'crash'));
  await user.waits(3);
  await user.quietly(() => user.runs('followLogs', row('pods', 'ticker')));
  await user.runs('stop');
});

scenario(
  'forwards',
  'a forwarded port leads to its pod, and shows in the status bar until it is stopped',
  {},
  async (user) => {
    const ports = '          ports: [{ containerPort: 80, name: http }, { containerPort: 443 }]\n';
    const bare = podText('bare', '{ containers: [{ name: c, image: nginx }] }');
    await user.has(
      together(
        deploymentText('web', 1, 'nginx', ports),
        serviceText('web', 'ClusterIP', '[{ port: 8080, targetPort: http }]'),
        bare,
      ),
    );
    const seesItem = async (): Promise<void> => {
      await user.quietly(() => user.waits(0.5));
      user.sees('status bar', ...user.window.dialogs.statusBar.filter((line) => line.includes('forwarded')));
    };
    await user.runs('showForwards');
    await user.quietly(() => user.runs('forwardPort'));
    await user.runs('forwardPort', row('deployments', 'web'));
    await user.runs('forwardPort', row('pods', 'bare'));
    await user.runs('forwardPort', row('services', 'web'));
    const address = user.app.forwards.list[0]?.address ?? '';
    await visits(user, address);
    await visits(user, address, 'proxy.example.com');
    user.window.env.remoteName = 'code-server';
    await user.runs('openService', row('services', 'web'));
    await visits(user, address, 'proxy.example.com');
    user.window.env.remoteName = undefined;
    await seesItem();
    await user.answers('443').runs('forwardPort', row('deployments', 'web'));
    user.window.changeSetting('kubelab.namespace', 'other');
    await user.answers('0', '65536', 'http', '65535').runs('forwardPort', row('pods', 'bare'));
    await seesItem();
    const closed = user.app.forwards.list[2]?.address ?? '';
    await user.runs('delete', row('pods', 'bare'));
    await user.waits(3);
    await visits(user, closed);
    await user.runs('showForwards');
    await user.answers('Open web:443').runs('showForwards');
    await user.answers('Stop web:8080').runs('showForwards');
    await seesItem();
    await user.runs('stop');
    await seesItem();
    expect(user.app.forwards.list).toEqual([]);
  },
);

scenario(
  'services',
  'in a trusted folder, a Service gets a real port when it is opened',
  { isTrusted: false },
  async (user) => {
    await user.has(together(deploymentText('web', 1), serviceText('web', 'NodePort')));
    await user.waits(0.5);
    await user.runs('openService');
    await user.does('trusts the folder', () => {
      user.window.isTrusted = true;
      user.window.trustGrants.fire();
    });
    await user.waits(0.5);
    expect(user.app.addresses.ports).toMatchObject([{ service: 'default/web', local: '' }]);
    await user.runs('openService');
    await user.showsTree('explorer');
    await user.runs('describe', row('services', 'web'));
    user.seesText(/From this/);
    await user.has(serviceText('idle', 'NodePort', '[{ port: 81 }]', 'none'), 2);
    await user.waits(1);
    user.seesTree('explorer', 'default');
    await user.runs('openService');
    user.window.env.remoteName = 'code-server';
    await user.answers('idle').runs('openService');
    await user.runs('openService', row('services', 'web'));
    await visits(user, user.app.addresses.of('default/web')[0] ?? '', 'proxy.example.com');
    await visits(user, user.app.addresses.of('default/idle')[0] ?? '');
    await user.runs('openClusterView');
    await visits(user, user.app.addresses.of('default/idle')[0] ?? '');
    await user.runs('allowPort');
    await user.answers('0', '65536', '65535').runs('allowPort');
    await user.runs('allowPort', 9443);
    await user.runs('stop');
    expect(user.app.addresses.ports).toEqual([]);
  },
);

test('with the setting, every Service gets its port at once', () =>
  withUser({}, async (user) => {
    await user.has(serviceText('web', 'NodePort'));
    for (const [value, count] of Object.entries({ always: 1, onDemand: 0 })) {
      user.window.changeSetting('kubelab.openServicePorts', value);
      await user.waits(1);
      expect(user.app.addresses.of('default/web')).toHaveLength(count);
    }
  }));
