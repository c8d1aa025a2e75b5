// The checks of an order for a request. Its texts go into the head of an HTTP request, so they have no line breaks.
import { MAX_ORDER_COUNT } from '../../cluster/inputs/request-action.ts';
import type { PacketOrder } from '../../components/network/packet-walk-types.ts';
import { amount, type Check, check, type ChecksOf, flag, isText, optional, text, wholeFrom } from './checks.ts';

const matching = <T extends string>(pattern: RegExp, words: string): Check<T> =>
  check(words, (value) => isText(value) && pattern.test(value));
const line = matching<string>(/^.*$/, 'one line of text');
const isHeader = (value: unknown): boolean => Array.isArray(value) && value.length === 2 && value.every(line.holds);

export const orderChecks = {
  service: optional(text),
  toPod: optional(text),
  entrance: optional(text),
  port: optional(wholeFrom(1, 65_535, 'a port from 1 to 65535')),
  fromPod: optional(text),
  fromNode: optional(text),
  url: optional(line),
  scheme: optional(matching<'http' | 'https'>(/^https?$/, 'http or https')),
  host: optional(matching<string>(/^[!-~]+$/, 'a host name')),
  path: optional(matching<string>(/^\/.*$/, 'a path that begins with /')),
  method: optional(matching<string>(/^[A-Z]+$/, 'a method such as GET')),
  headers: optional(
    check<NonNullable<PacketOrder['headers']>>(
      'a list of names with values',
      (value) => Array.isArray(value) && value.every(isHeader),
    ),
  ),
  body: optional(text),
  count: optional(wholeFrom(1, MAX_ORDER_COUNT, `a whole number from 1 to ${MAX_ORDER_COUNT}`)),
  browser: optional(matching<'page' | 'resource'>(/^(?:page|resource)$/, 'page or resource')),
  maxBytes: optional(amount),
  asksServer: optional(flag),
} satisfies ChecksOf<Omit<PacketOrder, 'login' | 'skipsPolicies'>>;
