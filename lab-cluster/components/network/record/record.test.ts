// Tests what a record keeps, and its limits.
import { expect, test } from 'vitest';
import type { Now } from '../../../base/sim/sim.ts';
import { RequestLog } from '../request-log.ts';
import { RequestWatch, type WatchedCall } from '../request-watch.ts';
import { commandText } from './command-text.ts';
import { bodyIn, headlineOf } from './http-facts.ts';
import { lookupWalk } from './plain-walks.ts';

function send(
  log: RequestLog,
  client: WatchedCall['client'],
  name: string,
  type: 'resolved' | 'unknownName',
  nowUs = 0,
): RequestWatch {
  const watch = new RequestWatch(log, { nowUs } as Now, {
    from: { kind: 'internet' },
    origin: 'user',
    host: name,
    client,
  });
  watch.unsent(lookupWalk('', name, { type, name }));
  return watch;
}

test('keeps the newest 200 requests of users, and no attempt that another has replaced', () => {
  const log = new RequestLog();
  for (let number = 0; number < 300; number++) send(log, { kind: 'order' }, `host-${number}`, 'resolved');
  send(log, { kind: 'order' }, 'replaced', 'resolved').withdraw();
  const hosts = log.records.ofUsers.map(({ first }) => first.request.host);
  expect([hosts.length, hosts[0]]).toEqual([199, 'host-299']);
});

test('keeps only failures of steady traffic: equal ones once, and at most 20', () => {
  const log = new RequestLog();
  const kept = (): readonly number[] => log.records.failed.map(({ times }) => times);
  send(log, { kind: 'traffic' }, 'web', 'resolved');
  send(log, undefined, 'web', 'unknownName');
  expect([kept(), log.records.ofUsers]).toEqual([[], []]);
  for (const seconds of [0, 50, 100]) send(log, { kind: 'traffic' }, 'web', 'unknownName', seconds * 1e6);
  expect(kept()).toEqual([3]);
  send(log, { kind: 'traffic' }, 'web', 'unknownName', 200e6);
  expect(kept()).toEqual([1]);
  for (let number = 0; number < 50; number++) send(log, { kind: 'traffic' }, `host-${number}`, 'unknownName');
  expect(kept()).toHaveLength(20);
});

test.each([
  ['/usr/bin/nc -u db 53', 'nc -u db 53'],
  ['curl -su ann:hunter2 web', 'curl -su … web'],
  ['curl -uann:hunter2 -H Host:shop -H Authorization:x web', 'curl -u… -H Host:shop -H … web'],
  ['wget --password=hunter2 http://ann:hunter2@web/', 'wget --password=… http://web/'],
  ['curl ann:hunter2@web', 'curl web'],
  ['mysql -phunter2', 'mysql'],
])('shows the command %s as %s', (command, text) => {
  expect(commandText(command.split(' '))).toBe(text);
});

test.each([
  ['<html><head><title>Tom &amp; Ann</title>', 'Tom & Ann'],
  ['<style>p { top: 0 }</style>\n<h1>It works</h1>', 'It works'],
  ['{\n  "name": "web"\n}', '"name": "web"'],
  ['{"tea": "<b>"}', '{"tea": "<b>"}'],
  ['5\r\nhello\r\n', 'hello'],
  ['\x89PNG\x00', ''],
  ['x'.repeat(61), `${'x'.repeat(60)}…`],
])('finds the first line of the body %j', (body, line) => {
  expect(headlineOf(bodyIn(`HTTP/1.1 200 OK\r\nServer: any\r\n\r\n${body}`))).toBe(line);
});
