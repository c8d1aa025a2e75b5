// Tests `--kubeconfig FILE` with the user's own file: its content while the cluster runs, and after its end.
import {
  chmodSync,
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { Serving } from '../host/gateway.ts';
import { findAnyKubectl, runKubectl } from '../testing/clients/kubectl.ts';
import { ServedLab } from '../testing/fixtures/served-lab.ts';
import { shareKubeconfig } from './user-kubeconfig.ts';
import { needs, needsUnix } from '../testing/skip.ts';
import { expectMode } from '../testing/file-mode.ts';

let lab: ServedLab;
let folder = '';
let file = '';
const complaints: string[] = [];

beforeAll(async () => {
  lab = await new ServedLab().start();
});
afterAll(() => lab.stop());
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'kubelab-config-'));
  file = path.join(folder, 'config');
  complaints.length = 0;
  return () => rmSync(folder, { recursive: true, force: true });
});

const OWN = `apiVersion: v1
kind: Config
clusters:
- name: prod # careful
  cluster: {server: https://prod.invalid}
contexts:
- name: prod
  context: {cluster: prod, user: me}
current-context: prod
users:
- name: me
  user: {token: secret}
`;
const WITHOUT_CONTEXT = OWN.replace('current-context: prod', 'current-context: ""');

/** Adds the entries of the shared server, which keeps running for the next test. */
function share(kubeconfig = lab.kubeconfig): Promise<Serving> {
  const serving = { authority: '', server: lab.server, kubeconfig, setOpen: () => {}, close: () => Promise.resolve() };
  return shareKubeconfig(serving, file, (problem) => complaints.push(problem));
}

