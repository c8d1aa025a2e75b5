// Gives situations to Traefik in one simulated cluster, and collects its answers with the simulated curl.
import { pathOf } from '../../api/kind.ts';
import { kindOf } from '../../api/registry.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { invariant } from '../../base/sim/invariant.ts';
import { bootedCluster } from '../fixtures/boot.ts';
import { ClusterClient } from '../fixtures/cluster-client.ts';
import { answerOf, type Outcome, type Response } from './answer.ts';
import { sharedManifests, TRAEFIK, traefikDeployment } from './manifests.ts';
import { BALANCER_ADDRESS } from './shared-objects.ts';
import { ENTRY_POINTS, type Manifest, objectsOf, optionsOf, parseRequest, type Situation } from './situation.ts';

interface WithStatus extends KubeObject {
  readonly status?: {
    readonly phase?: string;
    readonly podIP?: string;
    readonly loadBalancer?: { readonly ingress?: readonly { readonly ip?: string }[] };
  };
}

const CORE = '/api/v1/namespaces/default';
/** The real Traefik writes the status of an Ingress before it routes to it, so both get the same time. */
const SETTLE_SECONDS = 5;
const SEPARATOR = '=====';

export class SimulatedTraefik {
  readonly #client = new ClusterClient(bootedCluster({ workers: 1, addons: true }));
  readonly #version: string;
  #running: Manifest | undefined;
  #clients = 0;

  constructor(version: string) {
    this.#version = version;
    for (const manifest of sharedManifests()) this.#create(manifest);
    this.#client.runUntil(() => this.#addressesOf(`${CORE}/services/balancer`).length > 0);
    this.#client.run(20);
  }

  /** It deletes the objects of the situation afterwards, so that the cluster can be used for the next one. */
  ask(situation: Situation): Outcome {
    const created: Manifest[] = [];
    try {
      const address = this.#start(optionsOf(situation, (name) => `:${ENTRY_POINTS[name]}`));
      for (const manifest of objectsOf(situation)) {
        this.#create(manifest);
        created.push(manifest);
      }
      this.#client.run(SETTLE_SECONDS);
      const outputs = this.#run(situation.requests.map((text) => curlCommand(text, address)));
      const answers = Object.fromEntries(
        situation.requests.map((text, at) => [text, answerOf(responseIn(outputs[at] ?? ''), situation)]),
      );
      return situation.compares === 'status' ? { answers, addresses: this.#statusOf(created) } : { answers };
    } finally {
      for (const manifest of created) this.#client.delete(objectPath(manifest));
    }
  }

  /** Replaces Traefik if it has other options, and returns the address of its pod. */
  #start(options: readonly string[]): string {
    const wanted = traefikDeployment(this.#version, options);
    const pods = (): readonly WithStatus[] =>
      this.#client.list<WithStatus>(`/api/v1/namespaces/${TRAEFIK.namespace}/pods`);
    if (JSON.stringify(wanted) !== JSON.stringify(this.#running)) {
      if (this.#running !== undefined) this.#client.delete(objectPath(this.#running));
      this.#client.runUntil(() => pods().length === 0);
      this.#create(wanted);
      this.#running = wanted;
    }
    this.#client.runUntil(() => pods()[0]?.status?.phase === 'Running');
    return pods()[0]?.status?.podIP ?? '';
  }

  /** Runs the commands in a new pod, and returns the output of each. */
  #run(commands: readonly string[]): readonly string[] {
    const name = `client-${++this.#clients}`;
    const path = `${CORE}/pods/${name}`;
    const script = commands.map((each) => `${each}; echo ${SEPARATOR}`).join('\n');
    const containers = [{ name: 'curl', image: 'curlimages/curl:8.14.1', command: ['sh', '-c', script] }];
    this.#client.post(`${CORE}/pods`, { metadata: { name }, spec: { restartPolicy: 'Never', containers } });
    this.#client.runUntil(() => this.#client.get<WithStatus>(path).status?.phase === 'Succeeded');
    const log = this.#client.text(`${path}/log`);
    this.#client.delete(path);
    return log.split(`${SEPARATOR}\n`);
  }

  #statusOf(manifests: readonly Manifest[]): NonNullable<Outcome['addresses']> {
    const balancer = this.#addressesOf(`${CORE}/services/balancer`)[0]?.ip;
    const asRecorded = (manifest: Manifest): readonly unknown[] =>
      this.#addressesOf(objectPath(manifest)).map((each) =>
        each.ip === balancer ? { ...each, ip: BALANCER_ADDRESS } : each,
      );
    return Object.fromEntries(
      manifests.filter(({ kind }) => kind === 'Ingress').map((each) => [each.metadata.name, asRecorded(each)]),
    );
  }

  #addressesOf(path: string): readonly { readonly ip?: string }[] {
    return this.#client.get<WithStatus>(path).status?.loadBalancer?.ingress ?? [];
  }

  #create(manifest: Manifest): void {
    this.#client.post(collectionPath(manifest), manifest);
  }
}

function collectionPath({ apiVersion, kind, metadata }: Manifest): string {
  const found = kindOf(apiVersion, kind);
  invariant(found !== undefined, () => `${kind} is not a known kind`);
  return pathOf(found, metadata.namespace);
}

function objectPath(manifest: Manifest): string {
  return `${collectionPath(manifest)}/${manifest.metadata.name}`;
}

/** The command prints what `curl -v` reports, then `BODY:` and the body. */
function curlCommand(text: string, address: string): string {
  const { method, isTls, host, target, entryPoint, header } = parseRequest(text);
  const port = ENTRY_POINTS[entryPoint];
  const server = isTls ? host.replace(/:\d+$/, '') : address;
  const headers = [`Host: ${host}`, ...(header === undefined ? [] : [header])].map((each) => `-H '${each}'`).join(' ');
  const url = `${isTls ? 'https' : 'http'}://${server}:${port}${target}`;
  const curl = `curl -skv -m 5 -X ${method} --resolve ${server}:${port}:${address} ${headers} '${url}'`;
  return `${curl} 2>&1 >/tmp/body; echo BODY:; cat /tmp/body`;
}

/** If curl got no response, the status is 0 and the body is curl's report. */
function responseIn(output: string): Response {
  const [report = '', body = ''] = output.split('BODY:\n');
  const status = Number(/^< HTTP\/\S+ (\d+)/m.exec(report)?.[1] ?? 0);
  const location = /^< location: (\S+)/im.exec(report)?.[1];
  const certificate = /^\* +subject: .*?CN=([^;\n]*)/m.exec(report)?.[1];
  return { status, body: status === 0 ? report : body, location, certificate };
}
