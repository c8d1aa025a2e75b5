// A whole cluster with the Gateway API, for tests: applies objects, sends requests and reads conditions.
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { GATEWAY_GROUP, type Gateway, type HttpRoute } from '../api/gateway/types.ts';
import type { Condition } from '../api/shared/object/object.ts';
import { ScriptRunner } from '../features/computer/script-runner.ts';
import { bootedCluster } from './boot.ts';

export class GatewayLab {
  readonly cluster = bootedCluster({ seed: 7, addons: true });
  readonly #runner = new ScriptRunner(this.cluster);

  /** Applies files of the sample. */
  install(...files: readonly string[]): void {
    for (const file of files) this.applyText(readFileSync(`walkthroughs/samples/gateway-api/${file}`, 'utf8'));
  }

  /** Returns what the script printed. */
  run(script: string): string {
    return this.#runner.run(script).output.trim();
  }

  applyText(text: string): void {
    this.#runner.writeFile('objects.yaml', text);
    expect(this.#runner.run('kubectl apply --server-side -f objects.yaml && sleep 1')).toMatchObject({ exitCode: 0, stderr: '' });
  }

  /** `key`: `name` or `namespace/name`. */
  apply(kind: string, key: string, spec: object): void {
    const [name, namespace] = key.split('/').reverse();
    this.applyText(JSON.stringify({ apiVersion: `${GATEWAY_GROUP}/v1`, kind, metadata: { name, namespace }, spec }));
  }

  /** A Deployment and a Service with the port 80, whose pod answers with the request and `"service": NAME`. */
  addBackend(name: string, namespace = 'default'): void {
    this.run(`kubectl -n ${namespace} run ${name} --image=registry.k8s.io/gateway-api/echo-basic:v1.5.1 --env=SERVICE_NAME=${name}
      kubectl -n ${namespace} expose pod ${name} --port=80 --target-port=3000`);
  }

  gateway(name: string): Gateway {
    return this.cluster.objectAt(`gateways.${GATEWAY_GROUP}/default/${name}`) as Gateway;
  }

  addressOf(gateway: string): string {
    return this.gateway(gateway).status?.addresses?.[0]?.value ?? '';
  }

  /** For each parent, the reasons of its conditions. */
  reasonsOfRoute(key: string): readonly string[] {
    const route = this.cluster.objectAt(`httproutes.${GATEWAY_GROUP}/${key}`) as HttpRoute;
    return (route.status?.parents ?? []).map(({ conditions }) => reasons(conditions));
  }

  why(plural: string, key: string): string | undefined {
    return this.cluster.why(`${plural}.${GATEWAY_GROUP}/${key}`)?.text;
  }

  /** The name of the backend that answers, or else the status code. */
  answerTo(curlArguments: string): string {
    const output = this.run(`curl -sk -m 20 -w '%{http_code}' ${curlArguments}`);
    return /"service": "(.*)"/.exec(output)?.[1] ?? output.slice(-3);
  }
}

export function reasons(conditions: readonly Condition[] = []): string {
  return conditions.map(({ reason }) => reason).join(' ');
}
