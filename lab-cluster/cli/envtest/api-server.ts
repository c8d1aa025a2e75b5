// Stands in for envtest's kube-apiserver: serves a new cluster with the flags, certificates and port that envtest gives
// it.
import { randomInt } from 'node:crypto';
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { chosenRelease } from '../../index.ts';
import { loadControlPlane } from '../../components/control-plane/load-control-plane.ts';
import type { Gateway } from '../../host/gateway.ts';
import { makeFolder } from '../../host/node/disk/make-folder.ts';
import { createAuthority, type KeyPair } from '../../host/node/https/certificates.ts';
import { startHttpsServer } from '../../host/node/https/https-server.ts';
import { closeLab, createLabForTests, startToIdle } from '../../host/node/lab-for-tests.ts';
import type { Output } from '../../host/node/terminal-output.ts';
import type { Choices } from './choices.ts';
import { claimEtcd } from './etcd-port.ts';
import { clusterStopped } from '../../base/text/internal-error.ts';
import { checkOutput } from '../output-file.ts';

/** envtest always gives these. Simplified: the cluster signs tokens with a secret key of its own. */
const TOKEN_KEYS = ['--service-account-key-file', '--service-account-signing-key-file'];

/** Resolves after `end`. Rejects if the flags have a mistake, or if the cluster fails. */
export async function runApiServer(
  argv: readonly string[],
  choices: Choices,
  output: Output,
  end: Promise<void>,
): Promise<void> {
  const computer = { dateMs: Date.now(), readFile, openLog, print: (line: string) => output.out(line) };
  const { flags, settings, ignored, featureGates } = loadControlPlane().standalone.apiServer(
    argv,
    chosenRelease(choices.release),
    computer,
  );
  const pair = servingPair((flag) => flags.text(flag));
  const clientAuthority = readFile(flags.text('client-ca-file') ?? '') ?? '';
  const unusual = ignored.filter((flag) => !TOKEN_KEYS.includes(flag));
  if ((flags.text('bind-address') ?? '127.0.0.1') !== '127.0.0.1')
    unusual.push('--bind-address (it listens only on 127.0.0.1)');
  if (!(await claimEtcd(flags.text('etcd-servers') ?? '')))
    unusual.push('the data in --etcd-servers (each API server starts empty)');
  const warnings = unusual.map((setting) => `kubelab's kube-apiserver ignores ${setting}`);
  output.err(`note: kubelab signs tokens with a key of its own, so it ignores ${TOKEN_KEYS.join(' and ')}`);
  for (const warning of warnings) output.err(`warning: ${warning}`);

  const { controllers, hasScheduler, nodes, images } = choices;
  // envtest asks only for RBAC, which gives kubelets no rights.
  const authorizationModes = [...new Set([...(nodes > 0 ? ['Node'] : []), ...settings.authorizationModes])];
  const chosenParts = { settings: { ...settings, authorizationModes }, clientAuthority, controllers, hasScheduler };
  let failed = (_failure: string): void => {};
  const failure = new Promise<string>((resolve) => (failed = resolve));
  const lab = createLabForTests({ clusterOptions: { chosenParts, rootCertificate: pair.certificate } }, failed);
  try {
    // With a fixed seed, two servers would give their objects the same UIDs and generated names.
    await startToIdle(lab, { ...choices.release, featureGates, workers: nodes, images, seed: randomInt(2 ** 31) });
    // Operators compute ages from timestamps, which must not drift into the future.
    lab.pace.staysOnTime = true;
    warnFirstUser(lab.gateway, warnings);
    // Without an authority, Node would trust the public ones. No client has the key of a new one.
    const authority = clientAuthority || createAuthority(Date.now()).certificate;
    const server = await startHttpsServer(lab.gateway, { port: flags.number('secure-port') ?? 6443, authority, pair });
    const problem = await Promise.race([end, failure]);
    await server.close();
    if (problem !== undefined) throw clusterStopped(problem);
  } finally {
    await closeLab(lab);
  }
}

/** Simplified: the real server creates a certificate in --cert-dir if there is none. envtest always writes one. */
function servingPair(valueOf: (flag: string) => string | undefined): KeyPair {
  const read = (flag: string, name: string): string => {
    const folder = valueOf('cert-dir');
    const text = readFile(valueOf(flag) || (folder ? path.join(folder, name) : ''));
    if (text === undefined) throw new Error(`kubelab needs --${flag}, or the file ${name} in --cert-dir`);
    return text;
  };
  return { certificate: read('tls-cert-file', 'apiserver.crt'), key: read('tls-private-key-file', 'apiserver.key') };
}

/**
 * envtest hides the server's output, but client-go logs the warnings of a response. The health check has no
 * credentials.
 */
function warnFirstUser(gateway: Gateway, warnings: readonly string[]): void {
  const send = gateway.send.bind(gateway);
  gateway.send = (request, done) => {
    if (request.user === undefined && request.headers?.['authorization'] === undefined) return send(request, done);
    gateway.send = send;
    send(request, (result) =>
      done(typeof result === 'string' ? result : { ...result, warnings: [...warnings, ...(result.warnings ?? [])] }),
    );
  };
}

function readFile(file: string): string | undefined {
  return existsSync(file) ? readFileSync(file, 'utf8') : undefined;
}

/** Each line is in the file before its request is answered, as in the mode `blocking`. */
function openLog(file: string): (line: string) => void {
  const append = (text: string): void => appendFileSync(file, text, { mode: 0o600 });
  makeFolder(path.dirname(path.resolve(file)));
  checkOutput(file, 'auditLog');
  append('');
  return (line) => append(`${line}\n`);
}
