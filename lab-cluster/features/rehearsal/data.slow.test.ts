// Tests what a rehearsal says about data, and about the things that its runs cannot show.
import { expect, test } from 'vitest';
import { reportOf, weakApplication } from '../../testing/rehearsals/weak-applications.ts';

const single = weakApplication('single-replica').weak;

function withVolumes(mounts: string, volumes: string): string {
  return single.replace(
    /lifecycle.*/,
    `$&\n          volumeMounts: [${mounts}]\n      volumes: [${volumes}]\n  strategy: { type: Recreate }`,
  );
}

function withClaim(name: string, mount = 'mountPath: /srv'): string {
  return `${withVolumes(`{ name: home, ${mount} }`, `{ name: home, persistentVolumeClaim: { claimName: ${name} } }`)}---
{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: ${name} }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }`;
}

test.each([
  ['another claim', 'failed', withClaim('new'), ['volumes']],
  ['another subPath', 'failed', withClaim('old', 'mountPath: /srv, subPath: v2'), ['volumeMounts']],
  ['the same claim at another path', 'not-judged', withClaim('old', 'mountPath: /opt'), []],
])('an upgrade to %s has %s', async (_, outcome, text, lists) => {
  const report = await reportOf(text, { only: ['upgrade'], from: [{ path: 'old.yaml', text: withClaim('old') }] });
  expect(report.findings.map(({ cause, field }) => [cause, field.at(-2)])).toEqual(
    lists.map((list) => ['data-not-kept', list]),
  );
  expect(report.outcome).toBe(outcome);
});

test('a claim that only a new container mounts is lost to the old one', async () => {
  const backup =
    '- { name: backup, image: busybox, command: [sleep, "9999"], volumeMounts: [{ name: home, mountPath: /srv }] }';
  const text = withClaim('old').replace(/ {2}volumeMounts: .*/, backup);
  const { findings } = await reportOf(text, {
    only: ['upgrade'],
    from: [{ path: 'old.yaml', text: withClaim('old') }],
  });
  expect(findings).toMatchObject([
    { cause: 'data-not-kept', because: expect.stringContaining('has no volume at its data folder /srv') },
  ]);
});

test('a changed subPathExpr from envFrom is reported without a shell, and the user can ignore it', async () => {
  const version = (tag: string): string => {
    const image = `image: acme/api:${tag}-distroless\n          envFrom: [{ configMapRef: { name: settings } }]`;
    return `${withClaim('old', 'mountPath: /srv, subPathExpr: $(DIR)').replace(/image: .*/, image)}
---
{ apiVersion: v1, kind: ConfigMap, metadata: { name: settings }, data: { DIR: ${tag} } }`;
  };
  const from = [{ path: 'old.yaml', text: version('v1.0') }];
  const report = await reportOf(version('v1.1'), { only: ['upgrade'], from, ignored: ['changed-mount:api'] });
  expect(report).toMatchObject({
    outcome: 'passed',
    ignored: [{ because: expect.stringContaining('had the claim old in /srv') }],
  });
});

test('a pod with data gets no second replica, and the report lists the volumes that were not tried', async () => {
  const names = ['catalog-data', 'vector-storage', 'log-data'];
  const text = withVolumes(
    names.map((name) => `{ name: ${name}, mountPath: /${name} }`).join(),
    names.map((name) => `{ name: ${name}, emptyDir: {} }`).join(),
  );
  const { findings, assumptions } = await reportOf(text, { only: ['restart'] });
  expect(findings).toMatchObject([
    { cause: 'single-replica', repair: undefined },
    { cause: 'data-not-kept' },
    { cause: 'data-not-kept' },
  ]);
  expect(assumptions).toContain('Deployment api has no data to keep in these volumes: log-data.');
});

test('says that an unknown program may be a database', async () => {
  const { ignored } = await reportOf(single, { only: ['restart'], ignored: ['single-replica'] });
  expect(ignored[0]?.because).toContain('only if copies can share their state');
});

test('an upgrade that swaps two claims loses the data of both', async () => {
  const withBoth = (first: string, second: string): string => {
    const volumes = `{ name: a, persistentVolumeClaim: { claimName: ${first} } }, { name: b, persistentVolumeClaim: { claimName: ${second} } }`;
    const claims = ['one', 'two'].map((name) => withClaim(name).split('---').at(-1));
    return [withVolumes('{ name: a, mountPath: /srv }, { name: b, mountPath: /opt }', volumes), ...claims].join(
      '\n---',
    );
  };
  const report = await reportOf(withBoth('two', 'one'), {
    only: ['upgrade'],
    from: [{ path: 'old.yaml', text: withBoth('one', 'two') }],
  });
  expect(report.findings).toMatchObject([{ cause: 'data-not-kept' }, { cause: 'data-not-kept' }]);
});

test.each([
  ['another claim', withClaim('new')],
  ['no claim', single],
])('an upgrade that renames a workload and gives it %s is not passed', async (_, manifests) => {
  const text = manifests.replace('name: api', 'name: next');
  const report = await reportOf(text, { only: ['upgrade'], from: [{ path: 'old.yaml', text: withClaim('old') }] });
  expect(report.notJudged).toMatchObject([{ because: expect.stringContaining('has Deployment next instead') }]);
});

