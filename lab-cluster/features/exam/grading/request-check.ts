// `request`: an HTTP request from the examiner's computer or from a pod gets a certain response.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { FieldReader } from '../../../api/shared/yaml/field-reader.ts';
import { parseUrl } from '../../../unix/http/url.ts';
import { defineCheck, type Verdict } from '../../course/check.ts';
import { contrast } from '../../course/misses/shown.ts';
import { namedKind, noneText, type Selection, selected } from '../../course/selection.ts';
import { quoted } from '../../course/submission.ts';
import type { ExamWorld } from './exam-world.ts';
import { type Expected, readExpected, textMiss } from './expected-text.ts';
import { errorOf } from './script-words.ts';
import { failureSince } from './sent-request.ts';

export interface RequestCheck {
  readonly url: string;
  readonly via: Selection | undefined;
  readonly from: Selection | undefined;
  readonly headers: readonly string[];
  readonly ca: string | undefined;
  /** Undefined: any from 200 to 299. */
  readonly status: number | 'none' | undefined;
  readonly expected: Expected;
}

interface Addressed extends KubeObject {
  readonly spec?: { readonly clusterIP?: string };
  readonly status?: {
    readonly addresses?: readonly { readonly value?: string; readonly address?: string }[];
    readonly loadBalancer?: { readonly ingress?: readonly { readonly ip?: string }[] };
  };
}

const GATEWAY = { plural: 'gateways', kind: 'Gateway', definition: 'gateways.gateway.networking.k8s.io' };
const TIMEOUT_S = 3;
const FAILURES: readonly (readonly [RegExp, string])[] = [
  [/resolv|bad address/i, 'the name does not resolve'],
  [/timed out|timeout/i, 'it times out'],
  [/certificate/i, 'the server shows the wrong certificate'],
  [/SSL|TLS/, 'the TLS handshake fails'],
  [/no route|unreachable/i, 'there is no route'],
  [/refused|connect to/i, 'the connection is refused'],
];

export const request = defineCheck<RequestCheck>({
  key: 'request',
  read(reader) {
    const url = reader.requiredText('request') ?? 'http://host';
    if (!/^https?$/.test(parseUrl(url)?.scheme ?? ''))
      reader.addProblem('request', 'must be a URL, such as http://shop.example/cart');
    const namespace = reader.text('namespace') ?? 'default';
    return {
      url,
      via: readObject(reader, 'via', ['ingress', 'gateway', 'service', 'node'], namespace),
      from: readObject(reader, 'from', ['pod', 'deployment'], namespace),
      headers: Object.entries(reader.textMap('headers')).map(([name, value]) => `${name}: ${value}`),
      ca: reader.text('ca'),
      status: reader.value('status') === 'none' ? 'none' : reader.number('status', 100, 599),
      expected: readExpected(reader),
    };
  },
  test(check, world, words): Verdict {
    const { url, from, headers, status } = check;
    const extra = `${from ? ` from ${from.kind} ${from.name}` : ''}${headers.length > 0 ? ` with ${headers.join(' and ')}` : ''}`;
    const name = `request to ${url.replace(/^http:\/\//, '')}${extra}`;
    const about = `a ${name}`;
    const wanted =
      status === undefined ? 'a successful response' : status === 'none' ? 'no response' : `the status ${status}`;
    const startUs = world.cluster.nowUs;
    const response = send(check, world as ExamWorld);
    const end = from ?? check.via;
    const own = end && `${end.definition ?? end.plural}/${end.namespace === '' ? '' : `${end.namespace}/`}${end.name}`;
    const { end: place = '', suspect = own } = failureSince(world.cluster, startUs, url);
    if (typeof response === 'string')
      return { holds: false, text: response, miss: { about, wanted, actual: 'it cannot be sent', suspect } };
    const { code, actual, body } = response;
    const isRight = status === undefined ? code !== 'none' && code >= 200 && code < 300 : code === status;
    const miss = isRight ? textMiss(body, check.expected, world as ExamWorld, words) : { wanted, actual };
    if (miss !== undefined)
      return {
        holds: false,
        text: `${contrast(`A ${name} gets ${miss.actual}`, miss)} ${place}`.trimEnd(),
        miss: { about, ...miss, suspect },
      };
    return { holds: true, text: `A ${name} gets ${actual}.`, miss: { about, wanted: 'a different result', actual } };
  },
});

