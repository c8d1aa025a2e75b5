// Tests the memory that files take, and the owners and modes of files in volumes, in a whole cluster.
import { expect, test } from 'vitest';
import { PodLab } from '../../../testing/fixtures/pod-lab.ts';

const lab = new PodLab({ seed: 11 });
const sh = (script: string): object => ({ command: ['sh', '-c', script] });
const mount = (name: string, mountPath = `/${name}`, more: object = {}): object => ({ name, mountPath, ...more });
const limited = (memory: string): object => ({ resources: { limits: { memory } } });

function endOf(name: string): { exitCode?: number; reason?: string | undefined } {
  const { exitCode, reason } = lab.pod(name).status.containerStatuses?.[0]?.state?.terminated ?? {};
  return { ...(exitCode === undefined ? {} : { exitCode }), reason };
}

test('files in memory count for the memory limit, in an emptyDir and in /dev/shm', () => {
  const write = (file: string, count: number): string => `dd if=/dev/zero of=${file} bs=1M count=${count}; echo end $?`;
  const volumes = [{ name: 'cache', emptyDir: { medium: 'Memory' } }];
  const volumeMounts = [mount('cache')];
  lab.createPod('cache-over', { ...sh(write('/cache/file', 50)), volumeMounts, ...limited('30Mi') }, { volumes });
  lab.createPod('cache-under', { ...sh(write('/cache/file', 20)), volumeMounts, ...limited('30Mi') }, { volumes });
  lab.createPod('shm-over', { ...sh(write('/dev/shm/file', 50)), ...limited('30Mi') });
  lab.createPod('disk', { ...sh(write('/file', 50)), ...limited('30Mi') });
  const replaced = 'for i in 1 2 3 4; do dd if=/dev/zero of=/cache/$i bs=1M count=20 && rm /cache/$i; done';
  lab.createPod('removed', { ...sh(replaced), volumeMounts, ...limited('30Mi') }, { volumes });
  lab.wait(15);
  const killed = { exitCode: 137, reason: 'OOMKilled' };
  const names = ['cache-over', 'cache-under', 'shm-over', 'disk', 'removed'];
  expect(Object.fromEntries(names.map((name) => [name, endOf(name)]))).toEqual({
    'cache-over': killed,
    'cache-under': { exitCode: 0, reason: 'Completed' },
    'shm-over': killed,
    disk: { exitCode: 0, reason: 'Completed' },
    removed: { exitCode: 0, reason: 'Completed' },
  });
});

test('an emptyDir in memory has the size of its limit, and kubectl top counts its files', () => {
  const volumes = [{ name: 'cache', emptyDir: { medium: 'Memory', sizeLimit: '40Mi' } }];
  const script =
    'dd if=/dev/zero of=/cache/file bs=1M count=64 2>&1 | grep -o "No space.*"; df -m /cache | tail -n 1; sleep 1000';
  lab.createPod('full', { ...sh(script), volumeMounts: [mount('cache')], ...limited('100Mi') }, { volumes });
  lab.wait(40);
  expect(lab.logOf('full')).toMatch(/^No space left on device\ntmpfs +40 +40 +0 100% \/cache\n$/);
  const { containers } = lab.ask('GET', '/apis/metrics.k8s.io/v1beta1/namespaces/default/pods/full') as {
    readonly containers: readonly { readonly usage: { readonly memory: string } }[];
  };
  expect(Number.parseInt(containers[0]?.usage.memory ?? '', 10)).toBeGreaterThan(40 * 1024);
});

test('the containers of a pod share /dev/shm', () => {
  const reader = {
    name: 'reader',
    image: 'busybox',
    ...sh('until cat /dev/shm/word; do sleep 1; done 2> /dev/null; sleep 1000'),
  };
  const writer = { name: 'c', image: 'busybox', ...sh('echo shared > /dev/shm/word; sleep 1000') };
  lab.createPod('pair', {}, { containers: [reader, writer] });
  lab.wait(15);
  expect(lab.exec('pair', ['cat', '/dev/shm/word'], { container: 'reader' })).toBe('shared\n');
});

const LOOK =
  'cd /v; stat -c "%A %u:%g" . ..data/ ..data; for f in $(find -L [a-z]*); do stat -L -c "%a %u:%g %n" $f; done';

