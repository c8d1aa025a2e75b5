// Gets each kind of credential that a served cluster issues, and asks a cluster which user it sees behind them.
import { readFileSync } from 'node:fs';
import https from 'node:https';
import { setTimeout as sleep } from 'node:timers/promises';
import { requestFor, requesterKey } from '../fixtures/certificate-requests.ts';
import { ask, type HttpResponse, type RequestOptions } from '../fixtures/served-lab.ts';

/** Two tokens of the service account `default/robot`, and a certificate of the user `jane`. */
export interface Credentials {
  readonly token: string;
  /** From the Secret `default/robot`. */
  readonly secretToken: string;
  readonly cert: string;
  readonly key: string;
}

const ROBOT = 'system:serviceaccount:default:robot';
export const ACCEPTED = [ROBOT, ROBOT, 'jane'];
export const REJECTED = [401, 401, 401];
const DEFAULT = '/api/v1/namespaces/default';
const REQUESTS = '/apis/certificates.k8s.io/v1/certificatesigningrequests';

export class ClusterUser {
  readonly #server: string;
  readonly #tls: https.AgentOptions;

  /** Takes only the authority and the user from the kubeconfig, because an earlier one names another port. */
  constructor(
    { server, kubeconfig }: { readonly server: string; readonly kubeconfig: string },
    config = readFileSync(kubeconfig, 'utf8'),
  ) {
    const field = (name: string): Buffer =>
      Buffer.from(new RegExp(`${name}-data: (.*)`).exec(config)?.[1] ?? '', 'base64');
    this.#server = server;
    this.#tls = { ca: field('certificate-authority'), cert: field('client-certificate'), key: field('client-key') };
  }

  /** `tls` replaces the user's certificate. */
  send(
    method: string,
    path: string,
    options: RequestOptions = {},
    tls: https.AgentOptions = this.#tls,
  ): Promise<HttpResponse> {
    return ask(new https.Agent({ ...tls, ca: this.#tls.ca }), method, `${this.#server}${path}`, options);
  }

  /** Throws unless the request succeeds. */
  async call<T>(method: string, path: string, body?: object): Promise<T> {
    const { code, text } = await this.send(method, path, { body });
    if (code >= 300) throw new Error(`${method} ${path}: ${text}`);
    return JSON.parse(text) as T;
  }

  /** Waits until the object has the field, and returns its decoded value. */
  async awaitField(path: string, part: 'data' | 'status', name: string): Promise<string> {
    for (; ; await sleep(20)) {
      const value = (await this.call<Record<string, Record<string, string> | undefined>>('GET', path))[part]?.[name];
      if (value !== undefined) return value.startsWith('-----') ? value : Buffer.from(value, 'base64').toString();
    }
  }

  async createRobot(): Promise<void> {
    await this.call('POST', `${DEFAULT}/serviceaccounts`, { metadata: { name: 'robot' } });
    const metadata = { name: 'robot', annotations: { 'kubernetes.io/service-account.name': 'robot' } };
    await this.call('POST', `${DEFAULT}/secrets`, { metadata, type: 'kubernetes.io/service-account-token' });
  }

  /** The certificate is in the group of the administrators. */
  async issue(): Promise<Credentials> {
    const { status } = await this.call<{ status: { token: string } }>(
      'POST',
      `${DEFAULT}/serviceaccounts/robot/token`,
      { spec: {} },
    );
    const request = requestFor('jane', ['kubeadm:cluster-admins']);
    const spec = { request, signerName: 'kubernetes.io/kube-apiserver-client', usages: ['client auth'] };
    const created = await this.call<{ metadata: { name: string } }>('POST', REQUESTS, {
      metadata: { generateName: 'jane-' },
      spec,
    });
    const path = `${REQUESTS}/${created.metadata.name}`;
    await this.call('PUT', `${path}/approval`, {
      ...created,
      status: { conditions: [{ type: 'Approved', status: 'True' }] },
    });
    const cert = await this.awaitField(path, 'status', 'certificate');
    return {
      token: status.token,
      secretToken: await this.awaitField(`${DEFAULT}/secrets/robot`, 'data', 'token'),
      cert,
      key: requesterKey,
    };
  }

  /** The user's name, or the status of the rejection. */
  async userOf(credential: string | https.AgentOptions): Promise<string | number> {
    const isToken = typeof credential === 'string';
    const options = { body: {}, headers: isToken ? { authorization: `Bearer ${credential}` } : {} };
    const { code, text } = await this.send(
      'POST',
      '/apis/authentication.k8s.io/v1/selfsubjectreviews',
      options,
      isToken ? {} : credential,
    );
    return code === 201
      ? (JSON.parse(text) as { status: { userInfo: { username: string } } }).status.userInfo.username
      : code;
  }

  usersOf({ token, secretToken, cert, key }: Credentials): Promise<readonly (string | number)[]> {
    return Promise.all([token, secretToken, { cert, key }].map((credential) => this.userOf(credential)));
  }

  /** The authorities that aggregated servers trust for the API server's requests. */
  frontProxyAuthorities(): Promise<string> {
    const path = '/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication';
    return this.awaitField(path, 'data', 'requestheader-client-ca-file');
  }
}
