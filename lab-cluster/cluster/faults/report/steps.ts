// Finds the consequences of a fault in the trace: failed and slow requests, lost packets, failed pulls and started
// processes.
import { wordsOf } from '../../../base/sim/decision.ts';
import { answerReceived, requestFailed } from '../../../components/client/request-decisions.ts';
import { TLS_FAILURE } from '../../../api/shared/requests/request.ts';
import type { PacketEnds } from '../../../components/network/packet-spans.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import type { SpanRecord } from '../../../base/sim/span-ring.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { pullFailed } from '../../../components/node/runtime/decisions.ts';
import { rootMessage } from '../../../explain/judge/words.ts';
import type { Observation, Sign, Window, World } from '../fault.ts';

interface Failure {
  readonly sign: Sign;
  readonly noun: string;
  readonly words: string;
  readonly name: string;
  /** The error of the first such step is quoted. */
  readonly error?: string | undefined;
}

/** The requests of this time before the fault give the usual duration. */
const USUAL_US = 60_000_000;

export function observeSteps(world: World, window: Window): readonly Observation[] {
  const { beganUs, endedUs, untilUs } = window;
  const spans = spansOf(world, beganUs, untilUs);
  const groups = new Map<
    string,
    { readonly first: Failure; readonly atUs: Micros; readonly names: Set<string>; count: number }
  >();
  for (const span of spans) {
    const failure = failureOf(span);
    if (failure === undefined) continue;
    const key = `${failure.noun} ${failure.words}`;
    const group = groups.get(key) ?? { first: failure, atUs: span.endUs, names: new Set<string>(), count: 0 };
    groups.set(key, group);
    group.names.add(failure.name);
    group.count++;
  }
  const failures = [...groups.values()].map(
    ({ first: { sign, noun, words, error }, atUs, names: [...names], count }) => ({
      sign,
      atUs,
      names,
      text: `${counted(count, noun)} ${words} (${listed(names)})${error === undefined ? '' : `: ${error}`}`,
    }),
  );
  const during = spans.filter(({ startUs }) => startUs <= endedUs);
  return [...failures, ...slowdown(spansOf(world, beganUs - USUAL_US, beganUs - 1), during), ...starts(world, window)];
}

/** The steps that have ended, oldest first. */
export function spansOf({ kernel: { trace } }: World, fromUs: Micros, toUs: Micros): readonly SpanRecord[] {
  const all = [...trace.between(fromUs, toUs, false), ...trace.between(fromUs, toUs, true)];
  return all.filter(({ endUs }) => endUs >= 0).sort((a, b) => a.startUs - b.startUs);
}

function failureOf({ kind, verb, object, component: name, end }: SpanRecord): Failure | undefined {
  const { code, detail } = end;
  if (kind === 'runtime' && verb === 'pull' && (code ?? 0) > 0)
    return {
      sign: 'pullFailed',
      noun: 'image pull',
      words: 'failed',
      name: object,
      error: rootMessage(pullFailed.factsOf(end)?.message ?? ''),
    };
  if (kind === 'packet' && verb === 'send') {
    const ends = detail as PacketEnds | undefined;
    if (ends === undefined || ends.outcome === 'answered') return undefined;
    const lost = { words: 'failed', name: ends.sender, error: withoutStop(wordsOf(end).decided) };
    return ends.isLookUp
      ? { sign: 'lookupsFailed', noun: 'DNS lookup', ...lost }
      : { sign: 'packetsLost', noun: 'connection', ...lost };
  }
  if (kind !== 'request' || code === undefined) return undefined;
  const noun = 'request';
  const error = (answerReceived.factsOf(end) ?? requestFailed.factsOf(end))?.message ?? wordsOf(end).saw;
  if (code === 429) return { sign: 'throttled', noun, words: 'got 429 Too Many Requests', name };
  if (code === 401) return { sign: 'certificateRejected', noun, words: 'got 401 Unauthorized', name };
  if (code === TLS_FAILURE)
    return { sign: 'certificateRejected', noun, words: 'failed in the TLS handshake', name, error };
  return code === 0 || code >= 500
    ? { sign: 'requestsFailed', noun, words: 'to the API server failed', name, error }
    : undefined;
}

/** Names the clients whose requests took much longer than before. */
function slowdown(before: readonly SpanRecord[], during: readonly SpanRecord[]): readonly Observation[] {
  const isAnswered = ({ kind, verb, end: { code = 0 } }: SpanRecord): boolean =>
    kind === 'request' && verb !== 'watch' && code > 0 && code < 400;
  const usualMs = medianMs(before.filter(isAnswered));
  const slow = during.filter((span) => isAnswered(span) && (span.endUs - span.startUs) / 1000 > usualMs * 3 + 20);
  const [first] = slow;
  if (first === undefined) return [];
  const names = [...new Set(slow.map(({ component }) => component))];
  const usual = usualMs === 0 ? '' : ` instead of ${Math.ceil(usualMs)} ms`;
  const text = `${counted(slow.length, 'request')} took about ${Math.round(medianMs(slow))} ms${usual} (${listed(names)})`;
  return [{ sign: 'slower', atUs: first.endUs, names, text }];
}

function medianMs(spans: readonly SpanRecord[]): number {
  return spans.map(({ startUs, endUs }) => (endUs - startUs) / 1000).sort((a, b) => a - b)[spans.length >> 1] ?? 0;
}

function starts({ kernel }: World, { beganUs, untilUs }: Window): readonly Observation[] {
  const bySecond = new Map<number, { readonly atUs: Micros; readonly names: string[] }>();
  for (const { name, startedUs = -1 } of kernel.processes()) {
    if (startedUs < beganUs || startedUs > untilUs) continue;
    const second = Math.floor((startedUs - beganUs) / 5_000_000);
    const group = bySecond.get(second) ?? { atUs: startedUs, names: [] };
    bySecond.set(second, group);
    group.names.push(name);
  }
  return [...bySecond.values()].map(({ atUs, names }) => ({
    sign: 'processStarted',
    atUs,
    names,
    text: `${listed(names)} started`,
  }));
}

function withoutStop(text: string | undefined): string | undefined {
  return text?.replace(/\.$/, '');
}
