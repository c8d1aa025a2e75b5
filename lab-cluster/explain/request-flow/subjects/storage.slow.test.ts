// Holds the picture of a claim's way to its disk against the stored objects and kubectl, in live clusters.
import { expect, test } from 'vitest';
import type { Flow } from '../../../pictures/flow-types.ts';
import { apply, workload } from '../../../testing/fixtures/flow-scenarios.ts';
import { cardOf, type StepAbout, stepsAbout, subjectLab } from '../../../testing/fixtures/subject-lab.ts';

const MOUNT = 'image: redis, volumeMounts: [{name: data, mountPath: /data}]';
const WISH = 'accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}';
const claim = (name: string, rest = ''): string =>
  `apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: ${name}}\nspec: {${WISH}, ${rest}}`;
const pod = (
  name: string,
  claimName: string,
  rest = '',
): string => `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}}
spec: {containers: [{name: main, ${MOUNT}}], volumes: [{name: data, persistentVolumeClaim: {claimName: ${claimName}}}], ${rest}}`;
const DATABASE = workload(
  'StatefulSet',
  'db',
  MOUNT,
  `volumeClaimTemplates: [{metadata: {name: data}, spec: {${WISH}}}]`,
);
const FOLDER = `apiVersion: v1\nkind: PersistentVolume\nmetadata: {name: archive}
spec: {capacity: {storage: 5Gi}, accessModes: [ReadWriteOnce], storageClassName: manual, hostPath: {path: /mnt/archive}}`;

const lastOf = (flow: Flow) => stepsAbout(flow, 'storage').at(-1) as StepAbout<'storage'>;
const BOXES = ['claim', 'class', 'volume', 'disk'];

test('each step of a new StatefulSet shows the chain as far as it has come', () => {
  const lab = subjectLab();
  const flow = lab.act(apply(DATABASE));
  const steps = stepsAbout(flow, 'storage');
  const rows = steps.map(({ name, subject: { stage, phase, volume, user } }) =>
    [
      name,
      stage,
      phase,
      volume && 'volume',
      user?.isOnNode && 'on node',
      user?.isAttached && 'attached',
      user?.isMounted && 'mounted',
    ]
      .filter(Boolean)
      .join(', '),
  );
  expect(rows).toEqual([
    'StatefulSet, claim, Pending',
    'Scheduler, schedule, Pending',
    'Volume binder, class, Pending',
    'Disk driver, provision, Pending, volume',
    'Volume binder, bind, Bound, volume',
    'Attach-detach, attach, Bound, volume, on node',
    'Disk driver, attach, Bound, volume, on node, attached',
    'kubelet, mount, Bound, volume, on node, attached, mounted',
    'Result, mount, Bound, volume, on node, attached, mounted',
  ]);
  for (const { subject, atUs } of steps)
    expect(lab.cluster.parts.store.objectAt(subject.key, atUs)).toMatchObject({ status: { phase: subject.phase } });
  const { volume, user } = lastOf(flow).subject;
  const reported = (what: string, path: string): string => lab.run(`kubectl get ${what} -o jsonpath='{${path}}'`);
  expect([volume?.name, volume?.size, volume?.disk.name, user?.node]).toEqual([
    reported('pvc data-db-0', '.spec.volumeName'),
    reported('pvc data-db-0', '.status.capacity.storage'),
    reported('pv', '.items[0].spec.csi.volumeHandle'),
    reported('volumeattachments', '.items[0].spec.nodeName'),
  ]);
});

test('the disk driver stands on its link, and the cloud controller does not act', () => {
  const lab = subjectLab({ workers: 1 });
  const flow = lab.act(apply(DATABASE));
  const attach = stepsAbout(flow, 'storage').findLast(({ name }) => name === 'Disk driver') as StepAbout<'storage'>;
  expect(cardOf(attach)).toEqual([
    'The disk driver attached the claim’s disk to node-1.',
    'Why node-1: Pod db-0 is on that node.',
    'Next: The kubelet mounts the disk at /data.',
  ]);
  const { textOf, partOf, spoken } = lab.painted(flow, attach);
  expect([textOf('driver'), textOf('attachment'), partOf('guest')]).toEqual([
    'Disk driver attaches it',
    'attached | the claim’s disk',
    undefined,
  ]);
  expect(partOf('cloud')?.label).not.toContain('acts now');
  expect(spoken).toContain('The disk is attached to node-1. Pod db-0 on node-1 waits for the mount at /data.');
  expect(lab.painted(flow, attach, [500, 264]).scrolls).toBe(false);
});

test('a claim that waits for its pod is not stuck, and the later pod completes the same chain', () => {
  const lab = subjectLab();
  const flow = lab.act(apply(claim('data')));
  const { textOf, partOf } = lab.painted(flow, lastOf(flow));
  expect(lastOf(flow).subject).toMatchObject({ stage: 'schedule', isStuck: false, volume: undefined, user: undefined });
  expect(BOXES.map(textOf)).toEqual([
    'Claim | data | asks for 1Gi · Pending',
    'StorageClass | standard | waits for the first pod',
    'Volume | none yet',
    'Disk | none yet',
  ]);
  expect(BOXES.map((key) => partOf(key)?.markup.includes('stroke-dasharray'))).toEqual([false, false, true, true]);
  expect(lastOf(lab.act(apply(pod('app', 'data')))).subject).toMatchObject({
    phase: 'Bound',
    user: { isMounted: true },
  });
});

