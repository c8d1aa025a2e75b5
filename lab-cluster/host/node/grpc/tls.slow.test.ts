// Tests who can use the etcd port of `kubelab serve`, with and without --etcd-tls.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { type ChannelCredentials, Client, credentials, status } from '@grpc/grpc-js';
import { expect, onTestFinished, test } from 'vitest';
import { ServedCommand, serveArgumentsOf } from '../../../testing/fixtures/served-command.ts';
import { createAuthority, createSigned } from '../https/certificates.ts';

async function start(...flags: readonly string[]) {
  const command = new ServedCommand('--nodes', '1', '--etcd-port', '0', ...flags);
  onTestFinished(async () => void (await command.end()));
  const { etcd = '', kubeconfig } = await command.ready();
  const statusWith = (channel: ChannelCredentials): Promise<status> =>
    new Promise((resolve) => {
      const client = new Client(new URL(etcd).host, channel, {
        'grpc.ssl_target_name_override': 'localhost',
        'grpc.enable_http_proxy': 0,
      });
      const same = (bytes: Buffer): Buffer => bytes;
      client.makeUnaryRequest('/etcdserverpb.Maintenance/Status', same, same, Buffer.alloc(0), (error) => {
        client.close();
        resolve(error?.code ?? status.OK);
      });
    });
  return { command, etcd, statusWith, read: (name: string) => readFileSync(path.join(path.dirname(kubeconfig), name)) };
}

test('with --etcd-tls, the port answers only clients with a certificate of this server', async () => {
  const { command, etcd, statusWith, read } = await start('--etcd-tls');
  const other = createSigned(
    createAuthority(Date.now()),
    { subject: { commonName: 'kubernetes-admin' }, use: 'client' },
    Date.now(),
  );
  const ca = read('ca.crt');
  expect(await statusWith(credentials.createSsl(ca, read('admin.key'), read('admin.crt')))).toBe(status.OK);
  const foreign = credentials.createSsl(ca, Buffer.from(other.key), Buffer.from(other.certificate));
  for (const channel of [foreign, credentials.createSsl(ca), credentials.createInsecure()])
    expect(await statusWith(channel)).toBe(status.UNAVAILABLE);
  expect([new URL(etcd).protocol, command.err]).toEqual(['https:', []]);
});

test('without it, the command warns that every user can use the port', async () => {
  const { command } = await start();
  expect(command.err).toEqual([expect.stringMatching(/^warning: etcd's port has no TLS.* --etcd-tls/)]);
});

test.each([
  [['--etcd-tls'], '--etcd-tls needs --etcd-port'],
  [['--etcd-port', '0', '--etcd-tls=no'], '--etcd-tls takes no value'],
  [['--allow-ports', '8443,x'], '--allow-ports takes ports from 1 to 65535'],
])('rejects %j', (flags, problem) => {
  expect(() => serveArgumentsOf(flags)).toThrow(problem);
});
