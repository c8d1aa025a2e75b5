// A real simulated cluster in a web worker for the development page, for recordings and for manual tests.
import type { ApiRequest, PacketOrder } from '../../lab-cluster/index.ts';
import type { LabMessage, LabState } from '../../lab-cluster/host/protocol.ts';
import type { ToView } from '../protocol.ts';
import type { LabEvent, LiveLab } from './live-lab-types.ts';

export function createLiveLab(workerUrl: string): LiveLab {
  const worker = new Worker(workerUrl);
  const waiting = new Map<
    number,
    { readonly resolve: (value: never) => void; readonly reject: (error: Error) => void }
  >();
  let lastId = 0;
  let state: LabState | null = null;
  let ready = false;
  const commands: string[] = [];
  let onEvent: ((message: LabEvent) => void) | undefined;
  const send = (message: ToView) => dispatchEvent(new MessageEvent('message', { data: message }));

  worker.onmessage = (event: MessageEvent<LabMessage>) => {
    const message = event.data;
    if ('event' in message) {
      onEvent?.(message);
      if (message.event === 'state') {
        state = message.state;
        if (ready) send({ type: 'state', state });
      } else if (message.event === 'picture') {
        send({ type: 'picture', delta: message.delta, cursor: message.cursor });
      } else if (message.event === 'application') {
        send({ type: 'application', delta: message.delta, traffic: message.traffic, cursor: message.cursor });
      }
      return;
    }
    const call = waiting.get(message.id);
    waiting.delete(message.id);
    if ('error' in message) {
      call?.reject(new Error(message.error));
    } else {
      call?.resolve(message.result as never);
    }
  };

  const call: LiveLab['call'] = (method, params) =>
    new Promise((resolve, reject) => {
      lastId++;
      waiting.set(lastId, { resolve: resolve as (value: never) => void, reject });
      worker.postMessage({ id: lastId, method, params });
    });

  return {
    call,
    send,
    commands,
    onEvent: (listener) => void (onEvent = listener),
    start() {
      ready = true;
      send({ type: 'state', state });
    },
    api: {
      call: ({ method, params }) => call(method, params),
      startCluster: () => void call('start', { workers: 3 }),
      applyFault({ wish }) {
        void call('fault', { action: 'apply', fault: 'kill', ...wish }).then(() => send({ type: 'showFault' }));
      },
      enter: ({ command, object }) => void commands.push(`${command} ${object}`),
      findLine: () => Promise.resolve(''),
      changeFile({ changes, operation }) {
        commands.push(`${operation} ${changes[0]?.path.at(-1)}`);
        return Promise.resolve(operation === 'find' ? 'web.yaml' : 'This page has no files.');
      },
    },
  };
}

export function deploymentRequest(name: string, replicas: number, image = 'nginx:1.27'): ApiRequest {
  const labels = { app: name };
  const container = {
    name: 'main',
    image,
    ports: [{ name: 'http', containerPort: 80 }],
    resources: { requests: { cpu: '100m', memory: '64Mi' } },
  };
  const body = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, labels },
    spec: {
      replicas,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [container] } },
    },
  };
  return {
    method: 'POST',
    path: '/apis/apps/v1/namespaces/default/deployments',
    query: { fieldManager: 'kubectl-client-side-apply' },
    body,
  };
}

function dryRun(request: ApiRequest): ApiRequest {
  return { ...request, query: { ...request.query, dryRun: 'All' } };
}

export function serviceRequest(name: string, type = 'LoadBalancer'): ApiRequest {
  const body = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name },
    spec: { type, selector: { app: name }, ports: [{ name: 'http', port: 80, targetPort: 'http' }] },
  };
  return {
    method: 'POST',
    path: '/api/v1/namespaces/default/services',
    query: { fieldManager: 'kubectl-client-side-apply' },
    body,
  };
}

function scaleRequest(name: string, replicas: number): ApiRequest {
  return {
    method: 'PATCH',
    path: `/apis/apps/v1/namespaces/default/deployments/${name}`,
    headers: { 'content-type': 'application/merge-patch+json' },
    query: { fieldManager: 'kubectl-client-side-apply' },
    body: { spec: { replicas } },
  };
}

const rollRequest: ApiRequest = {
  ...scaleRequest('web', 0),
  body: { spec: { minReadySeconds: 500, template: { metadata: { annotations: { run: '2' } } } } },
};

const typoSource = { object: 'deployments/default/typo', file: 'typo.yaml' };

async function applyTypo(lab: LiveLab, replicas: string): Promise<void> {
  lab.send({ type: 'editorState', patch: { sources: [typoSource] } });
  lab.send({
    type: 'editorState',
    patch: { faultyLines: { [`${typoSource.object} spec.template.spec.containers.0.image`]: 17 } },
  });
  await lab.call('api', deploymentRequest('typo', Number(replicas || '1'), 'ngnix:1.27'));
}

/** `words`: `FAULT@TARGET`, or `FAULT@TARGET@TO` for a link. */
async function applyFault(lab: LiveLab, words: string): Promise<void> {
  const [fault = '', target = '', to] = words.split('@');
  await lab.call('fault', { action: 'apply', fault, target, ...(to !== undefined && { parameters: { to } }) });
}

/** `target` is the name of a Service, or a whole order as JSON. */
async function sendRequest(lab: LiveLab, target: string): Promise<void> {
  const order = target.startsWith('{')
    ? (JSON.parse(target) as PacketOrder)
    : { service: `default/${target || 'web'}` };
  lab.send({ type: 'showPacket', walk: await lab.call('packet', order) });
}

