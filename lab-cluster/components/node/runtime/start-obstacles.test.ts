// Tests what a node does to a container whatever its image is: pulls, limits, mounts, commands and addresses.
import { expect, test } from 'vitest';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

const SHOP = 'ghcr.io/acme/shop:1';
const PRIVATE = '123456789012.dkr.ecr.eu-west-1.amazonaws.com/shop:1';
const PROXY = 'gcr.io/cloud-sql-connectors/cloud-sql-proxy:2.14.1';
const TASK = { name: 'task', image: 'busybox', command: ['true'] };

const pod = (container: object, spec: object = {}): object => ({
  containers: [{ name: 'c', image: SHOP, ...container }],
  ...spec,
});
const mounting = (mount: object, container: object = {}): object =>
  pod(
    { volumeMounts: [{ name: 'v', ...mount }], ...container },
    { volumes: [{ name: 'v', secret: { secretName: 'files' } }] },
  );
const nesting = (inner: object, container: object = {}): object =>
  pod(
    {
      volumeMounts: [
        { name: 'outer', mountPath: '/etc/app/' },
        { name: 'inner', ...inner },
      ],
      ...container,
    },
    { volumes: ['outer', 'inner'].map((name) => ({ name, secret: { secretName: 'files' } })) },
  );
const SHELL = { image: 'busybox', command: ['sleep', '999'] };
const pullingWith = (name: string, image: string): object => pod({ image }, { imagePullSecrets: [{ name }] });
const limited = (name: string, memory: string): object => ({
  name,
  image: SHOP,
  args: [name],
  resources: { limits: { memory } },
});
const ending = (...containers: readonly object[]): object => ({ restartPolicy: 'Never', containers });

const PODS: Readonly<Record<string, object>> = {
  'secret-missing': pullingWith('absent', SHOP),
  'secret-needed': pullingWith('absent', PRIVATE),
  'secret-opaque': pullingWith('files', PRIVATE),
  'secret-present': pullingWith('login', `${PRIVATE}.1`),
  'tag-moved': pod({ image: 'bitnami/kubectl:1.32.3' }),
  'image-moved': pod({ image: 'bitnami/kafka' }),
  'tag-legacy': ending({ name: 'c', image: 'bitnamilegacy/kubectl:1.32.3', args: ['version', '--client'] }),
  'tiny-pod': { containers: [limited('a', '512m')] },
  'tiny-container': ending(limited('a', '512'), limited('b', '64Mi')),
  'one-string': ending({ name: 'c', image: SHOP, command: ['npm run start'] }),
  'only-flag': ending({ name: 'c', image: SHOP, command: ['--cpu', '1'] }),
  'run-secrets': mounting({ mountPath: '/run/secrets' }),
  'run-secrets-below': mounting({ mountPath: '/run/secrets/shop' }),
  'file-over-folder': mounting({ mountPath: '/etc', subPath: 'key' }),
  'file-in-folder': mounting({ mountPath: '/etc/key', subPath: 'key' }),
  'nested-folder': nesting({ mountPath: '/etc/app/tls/own' }, SHELL),
  'nested-file': nesting({ mountPath: '/etc/app/key', subPath: 'key' }, SHELL),
  'nested-file-of-server': nesting({ mountPath: '/etc/app/other', subPath: 'key' }),
  'named-user': pod({ image: 'prom/statsd-exporter', securityContext: { runAsNonRoot: true } }),
  'numbered-user': pod({ image: 'prom/statsd-exporter', securityContext: { runAsNonRoot: true, runAsUser: 65_534 } }),
  twins: ending(...['a', 'b'].map((name) => ({ name, image: SHOP, ports: [{ containerPort: 8080 }] }))),
  sidecar: ending(TASK, { name: 'proxy', image: PROXY, command: ['/cloud-sql-proxy', '--port=5432', 'a:b:c'] }),
  'native-sidecar': { ...ending(TASK), initContainers: [{ name: 'proxy', image: PROXY, restartPolicy: 'Always' }] },
  'mesh-init': {
    ...ending(TASK),
    initContainers: [{ name: 'init', image: 'istio/proxyv2:1.27.0', args: ['istio-iptables'] }],
  },
  loopback: pod({
    command: ['gunicorn', '--bind', '127.0.0.1:5000', 'app:app'],
    readinessProbe: { httpGet: { port: 5000 } },
  }),
};

