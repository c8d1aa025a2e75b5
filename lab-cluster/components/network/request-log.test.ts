// Tests which requests of a reload still count.
import { expect, test } from 'vitest';
import { type LoggedRequest, RequestLog } from './request-log.ts';

type Changes = Partial<LoggedRequest>;

const fromPod = (pod: string): Changes => ({ from: { kind: 'pod', pod } as LoggedRequest['from'] });
const call = {
  ...fromPod('default/a'),
  origin: 'program',
  asked: 'web',
  address: '10.96.0.5',
  port: 80,
  outcome: 'answered',
};
const requestWith = (changes: Changes) => ({ ...call, isReplaced: false, ...changes }) as LoggedRequest;
const status = (code: number): Changes => ({ result: { endUs: 0, status: String(code), failure: `status ${code}` } });
const unresolved: Changes = { address: '', port: 0, outcome: 'unroutable' };
const refused: Changes = { outcome: 'refused' };

test.each<[string, Changes, Changes, boolean]>([
  ['a failed lookup, then a success', unresolved, {}, true],
  ['a failed lookup, then another name', unresolved, { asked: 'db' }, false],
  ['two refusals', refused, refused, true],
  ['a refusal, then another port', refused, { port: 81 }, false],
  ['a refusal, then another address', refused, { address: '10.96.0.6' }, false],
  ['a refusal, then another pod', refused, fromPod('default/b'), false],
  ['a missing backend, then a success', status(502), {}, true],
  ['a server error, then a success', status(500), {}, false],
  ['two successes', {}, {}, false],
  ['an assumed call', { origin: 'assumed' }, {}, true],
])('counts only the retry of a call that failed during a reload: %s', (_, first, second, isReplaced) => {
  for (const duringReload of [0, 1, 2]) {
    const log = new RequestLog();
    const requests = [first, second].map(requestWith);
    for (const request of requests.slice(0, duringReload)) log.add(request);
    log.discountReload();
    for (const request of requests.slice(duringReload)) log.add(request);
    expect(requests.map((request) => request.isReplaced)).toEqual([isReplaced && duringReload > 0, false]);
  }
});
