// `kubeadm certs check-expiration`
import { yamlText } from '../../../../api/shared/yaml/yaml-text.ts';
import { secondText } from '../../../../base/x509/certificate.ts';
import { dateMsOf } from '../../pki-phases.ts';
import { expiredByFault } from '../../pki/expired-by-fault.ts';
import { shortDuration } from '../../short-duration.ts';
import { type Call, fail, type Subcommand } from '../../subcommand.ts';
import {
  type CertificateSettings,
  loadManaged,
  loadSettings,
  MANAGED,
  pathOf,
  PLACE_FLAGS,
} from './managed-certificates.ts';

/** As kubeadm prints it with `-o json`. */
interface Expiration {
  readonly name: string;
  readonly expirationDate: string | null;
  /** In seconds. */
  readonly residualTime: number;
  readonly externallyManaged: boolean;
  readonly caName?: string;
  readonly missing: boolean;
}

export const checkExpiration: Subcommand = {
  name: 'check-expiration',
  summary: 'Lists when the certificates of this node expire',
  flags: {
    ...PLACE_FLAGS,
    output: { type: 'string', short: 'o', default: 'text', help: 'The format: text, json or yaml.' },
    'allow-missing-template-keys': { type: 'boolean' },
    'show-managed-fields': { type: 'boolean' },
  },
  *run(call) {
    const format = call.flag('output');
    if (!['text', 'json', 'yaml'].includes(format))
      fail(`kubelab simulates only the output formats json, text and yaml, not "${format}"`);
    const settings = yield* loadSettings(call, format === 'text' ? 'check-expiration' : undefined);
    const managed = MANAGED.filter(({ authority }) => settings.hasLocalEtcd || authority !== 'etcd/ca');
    const certificates = managed.map(({ name, authority }) =>
      expirationOf(call, settings, name, authority.replace('/', '-')),
    );
    const names = new Set(managed.map(({ authority }) => authority.replace('/', '-')));
    const certificateAuthorities = [...names].map((name) => expirationOf(call, settings, name));
    const info = {
      kind: 'CertificateExpirationInfo',
      apiVersion: 'output.kubeadm.k8s.io/v1alpha3',
      certificates,
      certificateAuthorities,
    };
    if (format !== 'text')
      return yield* call.say(format === 'json' ? JSON.stringify(info, undefined, 4) : yamlText(info).trimEnd());
    yield* call.say(
      ...table(
        ['CERTIFICATE', 'EXPIRES', 'RESIDUAL TIME', 'CERTIFICATE AUTHORITY', 'EXTERNALLY MANAGED'],
        certificates,
      ),
      '',
      ...table(['CERTIFICATE AUTHORITY', 'EXPIRES', 'RESIDUAL TIME', 'EXTERNALLY MANAGED'], certificateAuthorities),
    );
  },
};

function expirationOf(call: Call, { folder }: CertificateSettings, name: string, caName?: string): Expiration {
  const certificate = loadManaged(call, name, folder);
  if (certificate === undefined)
    return { name, expirationDate: null, residualTime: 0, externallyManaged: false, missing: true };
  const endMs = expiredByFault(call.sim.surroundings).get(`${call.sim.machine.name}/${name}`) ?? certificate.notAfterMs;
  return {
    name,
    expirationDate: secondText(endMs),
    // The clock of a real machine is always a little past the whole second.
    residualTime: Math.floor((endMs - dateMsOf(call) - 1) / 1000),
    externallyManaged: call.readFile(`${pathOf({ name: caName ?? name }, folder)}.key`) === undefined,
    ...(caName !== undefined && { caName }),
    missing: false,
  };
}

function table(head: readonly string[], entries: readonly Expiration[]): readonly string[] {
  const rows = entries.map(({ name, expirationDate, residualTime, caName, externallyManaged }) => {
    if (expirationDate === null) return head.map((_, column) => (column === 0 ? `!MISSING! ${name}` : ''));
    const expires = new Date(expirationDate)
      .toUTCString()
      .replace(/^\w+, (\d+) (\w+) (\d+) (\d+:\d+).*/, '$2 $1, $3 $4 UTC');
    return [
      name,
      expires,
      shortDuration(residualTime),
      ...(caName === undefined ? [] : [caName]),
      (externallyManaged ? 'yes' : 'no').padEnd(8),
    ];
  });
  const widths = head.map((_, column) => Math.max(...[head, ...rows].map((row) => row[column]?.length ?? 0)) + 3);
  return [head, ...rows].map((row) =>
    row.map((cell, column) => (column === head.length - 1 ? cell : cell.padEnd(widths[column] ?? 0))).join(''),
  );
}
