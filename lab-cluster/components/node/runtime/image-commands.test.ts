// Tests which tools the containers of an image have, and how they behave.
import { expect, test } from 'vitest';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

const user = { name: 'admin', groups: ['system:masters'] };
const pods = '/api/v1/namespaces/default/pods';
const cluster = bootedCluster({ seed: 3 });
const restricted = { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } };
for (const [name, container] of Object.entries({
  alpine: { image: 'nginx:alpine' },
  busybox: { image: 'busybox', command: ['sleep', '1000'], securityContext: restricted },
  nginx: { image: 'nginx' },
  configured: { image: 'nginx:alpine', args: ['nginx', '-g', 'daemon off;'] },
  stress: { image: 'progrium/stress', args: ['--cpu', '1', '--timeout', '1'] },
  'stress-ng': { image: 'alexeiled/stress-ng', args: ['--cpu', '1', '--timeout', '1'] },
  hey: { image: 'williamyeh/hey', args: ['-n', '3', '-c', '1', 'http://127.0.0.1'] },
})) {
  const body = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { containers: [{ name: 'c', ...container }] },
  };
  cluster.apply({ type: 'api', request: { method: 'POST', path: pods, user, body } });
}
cluster.runUntil(cluster.nowUs + 20_000_000);

let sessions = 0;
/** What a command prints, or why it does not start. */
function exec(pod: string, ...command: readonly string[]): string {
  let output = '';
  const query = { container: 'c', command, stdout: 'true', stderr: 'true' };
  const request = { method: 'POST', path: `${pods}/${pod}/exec`, query, user, canUpgrade: true } as const;
  cluster.apply({ type: 'connect', session: ++sessions, request }, (answer) => {
    if (answer.type !== 'message') return;
    if (answer.message.type === 'data') output += answer.message.bytes;
    if (answer.message.type === 'exit') output += JSON.stringify(answer.message.status);
  });
  cluster.runUntil(cluster.nowUs + 5_000_000);
  return output;
}

test('images on Debian have the GNU tools, and their alpine variants those of busybox', () => {
  expect(exec('nginx', 'ls', '/nope')).toContain("ls: cannot access '/nope': No such file or directory");
  expect(exec('alpine', 'ls', '/nope')).toContain('ls: /nope: No such file or directory');
});

test('images with busybox have no bash', () => {
  for (const pod of ['busybox', 'alpine'])
    expect(exec(pod, 'bash')).toContain('exec: \\"bash\\": executable file not found in $PATH');
  expect(exec('nginx', 'bash', '-c', 'echo $0')).toMatch(/^bash\n/);
});

test('ps shows the master and the workers of nginx', () => {
  expect(exec('alpine', 'ps')).toMatch(
    /1 root .* nginx: master process nginx -g daemon off;\n.* nginx .* nginx: worker process\n/,
  );
  expect(exec('alpine', 'nginx', '-s', 'reload')).toContain('Success');
});

test('/proc/self/status shows the security context', () => {
  const script = 'grep -E "CapBnd|NoNewPrivs" /proc/self/status';
  expect(exec('busybox', 'sh', '-c', script)).toContain('CapBnd:\t0000000000000000\nNoNewPrivs:\t1\n');
  expect(exec('nginx', 'sh', '-c', script)).toContain('CapBnd:\t00000000a80425fb\nNoNewPrivs:\t0\n');
});

test('bash connects with /dev/tcp', () => {
  const script = "exec 3<>/dev/tcp/localhost/80; printf 'GET / HTTP/1.0\\r\\n\\r\\n' >&3; head -n 1 <&3";
  expect(exec('nginx', 'bash', '-c', script)).toContain('HTTP/1.1 200 OK');
});

test('commands that shells have built in also run without a shell', () => {
  for (const pod of ['busybox', 'nginx']) expect(exec(pod, 'pwd')).toMatch(/^\/\n.*"Success"/);
});

test('the image of nginx fills in templates with envsubst, and installs stress and GNU Wget', () => {
  const fill = `echo '$A \${A}b $uri' | A=1 envsubst '$A'; echo '$uri.' | envsubst`;
  expect(exec('nginx', 'sh', '-c', fill)).toMatch(/^1 1b \$uri\n\.\n/);
  const install = 'apt-get install -y stress wget > /dev/null; which stress; wget -q localhost/none; echo $?';
  expect(exec('nginx', 'sh', '-c', install)).toMatch(/\/bin\/stress\n8\n/);
});

test.each([
  ['stress', 'dispatching hogs: 1 cpu'],
  ['stress-ng', 'dispatching hogs: 1 cpu'],
  ['hey', '[3]\tGet "http://127.0.0.1"'],
])('the image of %s runs that tool with the arguments of the pod', (pod, line) => {
  let log: string | undefined;
  cluster.apply({ type: 'api', request: { method: 'GET', path: `${pods}/${pod}/log`, user } }, (answer) => {
    if (answer.type === 'api') log = answer.response.raw?.text;
  });
  cluster.runUntil(cluster.nowUs + 1_000_000);
  expect(log).toContain(line);
});

test('the start of a configured server leaves no zombie', () => {
  const listed = exec('configured', 'ps', '-o', 'stat,args');
  expect(listed).toContain('nginx');
  expect(listed).not.toMatch(/^Z/m);
});
