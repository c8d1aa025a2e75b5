// Stories of the cloud controller manager and the storage driver, with the provider behind them.
import { expect } from 'vitest';
import type { Sim } from '../../base/sim/sim.ts';
import { ControlPlaneStory } from '../../testing/stories/control-plane-story.ts';
import { defineStories } from '../../testing/stories/story.ts';
import type { Transport } from '../client/client.ts';
import { loadBalancersSlot } from './cloud-api.ts';
import { startCloudControllerManager } from './cloud-controller-manager.ts';
import { startCloud } from './cloud.ts';
import { startCsiController } from './csi/csi-controller.ts';
import { DRIVER, ZONE } from './csi/disk-driver.ts';
import { disksOf } from './disks.ts';
import { loadOrders } from './fleet.ts';

class CloudStory extends ControlPlaneStory {
  readonly cloud = this.kernel.machine('cloud', '10.0.0.3');

  constructor(start: (sim: Sim, transport: Transport) => void) {
    super(start);
    const machines = [1, 2].map((number) => this.kernel.machine(`node-${number}`, `10.0.1.${number}`));
    this.kernel.start(this.cloud, {
      name: 'cloud',
      run: (sim) => startCloud(sim, { machines, add() {}, remove() {}, copyFiles() {} }),
    });
  }

  addMachine(number: number): void {
    this.addNode(`node-${number}`, {
      labels: { [ZONE]: `zone-${number}` },
      addresses: [{ type: 'InternalIP', address: `10.0.1.${number}` }],
    });
  }

  /** The provider is away during `act`. */
  withoutProvider(act: () => void): void {
    this.step('the provider stops', () => this.kernel.kill('cloud'));
    act();
    this.step('the provider starts', () => this.kernel.restart('cloud'));
  }

  get balancers(): readonly unknown[] {
    return [...(this.cloud.kernel.get(loadBalancersSlot) as Map<string, unknown>).values()];
  }
}

const story = defineStories(
  import.meta.dirname,
  () => new CloudStory((sim, transport) => startCloudControllerManager(sim, { transport })),
);
const service = (spec: object = {}) => ({
  spec: { type: 'LoadBalancer', ports: [{ port: 80, nodePort: 30080 }], ...spec },
});

story('balancer', 'a load balancer follows the nodes and the settings of its Service', (s) => {
  s.reject(/PATCH/);
  s.create('services/web', service());
  s.wait(8);
  s.addMachine(2);
  s.withoutProvider(() => s.addMachine(1));
  s.wait(5);
  expect(s.balancers).toMatchObject([
    { ip: '198.51.100.1', nodes: ['10.0.1.1', '10.0.1.2'], ports: [{ port: 80, nodePort: 30080, protocol: 'TCP' }] },
  ]);
  s.patch('nodes/node-1', { metadata: { labels: { 'node.kubernetes.io/exclude-from-external-load-balancers': '' } } });
  s.patch('services/web', { spec: { loadBalancerSourceRanges: [' 192.0.2.0/24'] } });
  s.patch('services/web', { spec: { externalTrafficPolicy: 'Local', healthCheckNodePort: 30081 } });
  expect(s.balancers).toMatchObject([{ nodes: ['10.0.1.2'], healthCheckPort: 30081, sourceRanges: ['192.0.2.0/24'] }]);
  s.delete('nodes/node-2');
  s.withoutProvider(() => s.delete('services/web'));
  s.wait(5);
  expect(s.balancers).toEqual([]);
});

story('addresses', 'a requested address is given once, and returns when its Service changes its type', (s) => {
  s.addMachine(1);
  s.create('services/foreign', service({ loadBalancerClass: 'example.com/other', ports: [{ port: 80 }] }));
  for (const name of ['first', 'second']) {
    s.create(`services/${name}`, service({ loadBalancerIP: '198.51.100.7', ports: [{ port: 80 }] }));
    s.wait(2);
  }
  s.reject(/PATCH .*services/);
  s.patch('services/first', { spec: { type: 'ClusterIP' } });
  s.wait(15);
});

story('lost-nodes', 'a silent Node is deleted only if the provider has removed its machine', (s) => {
  loadOrders(s.cloud, { next: 4, starting: [] });
  s.given('node-2 with a machine, node-3 whose machine was removed, and node-4 that never had one', () =>
    [2, 3, 4].forEach((number) => s.addMachine(number)),
  );
  s.setStatus('nodes/node-3', { conditions: [{ type: 'Ready', status: 'False' }] });
  for (const node of s.names('nodes')) s.setStatus(node, { conditions: [{ type: 'Ready', status: 'Unknown' }] });
  expect(s.names('nodes')).toEqual(['nodes/node-2', 'nodes/node-4']);
});

