// Stories of a kubelet and its node: outages, reboots, claims and static pods.
import { expect } from 'vitest';
import { type NodeStory, nodeStories, shell } from '../../../testing/stories/node-story.ts';
import { filesOf } from '../../../unix/files/volume-files.ts';
import { hostFiles, STATIC_POD_PATH } from '../pod-volumes.ts';

const story = nodeStories(import.meta.dirname);
const PATIENT = 'trap "exit 0" TERM; sleep 9999 & wait';
const filesOfNode = (s: NodeStory) => filesOf(hostFiles(s.cluster.parts.machines.workers[0] as never), { nowS: 0 });

story('runtime-outage', 'a node is not ready after 30 s without its runtime', (s) => {
  s.apply({ type: 'kill', process: 'containerd/node-1' });
  s.addPod('p', [shell('true')], { restartPolicy: 'Never' });
  s.wait(30);
  s.apply({ type: 'restart', process: 'containerd/node-1' });
  s.wait(2);
});

story(
  'reboot',
  'after a reboot, a pod gets a new sandbox and runs its init container again, unless it must never restart',
  (s) => {
    s.givenPod('always', [shell(PATIENT)], { initContainers: [shell('true', { name: 'init' })] });
    s.givenPod('never', [shell(PATIENT)], { restartPolicy: 'Never' });
    for (const change of ['switchOff', 'switchOn'] as const) s.apply({ type: 'machine', change, machine: 'node-1' });
    s.wait(8);
  },
);

story(
  'node-changes',
  'a kubelet reports a cordon, corrects its status, and does not register a deleted Node again',
  (s) => {
    for (const unschedulable of [true, false]) s.patch('nodes/node-1', { spec: { unschedulable } });
    s.setStatus('nodes/node-1', { conditions: [{ type: 'DiskPressure', status: 'True' }] });
    s.wait(11);
    s.setStatus('nodes/node-1', { allocatable: { cpu: '1' } });
    s.wait(310);
    s.delete('nodes/node-1');
    s.wait(310);
    expect(s.has('nodes/node-1')).toBe(false);
  },
);

story('readiness', 'a kubelet corrects the readiness that another client has taken from a pod', (s) => {
  s.givenPod('p', [shell(PATIENT)]);
  s.setStatus('pods/p', { conditions: [{ type: 'Ready', status: 'False' }] });
  s.wait(11);
});

story('claims', 'a kubelet says why it cannot mount the volume of a claim', (s) => {
  const accessModes = ['ReadWriteOnce'];
  const hostname = { key: 'kubernetes.io/hostname', operator: 'Exists' };
  const sources = {
    local: {
      local: { path: '/mnt/none' },
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [hostname] }] } },
    },
    typed: { hostPath: { path: '/etc/hostname', type: 'Directory' } },
    nfs: { nfs: { server: 'node-1', path: '/srv/none' } },
    iscsi: { iscsi: { targetPortal: '10.0.0.99', iqn: 'iqn.2026-01.com.example:disk', lun: 0 } },
    csi: { csi: { driver: 'other.example.com', volumeHandle: 'h' } },
    unbound: undefined,
  };
  s.given('a claim for each kind of volume', () => {
    for (const [name, source] of Object.entries(sources)) {
      if (source)
        s.create(`pv/${name}`, {
          spec: { accessModes, capacity: { storage: '1Gi' }, storageClassName: name, ...source },
        });
      s.create(`pvc/${name}`, {
        spec: { accessModes, resources: { requests: { storage: '1Gi' } }, storageClassName: name },
      });
    }
  });
  const names = [...Object.keys(sources), 'missing'];
  const volumeMounts = names.map((name) => ({ name, mountPath: `/${name}` }));
  s.addPod('p', [shell('true', { volumeMounts })], {
    volumes: names.map((name) => ({ name, persistentVolumeClaim: { claimName: name } })),
  });
});

story('static-pod', 'a changed manifest replaces its static pod, and a broken one stops it', (s) => {
  const write = (title: string, text: string): void => {
    s.step(title, () => filesOfNode(s).writeFile(`${STATIC_POD_PATH}/p.yaml`, text));
    s.wait(19);
  };
  const manifest = (container: object): string =>
    JSON.stringify({
      kind: 'Pod',
      metadata: { name: 'p' },
      spec: { terminationGracePeriodSeconds: 2, containers: [container] },
    });
  s.given('a static pod', () => write('', manifest(shell(PATIENT))));
  write('the file has no pod', 'kind: Service');
  write('the container has no image', manifest({ name: 'c' }));
  write('the container has another name', manifest(shell(PATIENT, { name: 'd' })));
  expect(s.names('pods')).toEqual(['pods/p-node-1']);
});
