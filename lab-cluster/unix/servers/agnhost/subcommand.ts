// What the subcommands of agnhost share: their flags, their log, and the answers of Go's HTTP server.
import type { Task } from '../../../base/sim/sim.ts';
import { type HttpResponse, textResponse } from '../../http/server.ts';
import type { Bytes, Process } from '../../program.ts';

export type Flags = Readonly<Record<string, Bytes | number | boolean>>;

export interface Subcommand<Own extends Flags = Flags> {
  /** The default of each flag, which also gives its type. */
  readonly flags: Own;
  /** The long names of short flags. */
  readonly letters?: Readonly<Record<string, string>>;
  run(process: Process, flags: Own, operands: readonly Bytes[]): Task<number>;
}

export function defineSubcommand<Own extends Flags>(subcommand: Subcommand<Own>): Subcommand {
  return subcommand;
}

export const NOT_FOUND = textResponse('404 page not found\n', 404);
export const EXPECTATION_FAILED = 417;

/** Prints a line in the format of klog: `I1010 22:55:04.772001      16 log.go:245] Mark as healthy`. */
export function log(process: Process, text: Bytes, place = 'log.go:245'): Task<void> {
  const { clock } = process.system;
  const [, month, day, time] = /^\d+-(\d+)-(\d+)T([\d:.]+)/.exec(clock.calendar.microTimestamp(clock.nowUs)) ?? [];
  return process.complain(`I${month}${day} ${time} ${String(process.pid).padStart(7)} ${place}] ${text}\n`);
}

/** Logs why the program ends, and returns its exit code. */
export function* fatal(process: Process, text: Bytes): Task<number> {
  yield* log(process, text);
  return 1;
}

/** Go's server derives a missing content type from the body. Simplified: it only tells HTML from text. */
export function sniffedResponse(body: Bytes, status = 200): HttpResponse {
  const isHtml =
    /^\s*<(?:!doctype html|html|head|script|iframe|h1|div|font|table|a|style|title|b|body|br|p|!--)[ >]/i.test(body);
  return textResponse(body, status, `text/${isHtml ? 'html' : 'plain'}; charset=utf-8`);
}

/** The fields of a JSON object. Any other text has none. */
export function jsonFields<Fields>(text: Bytes): Partial<Fields> {
  try {
    return { ...(JSON.parse(text) as Partial<Fields>) };
  } catch {
    return {};
  }
}
