// Tries servers that a script starts, with memory limits above and below what they need.
import { expect, test } from 'vitest';
import { triedFiles } from '../../../features/try/testing.ts';
import type { TryReport } from '../../../features/try/try-types.ts';

function triedScript(image: string, script: string, memory: string): Promise<TryReport> {
  const container = { name: 'main', image, command: ['sh', '-c', script], resources: { limits: { memory } } };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'server' }, spec: { containers: [container] } };
  return triedFiles({ 'pod.yaml': [JSON.stringify(pod)] });
}

const SERVERS = [
  ['nginx', "echo starting; nginx -g 'daemon off;'", '4Mi'],
  ['nginx', 'nginx; sleep infinity', '3Mi'],
  ['redis', 'exec redis-server', '4Mi'],
  ['httpd', 'echo starting; httpd-foreground', '6Mi'],
  ['mongo', 'echo starting; mongod --bind_ip_all', '32Mi'],
  ['tomcat', 'catalina.sh run', '32Mi'],
  ['grafana/grafana', 'echo starting; exec /run.sh', '16Mi'],
  ['postgres', 'export POSTGRES_PASSWORD=example; exec docker-entrypoint.sh postgres', '12Mi'],
];

test.each(SERVERS)('%s behind `%s` is killed at a limit of %s', async (image, script, memory) => {
  const report = await triedScript(image, script, memory);
  expect(report).toMatchObject({ outcome: 'failed', causes: [{ text: expect.stringMatching(/memory/) }] });
});

test.each(SERVERS)('%s behind `%s` lives if it has enough memory', async (image, script) => {
  expect((await triedScript(image, script, '512Mi')).outcome).toBe('passed');
});

test("another program in the image isn't charged for the server's memory", async () => {
  expect((await triedScript('mongo', 'sleep infinity', '32Mi')).outcome).toBe('passed');
});