test('files of a ConfigMap belong to the group of the pod, which may read them but not write', () => {
  lab.create('configmaps', { kind: 'ConfigMap', metadata: { name: 'files' }, data: { a: '1', b: '2' } });
  const items = [
    { key: 'a', path: 'a', mode: 0o400 },
    { key: 'b', path: 'deep/b' },
  ];
  const spec = (securityContext: object, more: object = {}): Record<string, unknown> => ({
    securityContext,
    volumes: [{ name: 'v', configMap: { name: 'files', ...more } }],
  });
  const container = { ...sh(LOOK), volumeMounts: [mount('v')] };
  lab.createPod('plain', container, spec({}));
  lab.createPod('group', container, spec({ fsGroup: 2000 }));
  lab.createPod('items', container, spec({ fsGroup: 2000 }, { items, defaultMode: 0o600 }));
  lab.wait(12);
  expect(lab.logOf('plain')).toBe('drwxrwxrwx 0:0\ndrwxr-xr-x 0:0\nlrwxrwxrwx 0:0\n644 0:0 a\n644 0:0 b\n');
  expect(lab.logOf('group')).toBe(
    'drwxrwsrwx 0:2000\ndrwxr-sr-x 0:2000\nlrwxrwxrwx 0:2000\n644 0:2000 a\n644 0:2000 b\n',
  );
  expect(lab.logOf('items')).toBe(
    'drwxrwsrwx 0:2000\ndrwxr-sr-x 0:2000\nlrwxrwxrwx 0:2000\n440 0:2000 a\n2755 0:2000 deep\n640 0:2000 deep/b\n',
  );
});

test('only the user and the group of a pod may read its token', () => {
  const script = 'stat -L -c "%a %u:%g" /var/run/secrets/kubernetes.io/serviceaccount/token';
  lab.createPod('root-token', sh(script));
  lab.createPod('user-token', sh(script), { securityContext: { runAsUser: 1000 } });
  lab.createPod('group-token', sh(script), { securityContext: { runAsUser: 1000, fsGroup: 2000 } });
  const other = { name: 'other', image: 'busybox', securityContext: { runAsUser: 7 } };
  lab.createPod(
    'mixed-token',
    {},
    {
      securityContext: { runAsUser: 1000 },
      containers: [{ name: 'c', image: 'busybox', ...sh(script) }],
      initContainers: [{ ...other, ...sh('true') }],
    },
  );
  lab.wait(12);
  const logs = ['root-token', 'user-token', 'group-token', 'mixed-token'].map((name) => lab.logOf(name));
  expect(logs).toEqual(['644 0:0\n', '600 1000:0\n', '640 1000:2000\n', '644 0:0\n']);
});

test('a missing subPath becomes a folder with the rights of its volume, so that every user can write to it', () => {
  const securityContext = { runAsUser: 1000 };
  const volumes = [{ name: 'data', emptyDir: {} }];
  const container = { ...sh('stat -c "%a %u:%g" /data; echo x > /data/file; cat /data/file'), securityContext };
  lab.createPod('sub', { ...container, volumeMounts: [mount('data', '/data', { subPath: 'a/b' })] }, { volumes });
  lab.createPod(
    'sub-group',
    { ...container, volumeMounts: [mount('data', '/data', { subPath: 'a' })] },
    {
      volumes,
      securityContext: { fsGroup: 2000 },
    },
  );
  lab.wait(10);
  expect([lab.logOf('sub'), lab.logOf('sub-group')]).toEqual(['777 0:0\nx\n', '2777 0:2000\nx\n']);
});

test('a container without a capability cannot do what it allows, also as root', () => {
  const securityContext = { capabilities: { drop: ['ALL'] } };
  const script = 'chown 1000 /tmp; echo $?; echo x > /tmp/own; chmod 000 /tmp/own; cat /tmp/own; echo $?';
  lab.createPod('dropped', { ...sh(script), securityContext });
  lab.createPod('usual', sh(script));
  lab.createPod('web', { image: 'nginx', securityContext });
  lab.wait(15);
  expect(lab.logOf('dropped')).toMatch(/^chown: .*Operation not permitted\n1\ncat: .*Permission denied\n1\n$/);
  expect(lab.logOf('usual')).toBe('0\nx\n0\n');
  expect(lab.logOf('web')).toMatch(
    /\[emerg\] chown\("\/var\/cache\/nginx\/client_temp", 101\) failed \(1: Operation not permitted\)\n$/,
  );
});

test('a process has the groups of its pod and those that the image gives its user, in the order of their numbers', () => {
  lab.createPod('root-groups', sh('id'));
  lab.createPod('own-groups', sh('id'), {
    securityContext: { runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000, supplementalGroups: [4000] },
  });
  lab.wait(12);
  expect(lab.logOf('root-groups')).toBe('uid=0(root) gid=0(root) groups=0(root),10(wheel)\n');
  expect(lab.logOf('own-groups')).toBe('uid=1000 gid=3000 groups=2000,3000,4000\n');
});

test('a pod starts without the Secret of a volume that no container mounts', () => {
  const volumes = [{ name: 'tls', secret: { secretName: 'missing' } }];
  lab.createPod('unmounted', sh('sleep 1000'), { volumes });
  lab.createPod('mounted', { ...sh('sleep 1000'), volumeMounts: [mount('tls')] }, { volumes });
  lab.wait(15);
  expect([lab.pod('unmounted').status.phase, lab.pod('mounted').status.phase]).toEqual(['Running', 'Pending']);
});
