// The short words and the tones that the picture of a request and its text share.
import { periodText } from '../inside/amounts.ts';
import type { Tone } from '../inside/lane-types.ts';
import { assumedWords } from '../legend/assumed-foot.ts';
import { withShortNames } from '../legend/short-names.ts';
import type {
  Call,
  CallAnswer,
  ForwardedPath,
  PathEntry,
  PathLookup,
  PathRoute,
  RequestPath,
} from './request-types.ts';

export const ENTRIES: Readonly<Record<PathEntry['kind'], { readonly name: string; readonly means: string }>> = {
  'cloud balancer': { name: 'Load balancer', means: 'picks a node' },
  MetalLB: { name: 'MetalLB', means: 'a node announces the address' },
  tunnel: { name: 'Tunnel', means: 'a route from your computer' },
  'node address': { name: 'Node address', means: 'straight to one node' },
  'port mapping': { name: 'Port mapping', means: 'from your computer to a node' },
  hostPort: { name: 'hostPort', means: 'from the node to its pod' },
  'port-forward': { name: 'port-forward', means: 'skips rules and policies' },
  localhost: { name: 'localhost', means: 'never leaves the sender' },
};

export const LOOKUP_RESULTS: Readonly<Record<PathLookup['tries'][number]['code'], string>> = {
  NOERROR: 'found',
  NXDOMAIN: 'not found',
  SERVFAIL: 'server failed',
  REFUSED: 'refused',
  timeout: 'no answer',
};

const ANSWERS: Readonly<
  Record<CallAnswer['kind'], { readonly brief: string; readonly whole: string; readonly tone: Tone }>
> = {
  answered: { brief: 'answered', whole: 'Answered', tone: 'good' },
  connected: { brief: 'connected', whole: 'Connected', tone: 'good' },
  assumed: { brief: '≈', whole: '≈ Answered', tone: 'assumed' },
  pending: { brief: 'waiting', whole: 'No answer yet', tone: 'warn' },
  error: { brief: 'error', whole: 'Error', tone: 'bad' },
  refused: { brief: 'refused', whole: 'Connection refused', tone: 'bad' },
  silent: { brief: 'no answer', whole: 'No answer', tone: 'bad' },
  unresolved: { brief: 'unresolved', whole: 'Name not resolved', tone: 'bad' },
};

/** `web` of `services/default/web`. */
export function bareName(object: string): string {
  return object.slice(object.lastIndexOf('/') + 1);
}

/** An ellipsis stands for the hash of its ReplicaSet. */
export function podName(object: string): string {
  return withShortNames(bareName(object));
}

export function routeKind({ object }: PathRoute): string {
  if (object === undefined) return 'Routes';
  return object.startsWith('ingresses') ? 'Ingress' : 'HTTPRoute';
}

export function routeName(route: PathRoute): string {
  return `${routeKind(route)} ${bareName(route.object ?? '')}`.trim();
}

export function forwardedWords({ path, isRewritten, ignoredRewrite, missingGroup }: ForwardedPath): string {
  if (missingGroup !== undefined)
    return `rewrites the path to ${path}, because the rule has no capture group for $${missingGroup}`;
  if (isRewritten) return `rewrites the path to ${path}`;
  return `passes on ${path} unchanged${ignoredRewrite ? `, and ignores ${ignoredRewrite}` : ''}`;
}

/** What is only assumed is never green. */
export function answerTone({ answer, assumedFrom }: Call): Tone {
  const { tone } = ANSWERS[answer.kind];
  return assumedFrom !== undefined && tone === 'good' ? 'assumed' : tone;
}

/** The longest first. */
export function answerWords(call: Call): readonly string[] {
  const { kind, status } = call.answer;
  if (answerTone(call) === 'assumed') return ['≈ answered', '≈'];
  return status === undefined ? [ANSWERS[kind].brief] : [status, status.replace(/ .*/, '')];
}

/** Whether an answer came back, also a bad one. */
export function hasAnswer(call: Call): boolean {
  return call.answer.kind !== 'silent' && call.answer.kind !== 'pending' && answerTone(call) !== 'assumed';
}

/** The foot of the picture, the longest wording first. Empty if nothing is assumed. */
export function assumedPathWords({ calls }: RequestPath): readonly string[] {
  const unknown = calls.filter(({ answer, port }) => answer.kind === 'assumed' || port?.isAssumed);
  const receivers = unknown.flatMap(({ pods }) =>
    pods.filter(({ role }) => role === 'chosen').map(({ workload }) => workload),
  );
  const programs = [...new Set(receivers.filter((name) => name !== ''))];
  if (programs.length > 0) return assumedWords({ programs });
  return unknown.length > 0 || calls.some(({ assumedFrom }) => assumedFrom) ? ['Assumed: a part of this request'] : [];
}

/** What the client received, and a remark on it. */
export function receivedWords({ calls: [{ answer, protocol }], client }: RequestPath): {
  readonly result: string;
  readonly remark: string;
} {
  const { kind, status, firstLine, tookUs } = answer;
  const whole = kind === 'refused' && protocol === 'icmp' ? 'Unreachable' : ANSWERS[kind].whole;
  const result = status !== undefined && kind === 'assumed' ? `≈ ${status}` : (status ?? whole);
  if (firstLine && firstLine !== status) return { result, remark: `“${firstLine}”` };
  if (kind === 'silent' && tookUs) return { result, remark: `after ${periodText(tookUs)}` };
  return { result, remark: client.exitCode ? `exit code ${client.exitCode}` : '' };
}
