// `kubectl create configmap` and `secret`.
import { escapedForHtml } from '../../../api/shared/go/go-values.ts';
import { base64OfLatin, encodeBase64 } from '../../../base/text/base64.ts';
import type { Bytes } from '../../../unix/program.ts';
import { pemBlocks } from '../../../base/x509/pem.ts';
import { defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { caught, fail } from '../cli/errors.ts';
import { readBytes } from '../cli/files.ts';
import type { JsonMap } from '../values.ts';
import { contentHash } from './content-hash.ts';
import { dataFields, type DataSources } from './data-sources.ts';
import { checkVariableName } from '../write/flag-values.ts';
import { defineGenerator } from './generator.ts';

const hashFlag = { 'append-hash': { type: 'boolean', help: 'Append a hash of the data to the name.' } } as const;
const sourceFlags = {
  ...hashFlag,
  'from-file': { type: 'strings', help: 'A file, as PATH or KEY=PATH, or a folder whose files become keys.' },
  'from-literal': { type: 'array', help: 'A key and its value, as KEY=VALUE.' },
  'from-env-file': { type: 'strings', help: 'A file with one KEY=VALUE on each line.' },
} as const;
const SECRET = { plural: 'secrets', errorPrefix: 'failed to create secret ' };

export const configMap = defineGenerator({
  name: 'configmap',
  aliases: ['cm'],
  plural: 'configmaps',
  summary: 'Create a config map from a local file, directory or literal value',
  usage: 'NAME [--from-file=[key=]source] [--from-literal=key1=value1]',
  example: 'kubectl create configmap settings --from-literal=color=blue --from-file=nginx.conf',
  flags: sourceFlags,
  build: ({ name, flags }, ctx) =>
    hashed({ kind: 'ConfigMap', name, ...collect(ctx, 'ConfigMap', name, flags) }, flags),
});

const generic = defineGenerator({
  ...SECRET,
  name: 'generic',
  summary: 'Create a secret from a local file, directory, or literal value',
  usage: 'NAME [--type=string] [--from-file=[key=]source] [--from-literal=key1=value1]',
  example: 'kubectl create secret generic login --from-literal=user=ann --from-literal=password=secret',
  flags: { ...sourceFlags, type: { type: 'string', help: 'The type of the Secret.' } },
  build: ({ name, flags }, ctx) =>
    hashed({ kind: 'Secret', name, type: flags.type, ...collect(ctx, 'Secret', name, flags) }, flags),
});

const dockerRegistry = defineGenerator({
  ...SECRET,
  name: 'docker-registry',
  summary: 'Create a secret for use with a Docker registry',
  usage: 'NAME --docker-username=user --docker-password=password --docker-email=email [--docker-server=string]',
  flags: {
    ...hashFlag,
    'from-file': sourceFlags['from-file'],
    'docker-username': { type: 'string', help: 'The user name at the registry.' },
    'docker-password': { type: 'string', help: 'The password at the registry.' },
    'docker-email': { type: 'string', help: 'The email address at the registry.' },
    'docker-server': { type: 'string', default: 'https://index.docker.io/v1/', help: 'The address of the registry.' },
  },
  build({ name, flags }, ctx) {
    const {
      'docker-username': username,
      'docker-password': password,
      'docker-email': email,
      'docker-server': server,
    } = flags;
    const files = flags['from-file'].map((source) => (source.includes('=') ? source : `.dockerconfigjson=${source}`));
    if (files.length === 0 && (username === '' || password === '' || server === ''))
      fail(
        'either --from-file or the combination of --docker-username, --docker-password and --docker-server is required',
      );
    const login = { username, password, ...(email !== '' && { email }), auth: encodeBase64(`${username}:${password}`) };
    const literals =
      files.length > 0 ? [] : [`.dockerconfigjson=${escapedForHtml(JSON.stringify({ auths: { [server]: login } }))}`];
    const data = collect(ctx, 'Secret', name, { 'from-file': files, 'from-literal': literals, 'from-env-file': [] });
    return hashed({ kind: 'Secret', name, type: 'kubernetes.io/dockerconfigjson', ...data }, flags);
  },
});

// Simplified: it does not check that the key belongs to the certificate.
const tls = defineGenerator({
  ...SECRET,
  name: 'tls',
  summary: 'Create a TLS secret',
  usage: 'NAME --cert=path/to/cert/file --key=path/to/key/file',
  flags: {
    ...hashFlag,
    cert: { type: 'string', help: 'The file with the certificate, in PEM.' },
    key: { type: 'string', help: 'The file with the private key, in PEM.' },
  },
  build({ name, flags }, ctx) {
    if (flags.cert === '' || flags.key === '') fail('key and cert must be specified');
    const [certificate, key] = [pemFile(ctx, flags.cert), pemFile(ctx, flags.key)];
    const has = (text: Bytes, type: string): boolean => pemBlocks(text).some((block) => block.type.endsWith(type));
    if (!has(certificate, '')) fail('tls: failed to find any PEM data in certificate input');
    if (!has(certificate, 'CERTIFICATE'))
      fail(
        'tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched',
      );
    if (!has(key, '')) fail('tls: failed to find any PEM data in key input');
    if (!has(key, 'PRIVATE KEY')) fail('tls: found a certificate rather than a key in the PEM for the private key');
    const data = { 'tls.crt': base64OfLatin(certificate), 'tls.key': base64OfLatin(key) };
    return hashed({ kind: 'Secret', name, type: 'kubernetes.io/tls', data }, flags);
  },
});

export const secret = defineCommand({
  name: 'secret',
  summary: 'Create a secret using a specified subcommand',
  subcommands: [dockerRegistry, generic, tls],
});

function collect(ctx: Context, kind: 'ConfigMap' | 'Secret', name: string, sources: DataSources): JsonMap {
  if (sources['from-env-file'].length > 0 && sources['from-file'].length + sources['from-literal'].length > 0)
    fail('from-env-file cannot be combined with from-file or from-literal');
  return dataFields(ctx.process, kind, name, { ...sources, checkName: checkVariableName });
}

function hashed(content: JsonMap & { readonly name: string }, flags: { readonly 'append-hash': boolean }): JsonMap {
  const { name, ...fields } = content;
  return flags['append-hash'] ? { ...fields, metadata: { name: `${name}-${contentHash(content)}` } } : fields;
}

function pemFile(ctx: Context, path: string): Bytes {
  try {
    return readBytes(ctx.process, path);
  } catch (error) {
    return fail(`Cannot read file ${path}, ${caught(error).message}`);
  }
}