const items = Object.entries(PODS).map(([name, spec]) => ({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec }));
const runner = new ScriptRunner(bootedCluster(), {
  files: { 'pods.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) },
});
runner.run(`kubectl create secret generic files --from-literal=key=1
  kubectl create secret docker-registry login --docker-username=a --docker-password=b; kubectl apply -f pods.json; sleep 100`);

const stateOf = (name: string): string =>
  runner.run(`kubectl get pod ${name} --no-headers | awk '{print $2, $3}'`).output.trim();

test.each([
  [
    'secret-missing',
    /^1\/1 Running$/,
    'Unable to retrieve some image pull secrets (absent); attempting to pull the image may not succeed.',
  ],
  ['secret-needed', /^0\/1 (?:ErrImagePull|ImagePullBackOff)$/, 'pull access denied'],
  ['secret-opaque', /^0\/1 (?:ErrImagePull|ImagePullBackOff)$/, 'pull access denied'],
  ['tag-moved', /^0\/1 (?:ErrImagePull|ImagePullBackOff)$/, 'docker.io/bitnami/kubectl:1.32.3: not found'],
  ['image-moved', /^0\/1 (?:ErrImagePull|ImagePullBackOff)$/, 'docker.io/bitnami/kafka:latest: not found'],
  [
    'tiny-pod',
    /^0\/1 ContainerCreating$/,
    'unable to start container process: container init was OOM-killed (memory limit too low?)',
  ],
  ['tiny-container', /^0\/2 StartError$/, 'container init was OOM-killed'],
  ['one-string', /^0\/1 StartError$/, 'exec: "npm run start": executable file not found in $PATH'],
  ['only-flag', /^0\/1 StartError$/, 'exec: "--cpu": executable file not found in $PATH'],
  [
    'run-secrets',
    /^0\/1 (?:RunContainerError|CrashLoopBackOff)$/,
    'mkdirat /run/secrets/kubernetes.io: read-only file system',
  ],
  ['file-over-folder', /^0\/1 (?:RunContainerError|CrashLoopBackOff)$/, 'to rootfs at "/etc": not a directory'],
  ['nested-file', /^0\/1 (?:RunContainerError|CrashLoopBackOff)$/, 'to rootfs at "/etc/app/key": not a directory'],
  [
    'nested-file-of-server',
    /^0\/1 (?:RunContainerError|CrashLoopBackOff)$/,
    'to rootfs at "/etc/app/other": not a directory',
  ],
  [
    'named-user',
    /^0\/1 CreateContainerConfigError$/,
    'image has non-numeric user (nobody), cannot verify user is non-root',
  ],
  ['loopback', /^0\/1 Running$/, ':5000: connect: connection refused'],
])('the pod %s is %s, and its events say why', (name, state, text) => {
  expect(stateOf(name)).toMatch(state);
  expect(runner.run(`kubectl events --for pod/${name}`).output).toContain(text);
});

test.each([
  ['secret-present', '1/1 Running'],
  ['tag-legacy', '0/1 Completed'],
  ['run-secrets-below', '1/1 Running'],
  ['file-in-folder', '1/1 Running'],
  ['numbered-user', '1/1 Running'],
  ['twins', '1/2 Error'],
  ['sidecar', '1/2 NotReady'],
  ['native-sidecar', '0/2 Completed'],
  ['mesh-init', '0/1 Completed'],
])('the pod %s is %s', (name, state) => {
  expect(stateOf(name)).toBe(state);
});

test('a server on the loopback address answers only its own pod', () => {
  const ask = (host: string): string =>
    runner.run(`kubectl exec loopback -- sh -c 'curl -so /dev/null ${host}:5000; echo $?'`).output;
  expect([ask('127.0.0.1'), ask('$(hostname -i)')]).toEqual(['0\n', '7\n']);
});

test('a volume can be mounted inside that of a Secret', () => {
  expect(runner.run('kubectl exec nested-folder -- cat /etc/app/key /etc/app/tls/own/key').output).toBe('11');
});
