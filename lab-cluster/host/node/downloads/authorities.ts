// Finds the certificate authorities that Node does not know: those of the operating system, and those that variables
// name.
import { X509Certificate } from 'node:crypto';
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import type { NetworkSettings } from '../../downloads/transport.ts';
import { queryRegistry, type Surroundings } from './surroundings.ts';

export interface Authorities {
  /** As PEM. */
  readonly certificates: readonly string[];
  /** What the user can do if they are not enough. It continues a sentence after a semicolon. */
  readonly remedy: string;
}

const PEM = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;
/** The first one that exists counts. */
const LINUX_BUNDLES = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/ssl/cert.pem',
];
/** Installed by hand, by a group policy, and by Active Directory. */
const WINDOWS_STORES = [
  String.raw`HKLM\Software\Microsoft\SystemCertificates`,
  String.raw`HKCU\Software\Microsoft\SystemCertificates`,
  String.raw`HKLM\Software\Policies\Microsoft\SystemCertificates`,
  String.raw`HKLM\Software\Microsoft\EnterpriseCertificates`,
];
const WINDOWS_CERTIFICATE_PROPERTY = 32;
const PROPERTY_HEAD_BYTES = 12;

/** The CLI has no `settings`. A source that cannot be read counts as empty. */
export async function readAuthorities(
  settings: NetworkSettings | undefined,
  surroundings: Surroundings,
): Promise<Authorities> {
  const usesSystem = settings?.usesSystemAuthorities !== false;
  const [system, named] = await Promise.all([
    usesSystem ? systemCertificates(settings, surroundings).catch(() => []) : [],
    namedCertificates(surroundings),
  ]);
  const empty = named.find(({ certificates }) => certificates.length === 0);
  const start = `start ${settings === undefined ? 'kubelab' : 'VS Code'} with SSL_CERT_FILE or NODE_EXTRA_CA_CERTS set to its PEM file`;
  const remedy =
    empty === undefined
      ? `if your company inspects HTTPS, ${usesSystem ? 'install its certificate authority in your system' : 'turn on the setting http.systemCertificates'}, or ${start}`
      : `${empty.variable} leads to no valid certificate in the PEM format`;
  return {
    certificates: [...new Set([...validOnes(system), ...named.flatMap(({ certificates }) => certificates)])],
    remedy,
  };
}

/** Unlike in kubectl and curl, these add to the other authorities. */
function namedCertificates({
  environment,
  platform,
  namesIn,
  textOf,
}: Surroundings): Promise<readonly { readonly variable: string; readonly certificates: readonly string[] }[]> {
  const filesIn = async (folders: string): Promise<readonly string[]> => {
    const lists = folders
      .split(platform === 'win32' ? ';' : ':')
      .map(async (at) => (await namesIn(at)).map((name) => `${at}/${name}`));
    return (await Promise.all(lists)).flat();
  };
  return Promise.all(
    ['SSL_CERT_FILE', 'SSL_CERT_DIR', 'NODE_EXTRA_CA_CERTS']
      .filter((variable) => environment[variable])
      .map(async (variable) => {
        const value = environment[variable] ?? '';
        const texts: string[] = [];
        // One at a time, because a folder can have more files than macOS lets a process open.
        for (const file of variable === 'SSL_CERT_DIR' ? await filesIn(value) : [value])
          texts.push((await textOf(file)) ?? '');
        return { variable, certificates: validOnes(texts.join('\n').match(PEM) ?? []) };
      }),
  );
}

async function systemCertificates(
  settings: NetworkSettings | undefined,
  surroundings: Surroundings,
): Promise<readonly (string | Buffer)[]> {
  const { platform, textOf, outputOf, storeOfSystem } = surroundings;
  if (platform !== 'win32' && platform !== 'darwin') {
    for (const file of LINUX_BUNDLES) {
      const found = (await textOf(file))?.match(PEM);
      if (found) return found;
    }
    return [];
  }
  if (storeOfSystem !== undefined) return storeOfSystem();
  if (platform === 'win32') return windowsCertificates(surroundings);
  // Simplified: `security` does not say which certificates are trusted. So the CLI takes only those that an
  // administrator has added, and the editor takes the same ones as VS Code.
  const keychains = settings === undefined ? ['/Library/Keychains/System.keychain'] : [];
  return (await outputOf('/usr/bin/security', ['find-certificate', '-a', '-p', ...keychains]))?.match(PEM) ?? [];
}

/** Companies often restrict PowerShell, so it reads the registry. */
async function windowsCertificates(surroundings: Surroundings): Promise<readonly Buffer[]> {
  const outputs = await Promise.all(
    WINDOWS_STORES.map((store) => queryRegistry(surroundings, `${store}\\Root\\Certificates`, '/s')),
  );
  const blobs = outputs.join('\n').matchAll(/^ +Blob +REG_BINARY +([\dA-F]+)/gim);
  return [...blobs].flatMap(([, hex = '']) => certificateInBlob(Buffer.from(hex, 'hex')) ?? []);
}

/**
 * A blob is a row of properties. Each begins with three numbers: its kind, a reserved one, and the length of its value.
 */
function certificateInBlob(blob: Buffer): Buffer | undefined {
  for (let at = 0; at + PROPERTY_HEAD_BYTES <= blob.length;) {
    const end = at + PROPERTY_HEAD_BYTES + blob.readUInt32LE(at + 8);
    if (blob.readUInt32LE(at) === WINDOWS_CERTIFICATE_PROPERTY) return blob.subarray(at + PROPERTY_HEAD_BYTES, end);
    at = end;
  }
  return undefined;
}

/** An expired authority can hide its renewed twin. */
function validOnes(certificates: readonly (string | Buffer)[]): readonly string[] {
  return [...new Set(certificates)].flatMap((each) => {
    try {
      const certificate = new X509Certificate(each);
      return parseDateMs(certificate.validTo) < Date.now() ? [] : [certificate.toString()];
    } catch {
      return [];
    }
  });
}
