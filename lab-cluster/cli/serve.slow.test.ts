// Tests `kubelab serve`: its output, its files, how it ends, and how it continues a saved cluster.
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import https from 'node:https';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { AuditEvent, KubeObject, ObjectList } from '../index.ts';
import { type Ready, ServedCommand, serveArgumentsOf } from '../testing/fixtures/served-command.ts';
import { ask } from '../testing/fixtures/served-lab.ts';
import { needs } from '../testing/skip.ts';
import { AuditFile } from './audit-file.ts';
import { parseArguments } from './arguments.ts';
import { serve } from './serve.ts';
import { expectMode } from '../testing/file-mode.ts';

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'kubelab-serve-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** A start must print no warning. */
class Served extends ServedCommand {
  override async ready(): Promise<Ready> {
    const ready = await super.ready();
    expect(this.err).toEqual([]);
    return ready;
  }
}

/** Another connection on this computer may use the port for a moment after it was released, so this tries again. */
async function servedOn(port: string, data: string): Promise<Served> {
  for (;;) {
    const served = new Served('--data', data, '--port', port);
    await Promise.race([served.code, served.ready().catch(() => undefined)]);
    if (served.out.length > 0) return served;
    expect(served.err).toEqual([`error: port ${port} on 127.0.0.1 is taken by another program`]);
  }
}

/** Sends a request with only the data of the kubeconfig, like kubectl. */
async function request(
  kubeconfig: string,
  method: string,
  target: string,
  body?: unknown,
): Promise<{ code: number; body: KubeObject }> {
  const config = readFileSync(kubeconfig, 'utf8');
  const field = (name: string): string => new RegExp(`${name}: (.*)`).exec(config)?.[1] ?? '';
  const pem = (name: string): Buffer => Buffer.from(field(name), 'base64');
  const agent = new https.Agent({
    ca: pem('certificate-authority-data'),
    cert: pem('client-certificate-data'),
    key: pem('client-key-data'),
  });
  const { code, text } = await ask(agent, method, `${field('server')}${target}`, { body });
  agent.destroy();
  return { code, body: JSON.parse(text) as KubeObject };
}

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';
const configMap = (name: string): object => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } });

describe('kubelab serve', () => {
  test('warns about a saved cluster above --pod-limit, and rejects its next pod', async () => {
    const data = path.join(folder, 'pod-limit');
    const create = async (kubeconfig: string, name: string): Promise<number> => {
      const pod = {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name },
        spec: { containers: [{ name, image: 'nginx' }] },
      };
      return (await request(kubeconfig, 'POST', '/api/v1/namespaces/default/pods', pod)).code;
    };
    const first = new Served('--data', data, '--nodes', '1');
    const { kubeconfig } = await first.ready();
    expect([await create(kubeconfig, 'a'), await create(kubeconfig, 'b')]).toEqual([201, 201]);
    await first.end();
    const second = new ServedCommand('--data', data, '--pod-limit', '1');
    expect(await create((await second.ready()).kubeconfig, 'c')).toBe(403);
    expect(second.err).toEqual([
      expect.stringMatching(/^warning: the saved cluster has \d+ pods, and the limit is 1\./),
    ]);
    await second.end();
  });

  test('prints one line when it is ready, serves requests, and leaves no files when nothing is saved', async () => {
    const file = path.join(folder, 'somewhere/kubeconfig');
    const served = new Served('--kubeconfig', file, '--nodes', '1');
    const { ready, server, kubeconfig, pid } = await served.ready();
    expect({ ready, kubeconfig, pid }).toEqual({ ready: true, kubeconfig: file, pid: process.pid });
    expect(server).toMatch(/^https:\/\/127\.0\.0\.1:\d+$/);
    expectMode(file, 0o600);
    expect((await request(file, 'GET', '/api/v1/nodes')).body).toMatchObject({
      kind: 'NodeList',
      items: [{ metadata: { name: 'node-1' } }],
    });
    // Pods get the certificate of the authority that also the kubeconfig names.
    const { data } = (await request(file, 'GET', `${CONFIG_MAPS}/kube-root-ca.crt`)).body as {
      readonly data?: Record<string, string>;
    };
    const trusted = /certificate-authority-data: (.*)/.exec(readFileSync(file, 'utf8'))?.[1] ?? '';
    expect(data?.['ca.crt']).toBe(Buffer.from(trusted, 'base64').toString());
    const access = readFileSync(file);
    expect(await served.end()).toBe(0);
    expect(served.out).toHaveLength(1);
    expect(existsSync(file)).toBe(false);
    writeFileSync(file, access);
    await expect(request(file, 'GET', '/version')).rejects.toThrow('ECONNREFUSED');
  });

  test('pauses its clock when idle with --speed max, and answers slowly with --speed 0.01', async () => {
    const fast = new Served('--speed', 'max', '--nodes', '1');
    const { kubeconfig: hurried } = await fast.ready();
    const pods = '/api/v1/namespaces/default/pods';
    const spec = { containers: [{ name: 'c', image: 'nginx:1.27' }] };
    const made = await request(hurried, 'POST', pods, {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'web' },
      spec,
    });
    expect(made.code).toBe(201);
    const conditions = async (): Promise<unknown> =>
      ((await request(hurried, 'GET', `${pods}/web`)).body as { status?: object }).status;
    await expect.poll(conditions).toMatchObject({ phase: 'Running' });
    const timeOf = async (kubeconfig: string): Promise<number> => {
      const { body } = await request(kubeconfig, 'POST', CONFIG_MAPS, {
        ...configMap(''),
        metadata: { generateName: 'at-' },
      });
      return Date.parse(body.metadata.creationTimestamp ?? '');
    };
    /** Simulated time that passes while this test waits for a tenth of a second. */
    const meanwhile = async (): Promise<number> => {
      const before = await timeOf(hurried);
      await new Promise((resolve) => setTimeout(resolve, 100));
      return (await timeOf(hurried)) - before;
    };
    // The running pod causes more work, so the clock needs a moment until it stands still.
    await expect.poll(meanwhile).toBeLessThanOrEqual(1_000);
    expect(await meanwhile()).toBeLessThanOrEqual(1_000);
    expect(await fast.end()).toBe(0);
    const slow = new Served('--speed', '0.01', '--nodes', '1');
    const { kubeconfig: patient } = await slow.ready();
    const begun = performance.now();
    const before = await timeOf(patient);
    const after = await timeOf(patient);
    expect(performance.now() - begun, 'two requests of a millisecond or more each').toBeGreaterThan(200);
    expect(after - before).toBeLessThanOrEqual(1_000);
    expect(await slow.end()).toBe(0);
  });

  test('ends like after Ctrl-C when its terminal is closed, and leaves no keys behind', async () => {
    let kubeconfig = '';
    const out = (line: string): void => {
      ({ kubeconfig } = JSON.parse(line) as Ready);
      expect(existsSync(kubeconfig)).toBe(true);
      process.emit('SIGHUP');
    };
    expect(await serve(serveArgumentsOf(['--nodes', '1']), { out, err: (line) => expect.unreachable(line) })).toBe(0);
    expect(existsSync(path.dirname(kubeconfig))).toBe(false);
  });

  test('ignores a second Ctrl-C while it ends', async () => {
    const before = process.listenerCount('SIGINT');
    const listeners: number[] = [];
    const out = (): void => {
      process.emit('SIGINT');
      listeners.push(process.listenerCount('SIGINT'));
    };
    expect(await serve(serveArgumentsOf(['--nodes', '1']), { out, err: (line) => expect.unreachable(line) })).toBe(0);
    expect([...listeners, process.listenerCount('SIGINT')]).toEqual([before + 1, before]);
  });

  test('continues a saved cluster with its certificates, objects and clock', async () => {
    const data = path.join(folder, 'data');
    const first = new Served('--data', data, '--nodes', '2', '--seed', '3', '--node-memory', '1500Mi');
    const { kubeconfig } = await first.ready();
    const made = await request(kubeconfig, 'POST', CONFIG_MAPS, configMap('kept'));
    expect(made.code).toBe(201);
    const before = readFileSync(kubeconfig, 'utf8');
    expect(await first.end()).toBe(0);
    expect(existsSync(path.join(data, 'holder.pid'))).toBe(false);
    expectMode(path.join(data, 'state.jsonl'), 0o600);

    const port = new URL(/server: (.*)/.exec(before)?.[1] ?? '').port;
    const second = await servedOn(port, data);
    // The authority and the port are the same, so copies of the kubeconfig still work.
    const again = path.join(folder, 'old-kubeconfig');
    writeFileSync(again, before);
    const found = await request(again, 'GET', `${CONFIG_MAPS}/kept`);
    expect(found.body.metadata.uid).toBe(made.body.metadata.uid);
    const sized = { status: { capacity: { cpu: '4', memory: '1500Mi' } } };
    expect(((await request(again, 'GET', '/api/v1/nodes')).body as unknown as ObjectList).items).toMatchObject([
      sized,
      sized,
    ]);
    const held = new Served('--data', data);
    expect(await held.code).toBe(1);
    expect(held.err).toEqual([`error: the data directory ${data} is held by process ${process.pid}`]);
    expect(await second.end()).toBe(0);
    const other = new Served('--data', data, '--seed', '4');
    expect(await other.code).toBe(1);
    expect(other.err[0]).toContain('has a saved cluster of 2 nodes with seed 3');
    const larger = new Served('--data', data, '--node-cpus', '8');
    expect(await larger.code).toBe(1);
    expect(larger.err[0]).toContain('whose nodes have 4 CPUs and 1500Mi');
  });

  test('does not set the date back when it continues a cluster that ran faster than real time', async () => {
    const data = path.join(folder, 'fast');
    let count = 0;
    const dateOf = async ({ kubeconfig }: Ready): Promise<number> =>
      Date.parse(
        (await request(kubeconfig, 'POST', CONFIG_MAPS, configMap(`at-${count++}`))).body.metadata.creationTimestamp ??
          '',
      );
    const first = new Served('--data', data, '--nodes', '1', '--speed', '1000');
    const ready = await first.ready();
    let before = await dateOf(ready);
    while (before < Date.now() + 300_000) before = await dateOf(ready);
    await first.end();
    const second = new Served('--data', data);
    const after = await dateOf(await second.ready());
    await second.end();
    expect(after).toBeGreaterThanOrEqual(before);
  });

  test('writes an audit log with the users of all components', async () => {
    const file = path.join(folder, 'audit.log');
    const served = new Served('--audit-log', file, '--nodes', '1');
    const { kubeconfig } = await served.ready();
    await request(kubeconfig, 'POST', CONFIG_MAPS, configMap('audited'));
    await served.end();
    const events = readFileSync(file, 'utf8')
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as AuditEvent);
    const users = new Set(events.map(({ user }) => user.username));
    for (const name of ['kubernetes-admin', 'system:kube-scheduler', 'system:node:node-1'])
      expect(users).toContain(name);
    expect(events.some(({ verb, objectRef }) => verb === 'create' && objectRef?.name === 'audited')).toBe(true);
    expectMode(file, 0o600);
  });

  test('makes an existing audit log readable only for its owner', async () => {
    const file = path.join(folder, 'open.log');
    writeFileSync(file, '{"auditID":"before"}\n', { mode: 0o644 });
    const log = await AuditFile.open(file, () => {});
    await log.close();
    expectMode(file, 0o600);
    expect(readFileSync(file, 'utf8')).toBe('{"auditID":"before"}\n');
  });

  test(
    'uses a port on which another program listens at another address',
    needs({ Linux: process.platform === 'linux' }),
    async () => {
      const other = createServer().listen(0, '127.0.0.2');
      onTestFinished(() => void other.close());
      await once(other, 'listening');
      const { port } = other.address() as AddressInfo;
      const served = new Served('--nodes', '1', '--port', String(port));
      expect((await served.ready()).server).toBe(`https://127.0.0.1:${port}`);
      await served.end();
    },
  );

  test('names a port that is taken, and rejects invalid flags', async () => {
    const served = new Served('--nodes', '1');
    const { server } = await served.ready();
    const { port } = new URL(server);
    const second = new Served('--port', port);
    expect(await second.code).toBe(1);
    expect(second.err).toEqual([`error: port ${port} on 127.0.0.1 is taken by another program`]);
    await served.end();
    for (const flags of [
      ['--port', '70000'],
      ['--speed', '0'],
      ['--speed', 'fast'],
      ['--nodes', '0'],
      ['--preset', 'x'],
      ['--etcd-members', '2'],
      ['--preset', 'kubeadm', '--max-nodes', '9'],
      ['file.yaml'],
      ['--until', 'x'],
    ])
      expect(parseArguments(['serve', ...flags]), flags.join(' ')).toMatchObject({
        command: 'wrong',
        see: 'kubelab serve --help',
      });
  });

  test('reports paths at which no folder or file can be created', async () => {
    const file = path.join(folder, 'no-folder');
    writeFileSync(file, '');
    const system = process.platform === 'linux' ? ['/proc/none/below'] : [];
    for (const place of [path.join(file, 'below/it'), ...system])
      for (const flag of ['--data', '--kubeconfig', '--audit-log']) {
        const served = new Served(flag, place, '--nodes', '1');
        expect(await served.code, flag).toBe(1);
        expect(served.err).toEqual([
          expect.stringMatching(
            /^error: (?:the folder \S+ cannot be created|".*" cannot be written|\S+ is not a folder)/,
          ),
        ]);
      }
  });

  test('rejects empty values, so that an unset variable does not put keys into the current folder', () => {
    for (const flag of ['--data', '--kubeconfig', '--audit-log'])
      for (const words of [[flag, ''], [`${flag}=`], [flag]])
        expect(parseArguments(['serve', ...words])).toMatchObject({
          command: 'wrong',
          problem: `flag needs an argument: ${flag}`,
        });
  });

  test('prints the usage of the named command, or the list of commands', () => {
    const usageOf = (...args: readonly string[]): string => {
      const asked = parseArguments(args);
      return asked.command === 'help' ? asked.usage : JSON.stringify(asked);
    };
    const serving = usageOf('serve', '--help');
    expect(serving).toMatch(/^kubelab serve /);
    for (const flag of ['--port', '--kubeconfig', '--nodes', '--speed', '--seed', '--data', '--audit-log'])
      expect(serving).toContain(`\n  ${flag} `);
    expect(usageOf('help', 'run')).toMatch(/^kubelab run /);
    for (const all of [usageOf(), usageOf('--help'), usageOf('help')]) expect(all).toContain('\n  serve ');
    for (const word of ['--version', 'version']) expect(parseArguments([word])).toEqual({ command: 'version' });
    expect(parseArguments(['dance'])).toEqual({
      command: 'wrong',
      problem: 'unknown command "dance"',
      see: 'kubelab --help',
    });
  });
});
