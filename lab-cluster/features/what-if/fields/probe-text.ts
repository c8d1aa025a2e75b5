// Writes and reads a probe as one short line: `GET /ready on 8080, every 5 s`.
import type { Probe } from '../../../api/core/pod/spec/container.ts';
import { counted } from '../../../base/text/phrases.ts';
import { numberOrText } from './field.ts';

const SETTINGS = [
  { key: 'initialDelaySeconds', usual: 0, pattern: /^after (-?\d+) ?s?$/, text: (value: number) => `after ${value} s` },
  { key: 'periodSeconds', usual: 10, pattern: /^every (-?\d+) ?s?$/, text: (value: number) => `every ${value} s` },
  { key: 'timeoutSeconds', usual: 1, pattern: /^timeout (-?\d+) ?s?$/, text: (value: number) => `timeout ${value} s` },
  {
    key: 'failureThreshold',
    usual: 3,
    pattern: /^(-?\d+) failures?$/,
    text: (value: number) => counted(value, 'failure'),
  },
  { key: 'successThreshold', usual: 1, pattern: /^(-?\d+) successes$/, text: (value: number) => `${value} successes` },
] as const;

export const PROBE_HINT =
  'Type none, or parts such as GET / on 80, TCP 80, after 5 s, every 2 s, timeout 3 s, 6 failures.';

export function probeText(probe: Probe): string {
  const settings = SETTINGS.flatMap(({ key, usual, text }) => {
    const value = probe[key] ?? usual;
    return value === usual ? [] : [text(value)];
  });
  return [checkText(probe), ...settings].join(', ');
}

/** A command can hold a password, so it is not shown. */
function checkText({ httpGet, tcpSocket, grpc }: Probe): string {
  if (httpGet !== undefined) return `GET ${httpGet.path ?? '/'} on ${httpGet.port}`;
  if (tcpSocket !== undefined) return `TCP ${tcpSocket.port}`;
  return grpc === undefined ? 'command' : `gRPC ${grpc.port}`;
}

/** What the text leaves out stays as in `base`. The result has no defaults. */
export function readProbe(text: string, base: Probe, usualPort: number): Probe | undefined {
  let probe: Probe | undefined = base;
  for (const part of text.split(/\s*,\s*/)) probe &&= withPart(probe, part, usualPort);
  return probe && withoutDefaults(probe);
}

function withPart(probe: Probe, part: string, usualPort: number): Probe | undefined {
  if (part === checkText(probe)) return probe;
  for (const { key, pattern } of SETTINGS) {
    const value = pattern.exec(part)?.[1];
    if (value !== undefined) return { ...probe, [key]: Number(value) };
  }
  const { httpGet, tcpSocket, grpc, exec: _exec, ...settings } = probe;
  const presentPort = (httpGet ?? tcpSocket ?? grpc)?.port ?? usualPort;
  const portOf = (typed: string | undefined) => (typed === undefined ? presentPort : numberOrText(typed));
  const [, path, httpPort] = /^(?:GET )?(\/\S*)(?: on (\S+))?$/i.exec(part) ?? [];
  if (path !== undefined) return { httpGet: { ...httpGet, path, port: portOf(httpPort) }, ...settings };
  const [, protocol, port] = /^(TCP|gRPC)(?: (?:on )?(\S+))?$/i.exec(part) ?? [];
  if (protocol === undefined) return undefined;
  if (protocol.toUpperCase() === 'TCP') return { tcpSocket: { port: portOf(port) }, ...settings };
  return { grpc: { ...grpc, port: Number(portOf(port)) || usualPort }, ...settings };
}

function withoutDefaults(probe: Probe): Probe {
  const isUsual = ([name, value]: [string, unknown]) =>
    SETTINGS.some(({ key, usual }) => key === name && usual === value);
  const kept: Probe = Object.fromEntries(Object.entries(probe).filter((entry) => !isUsual(entry)));
  if (kept.httpGet?.scheme !== 'HTTP') return kept;
  const { scheme: _scheme, ...httpGet } = kept.httpGet;
  return { ...kept, httpGet };
}
