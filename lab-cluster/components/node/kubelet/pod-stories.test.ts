// Stories of pods that a kubelet starts, probes and stops.
import { nodeStories, shell } from '../../../testing/stories/node-story.ts';

const story = nodeStories(import.meta.dirname);
const PATIENT = 'trap "exit 0" TERM; sleep 9999 & wait';
const nginx = (fields: object = {}) => ({ name: 'c', image: 'nginx:1.27', ...fields });
const exec = (script: string) => ({ exec: { command: ['sh', '-c', script] } });

story('life', 'a pod runs its init container and sidecar first, and stops the sidecar last', (s) => {
  const initContainers = [shell('true', { name: 'init' }), shell(PATIENT, { name: 'side', restartPolicy: 'Always' })];
  s.addPod('p', [shell(PATIENT)], { initContainers });
  s.wait(10);
  s.delete('pods/p');
  s.wait(5);
});

story('crash-loop', 'a container restarts at once, then after 10 s and 20 s, and keeps one earlier log', (s) => {
  s.addPod('p', [shell('echo failed; exit 3')]);
  s.wait(45);
  s.showLog('p', { previous: 'true' });
  s.showLog('p', { limitBytes: '3' });
});

story('pulls', 'a failed pull backs off, and an image that is absent or misspelt is not pulled', (s) => {
  s.addPod('p', [nginx({ image: 'nginx:none' }), nginx({ name: 'never', image: 'redis:7', imagePullPolicy: 'Never' })]);
  s.wait(3);
  s.showLog('p', { container: 'c' });
  s.showLog('p', { container: 'never', previous: 'true' });
  s.wait(15);
  s.showLog('p', { container: 'c' });
  s.addPod('q', [nginx({ image: 'Nginx' })]);
});

story('probes', 'readiness and liveness wait for the startup probe, and count consecutive results', (s) => {
  const probe = (script: string, fields: object = {}) => ({ ...exec(script), periodSeconds: 2, ...fields });
  const container = shell('trap "exit 0" TERM; sleep 3; touch /up /well; sleep 8; rm /well; sleep 9999 & wait', {
    startupProbe: probe('test -e /up'),
    readinessProbe: probe('test -e /well', { successThreshold: 2, failureThreshold: 1 }),
    livenessProbe: probe('test -e /well || sleep 5', { failureThreshold: 2 }),
  });
  s.addPod('p', [container], { restartPolicy: 'Never' });
  s.wait(30);
});

story('hooks', 'a failed postStart hook kills its container', (s) => {
  s.addPod('p', [shell(PATIENT, { lifecycle: { postStart: exec('echo no; exit 1') } })], { restartPolicy: 'Never' });
  s.wait(10);
});

story('grace', 'a preStop hook uses up the grace period, and a second deletion shortens it', (s) => {
  s.givenPod('hooked', [shell('sleep 9999', { lifecycle: { preStop: exec('sleep 4; exit 1') } })], {
    terminationGracePeriodSeconds: 5,
  });
  s.delete('pods/hooked');
  s.wait(10);
  s.givenPod('deaf', [shell('sleep 9999', { lifecycle: { preStop: { sleep: { seconds: 1 } } } })]);
  s.delete('pods/deaf');
  s.wait(3);
  s.delete('pods/deaf', { gracePeriodSeconds: 0 });
  s.wait(5);
});

story('deadline', 'a deadline that is shortened ends the pod at the new time', (s) => {
  s.givenPod('p', [shell(PATIENT)], { activeDeadlineSeconds: 1000 });
  s.patch('pods/p', { spec: { activeDeadlineSeconds: 15 } });
  s.wait(15);
});

story('new-image', 'a container restarts for a new image, and a debugger needs a target that runs', (s) => {
  s.givenPod('p', [shell(PATIENT), shell('true', { name: 'done' })], { restartPolicy: 'OnFailure' });
  s.patch('pods/p', { spec: { containers: [{ name: 'c', image: 'busybox:1.37' }] } });
  s.wait(6);
  const ephemeralContainers = [
    shell('true', { name: 'debug', targetContainerName: 'c' }),
    shell('true', { name: 'lost', targetContainerName: 'done' }),
  ];
  s.patch('pods/p', { spec: { ephemeralContainers } }, 'ephemeralcontainers');
  s.wait(3);
});

story(
  'resize',
  'a deferred resize survives a restart of the kubelet, and restarts a container whose policy says so',
  (s) => {
    const requests = (cpu: string) => ({ resources: { requests: { cpu } } });
    s.givenPod('other', [shell(PATIENT, requests('3'))]);
    s.givenPod('p', [
      shell(PATIENT, { ...requests('1'), resizePolicy: [{ resourceName: 'cpu', restartPolicy: 'RestartContainer' }] }),
    ]);
    s.patch('pods/p', { spec: { containers: [{ name: 'c', ...requests('4') }] } }, 'resize');
    s.given('a new kubelet', () => {
      for (const type of ['kill', 'restart'] as const) s.apply({ type, process: 'kubelet/node-1' });
      s.wait(2);
    });
    s.delete('pods/other');
    s.wait(6);
  },
);

story('missing-inputs', 'a pod waits for its Secret with growing pauses, and for a key of its environment', (s) => {
  const env = [{ name: 'A', valueFrom: { secretKeyRef: { name: 's', key: 'a' } } }];
  const volumes = [{ name: 'v', secret: { secretName: 's', items: [{ key: 'b', path: 'b' }] } }];
  s.addPod('p', [shell('echo $A $(cat /v/b)', { env, volumeMounts: [{ name: 'v', mountPath: '/v' }] })], {
    volumes,
    restartPolicy: 'Never',
  });
  s.showLog('p');
  s.create('secrets/s');
  s.wait(2);
  s.patch('secrets/s', { stringData: { b: 'second' } });
  s.wait(9);
  s.patch('secrets/s', { stringData: { a: 'first' } });
  s.wait(18);
  s.showLog('p');
});

story('sandbox', 'a pod gets no sandbox while its RuntimeClass names an unknown handler', (s) => {
  s.create('runtimeclasses/odd', { handler: 'odd' });
  s.addPod('p', [nginx()], { runtimeClassName: 'odd' });
  s.delete('runtimeclasses/odd');
  s.wait(15);
});
