// Reads openssl's configuration files: sections with lines of `name = value`.
import type { Task } from '../../base/sim/sim.ts';
import type { Bytes } from '../program.ts';
import { type Call, fail, notSimulated } from './command.ts';

export type Section = ReadonlyMap<Bytes, Bytes>;

/** The lines before the first section have the name `default`. */
export type Configuration = ReadonlyMap<Bytes, Section>;

const USUAL_PATH = /^\/(?:etc|usr\/lib)\/ssl\/openssl\.cnf$/;

/** What `req` uses without `-config`. */
const USUAL = `[req]
distinguished_name = names
attributes = attributes
x509_extensions = v3_ca
[names]
countryName = Country Name (2 letter code)
countryName_default = AU
stateOrProvinceName = State or Province Name (full name)
stateOrProvinceName_default = Some-State
localityName = Locality Name (eg, city)
organizationName = Organization Name (eg, company)
organizationName_default = Internet Widgits Pty Ltd
organizationalUnitName = Organizational Unit Name (eg, section)
commonName = Common Name (e.g. server FQDN or YOUR name)
emailAddress = Email Address
[attributes]
challengePassword = A challenge password
unstructuredName = An optional company name
[v3_req]
basicConstraints = CA:FALSE
keyUsage = nonRepudiation, digitalSignature, keyEncipherment
[v3_ca]
subjectKeyIdentifier = hash
authorityKeyIdentifier = keyid:always,issuer
basicConstraints = critical,CA:true
`;

export function* loadConfiguration(call: Call, path: Bytes | undefined): Task<Configuration> {
  const own = path === undefined ? undefined : yield* call.read(path);
  if (own === undefined && path !== undefined && !USUAL_PATH.test(path))
    fail(`Can't open "${path}" for reading, No such file or directory`);
  let section = new Map<Bytes, Bytes>();
  const sections = new Map([['default', section]]);
  for (const [index, whole] of (own ?? USUAL).split('\n').entries()) {
    const line = (whole.split('#', 1)[0] ?? '').trim();
    const at = line.indexOf('=');
    if (line.startsWith('.') || line.includes('$'))
      notSimulated(`variables and directives, as in line ${index + 1} of ${path}`);
    if (line.startsWith('[') && line.endsWith(']')) {
      const name = line.slice(1, -1).trim();
      sections.set(name, (section = sections.get(name) ?? new Map()));
    } else if (at > 0)
      section.set(
        line.slice(0, at).trim(),
        line
          .slice(at + 1)
          .trim()
          .replace(/^"(.*)"$/, '$1'),
      );
    else if (line !== '') fail(`${call.name}: Error on line ${index + 1} of config file "${path}"`);
  }
  return sections;
}