test('the data of one container does not count for another with the same folder', async () => {
  const withSide = (subPath: string): string =>
    withClaim('old').replace(
      '      volumes:',
      `        - { name: side, image: acme/side, ports: [{ containerPort: 9 }], volumeMounts: [{ name: home, mountPath: /srv, subPath: ${subPath} }] }\n$&`,
    );
  const report = await reportOf(withSide('b'), {
    only: ['upgrade'],
    from: [{ path: 'old.yaml', text: withSide('a') }],
  });
  expect(report.findings).toMatchObject([
    { cause: 'data-not-kept', field: ['spec', 'template', 'spec', 'containers', 1, 'volumeMounts', 0] },
  ]);
});

test('a volume on a named node is not judged', async () => {
  const text = `${withClaim('old').replace('accessModes', 'storageClassName: local, $&')}
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: disk }
spec:
  storageClassName: local
  claimRef: { name: old, namespace: default }
  accessModes: [ReadWriteOnce]
  capacity: { storage: 1Gi }
  local: { path: /mnt }
  nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [mine] }] }] } }`;
  expect(await reportOf(text, { only: ['start'] })).toMatchObject({
    outcome: 'not-judged',
    notJudged: [{ cause: 'outside-simulation' }],
  });
});

test.each([
  ['no shell', 'acme/api:1-distroless', 'new', ['data-deleted']],
  ['no shell', 'acme/api:1-distroless', 'old', []],
  ['a known data folder elsewhere', 'redis:7\n          args: [--port, "8080"]', 'new', ['changed-mount']],
])('an upgrade of a container with %s is judged by its mounts: %j, claim %s', async (_, image, claim, causes) => {
  const version = (name: string): string => withClaim(name).replace(/image: .*/, `image: ${image}`);
  const { findings, notJudged } = await reportOf(version(claim), {
    only: ['upgrade'],
    from: [{ path: 'old.yaml', text: version('old') }],
  });
  expect([...findings, ...notJudged].map(({ cause }) => cause)).toEqual(causes);
});

const distroless = 'name: side, image: "acme/side:1-distroless", ports: [{ containerPort: 9 }]';

test.each([
  [
    'a second container at the same path',
    `        - { ${distroless}, volumeMounts: [{ name: more, mountPath: /srv }] }`,
  ],
  [
    'a sidecar',
    `      initContainers: [{ ${distroless}, restartPolicy: Always, volumeMounts: [{ name: more, mountPath: /opt }] }]`,
  ],
])('an upgrade that changes the claim of %s fails', async (_, side) => {
  const version = (name: string): string => {
    const text = withClaim('old').replace(
      '      volumes: [',
      `${side}\n$&{ name: more, persistentVolumeClaim: { claimName: ${name} } }, `,
    );
    return `${text}\n---${withClaim(name).split('---').at(-1)}`;
  };
  const { findings } = await reportOf(version('two'), {
    only: ['upgrade'],
    from: [{ path: 'old.yaml', text: version('one') }],
  });
  expect(findings).toMatchObject([{ cause: 'data-deleted', object: { name: 'one' } }]);
});

function onHostPath(name: string): string {
  return `${withClaim(name).replace('accessModes', 'storageClassName: manual, $&')}
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: ${name}-disk }
spec: { storageClassName: manual, accessModes: [ReadWriteOnce], capacity: { storage: 1Gi }, hostPath: { path: /mnt/${name} } }`;
}

test('names the hostPath of a PersistentVolume that no node is chosen for', async () => {
  const { findings } = await reportOf(onHostPath('old'), { only: ['restart'] });
  expect(findings).toMatchObject([
    { cause: 'data-not-kept', because: expect.stringContaining('hostPath of PersistentVolume old-disk') },
  ]);
});

test('names the changed claim of an upgrade, even if its volume has a hostPath', async () => {
  const { findings } = await reportOf(onHostPath('new'), {
    only: ['upgrade'],
    from: [{ path: 'old.yaml', text: onHostPath('old') }],
  });
  expect(findings).toMatchObject([{ cause: 'data-not-kept', because: expect.stringContaining('has another claim') }]);
});

test('names the data folder of the version that an image has', async () => {
  const server = '{ name: db, image: "postgres:18", env: [{ name: POSTGRES_PASSWORD, value: a }] }';
  const template = `{ metadata: { labels: { app: db } }, spec: { containers: [${server}] } }`;
  const text = `{ apiVersion: apps/v1, kind: Deployment, metadata: { name: db }, spec: { selector: { matchLabels: { app: db } }, template: ${template} } }`;
  expect((await reportOf(text, { only: ['restart'] })).findings).toMatchObject([
    {
      because: expect.stringContaining('/var/lib/postgresql/18/docker'),
      advice: 'This can destroy data, so back it up first. Mount a PersistentVolumeClaim at /var/lib/postgresql',
    },
  ]);
});
