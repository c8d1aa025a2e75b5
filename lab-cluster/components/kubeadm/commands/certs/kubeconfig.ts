// `kubeadm kubeconfig user`: prints a kubeconfig for a further user.
import { parseDurationMs } from '../../../../base/text/duration.ts';
import { loadAuthority, newPair } from '../../pki-phases.ts';
import { templateOf, YEAR_MS } from '../../pki/certify.ts';
import { kubeconfigText } from '../../pki/kubeconfig-text.ts';
import { clientProfile } from '../../pki/profiles.ts';
import { fail, type Subcommand } from '../../subcommand.ts';
import { CONFIG_FLAG, loadSettings } from './managed-certificates.ts';

const user: Subcommand = {
  name: 'user',
  summary: 'Prints a kubeconfig for a further user',
  flags: {
    ...CONFIG_FLAG,
    'client-name': { type: 'string', help: 'The name of the user, and the CN of the certificate.' },
    org: { type: 'strings', help: 'The groups of the user.' },
    token: { type: 'string', help: 'A token to use in place of a certificate.' },
    'validity-period': { type: 'duration', default: 8760 * 3_600_000, help: 'How long the certificate is valid.' },
  },
  *run(call) {
    const userName = call.flag('client-name');
    if (!call.isGiven('client-name')) fail('required flag(s) "client-name" not set');
    if (userName === '') fail('must specify a CommonName');
    const { folder, server, clusterName, lifetimeMs: usualMs } = yield* loadSettings(call);
    const lifetimeMs = call.isGiven('validity-period')
      ? Number(parseDurationMs(call.flag('validity-period')))
      : usualMs;
    if (lifetimeMs > YEAR_MS) {
      const longer = `the specified certificate validity period ${call.flag('validity-period')} is longer than the default duration 8760h0m0s`;
      yield* call.warn(`WARNING: ${longer}, this may increase security risks.`);
    }
    const authority = loadAuthority(call, folder, 'ca');
    const token = call.flag('token');
    const credential =
      token === ''
        ? newPair(call, templateOf(clientProfile(userName, call.list('org'))), authority, lifetimeMs)
        : { token };
    yield* call.say(
      kubeconfigText({ server, authority: authority.certificate, userName, user: credential, clusterName }),
    );
  },
};

export const kubeconfig: Subcommand = { name: 'kubeconfig', summary: 'Makes kubeconfig files', subcommands: [user] };