function readObject(
  reader: FieldReader,
  field: string,
  allowed: readonly string[],
  namespace: string,
): Selection | undefined {
  const written = reader.text(field);
  if (written === undefined) return undefined;
  const [, word = '', name = ''] = /^(\w+)\/([^/]+)$/.exec(written) ?? [];
  if (!allowed.includes(word))
    reader.addProblem(field, `must be ${allowed.map((kind) => `${kind}/NAME`).join(' or ')}`);
  const known = namedKind(word);
  return {
    ...(known ? { plural: known.plural, kind: known.kind } : GATEWAY),
    name,
    namespace: word === 'node' ? '' : namespace,
    labels: '',
  };
}

/** Returns a sentence if the request cannot be sent. That does not count as "no response". */
function send(
  check: RequestCheck,
  { cluster, run }: ExamWorld,
): { code: number | 'none'; actual: string; body: string } | string {
  const { via, from } = check;
  for (const each of [via, from]) if (each && selected(cluster, each).length === 0) return noneText(each);
  const { spec, status } = (via && selected<Addressed>(cluster, via)[0]) ?? {};
  const [first] = status?.addresses ?? [];
  const address = (from && spec?.clusterIP) ?? status?.loadBalancer?.ingress?.[0]?.ip ?? first?.value ?? first?.address;
  if (via !== undefined && address === undefined) return `${via.kind} ${via.name} has no external address.`;
  const exec = from ? ['kubectl', '-n', from.namespace, 'exec', `${from.plural}/${from.name}`, '--'] : [];
  let problem = '';
  for (const command of commandsOf(check, address)) {
    const { stdout, stderr } = run([...exec, ...command].map(quoted).join(' '));
    const isCurl = command[0] === 'curl';
    const [, code, reason = ''] = /HTTP\/[\d.]+ (\d{3})(.*)/.exec(isCurl ? stdout : stderr) ?? [];
    const body = isCurl ? stdout.replace(/^.*?\r?\n\r?\n/s, '') : stdout;
    if (code !== undefined) return { code: Number(code), actual: `${code}${reason}`.trim(), body };
    if (/^(?:curl: |wget: |Connecting to )/m.test(stderr)) {
      const why =
        FAILURES.find(([pattern]) => pattern.test(stderr.replace(/^Resolving .*/m, '')))?.[1] ??
        'the connection is closed';
      return { code: 'none', actual: `no response (${why})`, body: '' };
    }
    problem = errorOf(stderr) ?? 'an error';
    if (!stderr.includes('executable file not found')) break;
  }
  return `${from ? `${from.kind} ${from.name}` : 'The grader'} cannot send a request, because of ${problem}.`;
}

/** An image has curl or wget. Only curl checks a certificate. */
function commandsOf({ url, headers, ca }: RequestCheck, address: string | undefined): readonly (readonly string[])[] {
  const { scheme = '', host = '', port = 0, target = '' } = parseUrl(url) ?? {};
  const given = headers.flatMap((header) => ['--header', header]);
  const resolve = address === undefined ? [] : ['--resolve', `${host}:${port}:${address}`];
  const curl = [
    'curl',
    '-sSig',
    '-m',
    `${TIMEOUT_S}`,
    ...(ca === undefined ? ['-k'] : ['--cacert', ca]),
    ...given,
    ...resolve,
    url,
  ];
  const place =
    address === undefined ? [url] : ['--header', `Host: ${host}`, `${scheme}://${address}:${port}${target}`];
  return ca === undefined ? [curl, ['wget', '-SO-', '-t', '1', '-T', `${TIMEOUT_S}`, ...given, ...place]] : [curl];
}
