// Tests the files of containers in a whole cluster: volumes, the files that Kubernetes writes, and the rights of the
// container's user.
import { describe, expect, test } from 'vitest';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Cluster } from '../../../index.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

const NAMESPACE = '/api/v1/namespaces/default';
const user = { name: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] };

function send(cluster: Cluster, method: 'POST' | 'PUT' | 'DELETE', path: string, body: object): void {
  cluster.apply(
    { type: 'api', request: { method, path: `${NAMESPACE}/${path}`, body: { apiVersion: 'v1', ...body }, user } },
    (output) => {
      if (output.type === 'api') expect(output.response.code).toBeLessThan(300);
    },
  );
}

function run(cluster: Cluster, seconds: number): void {
  cluster.runUntil(cluster.nowUs + seconds * 1_000_000);
}

interface PodParts {
  readonly container?: object;
  readonly spec?: object;
  readonly metadata?: object;
}

/** Creates a pod whose container runs the script. */
function createPod(cluster: Cluster, name: string, script: string, { container, spec, metadata }: PodParts = {}): void {
  const containers = [{ name: 'c', image: 'busybox', command: ['sh', '-c', script], ...container }];
  send(cluster, 'POST', 'pods', {
    kind: 'Pod',
    metadata: { name, ...metadata },
    spec: { restartPolicy: 'Never', containers, ...spec },
  });
}

function logOf(cluster: Cluster, name: string, container?: string): string {
  let text = '';
  const query = container === undefined ? {} : { container };
  cluster.apply(
    { type: 'api', request: { method: 'GET', path: `${NAMESPACE}/pods/${name}/log`, query, user } },
    (output) => {
      if (output.type === 'api') text = output.response.raw?.text ?? JSON.stringify(output.response.body);
    },
  );
  run(cluster, 1);
  return text;
}

/** What the script prints in a pod of a new cluster. */
function outputOf(script: string, parts: PodParts = {}): string {
  const cluster = bootedCluster();
  createPod(cluster, 'p', script, parts);
  run(cluster, 12);
  return logOf(cluster, 'p');
}

const config = { kind: 'ConfigMap', metadata: { name: 'config' }, data: { 'app.conf': 'color=blue\n', other: 'x' } };

