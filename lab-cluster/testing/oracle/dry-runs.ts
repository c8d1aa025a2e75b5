// Sends manifests to a real API server as dry runs with strict validation, in the namespace default.
import { readFileSync } from 'node:fs';
import https from 'node:https';
import { parse } from 'yaml';
import type { ApiResponse } from '../../api/shared/requests/request.ts';
import { isMap, stringAt, valueAt } from '../../clients/kubectl/values.ts';
import { readDocument } from '../../clients/kubectl/yaml-documents.ts';
import { collectionPath, RestMapper } from '../../clients/kubectl/resources.ts';

export interface Verdict {
  /** The error of the server or of kubectl. Absent if the server would create the object. */
  readonly refusal?: string;
  /** The rejection depends on the state of the cluster, so the editor cannot detect it. */
  readonly isAboutCluster?: boolean;
}

export class DryRuns {
  readonly #server: string;
  readonly #agent: https.Agent;
  readonly #mapper: RestMapper;

  constructor(kubeconfig: string) {
    const config: unknown = parse(kubeconfig);
    const cluster = valueAt(config, ['clusters', 0, 'cluster']);
    const user = valueAt(config, ['users', 0, 'user']);
    this.#server = stringAt(cluster, 'server') ?? '';
    this.#agent = new https.Agent({
      keepAlive: true,
      ca: keyText(cluster, 'certificate-authority'),
      cert: keyText(user, 'client-certificate'),
      key: keyText(user, 'client-key'),
    });
    this.#mapper = new RestMapper({
      request: async ({ method, path }) => await this.#send(method, path),
      watch: () => ({ cancel: () => undefined }),
    });
  }

  async ask(text: string): Promise<Verdict> {
    const read = readDocument(text);
    if (!read.ok) return await this.#askUnreadable(text);
    const items = valueAt(read.value, ['items']);
    const isList = stringAt(read.value, 'kind')?.endsWith('List') === true && Array.isArray(items);
    if (!isList) return await this.#askObject(read.value);
    const verdicts: Verdict[] = [];
    for (const item of items) verdicts.push(await this.#askObject(item));
    const refusals = verdicts.flatMap(({ refusal }) => refusal ?? []);
    return refusals.length === 0
      ? {}
      : { refusal: refusals.join('\n'), isAboutCluster: verdicts.some((one) => one.isAboutCluster === true) };
  }

  async #askObject(object: unknown): Promise<Verdict> {
    const apiVersion = stringAt(object, 'apiVersion') ?? '';
    const kind = stringAt(object, 'kind') ?? '';
    const unset = [apiVersion === '' ? ['apiVersion not set'] : [], kind === '' ? ['kind not set'] : []].flat();
    if (unset.length > 0) return { refusal: unset.join(', ') };
    const resource = await this.#mapper.find(apiVersion, kind);
    if (resource === undefined)
      return {
        refusal: `no matches for kind "${kind}" in version "${apiVersion}"`,
        isAboutCluster: apiVersion.includes('.'),
      };
    const metadata = valueAt(object, ['metadata']);
    const { namespace: _namespace, ...rest } = isMap(metadata) ? metadata : {};
    const sent = isMap(object) && isMap(metadata) ? { ...object, metadata: rest } : object;
    const path = `${collectionPath(resource, 'default')}?dryRun=All&fieldValidation=`;
    const strict = verdictOf(await this.#send('POST', `${path}Strict`, JSON.stringify(sent)));
    if (strict.refusal?.includes('strict decoding error') !== true) return strict;
    // With unknown fields the server does not validate the others, so a second request ignores unknown fields.
    const { refusal = '' } = verdictOf(await this.#send('POST', `${path}Ignore`, JSON.stringify(sent)));
    return { refusal: `${strict.refusal}\n${refusal}`.trimEnd() };
  }

  /** Sends text that is not valid YAML. The server parses it with the same library as kubectl. */
  async #askUnreadable(text: string): Promise<Verdict> {
    return verdictOf(
      await this.#send('POST', '/api/v1/namespaces/default/configmaps?dryRun=All', text, 'application/yaml'),
    );
  }

  async #send(method: string, path: string, body?: string, type = 'application/json'): Promise<ApiResponse> {
    return await new Promise((resolve, reject) => {
      const headers = body === undefined ? {} : { 'content-type': type, 'content-length': Buffer.byteLength(body) };
      const request = https.request(`${this.#server}${path}`, { method, agent: this.#agent, headers }, (response) => {
        const chunks: Buffer[] = [];
        response.on('data', (chunk: Buffer) => chunks.push(chunk));
        response.on('end', () => {
          const text = Buffer.concat(chunks).toString();
          // For an unknown path the server responds with plain text.
          resolve({
            code: response.statusCode ?? 0,
            body: text.startsWith('{') ? (JSON.parse(text) as ApiResponse['body']) : undefined,
          });
        });
      });
      request.on('error', reject);
      request.end(body);
    });
  }
}

/** Reads a certificate or key from the kubeconfig, or from the file that it names. */
function keyText(entry: unknown, field: string): Buffer {
  const data = stringAt(entry, `${field}-data`);
  return data === undefined ? readFileSync(stringAt(entry, field) ?? '') : Buffer.from(data, 'base64');
}

function verdictOf({ code, body }: ApiResponse): Verdict {
  const message = stringAt(body, 'message') ?? '';
  // The server checks last whether the name exists, so the object is valid.
  if (code < 300 || code === 409) return {};
  return { refusal: message, isAboutCluster: code === 404 || code === 403 || message.includes('failed to allocate') };
}
