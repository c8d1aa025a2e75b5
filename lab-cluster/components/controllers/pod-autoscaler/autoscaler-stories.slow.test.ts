// Stories of the horizontal pod autoscaler. The test plays the servers of the metrics.
import { requesting } from '../../../testing/fixtures/plain-objects.ts';
import { type ControlPlaneStory, controllerStories } from '../../../testing/stories/control-plane-story.ts';
import { webPod, workload } from '../../../testing/stories/workloads.ts';
import { podAutoscaler } from './pod-autoscaler.ts';

const story = controllerStories(import.meta.dirname, podAutoscaler);
const AUTOSCALER = 'horizontalpodautoscalers/web';
const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' };
const total = (value: string) => ({ type: 'Value', value });
const average = (averageValue: string) => ({ type: 'AverageValue', averageValue });
const utilization = { type: 'Utilization', averageUtilization: 50 };
const metric = { name: 'jobs' };

/** Two ready pods that request 100Mi each, and an autoscaler without a stabilization window. */
function autoscaled(s: ControlPlaneStory, metrics: object[], spec: object = {}): void {
  s.given('a Deployment with two ready pods, and its autoscaler', () => {
    s.create('deployments/web', workload({ replicas: 2 }));
    for (const name of ['a', 'b']) s.create(`pods/${name}`, webPod({}, requesting({ memory: '100Mi' })));
    s.runPods();
    const behavior = { scaleDown: { stabilizationWindowSeconds: 0 } };
    s.create(AUTOSCALER, { spec: { scaleTargetRef, maxReplicas: 10, metrics, behavior, ...spec } });
  });
}

function serve(s: ControlPlaneStory, title: string, path: RegExp, body: unknown, code?: number): void {
  s.step(title, () => {
    s.patch('deployments/web', { spec: { replicas: 2 } });
    s.answer(/GET \/apis\/custom.metrics.k8s.io$/, {
      preferredVersion: { groupVersion: 'custom.metrics.k8s.io/v1beta2' },
    });
    s.answer(path, body, code);
  });
  s.wait(14);
}

const measure = (s: ControlPlaneStory, next: object): void => s.patch(AUTOSCALER, { spec: { metrics: [next] } });
const values = (...amounts: string[]) => ({
  items: amounts.map((value, index) => ({ value, describedObject: { name: 'ab'[index] } })),
});

story('resources', 'the use of a resource is compared with the requests of pods or of one container', (s) => {
  const usage = (name: string, memory: string) => ({
    metadata: { name },
    timestamp: s.timestamp,
    window: '15s',
    containers: [{ name: 'c', usage: { memory } }],
  });
  const PODS = /metrics.k8s.io.*pods$/;
  autoscaled(s, [{ type: 'Resource', resource: { name: 'memory', target: utilization } }]);
  serve(s, 'the metrics are malformed', PODS, { items: [null, usage('a', 'much')] });
  s.reject(/PUT .*scale/, 'Conflict');
  s.reject(/PUT .*status/);
  serve(s, 'each pod uses 75Mi', PODS, { items: [usage('a', '75Mi'), usage('b', '75Mi')] });
  s.wait(15);
  for (const [container, target] of [
    ['c', average('150Mi')],
    ['other', utilization],
  ] as const) {
    measure(s, { type: 'ContainerResource', containerResource: { name: 'memory', container, target } });
    s.wait(14);
  }
});

story('custom-metrics', 'metrics of pods and objects come from the custom metrics API', (s) => {
  autoscaled(s, [{ type: 'Pods', pods: { metric, target: average('10') } }]);
  s.wait(15);
  serve(s, 'the pods have 10 and 20 jobs', /v1beta2\/namespaces\/default\/pods\/\*\/jobs$/, values('10', '20'));
  measure(s, { type: 'Object', object: { metric, describedObject: scaleTargetRef, target: total('10') } });
  serve(s, 'the Deployment has 20 jobs', /default\/deployments.apps\/web\/jobs$/, values('20', '99'));
  measure(s, {
    type: 'Object',
    object: { metric, describedObject: { kind: 'Namespace', name: 'default' }, target: average('10') },
  });
  serve(s, 'the namespace has 21 jobs', /default\/metrics\/jobs$/, values('21'));
  measure(s, {
    type: 'Object',
    object: { metric, describedObject: { kind: 'Boat', name: 'b' }, target: average('10') },
  });
  s.wait(15);
});

story('external-metrics', 'the largest wish wins, and pods are only added while a metric is missing', (s) => {
  const external = (name: string, target: object) => ({ type: 'External', external: { metric: { name }, target } });
  autoscaled(s, [external('mails', total('10')), external('jobs', average('10'))]);
  s.answer(/jobs$/, {}, 503);
  serve(s, 'there are 2 mails, and the server of the jobs is away', /mails$/, values('2'));
  serve(s, 'there are 15 mails', /mails$/, values('15'));
  serve(s, 'there are 50 jobs in two queues', /jobs$/, values('20', '30', 'many'));
});

story('bounds', 'a workload outside the bounds is scaled without a look at the metrics', (s) => {
  autoscaled(s, [], { minReplicas: 3 });
  s.wait(15);
  s.patch(AUTOSCALER, { spec: { minReplicas: 1, maxReplicas: 2 } });
  s.wait(15);
  s.delete(AUTOSCALER);
  s.wait(30);
});
