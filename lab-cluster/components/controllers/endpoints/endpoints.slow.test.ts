// Stories of the controllers that write Endpoints and EndpointSlices.
import { type ControlPlaneStory, controllerStories } from '../../../testing/stories/control-plane-story.ts';
import { WEB, webPod } from '../../../testing/stories/workloads.ts';
import { endpointsController } from './endpoints.ts';
import { endpointSliceMirroringController } from './endpointslice-mirroring.ts';
import { endpointSliceController } from './endpointslice.ts';

const story = controllerStories(import.meta.dirname, endpointsController, endpointSliceController);
const sliceStory = controllerStories(import.meta.dirname, endpointSliceController);
const mirrorStory = controllerStories(import.meta.dirname, endpointSliceMirroringController);
const SERVICE = 'services/web';
const ZONE = 'topology.kubernetes.io/zone';
const service = (spec: object = {}) => ({ spec: { selector: WEB, ports: [{ port: 80 }], ...spec } });
const sliceOf = (s: ControlPlaneStory): string => s.names('endpointslices').find((name) => name.includes('web')) ?? '';

function addPod(s: ControlPlaneStory, name: string, number: number, spec: object = {}): void {
  s.step(`${name} runs with ${JSON.stringify(spec)}`, () => {
    s.create(`pods/${name}`, webPod({}, { nodeName: 'node-1', ...spec }));
    s.startPod(`pods/${name}`, { podIP: `10.244.0.${number}` });
  });
}

story(
  'pod-states',
  'an unready pod is listed as such, a terminating one only in the slice, and a finished one nowhere',
  (s) => {
    s.given('two ready pods', () => [2, 1].forEach((number) => addPod(s, `p${3 - number}`, number)));
    s.create(SERVICE, { metadata: { labels: { team: 'a' } }, ...service() });
    s.setStatus('pods/p1', { conditions: [{ type: 'Ready', status: 'False' }] });
    s.delete('pods/p2');
    s.patch(SERVICE, { spec: { publishNotReadyAddresses: true } });
    s.endPod('pods/p1', 0);
    s.patch('pods/p2', { metadata: { labels: { app: 'other' } } });
    s.reject(/DELETE/);
    s.delete(SERVICE);
  },
);

story('named-ports', 'pods with different numbers for a named port are listed apart', (s) => {
  const ports = (containerPort: number, protocol = 'TCP') => [{ name: 'http', containerPort, protocol }];
  s.given('pods with the port 8080, with 9090 in a sidecar, and with the name only for UDP', () => {
    addPod(s, 'main', 1, { containers: [{ name: 'c', image: 'nginx', ports: ports(8080) }] });
    addPod(s, 'side', 2, {
      initContainers: [{ name: 's', image: 'nginx', restartPolicy: 'Always', ports: ports(9090) }],
    });
    addPod(s, 'udp', 3, { containers: [{ name: 'c', image: 'nginx', ports: ports(53, 'UDP') }] });
  });
  s.create(SERVICE, service({ ports: [{ name: 'web', port: 80, targetPort: 'http', appProtocol: 'http' }] }));
  s.delete('pods/side', { gracePeriodSeconds: 0 });
  s.patch(SERVICE, { spec: { selector: { app: 'none' } } });
});

story(
  'headless',
  'a headless Service lists host names, and its objects are restored after changes and failures',
  (s) => {
    s.reject(/POST .*\/endpoints$/);
    s.reject(/POST .*endpointslices/);
    s.create(SERVICE, service({ clusterIP: 'None', ports: [] }));
    s.reject(/PUT .*\/endpoints\//);
    s.reject(/PUT .*endpointslices/);
    addPod(s, 'p', 1, { hostname: 'first', subdomain: 'web' });
    s.delete('endpoints/web');
    s.patch(sliceOf(s), { endpoints: [] });
    s.delete(sliceOf(s));
    s.patch(SERVICE, { metadata: { labels: { team: 'b' } } });
    s.create('services/alias', { spec: { type: 'ExternalName', externalName: 'example.com', selector: WEB } });
  },
);

sliceStory('hints', 'hints follow trafficDistribution, and the mode Auto needs enough endpoints for each zone', (s) => {
  s.given('two zones with one ready pod each', () => {
    for (const number of [1, 2]) {
      s.addNode(`node-${number}`, { labels: { [ZONE]: `z${number}` } });
      addPod(s, `p${number}`, number, { nodeName: `node-${number}` });
    }
    s.create(SERVICE, service());
  });
  s.patch(SERVICE, { spec: { trafficDistribution: 'PreferSameNode' } });
  s.patch(SERVICE, { spec: { trafficDistribution: null } });
  s.patch(SERVICE, { metadata: { annotations: { 'service.kubernetes.io/topology-mode': 'Auto' } } });
  s.setStatus('nodes/node-2', { allocatable: { cpu: '40' } });
  s.patch('nodes/node-2', { metadata: { labels: { [ZONE]: 'z1' } } });
});

mirrorStory(
  'mirroring',
  'Endpoints of a Service without a selector are copied by address family, unless a label forbids it',
  (s) => {
    const subset = {
      addresses: [{ ip: '10.1.0.1', hostname: 'db', nodeName: 'n' }],
      notReadyAddresses: [{ ip: '2001:db8::1' }],
      ports: [{ port: 80 }],
    };
    const annotations = { note: 'kept', 'kubectl.kubernetes.io/last-applied-configuration': '{}' };
    s.create('endpoints/web', { metadata: { annotations }, subsets: [subset] });
    s.reject(/POST .*endpointslices/);
    s.create(SERVICE, service({ selector: undefined }));
    s.delete(sliceOf(s));
    s.reject(/PUT .*endpointslices/);
    s.patch('endpoints/web', { metadata: { labels: WEB }, subsets: [{ ...subset, notReadyAddresses: [] }] });
    s.reject(/DELETE/);
    s.patch('endpoints/web', { metadata: { labels: { 'endpointslice.kubernetes.io/skip-mirror': 'true' } } });
    s.patch('endpoints/web', { metadata: { labels: null } });
    s.patch(SERVICE, { spec: { selector: WEB } });
  },
);
