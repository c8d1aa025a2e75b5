// A cluster in this process, in virtual time, with the built-in kubectl. Like the recorded one, it has no nodes and no
// scheduler.
import { objectText } from '../../api/shared/go/json-text.ts';
import type { ApiRequest, ApiResponse, StreamFrame, UserInfo } from '../../api/shared/requests/request.ts';
import { responseHeaders } from '../../api/shared/requests/response-headers.ts';
import { encodeBase64 } from '../../base/text/base64.ts';
import { type DialAnswer, type DialRequest, TIMED_OUT } from '../../components/apiserver/webhooks/dial.ts';
import type { ComputerLink } from '../../features/computer/computer-link.ts';
import { createDirectLink } from '../../features/computer/direct-link.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import type { Cluster } from '../../index.ts';
import { apiRequestOf, bodyOf } from '../../host/node/https/http-request.ts';
import { bootedCluster } from '../fixtures/boot.ts';
import { aggregatedAnswer, callOf, webhookAnswer } from './mock-servers.ts';
import type { HookCall, RecordedRequest, Recording } from './recording.ts';
import { type Answer, bodyText, type ClosedWatch, type KubectlResult, TAKEOVER_MS, type Target } from './target.ts';

const ADMIN: UserInfo = { name: 'oracle-admin', uid: 'oracle-admin', groups: ['system:masters'] };
const USERS = { admin: ADMIN, bob: { name: 'bob', groups: [] }, nobody: undefined } as const;
const NO_ANSWER: Answer = { status: 0, headers: {}, text: '' };
const CALL_MS = 2;
/** Longer than the API server's own limit for a request. */
const MAX_MS = 70_000;

export class SimulatedTarget implements Target {
  readonly servers: Target['servers'];
  readonly calls: HookCall[] = [];
  readonly day: string;
  readonly #cluster: Cluster;
  #runner: ScriptRunner | undefined;
  #streams = 0;

  constructor(recording: Recording) {
    this.day = recording.day;
    this.#cluster = bootedCluster({ workers: 0, calendarMs: Date.parse(`${recording.day}T13:00:00Z`) });
    this.#cluster.apply({ type: 'kill', process: 'kube-scheduler' });
    this.servers = {
      hooksPort: 28_443,
      aggregatedPort: 28_444,
      caBundle: encodeBase64(this.#cluster.signerCertificate),
    };
    this.#cluster.computerCalls.caller = (call, request) => {
      const { answer, afterMs } = this.#answer(recording, request);
      const reply = (): void => this.#cluster.apply({ type: 'reply', call, answer });
      this.#cluster.parts.kubectl.sim.clock.after(Math.round(afterMs * 1000), false, reply);
      return true;
    };
  }

