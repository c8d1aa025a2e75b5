// The phases `certs` and `kubeconfig` of `kubeadm init` and `join`: each writes its files unless valid ones exist.
// Models cmd/kubeadm/app/phases/certs/certs.go and phases/kubeconfig/kubeconfig.go.
// Simplified: a new authority always has the key with which this cluster signs, also after `kubeadm reset`.
import type { Task } from '../../base/sim/sim.ts';
import { certificatesIn, isAuthority } from '../../base/x509/certificate.ts';
import { keyPairProblem } from '../../base/x509/key-pair.ts';
import { readPrivateKey } from '../../base/x509/private-key.ts';
import { certificateProblem, isIssuedBy } from '../../base/x509/verify.ts';
import type { KeyPair } from '../client/credentials/certificate-files.ts';
import { readKubeconfig } from '../client/credentials/kubeconfig.ts';
import { installedFiles } from '../node/installed-files.ts';
import { PKI } from './installed/cluster-configuration.ts';
import { certify, splitNames, type Template, templateOf, validityFrom } from './pki/certify.ts';
import { AUTHORITY_LIFETIME_MS, clusterPkiOf } from './pki/cluster-pki.ts';
import { kubeconfigText } from './pki/kubeconfig-text.ts';
import {
  AUTHORITIES,
  type AuthorityName,
  type CertificateName,
  certificateProfiles,
  KUBERNETES_FOLDER,
  type KubeconfigName,
  kubeconfigProfiles,
  type NodeNames,
  type Profile,
} from './pki/profiles.ts';
import { type Call, fail } from './subcommand.ts';

export interface PkiPlace extends NodeNames {
  readonly certificatesDir?: string;
  readonly kubeconfigDir?: string;
  readonly clusterName?: string;
  /** `certificateValidityPeriod` and `caCertificateValidityPeriod`. */
  readonly lifetimeMs?: number;
  readonly authorityLifetimeMs?: number;
}

/** In kubeadm's order. The name of the phase has `-` in place of `/`. */
export const CERTIFICATE_PHASES = [
  ...['ca', 'apiserver', 'apiserver-kubelet-client', 'front-proxy-ca', 'front-proxy-client'],
  ...['etcd/ca', 'etcd/server', 'etcd/peer', 'etcd/healthcheck-client', 'apiserver-etcd-client', 'sa'],
] as readonly (AuthorityName | CertificateName | 'sa')[];

export const KUBECONFIG_PHASES: readonly KubeconfigName[] = [
  'admin',
  'super-admin',
  'kubelet',
  'controller-manager',
  'scheduler',
];

export const SAME_AUTHORITY =
  'kubelab: a new authority gets the key of the earlier one, so earlier kubeconfigs and certificates keep working. On a real cluster they ' +
  'fail with "x509: certificate signed by unknown authority": copy admin.conf again, and reset and join the other nodes.';

export function* writeCertificate(call: Call, name: (typeof CERTIFICATE_PHASES)[number], place: PkiPlace): Task<void> {
  const { certificatesDir: folder = PKI } = place;
  const pki = clusterPkiOf(call.sim.machine);
  const present = call.readFile(`${folder}/${name}.${name === 'sa' ? 'key' : 'crt'}`);
  if (name === 'sa') {
    if (present !== undefined) return yield* call.say('[certs] Using the existing "sa" key');
    call.writeFile(`${folder}/sa.key`, pki.tokenKeys().key);
    call.writeFile(`${folder}/sa.pub`, pki.tokenKeys().publicKey);
    return yield* call.say('[certs] Generating "sa" key and public key');
  }
  const generating = `[certs] Generating "${name}" certificate and key`;
  if (isAuthorityName(name)) {
    if (present !== undefined) return yield* call.say(`[certs] Using existing ${name} certificate authority`);
    writePair(
      call,
      `${folder}/${name}`,
      pki.authorityFor(name, validityFrom(dateMsOf(call), place.authorityLifetimeMs ?? AUTHORITY_LIFETIME_MS)),
    );
    yield* call.say(generating);
    if (name === 'ca' && hadAuthority(call)) yield* call.warn(SAME_AUTHORITY);
    return;
  }
  const profile = certificateProfiles(place)[name];
  if (present !== undefined) {
    checkExisting(call, { name, present, profile, folder });
    return yield* call.say(`[certs] Using existing ${name} certificate and key on disk`);
  }
  writePair(
    call,
    `${folder}/${name}`,
    newPair(call, templateOf(profile), loadAuthority(call, folder, profile.authority), place.lifetimeMs),
  );
  yield* call.say(generating);
  const { hosts, addresses } = splitNames(profile.names ?? []);
  if (hosts.length > 0)
    yield* call.say(
      `[certs] ${name} serving cert is signed for DNS names [${hosts.join(' ')}] and IPs [${addresses.join(' ')}]`,
    );
}

