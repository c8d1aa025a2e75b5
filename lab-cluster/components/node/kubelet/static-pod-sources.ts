// Reads the manifests of static pods again and again, from a folder of the node and from a URL.
// Models pkg/kubelet/config/file.go and http.go.
import type { Machine } from '../../../base/sim/machine.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { isIpv4 } from '../../../base/text/ip.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { filesOf } from '../../../unix/files/volume-files.ts';
import { exchange } from '../../../unix/http/client.ts';
import { hostWithPort, parseUrl } from '../../../unix/http/url.ts';
import type { Connection, Network } from '../../../unix/network.ts';
import type { Bytes } from '../../../unix/open-file.ts';
import { withDeadline } from '../../../unix/sockets/deadline.ts';
import { startTls } from '../../../unix/sockets/tls.ts';
import { writeJournal } from '../journal.ts';
import { hasHostFiles, hostFiles } from '../pod-volumes.ts';
import type { Kubelet } from './kubelet-state.ts';
import { MACHINE_DNS } from './pod-dns.ts';
import { periodMs } from './settings.ts';
import type { Manifests, StaticPods } from './static-pods.ts';

const TIMEOUT_MS = 10_000;
const NOTICE_SLOT = 'static pod notice';

/** Makes the kubelet of the machine read its folder at once. */
export function noticeStaticPods({ kernel }: Machine, cause: Context): void {
  (kernel.get(NOTICE_SLOT) as ((ctx: Context) => void) | undefined)?.(cause);
}

/** Simplified: upstream also gets notice of each change at once. Here only kubeadm and faults give notice. */
export function* followFolder(kubelet: Kubelet, pods: StaticPods, start: Context): Task<void> {
  const { sim, settings } = kubelet;
  if (settings.staticPodPath === '') return;
  const everyMs = periodMs(settings.fileCheckFrequency);
  sim.machine.kernel.set(NOTICE_SLOT, (ctx: Context) =>
    sim.clock.after(0, false, () => pods.set('file', readFolder(kubelet), ctx)),
  );
  for (let ctx = start; ; ctx = { span: start.span, background: true }) {
    if (hasHostFiles(sim.machine)) pods.set('file', readFolder(kubelet), ctx);
    yield* sleep(sim, everyMs, true);
  }
}

/** `staticPodPath` names a folder, or one file. */
function readFolder({ sim, settings: { staticPodPath: path } }: Kubelet): readonly Manifests[] {
  const files = filesOf(hostFiles(sim.machine), { nowS: 0 });
  const names = files.list(path);
  const origins = names.ok
    ? names.value.filter((name) => !name.startsWith('.')).map((name) => `${path}/${name}`)
    : [path];
  return origins.flatMap((origin) => {
    const content = files.readFile(origin);
    return content.ok ? [{ origin, content: content.value }] : [];
  });
}

/**
 * Calls `onRead` after each attempt, and at once without a URL. While the server gives no manifest, its pods keep
 * running.
 * Simplified: they end if the first attempt after a start of the kubelet fails.
 */
export function* followUrl(kubelet: Kubelet, pods: StaticPods, start: Context, onRead: () => void): Task<void> {
  const { sim, settings, options } = kubelet;
  const origin = settings.staticPodURL;
  if (origin === '' || options.network === undefined) return onRead();
  const timers = { after: (ms: number, act: () => void) => sim.clock.after(ms * 1000, true, act) };
  for (let ctx = start; ; ctx = { span: start.span, background: true }) {
    const opened: Connection[] = [];
    const read = (yield* withDeadline(timers, TIMEOUT_MS, download(kubelet, options.network(ctx), opened))) ?? {
      problem: 'timeout',
    };
    for (const connection of opened) connection.close();
    if ('content' in read) pods.set('http', [{ origin, content: read.content }], ctx);
    else
      writeJournal(
        sim,
        'kubelet',
        'I',
        'http.go:70',
        () => `"Failed to read pods from URL" err="Get ${origin}: ${read.problem}"`,
      );
    onRead();
    yield* sleep(sim, periodMs(settings.httpCheckFrequency), true);
  }
}

type Download = { readonly content: Bytes } | { readonly problem: string };

/** Adds its connection to `opened`. Simplified: it follows no redirects, and checks no certificates. */
function* download({ settings }: Kubelet, network: Network, opened: Connection[]): Task<Download> {
  const url = /^https?:\/\//.test(settings.staticPodURL) ? parseUrl(toBytes(settings.staticPodURL)) : undefined;
  if (url === undefined) return { problem: 'staticPodURL must be an http or https URL' };
  const address = yield* addressOf(network, url.host);
  if (address === undefined) return { problem: `dial tcp: lookup ${url.host} on ${MACHINE_DNS}:53: no such host` };
  const connected = yield* network.connect(address, url.port);
  if (!connected.ok)
    return {
      problem: `dial tcp ${address}:${url.port}: connect: ${connected.error === 'ECONNREFUSED' ? 'connection refused' : 'no route to host'}`,
    };
  const connection = connected.value;
  opened.push(connection);
  if (url.scheme === 'https' && !(yield* startTls(connection)))
    return { problem: 'http: server gave HTTP response to HTTPS client' };
  const own = Object.entries(settings.staticPodURLHeader).flatMap(([name, values]) =>
    values.map((value) => [toBytes(name), toBytes(value)] as const),
  );
  const headers = [
    ['Host', hostWithPort(url)],
    ['User-Agent', 'Go-http-client/1.1'],
    ['Connection', 'close'],
    ...own,
  ] as const;
  const reply = yield* exchange(connection, { method: 'GET', target: url.target, headers });
  if (!reply.ok || !reply.response.isComplete) return { problem: 'unexpected EOF' };
  const { status, reason, body } = reply.response;
  return status === 200 ? { content: body } : { problem: `${status} ${reason}` };
}

/** A node does not use the cluster's DNS, so it cannot resolve the names of Services. */
function* addressOf(network: Network, host: Bytes): Task<Bytes | undefined> {
  if (isIpv4(host)) return host;
  if (host === 'localhost') return '127.0.0.1';
  const { records } = yield* network.lookUp(host, 'A', MACHINE_DNS);
  return records.find(({ type }) => type === 'A')?.data;
}
