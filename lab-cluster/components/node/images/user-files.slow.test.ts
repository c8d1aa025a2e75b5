// Tests what a user's image file can say about tags, ports and routes, with the examples of the manual.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { PodLab } from '../../../testing/fixtures/pod-lab.ts';
import { ImageCatalogue } from './image-catalogue.ts';
import { readImageText } from './image-file.ts';

const MANUAL = readFileSync('docs/reference/image-files.md', 'utf8');
const exampleOf = (name: string): string => new RegExp(`image: \\S+/shop/${name}\\n[^\`]*`).exec(MANUAL)?.[0] ?? '';

const ECHO = `
image: demo/echo
ports: [80]
portFrom: [PORT]
contents: none
scriptTools: [sh, tr, sleep]
routes:
  - path: /echo
    script: |
      code=$(set_status 418; echo kept)
      set_header X-Method "$REQUEST_METHOD"
      echo "$code $REQUEST_COUNT $REQUEST_BODY $form_a_b $query_c $header_x_user" | tr a-z A-Z
  - { path: /later, script: 'sleep 1000 >/dev/null 2>&1 & echo started' }
  - { path: /fail, script: 'set_status nonsense' }`;
const TICKER = `{ image: demo/ticker, server: [sh, -c, 'while :; do echo tick; sleep 5; done'] }`;

const images = [exampleOf('web'), exampleOf('stock'), ECHO, TICKER].map((text) => {
  const read = readImageText(text);
  if (!read.ok) throw new Error(read.problems.join('\n'));
  return read.image;
});
const lab = new PodLab({ seed: 5, addons: true, images });
lab.createPod('client', { image: 'curlimages/curl', command: ['sleep', '1d'] });

function curl(pod: string, target: string, ...options: readonly string[]): string {
  return lab.exec('client', ['curl', '-sS', ...options, `${lab.pod(pod).status.podIP}:${target}`]);
}

test('each tag behaves as its variant says, and a tag outside the exact list is not pulled', () => {
  const tags = ['v1', 'v2', 'v3', 'v4'];
  for (const tag of tags) lab.createPod(tag, { image: `registry.example.com/shop/web:${tag}` });
  lab.wait(30);
  expect([curl('v1', '8080'), curl('v2', '8080')]).toEqual(['The old shop', 'The new shop']);
  expect(lab.logOf('v3')).toBe('the catalogue is missing\n');
  expect(lab.pod('v4').status.containerStatuses?.[0]?.state?.waiting?.reason).toMatch(/ImagePull/);
  expect(new ImageCatalogue(images).find('registry.example.com/shop/web:nightly')).toMatchObject({
    definition: { describedTags: ['v1', 'v2', 'v3'] },
  });
});

test('a probe asks the route, and sees what an earlier request has changed', () => {
  const readinessProbe = { httpGet: { path: '/healthz?full=1', port: 8080 }, periodSeconds: 1 };
  const isReady = (): unknown => lab.pod('stock').status.containerStatuses?.[0]?.ready;
  lab.createPod('stock', { image: 'registry.example.com/shop/stock', readinessProbe });
  lab.wait(30);
  expect(curl('stock', '8080/break', '-w', ' %{http_code}')).toBe('There is no page /break 404');
  expect(isReady()).toBe(true);
  expect(curl('stock', '8080/break', '-X', 'POST', '-w', '%{http_code}')).toBe('202');
  lab.wait(10);
  expect(isReady()).toBe(false);
  expect(lab.logOf('stock')).toMatch(/^Broken by 10\./);
});

test('a script sees the whole request in an image without a shell, and a variable moves the port', () => {
  lab.createPod('echo', { image: 'demo/echo', env: [{ name: 'PORT', value: '81' }], ports: [{ containerPort: 80 }] });
  lab.wait(30);
  expect(curl('echo', '81/echo?c=2', '-i', '-d', 'a.b=one', '-H', 'X-User: dana')).toMatch(
    /^HTTP\/1.1 418 .*X-Method: POST\r\n.*\r\nKEPT 1 A.B=ONE ONE 2 DANA\n$/s,
  );
  expect(curl('echo', '81/fail', '-w', '%{http_code}')).toBe('500');
  expect(curl('echo', '80')).toContain('Failed to connect');
});

test('a script that is the server runs from the start of its container', () => {
  lab.createPod('ticker', { image: 'demo/ticker' });
  lab.wait(60);
  expect(lab.logOf('ticker')).toContain('tick\n'.repeat(5));
});

test('a route answers while a job that it has started goes on', () => {
  lab.createPod('later', { image: 'demo/echo' });
  lab.wait(30);
  expect(curl('later', '80/later', '-m', '2')).toBe('started\n');
});