  send(recorded: RecordedRequest): Promise<Answer> {
    let answer: Answer | undefined;
    this.#cluster.apply({ type: 'api', request: requestOf(recorded), bare: true }, (output) => {
      if (output.type === 'api') answer = output.fault === undefined ? answerOf(output.response) : NO_ANSWER;
    });
    this.#runUntil(() => answer !== undefined);
    return Promise.resolve(answer ?? NO_ANSWER);
  }

  watch(recorded: RecordedRequest): () => Promise<ClosedWatch> {
    const cluster = this.#cluster;
    const openedUs = cluster.nowUs;
    let answer = NO_ANSWER;
    let closedUs: number | undefined;
    cluster.apply(
      { type: 'open', stream: ++this.#streams, request: { ...requestOf(recorded), canStream: true } },
      (output) => {
        if (output.type === 'api') answer = answerOf(output.response);
        else if (output.type === 'frame') answer = { ...answer, text: answer.text + frameText(output.frame) };
        else if (output.type === 'end') closedUs = cluster.nowUs;
      },
    );
    return () => {
      this.#runUntil(() => closedUs !== undefined);
      return Promise.resolve({ ...answer, closedAtMs: ((closedUs ?? cluster.nowUs) - openedUs) / 1000 });
    };
  }

  kubectl(words: readonly string[], stdin: string): Promise<KubectlResult> {
    this.#runner ??= new ScriptRunner(this.#cluster, { link: linkOfAdmin(this.#cluster) });
    this.#runner.writeFile('stdin', stdin);
    const quoted = words.map((word) => `'${word.replaceAll("'", "'\\''")}'`);
    const { exitCode, stdout, stderr } = this.#runner.run(`kubectl ${quoted.join(' ')} < stdin`, MAX_MS);
    return Promise.resolve({ exit: exitCode, stdout, stderr });
  }

  wait(ms: number): Promise<void> {
    this.#cluster.runUntil(this.#cluster.nowUs + ms * 1000);
    return Promise.resolve();
  }

  setControllers(state: 'halted' | 'running'): Promise<void> {
    this.#cluster.apply({ type: state === 'halted' ? 'kill' : 'restart', process: 'kube-controller-manager' });
    return this.wait(state === 'halted' ? 0 : TAKEOVER_MS);
  }

  close(): Promise<void> {
    return Promise.resolve();
  }

  /** What the host of a cluster would report after a real call. */
  #answer(recording: Recording, request: DialRequest): { readonly answer: DialAnswer; readonly afterMs: number } {
    const { port, caBundle, method, target, timeoutMs } = request;
    const failure = (problem: string, afterMs = CALL_MS) => ({
      answer: { ok: false, problem, tookMs: afterMs } as const,
      afterMs,
    });
    const { hooksPort, aggregatedPort } = this.servers;
    if (port !== hooksPort && port !== aggregatedPort)
      return failure(`dial tcp 127.0.0.1:${port}: connect: connection refused`);
    if (caBundle !== undefined && caBundle !== this.servers.caBundle)
      return failure('tls: failed to verify certificate: x509: certificate signed by unknown authority');
    // Of a repeated header, the recorder noted the last value.
    const sent = Object.fromEntries(request.headers.map(([name, value]) => [name.toLowerCase(), value]));
    const headers = { 'accept-encoding': 'gzip', ...sent };
    const call = callOf(method, target, headers, Buffer.from(request.body, 'latin1').toString());
    this.calls.push(call);
    const mock = port === hooksPort ? webhookAnswer(recording, call) : aggregatedAnswer(recording, call);
    if (mock === undefined) return failure('EOF');
    if (mock.delayMs >= timeoutMs) return failure(TIMED_OUT, timeoutMs);
    const [afterMs, body] = [CALL_MS + mock.delayMs, Buffer.from(mock.text).toString('latin1')];
    return {
      answer: { ok: true, code: mock.status, headers: Object.entries(mock.headers), body, tookMs: afterMs },
      afterMs,
    };
  }

  #runUntil(isDone: () => boolean): void {
    const endUs = this.#cluster.nowUs + MAX_MS * 1000;
    while (!isDone() && this.#cluster.nowUs < endUs && this.#cluster.step());
  }
}

/** The request as the HTTPS server passes it on. */
function requestOf(recorded: RecordedRequest): ApiRequest {
  const { method, path: url, headers, as_ } = recorded;
  const user = USERS[as_];
  const rawHeaders = Object.entries({ ...headers, 'Accept-Encoding': 'identity' }).flat();
  const request = apiRequestOf(
    { method, url, rawHeaders },
    user === undefined ? { type: 'anonymous' } : { type: 'user', user },
  );
  const body = bodyOf(Buffer.from(bodyText(recorded)), headers['Content-Type'], request.path);
  return body === undefined ? request : { ...request, body };
}

function answerOf(response: ApiResponse): Answer {
  const { code, raw, body } = response;
  const encoded = body === undefined ? '' : `${objectText(body)}\n`;
  const text = raw?.bytes === undefined ? (raw?.text ?? encoded) : new TextDecoder().decode(raw.bytes);
  return { status: code, headers: responseHeaders(response), text };
}

function frameText(frame: StreamFrame): string {
  if ('text' in frame) return frame.text;
  return 'bytes' in frame
    ? new TextDecoder().decode(frame.bytes)
    : `{"type":"${frame.type}","object":${objectText(frame.object)}}\n`;
}

/** kubectl gets the user of the recording, because webhooks receive its name. */
function linkOfAdmin(cluster: Cluster): ComputerLink {
  const link = createDirectLink(cluster);
  const own: Partial<ComputerLink> = {
    send: (request, done) => link.send({ ...request, user: ADMIN }, done),
    open: (request, receiver) => link.open({ ...request, user: ADMIN }, receiver),
    connect: (request, receiver) => link.connect({ ...request, user: ADMIN }, receiver),
  };
  return Object.assign(Object.create(link) as ComputerLink, own);
}