describe('a container has', () => {
  test('the keys of a ConfigMap and a Secret as files, with modes, chosen keys and single files', () => {
    const cluster = bootedCluster();
    send(cluster, 'POST', 'configmaps', config);
    send(cluster, 'POST', 'secrets', { kind: 'Secret', metadata: { name: 'keys' }, data: { pin: '/wABCg==' } });
    const volumes = [
      { name: 'all', configMap: { name: 'config' } },
      { name: 'some', configMap: { name: 'config', items: [{ key: 'app.conf', path: 'sub/my.conf', mode: 0o400 }] } },
      { name: 'secret', secret: { secretName: 'keys', defaultMode: 0o600 } },
      { name: 'none', secret: { secretName: 'missing', optional: true } },
    ];
    const volumeMounts = [
      { name: 'all', mountPath: '/all' },
      { name: 'some', mountPath: '/some' },
      { name: 'secret', mountPath: '/secret' },
      { name: 'none', mountPath: '/none' },
      { name: 'all', mountPath: '/etc/app.conf', subPath: 'app.conf' },
    ];
    const script =
      'cat /all/app.conf /etc/app.conf; ls /all /none; stat -L -c "%a %n" /some/sub/my.conf /secret/pin; wc -c < /secret/pin; echo x > /all/new';
    createPod(cluster, 'p', script, { container: { volumeMounts }, spec: { volumes } });
    run(cluster, 12);
    expect(logOf(cluster, 'p')).toBe(
      'color=blue\ncolor=blue\n/all:\napp.conf\nother\n\n/none:\n400 /some/sub/my.conf\n600 /secret/pin\n4\n' +
        "sh: can't create /all/new: Read-only file system\n",
    );
  });

  test('the new content of a ConfigMap within 90 s, but not in a file mounted by subPath', () => {
    const cluster = bootedCluster();
    send(cluster, 'POST', 'configmaps', config);
    const volumeMounts = [
      { name: 'v', mountPath: '/v' },
      { name: 'v', mountPath: '/one', subPath: 'app.conf' },
    ];
    const script = 'until grep red /v/app.conf; do sleep 1; done; cat /one';
    createPod(cluster, 'p', script, {
      container: { volumeMounts },
      spec: { volumes: [{ name: 'v', configMap: { name: 'config' } }] },
    });
    run(cluster, 15);
    send(cluster, 'PUT', 'configmaps/config', { ...config, data: { 'app.conf': 'color=red\n' } });
    run(cluster, 3);
    expect(logOf(cluster, 'p')).toBe('');
    run(cluster, 95);
    expect(logOf(cluster, 'p')).toBe('color=red\ncolor=blue\n');
  });

  test('fields of its pod as files, which follow the labels', () => {
    const cluster = bootedCluster();
    const items = [
      { path: 'labels', fieldRef: { fieldPath: 'metadata.labels' } },
      { path: 'cpu', resourceFieldRef: { containerName: 'c', resource: 'limits.cpu' } },
    ];
    const container = { volumeMounts: [{ name: 'v', mountPath: '/v' }], resources: { limits: { cpu: '2' } } };
    const script = 'cat /v/labels /v/cpu; until grep -q two /v/labels; do sleep 1; done; echo; cat /v/labels';
    createPod(cluster, 'p', script, {
      container,
      spec: { volumes: [{ name: 'v', downwardAPI: { items } }] },
      metadata: { labels: { a: 'one' } },
    });
    run(cluster, 12);
    const pod = cluster.objectAt('pods/default/p') as Pod;
    send(cluster, 'PUT', 'pods/p', { ...pod, metadata: { ...pod.metadata, labels: { a: 'two' } } });
    run(cluster, 5);
    expect(logOf(cluster, 'p')).toBe('a="one"2\na="two"');
  });

  test('the same emptyDir as the other containers of its pod', () => {
    const cluster = bootedCluster();
    const volumeMounts = [{ name: 'shared', mountPath: '/shared' }];
    const spec = {
      volumes: [{ name: 'shared', emptyDir: { medium: 'Memory', sizeLimit: '1Mi' } }],
      initContainers: [
        { name: 'writer', image: 'busybox', command: ['sh', '-c', 'echo hello > /shared/file'], volumeMounts },
      ],
    };
    createPod(cluster, 'p', 'cat /shared/file; dd if=/dev/zero of=/shared/big bs=1k count=2000 || echo full', {
      container: { volumeMounts },
      spec,
    });
    run(cluster, 15);
    expect(logOf(cluster, 'p')).toMatch(/^hello\n.*No space left on device\n.*full\n$/s);
  });

  test.each(['alpine', 'debian', 'nginx', 'nginx:1.29-alpine', 'ubuntu'])(
    'the name of its distribution: %s',
    (image) => {
      const cluster = bootedCluster();
      createPod(cluster, 'p', '. /etc/os-release; echo $ID', { container: { image } });
      run(cluster, 20);
      expect(logOf(cluster, 'p')).toBe(`${{ nginx: 'debian', 'nginx:1.29-alpine': 'alpine' }[image] ?? image}\n`);
    },
  );

  test('files of /etc with their rights, whatever Kubernetes or the image wrote', () => {
    const cluster = bootedCluster();
    createPod(cluster, 'p', 'cd /etc; stat -c "%a %U %n" hosts hostname resolv.conf passwd shadow');
    run(cluster, 15);
    expect(logOf(cluster, 'p')).toBe(
      '644 root hosts\n644 root hostname\n644 root resolv.conf\n644 root passwd\n640 root shadow\n',
    );
  });

  test('an emptyDir in memory that is no larger than the memory limits of its pod', () => {
    const cluster = bootedCluster();
    const container = {
      resources: { limits: { memory: '20Mi' } },
      volumeMounts: [{ name: 'cache', mountPath: '/cache' }],
    };
    const spec = { volumes: [{ name: 'cache', emptyDir: { medium: 'Memory' } }] };
    createPod(cluster, 'p', "df -m /cache | awk 'END { print $2 }'", { container, spec });
    run(cluster, 10);
    expect(logOf(cluster, 'p')).toBe('20\n');
  });

  test('the files of its machine in a hostPath volume, also after its pod is gone', () => {
    const cluster = bootedCluster({ workers: 1 });
    const volumeMounts = [{ name: 'host', mountPath: '/host' }];
    const spec = { volumes: [{ name: 'host', hostPath: { path: '/data', type: 'DirectoryOrCreate' } }] };
    createPod(cluster, 'one', 'echo kept > /host/file', { container: { volumeMounts }, spec });
    run(cluster, 10);
    createPod(cluster, 'two', 'cat /host/file', { container: { volumeMounts }, spec });
    run(cluster, 10);
    expect(logOf(cluster, 'two')).toBe('kept\n');
  });

  test('no new folder for a hostPath volume when its other volumes are updated', () => {
    const cluster = bootedCluster({ workers: 1 });
    const volumes = [
      { name: 'all', hostPath: { path: '/data', type: 'DirectoryOrCreate' } },
      { name: 'part', hostPath: { path: '/data/part', type: 'DirectoryOrCreate' } },
      { name: 'settings', configMap: { name: 'settings', optional: true } },
    ];
    const volumeMounts = volumes.map(({ name }) => ({ name, mountPath: `/${name}` }));
    createPod(cluster, 'p', 'ls /all; rmdir /all/part; sleep 200; ls /all; echo end', {
      container: { volumeMounts },
      spec: { volumes },
    });
    run(cluster, 220);
    expect(logOf(cluster, 'p')).toBe('part\nend\n');
  });

  test('the token of its service account, its host name, and the DNS settings of the cluster', () => {
    const folder = '/var/run/secrets/kubernetes.io/serviceaccount';
    const script = `cat ${folder}/namespace; echo; ls ${folder}; cut -c 1-2 ${folder}/token; cat /etc/hostname /etc/resolv.conf; tail -n 5 /etc/hosts`;
    const spec = {
      hostAliases: [{ ip: '10.1.2.3', hostnames: ['a.local', 'b.local'] }],
      hostname: 'box',
      subdomain: 'group',
    };
    expect(outputOf(script, { spec }).replace(/10\.244\.\d+\.\d+/, 'IP')).toBe(
      'default\nca.crt\nnamespace\ntoken\ney\nbox\nsearch default.svc.cluster.local svc.cluster.local cluster.local\nnameserver 10.96.0.10\n' +
        'options ndots:5\nfe00::2\tip6-allrouters\nIP\tbox.group.default.svc.cluster.local\tbox\n\n# Entries added by HostAliases.\n' +
        '10.1.2.3\ta.local\tb.local\n',
    );
  });

  test('the groups that the image gives its user, unless the pod wants only its own', () => {
    expect(outputOf('id -G')).toBe('0 10\n');
    expect(
      outputOf('id -G', {
        spec: { securityContext: { supplementalGroups: [50], supplementalGroupsPolicy: 'Strict' } },
      }),
    ).toBe('0 50\n');
    expect(outputOf('whoami; id -g', { container: { securityContext: { runAsUser: 33 } } })).toBe('www-data\n33\n');
  });

  test('the user, groups and rights of its securityContext', () => {
    const spec = {
      securityContext: { runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000, supplementalGroups: [4000] },
      volumes: [{ name: 'v', emptyDir: {} }],
    };
    const container = {
      securityContext: { readOnlyRootFilesystem: true },
      volumeMounts: [{ name: 'v', mountPath: '/v' }],
      workingDir: '/v',
    };
    const script = 'id -u; id -g; id -G; touch file; stat -c "%u %g" file; pwd; touch /tmp/file';
    expect(outputOf(script, { spec, container })).toBe(
      '1000\n3000\n3000 2000 4000\n1000 2000\n/v\ntouch: /tmp/file: Read-only file system\n',
    );
  });
});

