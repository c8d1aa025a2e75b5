// `kubeadm certs renew`: a new key and a new certificate with the subject and the names of the present one.
import type { Task } from '../../../../base/sim/sim.ts';
import { base64OfLatin } from '../../../../base/text/base64.ts';
import { loadAuthority, newPair, writePair } from '../../pki-phases.ts';
import { expiredByFault } from '../../pki/expired-by-fault.ts';
import { type Call, fail, type Subcommand } from '../../subcommand.ts';
import {
  type CertificateSettings,
  loadManaged,
  loadSettings,
  MANAGED,
  type Managed,
  pathOf,
  PLACE_FLAGS,
} from './managed-certificates.ts';

const DONE =
  'Done renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and etcd, so that they can use the new certificates.';

const all: Subcommand = {
  name: 'all',
  summary: 'Renews all certificates of this node',
  flags: PLACE_FLAGS,
  *run(call) {
    const settings = yield* loadSettings(call, 'renew');
    for (const managed of MANAGED)
      if (settings.hasLocalEtcd || managed.authority !== 'etcd/ca') yield* renewOne(call, managed, settings);
    yield* call.say('', DONE);
  },
};

export const renew: Subcommand = {
  name: 'renew',
  summary: 'Renews certificates',
  subcommands: [
    all,
    ...MANAGED.map(
      (managed): Subcommand => ({
        name: managed.name,
        summary: `Renews the ${managed.description}`,
        flags: PLACE_FLAGS,
        *run(call) {
          yield* renewOne(call, managed, yield* loadSettings(call, 'renew'));
        },
      }),
    ),
  ],
};

export function* renewOne(
  call: Call,
  managed: Managed,
  { folder, lifetimeMs }: Pick<CertificateSettings, 'folder' | 'lifetimeMs'>,
): Task<void> {
  const { name, authority, description } = managed;
  const certificate = loadManaged(call, name, folder);
  if (certificate === undefined) return yield* call.say(`MISSING! ${description}`);
  if (call.readFile(`${folder}/${authority}.key`) === undefined)
    return yield* call.say(`Detected external ${authority}, ${description} can't be renewed`);
  const signer = loadAuthority(call, folder, authority);
  const pair = newPair(call, certificate, signer, lifetimeMs);
  const path = pathOf(managed, folder);
  if (name.endsWith('.conf')) {
    const text = call.readFile(path) ?? '';
    if (!text.includes('client-certificate-data:'))
      fail(`kubeConfig file ${path} does not have an embedded client certificate`);
    const pems = {
      'certificate-authority': signer.certificate,
      'client-certificate': pair.certificate,
      'client-key': pair.key,
    };
    const fields = /(certificate-authority|client-certificate|client-key)-data: *[^\s,}]+/g;
    call.writeFile(
      path,
      text.replace(fields, (_, field: keyof typeof pems) => `${field}-data: ${base64OfLatin(pems[field])}`),
    );
  } else writePair(call, path, pair);
  expiredByFault(call.sim.surroundings).delete(`${call.sim.machine.name}/${name}`);
  yield* call.say(`${description} renewed`);
}