test('a missing StorageClass holds up the claim and its pod, up to the verdict', () => {
  const lab = subjectLab();
  const flow = lab.act(apply(claim('data', 'storageClassName: ssd'), pod('app', 'data')));
  const last = lastOf(flow);
  expect([last.isVerdict, last.subject.stage, last.subject.isStuck]).toEqual([true, 'class', true]);
  expect(lab.painted(flow, last).textOf('class')).toBe('StorageClass | ssd | does not exist');
  expect(stepsAbout(flow, 'scheduling')).toEqual([]);
});

test('a static volume needs no StorageClass and no driver', () => {
  const lab = subjectLab({ workers: 7 });
  lab.run(`${apply(FOLDER)}\nsleep 2`);
  const flow = lab.act(apply(claim('data', 'storageClassName: manual'), pod('app', 'data')));
  const { textOf } = lab.painted(flow, lastOf(flow));
  expect([...BOXES, 'links', 'driver', 'attachment'].map(textOf)).toEqual([
    'Claim | data | asks for 1Gi · Bound',
    'StorageClass | manual | only a name to match',
    'Volume | archive | 5Gi, bound to the claim',
    'Folder | /mnt/archive | on the node',
    'names | matches | stands for',
    undefined,
    undefined,
  ]);
  expect(lastOf(flow).subject.user).toMatchObject({
    node: lab.run('kubectl get pod app -o jsonpath={.spec.nodeName}'),
    isMounted: true,
  });
});

test.each([
  ['""', 'StorageClass | not needed | the volume already exists'],
  ['manual', 'StorageClass | manual | only a name to match'],
])('a bound static volume of the class %s has no dashed box', (name, text) => {
  const lab = subjectLab({ workers: 1 });
  const flow = lab.act(
    apply(FOLDER.replace('manual', name), claim('data', `storageClassName: ${name}`), pod('app', 'data')),
    40,
  );
  const { textOf, partOf } = lab.painted(flow, lastOf(flow));
  expect(textOf('class')).toBe(text);
  expect(BOXES.filter((key) => partOf(key)?.markup.includes('stroke-dasharray'))).toEqual([]);
});

test('a step of a claim does not say that its picture is ahead, and a narrow claim keeps its ordinal', () => {
  const lab = subjectLab();
  const flow = lab.act(
    apply(DATABASE.replaceAll('name: data', 'name: mongo-data-files'), workload('Deployment', 'api', 'image: nginx')),
  );
  expect(stepsAbout(flow, 'storage').flatMap(({ pictureCaveat }) => pictureCaveat ?? [])).toEqual([]);
  expect(lab.painted(flow, lastOf(flow), [510, 456]).textOf('claim')).toMatch(/^Claim \| mongo\S*…-0 \|/);
});

test('a claim without a class says that no volume fits', () => {
  const lab = subjectLab({ workers: 1 });
  const flow = lab.act(apply(claim('data', 'storageClassName: ""')));
  expect(lab.painted(flow, lastOf(flow)).textOf('volume')).toBe('Volume | none yet | no free volume fits');
});

test('a disk that another node holds is not drawn as attached to the second pod', () => {
  const lab = subjectLab({ workers: 2 });
  const on = (node: string): string => `nodeSelector: {kubernetes.io/hostname: ${node}}`;
  lab.run(`${apply(claim('data'), pod('first', 'data', on('node-1')))}\nsleep 20`);
  const { subject } = lastOf(lab.act(apply(pod('second', 'data', on('node-2'))), 40));
  expect(subject).toMatchObject({
    stage: 'attach',
    isStuck: true,
    user: { pod: 'pods/default/second', node: 'node-2', isAttached: false },
  });
});

test('a replaced pod gets the disk of the old one, in a cluster of 50 nodes and with long names', () => {
  const lab = subjectLab({ workers: 50 });
  const name = 'customer-orders-primary-database';
  lab.act(apply(DATABASE.replaceAll('db', name).replace('/data', `/var/lib/${name}/data`)));
  const { subject } = lastOf(lab.act(`kubectl delete pod ${name}-0`, 40));
  expect(subject.user).toMatchObject({
    node: lab.run(`kubectl get pod ${name}-0 -o jsonpath={.spec.nodeName}`),
    isMounted: true,
  });
});

test('the deletion of a claim has no chain', () => {
  const lab = subjectLab({ workers: 1 });
  lab.run(`${apply(claim('data'), pod('app', 'data'))}\nsleep 20`);
  expect(stepsAbout(lab.act('kubectl delete pod/app pvc/data'), 'storage')).toEqual([]);
});

test('a claim that names the volume of another claim gets no way to its disk', () => {
  const lab = subjectLab({ workers: 1 });
  lab.run(`${apply(FOLDER, claim('first', 'storageClassName: manual'))}\nsleep 20`);
  const flow = lab.act(apply(claim('second', 'storageClassName: manual, volumeName: archive')));
  const { textOf } = lab.painted(flow, lastOf(flow));
  expect([textOf('volume'), textOf('disk')]).toEqual([
    expect.stringContaining('belongs to claim first'),
    'Disk | none yet',
  ]);
});
