// Tests which health paths and scripts count as absent from an image's source code.
import { expect, test } from 'vitest';
import { sourceGaps } from './source-gaps.ts';

function gapsOf(
  files: Record<string, string>,
  uses: { probedPaths?: string[]; scripts?: string[] },
  dockerfile = 'FROM python:3.12',
) {
  return sourceGaps(
    { probedPaths: [], scripts: [], ...uses },
    { contents: new Map(Object.entries(files)), unread: [] },
    dockerfile,
  );
}

test.each([
  ['a route of another name', { '/app.js': "app.get('/healthz')" }, '/healthz'],
  ['an event with the name of the path', { '/app.js': "app.get('/healthz'); redis.on('ready')" }, '/healthz'],
  ['the route below a prefix', { '/app.py': "router.get('/ready'); app.get('/healthz')" }, undefined],
  ['a route of Django', { '/urls.py': "path('ready/'); get('/healthz')" }, undefined],
  ['a file with the name of the path', { '/api/ready/route.js': '', '/app.js': "fetch('/ping')" }, undefined],
  ['the route in another language', { '/main.go': 'Handle("/ready")', '/app.js': "fetch('/ping')" }, undefined],
  ['a path that only begins like one for health', { '/app.js': "fetch('/api/readings')" }, undefined],
])('for a probe of /ready, the suggested route fits code with %s', (_, files, route) => {
  expect(gapsOf(files, { probedPaths: ['/ready'] })?.health?.route).toBe(route);
});

test.each([
  ['worker.py', 'FROM python:3.12', true],
  ['jobs/main.py', 'FROM python:3.12', false],
  ['/opt/base/run.py', 'FROM python:3.12', false],
  ['worker.py', 'FROM acme/base', false],
  ['worker.py', 'FROM python:3.12\nRUN git clone https://example.com/jobs .', false],
])('beside main.py, the script %s in %j is absent: %s', (script, dockerfile, isAbsent) => {
  expect(gapsOf({ '/main.py': '' }, { scripts: [script] }, dockerfile) !== undefined).toBe(isAbsent);
});
