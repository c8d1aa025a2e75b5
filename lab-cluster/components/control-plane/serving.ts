// The HTTPS port and the common flags of API server, controller manager and scheduler. Models
// apiserver/pkg/server/options/serving.go.
import { runAs } from '../../api/shared/releases/process-release.ts';
import { isIpv4 } from '../../base/text/ip.ts';
import { featureGatesProblem, gateNotes } from '../client/settings/feature-gates.ts';
import { isTrue, valueProblem } from '../client/settings/flag-values.ts';
import type { ComponentSocket } from '../node/runtime/component-types.ts';
import { secureSocket } from './running/installed-starts.ts';
import type { StartPlace } from './running/start-types.ts';
import { fail, failWithAll, type Start } from './start.ts';

const CIPHER_SUITE =
  /^TLS_(?:AES_128_GCM_SHA256|AES_256_GCM_SHA384|CHACHA20_POLY1305_SHA256|(?:ECDHE_ECDSA|ECDHE_RSA|RSA)_WITH_(?:AES_128_(?:CBC_SHA(?:256)?|GCM_SHA256)|AES_256_(?:CBC_SHA|GCM_SHA384)|CHACHA20_POLY1305(?:_SHA256)?|3DES_EDE_CBC_SHA|RC4_128_SHA))$/;

export function checkCommonFlags(start: Start): void {
  const { flags, release, notes, sim } = start;
  const gates = (flags.list('feature-gates') ?? []).map((word) => {
    const [name = '', value] = word
      .replace(/^kube:/, '')
      .split('=')
      .map((part) => part.trim());
    if (value === undefined) fail(`missing bool value for ${name}`);
    const problem = valueProblem('bool', value);
    return problem === undefined
      ? ([name, isTrue(value)] as const)
      : fail(`invalid value of ${name}=${value}, err: ${problem}`);
  });
  failWithAll([featureGatesProblem(Object.fromEntries(gates), release)]);
  start.release = release.withGates(Object.fromEntries(gates));
  runAs(sim, start.release);
  notes.push(...gateNotes(start.release));
  const format = flags.text('logging-format') ?? 'text';
  if (format !== 'text' && format !== 'json')
    fail(`format: Invalid value: ${JSON.stringify(format)}: Unsupported log format`);
}

export function portProblem({ flags }: Start): string | undefined {
  const port = flags.number('secure-port') ?? 1;
  return port >= 1 && port <= 65_535
    ? undefined
    : `--secure-port ${port} must be between 1 and 65535, inclusive. It cannot be turned off with 0`;
}

export function listen(start: Start, usualPort: number): ComponentSocket {
  const { flags } = start;
  const [given, port] = [flags.text('bind-address') || '0.0.0.0', flags.number('secure-port') ?? usualPort];
  const address = given === '::' ? '0.0.0.0' : given;
  const problem = bindProblem(start, address, port);
  if (problem !== undefined) fail(`failed to create listener: failed to listen on ${address}:${port}: ${problem}`);
  const suite = flags.list('tls-cipher-suites')?.find((name) => !CIPHER_SUITE.test(name));
  if (suite !== undefined) fail(`Cipher suite ${suite} not supported or doesn't exist`);
  const version = flags.text('tls-min-version') ?? '';
  if (!/^(?:VersionTLS1[0-3])?$/.test(version)) fail(`unknown tls version ${JSON.stringify(version)}`);
  return secureSocket(address, port);
}

/** Simplified: only the ports of sshd and the kubelet count as taken. */
export function bindProblem({ sim }: StartPlace, address: string, port: number): string | undefined {
  const isOwn =
    ['0.0.0.0', '::1', sim.machine.address].includes(address) || (isIpv4(address) && address.startsWith('127.'));
  if (!isOwn) return `listen tcp ${address}:${port}: bind: cannot assign requested address`;
  return port === 22 || port === 10_250 ? `listen tcp ${address}:${port}: bind: address already in use` : undefined;
}
