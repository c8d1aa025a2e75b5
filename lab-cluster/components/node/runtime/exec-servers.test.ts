// Tests the first commands that run in a container: a second server, and a shell on the node.
import { expect, test } from 'vitest';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

const user = { name: 'admin', groups: ['system:masters'] };
const pods = '/api/v1/namespaces/default/pods';

test.each([
  ['redis', ['redis-server'], 'Address already in use'],
  ['nginx', ['nginx', '-g', 'daemon off;'], 'Address already in use'],
  ['httpd', ['httpd-foreground'], 'Address already in use'],
])(
  'a second server in an unused container of %s finds its port taken, and the container goes on',
  (name, command, message) => {
    const { output, status } = exec(name, command);
    expect(output).toContain(message);
    expect(status).toMatchObject({ status: 'Failure', details: { causes: [{ reason: 'ExitCode', message: '1' }] } });
    expect(cluster.objectAt(`pods/default/${name}`)).toMatchObject({
      status: { containerStatuses: [{ restartCount: 0, ready: true }] },
    });
  },
);

test('chroot runs the shell of the node in a pod that mounts its root', () => {
  const script = 'pwd; cat /etc/hostname; echo kept > /dev/null; cd ..; ls -d /host';
  const { output } = exec('node', ['chroot', '/host', 'sh', '-c', script]);
  expect(output).toMatch(/^\/\nnode-\d\n.*\/host': No such file or directory\n$/);
  expect(exec('node', ['chroot', '/host', 'nope']).status).toMatchObject({ details: { causes: [{ message: '127' }] } });
  expect(exec('node', ['chroot', '/nope']).status).toMatchObject({ details: { causes: [{ message: '125' }] } });
});

const cluster = bootedCluster({ seed: 3 });
const debug = {
  containers: [
    { name: 'c', image: 'busybox', command: ['sleep', '1000'], volumeMounts: [{ name: 'root', mountPath: '/host' }] },
  ],
  volumes: [{ name: 'root', hostPath: { path: '/' } }],
};
for (const name of ['redis', 'nginx', 'httpd', 'node']) {
  const body = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: name === 'node' ? debug : { containers: [{ name: 'c', image: name }] },
  };
  cluster.apply({ type: 'api', request: { method: 'POST', path: pods, user, body } });
}
cluster.runUntil(cluster.nowUs + 20_000_000);

let sessions = 0;
function exec(pod: string, command: readonly string[]): { readonly output: string; readonly status: unknown } {
  let output = '';
  let status: unknown;
  const query = { container: 'c', command, stdout: 'true', stderr: 'true' };
  const request = { method: 'POST', path: `${pods}/${pod}/exec`, query, user, canUpgrade: true } as const;
  cluster.apply({ type: 'connect', session: ++sessions, request }, (answer) => {
    if (answer.type !== 'message') return;
    if (answer.message.type === 'data') output += answer.message.bytes;
    if (answer.message.type === 'exit') ({ status } = answer.message);
  });
  cluster.runUntil(cluster.nowUs + 5_000_000);
  return { output, status };
}