const diskStory = defineStories(
  import.meta.dirname,
  () => new CloudStory((sim, transport) => startCsiController(sim, transport)),
);
const SELECTED = 'volume.kubernetes.io/selected-node';

function addClaim(s: CloudStory, name: string, spec: object = {}, annotations: object = {}): void {
  s.create(`pvc/${name}`, {
    metadata: { annotations: { 'volume.kubernetes.io/storage-provisioner': DRIVER, ...annotations } },
    spec: {
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1500Mi' } },
      storageClassName: 'disks',
      ...spec,
    },
  });
}

/** Returns the name of the claim's volume. */
function givenDisk(s: CloudStory): string {
  s.given('the bound claim c', () => {
    s.create('storageclasses/disks', { provisioner: DRIVER, allowVolumeExpansion: true });
    addClaim(s, 'c');
    s.wait(1);
    s.patch('pvc/c', { spec: { volumeName: s.list('pv')[0]?.metadata.name } });
    s.setStatus('pvc/c', { phase: 'Bound', capacity: { storage: '2Gi' } });
  });
  return s.list('pv')[0]?.metadata.name ?? '';
}

diskStory(
  'provisioning',
  'a disk has whole GiB and the zone of the selected node, and stays if its volume is retained',
  (s) => {
    s.addMachine(1);
    const parameters = { replication: 'zonal', 'csi.storage.k8s.io/fstype': 'xfs' };
    s.create('storageclasses/disks', {
      provisioner: DRIVER,
      volumeBindingMode: 'WaitForFirstConsumer',
      parameters,
      mountOptions: ['ro'],
    });
    addClaim(s, 'c', {}, { [SELECTED]: 'gone' });
    s.reject(/POST .*persistentvolumes/);
    s.patch('pvc/c', { metadata: { annotations: { [SELECTED]: 'node-1' } } });
    s.wait(1);
    const [volume = ''] = s.names('pv');
    s.reject(/PATCH/);
    s.patch(volume, { spec: { persistentVolumeReclaimPolicy: 'Retain' } });
    s.setStatus(volume, { phase: 'Released' });
    expect([...disksOf(s.cloud).values()]).toMatchObject([{ zone: 'zone-1', sizeBytes: 2 ** 31 }]);
  },
);

diskStory(
  'attaching',
  'a disk is attached to one node at a time, and is deleted only after its last attachment',
  (s) => {
    const volume = givenDisk(s);
    const attachment = (nodeName: string, attacher = DRIVER) => ({
      spec: { attacher, nodeName, source: { persistentVolumeName: volume } },
    });
    s.reject(/PATCH .*attachments\/first$/);
    s.reject(/PATCH .*persistentvolumes/);
    s.reject(/PATCH .*first\/status/);
    s.create('volumeattachments/first', attachment('node-1'));
    s.wait(2);
    s.create('volumeattachments/second', attachment('node-2'));
    s.delete('volumeattachments/second');
    s.wait(1);
    s.given('a released volume, whose deletion fails', () => {
      s.setStatus(`pv/${volume}`, { phase: 'Released' });
      s.wait(1);
    });
    s.reject(/DELETE .*persistentvolumes/);
    s.delete('volumeattachments/first');
    s.wait(10);
    expect(disksOf(s.cloud).size).toBe(0);
  },
);

diskStory('resizing', 'a larger request grows the disk and leaves the file system to the kubelet', (s) => {
  givenDisk(s);
  s.reject(/PATCH .*claims/);
  s.reject(/PATCH .*persistentvolumes/);
  s.patch('pvc/c', { spec: { resources: { requests: { storage: '3Gi' } } } });
  s.wait(5);
  expect([...disksOf(s.cloud).values()]).toMatchObject([{ sizeBytes: 3 * 2 ** 30 }]);
});

diskStory('modifying', 'a volume gets another attributes class once that exists', (s) => {
  givenDisk(s);
  s.given('a claim that waits for the class gold', () =>
    s.patch('pvc/c', { spec: { volumeAttributesClassName: 'gold' } }),
  );
  expect(s.get('pvc/c')).toMatchObject({
    status: { modifyVolumeStatus: { status: 'Pending', targetVolumeAttributesClassName: 'gold' } },
  });
  s.reject(/PATCH .*persistentvolumes/);
  s.create('volumeattributesclasses/gold', { driverName: DRIVER, parameters: { iops: '9' } });
  s.wait(5);
});