async function fillStore(lab: LiveLab, configMaps: number): Promise<void> {
  for (let index = 0; index < configMaps; index++) {
    const body = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: `large-${index}` },
      data: { text: 'x'.repeat(500_000) },
    };
    await lab.call('api', { method: 'POST', path: '/api/v1/namespaces/default/configmaps', body });
  }
}

/** Pods of an image without a file allow every request. Until they are ready, the call fails. */
async function addWebhooks(lab: LiveLab, names: readonly string[]): Promise<void> {
  await lab.call('api', deploymentRequest('policy', 1, 'shop/policy:1'));
  await lab.call('api', serviceRequest('policy', 'ClusterIP'));
  const webhook = {
    clientConfig: { service: { namespace: 'default', name: 'policy', port: 80 } },
    rules: [{ operations: ['CREATE'], apiGroups: ['apps'], apiVersions: ['v1'], resources: ['deployments'] }],
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
  };
  const path = '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations';
  const webhooks = names.map((name) => ({ name: `${name}.example.com`, ...webhook }));
  await lab.call('api', { method: 'POST', path, body: { metadata: { name: 'policy' }, webhooks } });
}

/** The actions that are one request. */
const requests: Readonly<Record<string, (argument: string) => ApiRequest>> = {
  deploy: (argument) => deploymentRequest('web', Number(argument || '3')),
  bad: (argument) => deploymentRequest('api', Number(argument || '2'), 'busybox:1.36'),
  dry: (argument) => dryRun(deploymentRequest('web', Number(argument || '3'))),
  refused: () => deploymentRequest('Web', 1),
  service: (argument) => serviceRequest('web', argument || 'LoadBalancer'),
  scale: (argument) => scaleRequest('web', Number(argument)),
  own: (name) => deploymentRequest(name || 'shop', 2, `example/${name || 'shop'}:1.4`),
  serviceOf: (name) => serviceRequest(name, 'LoadBalancer'),
  roll: () => rollRequest,
  namespace: (name) => ({ method: 'POST', path: '/api/v1/namespaces', body: { metadata: { name } } }),
  deployIn: (namespace) => ({
    ...deploymentRequest('web', 1),
    path: `/apis/apps/v1/namespaces/${namespace}/deployments`,
  }),
};

/** Performs actions in the cluster. `words` is a list such as `deploy,service,idle,packet`. */
export async function perform(lab: LiveLab, words: readonly string[]): Promise<void> {
  for (const word of words) {
    const [verb = '', argument = ''] = word.split('~');
    switch (verb) {
      case 'typo':
        await applyTypo(lab, argument);
        break;
      case 'file':
        await applyNamedFile(lab, argument);
        break;
      case 'preview':
        lab.send({
          type: 'editorState',
          patch: { draft: argument === '' ? undefined : await (await import('./apply-file.ts')).previewOf(argument) },
        });
        break;
      case 'shell':
        await (await import('./type-commands.ts')).typeCommands(lab, decodeURIComponent(argument));
        break;
      case 'traffic':
        await lab.call('setTraffic', { action: 'start', target: `services/default/${argument || 'web'}` });
        break;
      case 'no-traffic':
        await lab.call('setTraffic', { action: 'stop' });
        break;
      case 'cardAction':
        await actionWorkload(lab, argument.split('@'));
        break;
      case 'waits':
        void lab.call('api', deploymentRequest('patient', 1));
        break;
      case 'webhook':
        await addWebhooks(lab, (argument || 'policy').split('@'));
        break;
      case 'idle':
        await lab.call('runToIdle', { limitMs: 120_000 });
        break;
      case 'skip':
        await lab.call('skip', { ms: Number(argument) });
        break;
      case 'pause':
      case 'resume':
        await lab.call(verb, null);
        break;
      case 'speed':
        await lab.call('speed', { speed: argument === 'max' ? 'max' : Number(argument) });
        break;
      case 'kill':
        await lab.call('kill', { process: argument });
        break;
      case 'fault':
        await applyFault(lab, argument);
        break;
      case 'fill':
        await fillStore(lab, Number(argument));
        break;
      case 'packet':
        await sendRequest(lab, argument);
        break;
      case 'introduce':
        await introduce(lab);
        break;
      default:
        await performOther(lab, verb, argument);
    }
  }
}

async function performOther(lab: LiveLab, verb: string, argument: string): Promise<unknown> {
  if (verb === 'openFolder') return (await import('./apply-folder.ts')).openFolder(lab, argument);
  const [name = '', variant] = argument.split('@');
  if (verb === 'folder') return (await import('./apply-folder.ts')).applyFolder(lab, name, variant);
  const request = requests[verb]?.(argument);
  if (request === undefined) throw new Error(`the page cannot ${verb}`);
  return lab.call('api', request);
}

async function applyNamedFile(lab: LiveLab, name: string): Promise<void> {
  const { applyFile } = await import('./apply-file.ts');
  const settle = () => lab.call('skip', { ms: 2000 });
  await applyFile({ request: (request) => lab.call('api', request), settle }, name);
}

async function actionWorkload(lab: LiveLab, [name = '', label = '']: readonly string[]): Promise<void> {
  await lab.call('cardAction', { address: { kind: 'workload', name }, label });
}

async function introduce(lab: LiveLab): Promise<void> {
  const [newest] = await lab.call('episodes', { limit: 1 });
  lab.send({ type: 'showEpisode', isFirst: true, episode: newest ?? { root: 0, title: '' } });
}
