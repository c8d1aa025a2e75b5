// Reads the server and the credentials of the current context from a kubeconfig, with Go's error messages.
// Models client-go/tools/clientcmd (loader.go, validation.go) and client-go/transport.
import { aggregate } from '../../../api/shared/errors/aggregate.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import { firstIllegalByte, isBase64, latinOfBase64 } from '../../../base/text/base64.ts';
import { certificatesIn } from '../../../base/x509/certificate.ts';
import { keyPairProblem } from '../../../base/x509/key-pair.ts';
import { type Checked, missingFile, type ReadFile } from './certificate-files.ts';

/** Certificates and keys are PEM. Texts that the kubeconfig does not give are empty. */
export interface Credentials {
  /** `https://control-plane:6443` */
  readonly server: string;
  readonly authority: string;
  /** The name that the server's certificate must have, if it is not that in `server`. */
  readonly serverName: string;
  readonly isInsecure: boolean;
  readonly certificate: string;
  readonly key: string;
  readonly token: string;
}

type Fields = Readonly<Record<string, unknown>>;

/** A cluster or a user of a kubeconfig. */
export interface Entry {
  readonly name: string;
  readonly fields: Fields;
}

export const NO_CREDENTIALS: Credentials = {
  server: '',
  authority: '',
  serverName: '',
  isInsecure: false,
  certificate: '',
  key: '',
  token: '',
};

const EMPTY =
  'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable';
const DATA_FIELDS = ['certificate-authority-data', 'client-certificate-data', 'client-key-data'];

export function readKubeconfig(readFile: ReadFile, path: string): Checked<Credentials> {
  const text = readFile(path);
  if (text === undefined) return { ok: false, problem: `stat ${path}: no such file or directory` };
  const unreadable = (why: string): Checked<never> => ({
    ok: false,
    problem: `error loading config file "${path}": ${why}`,
  });
  const read = readYaml(text);
  if (!read.ok) return unreadable(`yaml: ${read.problem}`);
  const config = read.value ?? {};
  if (!isPlainObject(config))
    return unreadable("couldn't get version/kind; json parse error: the file is not a map of fields");
  const current = textAt(config, 'current-context');
  const context = entryOf(config, 'context', current);
  if (context === undefined) {
    const missing = `invalid configuration: [context was not found for specified context: ${current}, cluster has no server defined]`;
    return { ok: false, problem: current === '' ? EMPTY : missing };
  }
  const cluster = entryOf(config, 'cluster', textAt(context.fields, 'cluster'));
  if (cluster === undefined) return { ok: false, problem: EMPTY };
  const user = entryOf(config, 'user', textAt(context.fields, 'user')) ?? { name: '', fields: {} };
  const damage = base64Problem({ ...cluster.fields, ...user.fields });
  if (damage !== undefined) return unreadable(damage);
  if (!cluster.fields['server'])
    return { ok: false, problem: `invalid configuration: no server found for cluster "${cluster.name}"` };
  const found = credentialsOf(readFile, withFullPaths(cluster, path), withFullPaths(user, path));
  if (!found.ok) return { ok: false, problem: `invalid configuration: ${aggregate(found.problems)}` };
  const problem = tlsSetupProblem(found.value);
  return problem === undefined ? found : { ok: false, problem };
}

function base64Problem(fields: Fields): string | undefined {
  const damaged = DATA_FIELDS.map((name) => textAt(fields, name)).find((data) => !isBase64(data));
  return damaged === undefined ? undefined : `illegal base64 data at input byte ${firstIllegalByte(damaged)}`;
}

/** Relative paths start at the folder of the kubeconfig. */
export function withFullPaths({ name, fields }: Entry, kubeconfigPath: string): Entry {
  const folder = kubeconfigPath.slice(0, kubeconfigPath.lastIndexOf('/') + 1);
  const relative = ['certificate-authority', 'client-certificate', 'client-key', 'tokenFile'].filter((field) =>
    /^[^/]/.test(textAt(fields, field)),
  );
  return {
    name,
    fields: { ...fields, ...Object.fromEntries(relative.map((field) => [field, `${folder}${textAt(fields, field)}`])) },
  };
}

/** Reads the files that the entries name. */
export function credentialsOf(
  readFile: ReadFile,
  cluster: Entry,
  user: Entry,
): { readonly ok: true; readonly value: Credentials } | { readonly ok: false; readonly problems: readonly string[] } {
  const problems: string[] = [];
  const read = ({ name, fields }: Entry, field: string, label: string, advice: string): string => {
    const [path, data] = [textAt(fields, field), textAt(fields, `${field}-data`)];
    if (path === '') return latinOfBase64(data);
    if (data !== '') problems.push(`${label}-data and ${label} are both specified for ${name}${advice}`);
    const text = readFile(path);
    if (text === undefined)
      problems.push(`unable to read ${label} ${path} for ${name} due to ${missingFile(path).problem}`);
    return text ?? '';
  };
  const has = (field: string): boolean =>
    textAt(user.fields, field) !== '' || textAt(user.fields, `${field}-data`) !== '';
  const hasCertificate = has('client-certificate');
  const certificate = read(user, 'client-certificate', 'client-cert', '. client-cert-data will override.');
  if (hasCertificate && !has('client-key'))
    problems.push(
      `client-key-data or client-key must be specified for ${user.name} to use the clientCert authentication method.`,
    );
  const key = hasCertificate ? read(user, 'client-key', 'client-key', '; client-key-data will override') : '';
  const authority = read(
    cluster,
    'certificate-authority',
    'certificate-authority',
    '. certificate-authority-data will override.',
  );
  if (problems.length > 0) return { ok: false, problems };
  const tokenFile = textAt(user.fields, 'tokenFile');
  const token = textAt(user.fields, 'token') || (tokenFile === '' ? '' : readFile(tokenFile)?.trim());
  if (token === undefined) return { ok: false, problems: [missingFile(tokenFile).problem] };
  const [server, serverName] = [textAt(cluster.fields, 'server'), textAt(cluster.fields, 'tls-server-name')];
  const isInsecure = cluster.fields['insecure-skip-tls-verify'] === true;
  return { ok: true, value: { server, authority, serverName, isInsecure, certificate, key, token } };
}

/** Why a client cannot use these certificates, before it connects. */
export function tlsSetupProblem({ authority, isInsecure, certificate, key }: Credentials): string | undefined {
  if (authority !== '' && isInsecure)
    return 'specifying a root certificates file with the insecure flag is not allowed';
  if (authority !== '' && certificatesIn(authority).length === 0)
    return 'unable to load root certificates: unable to parse bytes as PEM block';
  return certificate === '' ? undefined : keyPairProblem(certificate, key);
}

function entryOf(config: Fields, type: 'cluster' | 'context' | 'user', name: string): Entry | undefined {
  const list = config[`${type}s`];
  const item = (Array.isArray(list) ? list : []).filter(isPlainObject).find((each) => each['name'] === name);
  const fields = item?.[type];
  return item && { name, fields: isPlainObject(fields) ? fields : {} };
}

function textAt(fields: Fields, name: string): string {
  const value = fields[name];
  return typeof value === 'string' ? value : '';
}