describe('a kubeconfig shared with the user', () => {
  test('has the cluster’s entries while it runs, and afterwards the user’s content without a current context', async () => {
    writeFileSync(file, OWN, { mode: 0o640 });
    const serving = await share();
    expect(serving.kubeconfig).toBe(file);
    const during = readFileSync(file, 'utf8');
    for (const part of [
      'token: secret',
      '# careful',
      'current-context: kubernetes-admin@kubelab\n',
      'name: kubelab-admin',
      lab.server,
    ])
      expect(during).toContain(part);
    expectMode(file, 0o640);
    await serving.close();
    expect(readFileSync(file, 'utf8')).toBe(WITHOUT_CONTEXT);
    expectMode(file, 0o640);
    expect(readdirSync(folder)).toEqual(['config']);
    expect(complaints).toEqual([]);
  });

  test('is created readable only for its owner, and removed unless it has other entries by then', async () => {
    file = path.join(folder, 'new/config');
    const first = await share();
    expectMode(file, 0o600);
    await first.close();
    expect(existsSync(file)).toBe(false);
    const second = await share();
    writeFileSync(file, readFileSync(file, 'utf8').replace('users:\n', 'users:\n- name: mine\n  user: {}\n'));
    await second.close();
    expect(readFileSync(file, 'utf8')).toContain('- name: mine');
    expect(readFileSync(file, 'utf8')).not.toContain('kubelab');
  });

  test('is written through a symbolic link, even if the target does not exist yet', needsUnix, async () => {
    const target = path.join(folder, 'real');
    symlinkSync('real', file);
    for (const before of [undefined, OWN]) {
      if (before !== undefined) writeFileSync(target, before);
      const serving = await share();
      expect(readFileSync(target, 'utf8')).toContain('name: kubelab');
      await serving.close();
      expect(lstatSync(file).isSymbolicLink()).toBe(true);
    }
    expect(readFileSync(target, 'utf8')).toBe(WITHOUT_CONTEXT);
  });

  test('can have two clusters at once, and either can end first', async () => {
    const other = await new ServedLab().start({ workers: 1 });
    for (const firstEnds of [true, false]) {
      writeFileSync(file, OWN);
      const [one, two] = await Promise.all([share(), share(other.kubeconfig)]);
      const both = readFileSync(file, 'utf8');
      for (const part of [lab.server, other.server, 'name: kubelab\n', 'name: kubelab-2\n'])
        expect(both).toContain(part);
      await (firstEnds ? one : two).close();
      const rest = readFileSync(file, 'utf8');
      expect([rest.includes(lab.server), rest.includes(other.server)]).toEqual([!firstEnds, firstEnds]);
      await (firstEnds ? two : one).close();
      expect(readFileSync(file, 'utf8')).not.toContain('kubelab');
      expect(readFileSync(file, 'utf8')).toContain('token: secret');
    }
    await other.stop();
  });

  test.each([
    ['UTF-8 with a byte order mark', (text: string) => Buffer.from(`\ufeff${text}`)],
    ['UTF-16, as PowerShell writes it', (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le')],
    ['the line ends of Windows', (text: string) => Buffer.from(text.replaceAll('\n', '\r\n'))],
  ])('may be %s', async (_what, encode) => {
    writeFileSync(file, encode(OWN));
    const serving = await share();
    const during = readFileSync(file);
    expect(during.subarray(0, 2)).toEqual(encode(OWN).subarray(0, 2));
    expect(during.includes(encode('kubelab-admin').subarray(-10))).toBe(true);
    await serving.close();
    expect(readFileSync(file)).toEqual(encode(WITHOUT_CONTEXT));
  });
});

describe('a kubeconfig that cannot be changed', () => {
  test.each([
    ['damaged text', Buffer.from('clusters: [\n'), /config is damaged: .*The file was not changed$/],
    [
      'another manifest',
      Buffer.from('kind: Pod\n'),
      /config is not a kubeconfig: its kind is Pod, not Config\. The file/,
    ],
    ['an invalid byte', Buffer.from([0x61, 0xff]), /config cannot be read: line 1 is not valid UTF-8\..*\. The file/],
  ])('is left as it was and named in the error: %s', async (_what, content, problem) => {
    writeFileSync(file, content);
    await expect(share()).rejects.toThrow(problem);
    expect(readFileSync(file)).toEqual(content);
    expect(readdirSync(folder)).toEqual(['config']);
  });

  test('causes an error when another program’s lock stays, and is changed when the lock is removed in time', async () => {
    writeFileSync(file, OWN);
    writeFileSync(`${file}.lock`, '', { mode: 0 });
    await expect(share()).rejects.toThrow(
      `${file} is locked by another program. If none is changing it, remove ${file}.lock`,
    );
    expect(readFileSync(file, 'utf8')).toBe(OWN);
    const waiting = share();
    await new Promise((resolve) => setTimeout(resolve, 50));
    rmSync(`${file}.lock`, { force: true });
    const serving = await waiting;
    writeFileSync(`${file}.lock`, '');
    await serving.close();
    expect(complaints).toEqual([
      expect.stringMatching(/is locked by another program.*; the entries of this cluster are still in it$/),
    ]);
  });

  test('is not changed when it is the server’s own kubeconfig', async () => {
    file = lab.kubeconfig;
    const before = readFileSync(file, 'utf8');
    const serving = await share();
    expect(serving.kubeconfig).toBe(file);
    await serving.close();
    expect(readFileSync(file, 'utf8')).toBe(before);
  });

  test('causes an error when it is a folder', async () => {
    mkdirSync(file);
    await expect(share()).rejects.toThrow(`${file} is a folder, not a file`);
  });

  test('causes an error when it is a device, a pipe or a socket, which stays unchanged', needsUnix, async () => {
    const socket = createServer().listen(file);
    await once(socket, 'listening');
    await expect(share()).rejects.toThrow(`${file} is not a regular file`);
    expect([statSync(file).isSocket(), readdirSync(folder)]).toEqual([true, ['config']]);
    socket.close();
  });

  test(
    'is an error when its user made it read-only',
    needs({ 'a user other than root': process.getuid?.() !== 0 }),
    async () => {
      writeFileSync(file, OWN);
      chmodSync(file, 0o400);
      await expect(share()).rejects.toThrow(/EACCES|EPERM/);
      expect(readFileSync(file, 'utf8')).toBe(OWN);
    },
  );
});

describe('kubectl with a shared kubeconfig', () => {
  const kubectl = findAnyKubectl();

  test(
    'reaches the cluster, keeps its entries when it changes the file, and reaches no cluster after its end',
    needs({ kubectl }),
    async () => {
      const run = async (...args: readonly string[]): Promise<string> => {
        const { code, out, err } = await runKubectl(kubectl ?? '', args, {
          kubeconfig: file,
          cacheDir: path.join(folder, 'cache'),
        });
        return code === 0 ? out : `${code}: ${err}`;
      };
      writeFileSync(file, OWN);
      const serving = await share();
      expect(await run('config', 'get-contexts', '-o', 'name')).toBe('kubernetes-admin@kubelab\nprod\n');
      expect(await run('get', 'nodes')).toMatch(/^node-1 +Ready/m);
      // kubectl writes the whole file again.
      expect(await run('config', 'set-context', '--current', '--namespace=shop')).toBe(
        'Context "kubernetes-admin@kubelab" modified.\n',
      );
      expect(
        await run(
          'config',
          'view',
          '-o',
          'jsonpath={.clusters[?(@.name=="kubelab")].cluster.extensions[0].extension.pid}',
        ),
      ).toBe(`${process.pid}`);
      await serving.close();
      expect(await run('config', 'get-contexts', '-o', 'name')).toBe('prod\n');
      expect(await run('config', 'current-context')).toMatch('current-context is not set');
      expect(await run('config', 'view', '--raw', '-o', 'jsonpath={.users[*].user.token}')).toBe('secret');
    },
  );
});