test('a container that must not run as root does not start with an image that does', () => {
  const cluster = bootedCluster();
  createPod(cluster, 'p', 'true', { spec: { securityContext: { runAsNonRoot: true } } });
  run(cluster, 10);
  const { state } = (cluster.objectAt('pods/default/p') as Pod).status.containerStatuses?.[0] ?? {};
  expect(state?.waiting).toMatchObject({
    reason: 'CreateContainerConfigError',
    message: expect.stringMatching(
      /^container has runAsNonRoot and image will run as root \(pod: "p_default\(.*\)", container: c\)$/,
    ),
  });
});

test('the message of a container’s end comes from its file, or from its log if it asks for that', () => {
  const cluster = bootedCluster();
  createPod(cluster, 'file', 'echo why > /dev/termination-log; exit 1');
  createPod(cluster, 'log', 'echo one; echo two; exit 1', {
    container: { terminationMessagePolicy: 'FallbackToLogsOnError' },
  });
  run(cluster, 12);
  const messageOf = (name: string): string | undefined =>
    (cluster.objectAt(`pods/default/${name}`) as Pod).status.containerStatuses?.[0]?.state?.terminated?.message;
  expect([messageOf('file'), messageOf('log')]).toEqual(['why\n', 'one\ntwo\n']);
});

test('hooks run their commands in the container: postStart after its start, preStop before SIGTERM', () => {
  const cluster = bootedCluster({ workers: 1 });
  const volumeMounts = [{ name: 'host', mountPath: '/host' }];
  const spec = { volumes: [{ name: 'host', hostPath: { path: '/data' } }], terminationGracePeriodSeconds: 10 };
  const hook = (text: string): object => ({ exec: { command: ['sh', '-c', `echo ${text} >> /host/file`] } });
  const lifecycle = { postStart: hook('started'), preStop: hook('stopping') };
  createPod(cluster, 'p', 'trap "echo term >> /host/file; exit" TERM; while true; do sleep 1; done', {
    container: { volumeMounts, lifecycle },
    spec,
  });
  run(cluster, 10);
  cluster.apply({ type: 'api', request: { method: 'DELETE', path: `${NAMESPACE}/pods/p`, user } });
  run(cluster, 8);
  createPod(cluster, 'reader', 'cat /host/file', { container: { volumeMounts }, spec });
  run(cluster, 10);
  expect(logOf(cluster, 'reader')).toBe('started\nstopping\nterm\n');
});