export function* writeKubeconfig(call: Call, name: KubeconfigName, place: PkiPlace): Task<void> {
  const { certificatesDir = PKI, kubeconfigDir = KUBERNETES_FOLDER, clusterName = 'kubernetes' } = place;
  const path = `${kubeconfigDir}/${name}.conf`;
  const profile = kubeconfigProfiles(place)[name];
  const authority = loadAuthority(call, certificatesDir, 'ca');
  if (call.readFile(path) !== undefined) {
    const present = readKubeconfig((file) => call.readFile(file), path);
    if (!present.ok) fail(`failed to load kubeconfig file ${path} that already exists on disk: ${present.problem}`);
    if (present.value.authority.trim() !== authority.certificate.trim())
      fail(
        `a kubeconfig file "${path}" exists but does not contain a trusted CA in its current context's cluster. Total CAs found: ${certificatesIn(present.value.authority).length}`,
      );
    return yield* call.say(`[kubeconfig] Using existing kubeconfig file: "${path}"`);
  }
  const user = newPair(call, templateOf(profile), authority, place.lifetimeMs);
  call.writeFile(
    path,
    kubeconfigText({
      server: profile.server,
      authority: authority.certificate,
      userName: profile.commonName,
      user,
      clusterName,
    }),
  );
  yield* call.say(`[kubeconfig] Writing "${name}.conf" kubeconfig file`);
}

/** A new key, and a certificate for it that begins now. */
export function newPair(call: Call, template: Template, authority: KeyPair, lifetimeMs?: number): KeyPair {
  const key = clusterPkiOf(call.sim.machine).key(call.sim.rng.uuid());
  return { key, certificate: certify(template, key, validityFrom(dateMsOf(call), lifetimeMs), authority) };
}

export function writePair(call: Call, path: string, { certificate, key }: KeyPair): void {
  call.writeFile(`${path}.key`, key);
  call.writeFile(`${path}.crt`, certificate, 0o644);
}

export function loadAuthority(call: Call, folder: string, name: AuthorityName): KeyPair {
  const [certificate, key] = [call.readFile(`${folder}/${name}.crt`), call.readFile(`${folder}/${name}.key`)];
  const failure = `failure loading ${name} certificate authority: failed to load`;
  const missing = (ending: string): string =>
    `${folder}/${name}.${ending}: open ${folder}/${name}.${ending}: no such file or directory`;
  if (certificate === undefined) fail(`${failure} certificate: couldn't load the certificate file ${missing('crt')}`);
  if (key === undefined) fail(`${failure} key: couldn't load the private key file ${missing('key')}`);
  const problem =
    keyPairProblem(certificate, key) ?? (readPrivateKey(key) ? undefined : 'kubelab simulates only RSA and P-256 keys');
  if (problem !== undefined) fail(`${failure} certificate: ${problem}`);
  if (!certificatesIn(certificate).slice(0, 1).some(isAuthority))
    fail(`${name} certificate is not a certificate authority`);
  return { certificate, key };
}

export function dateMsOf({ sim: { clock } }: Call): number {
  return Math.floor(clock.calendar.dateUs(clock.nowUs) / 1_000_000) * 1000;
}

/** The installer has made one, or a kubeconfig of an earlier cluster is left. */
function hadAuthority(call: Call): boolean {
  const left = ['/root/.kube/config', `${KUBERNETES_FOLDER}/admin.conf`];
  return (
    installedFiles(call.sim.machine).has(`${PKI}/ca.crt`) || left.some((path) => call.process.files.facts(path).ok)
  );
}

function isAuthorityName(name: string): name is AuthorityName {
  return (AUTHORITIES as readonly string[]).includes(name);
}

interface Existing {
  readonly name: string;
  readonly present: string;
  readonly profile: Profile;
  readonly folder: string;
}

function checkExisting(call: Call, { name, present, profile, folder }: Existing): void {
  const authorities = call.readFile(`${folder}/${profile.authority}.crt`) ?? '';
  const [[certificate], [authority]] = [certificatesIn(present), certificatesIn(authorities)];
  if (!certificate || !authority || !isIssuedBy(certificate, authority))
    fail(
      `[certs] certificate ${name} not signed by CA certificate ${profile.authority}: x509: certificate signed by unknown authority`,
    );
  for (const host of profile.names ?? []) {
    const problem = certificateProblem(present, { authorities, dateMs: certificate.notAfterMs, use: 'server', host });
    if (problem?.includes(host) === true) fail(`certificate ${name} is invalid: ${problem}`);
  }
}
