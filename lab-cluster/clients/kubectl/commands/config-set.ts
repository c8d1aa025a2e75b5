// The subcommands of `kubectl config` that set fields of contexts, clusters and users.
import { base64Of } from '../../../base/text/base64.ts';
import { toByteArray } from '../../../base/text/byte-text.ts';
import { toText } from '../../../unix/bytes.ts';
import { defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { fail } from '../cli/errors.ts';
import { readBytes } from '../cli/files.ts';
import type { CommandLine } from '../cli/flags.ts';
import { type Section, SECTIONS } from '../config/kubeconfig.ts';
import { KubeconfigEditor } from '../config/kubeconfig-editor.ts';
import type { JsonMap } from '../values.ts';

const FILE_FIELDS = ['certificate-authority', 'client-certificate', 'client-key'];
const embedFlag = {
  'embed-certs': { type: 'boolean', help: 'Store the contents of the files instead of their paths.' },
} as const;

export const setContext = defineCommand({
  name: 'set-context',
  summary: 'Set a context entry in kubeconfig',
  usage: '[NAME | --current] [--cluster=NAME] [--user=NAME] [--namespace=NAME]',
  completes: 'contexts',
  flags: { current: { type: 'boolean', help: 'Change the current context.' } },
  *run(ctx, line) {
    const { args, flags } = line;
    if (args.length > 1) throw ctx.usageError(`Unexpected args: [${args.join(' ')}]`);
    if (args.length === 0 && !flags.current) fail('you must specify a non-empty context name or --current');
    if (args.length > 0 && flags.current) fail('you cannot specify both a context name and --current');
    const editor = new KubeconfigEditor(ctx);
    const name = args[0] ?? (editor.merged.currentContext || fail('no current context is set'));
    editor.update('contexts', name, givenFields(line, ['cluster', 'user', 'namespace']));
    yield* ctx.print(`Context "${name}" ${editor.merged.contexts.has(name) ? 'modified' : 'created'}.\n`);
  },
});

export const setCluster = defineCommand({
  name: 'set-cluster',
  summary: 'Set a cluster entry in kubeconfig',
  usage: 'NAME [--server=URL] [--certificate-authority=FILE] [--insecure-skip-tls-verify]',
  completes: 'clusters',
  flags: embedFlag,
  run: (ctx, line) =>
    ctx.print(
      `Cluster "${setEntry(ctx, line, 'clusters', ['server', 'certificate-authority', 'insecure-skip-tls-verify'])}" set.\n`,
    ),
});

export const setCredentials = defineCommand({
  name: 'set-credentials',
  summary: 'Set a user entry in kubeconfig',
  usage: 'NAME [--token=TOKEN] [--client-certificate=FILE --client-key=FILE]',
  example: `# Add a user with the token of a service account
kubectl config set-credentials reader --token="$(kubectl create token reader)"`,
  completes: 'users',
  flags: {
    ...embedFlag,
    username: { type: 'string', help: 'The name for basic authentication.' },
    password: { type: 'string', help: 'The password for basic authentication.' },
  },
  run: (ctx, line) =>
    ctx.print(
      `User "${setEntry(ctx, line, 'users', ['token', 'client-certificate', 'client-key', 'username', 'password'])}" set.\n`,
    ),
});

export const set = defineCommand({
  name: 'set',
  summary: 'Set an individual value in a kubeconfig file',
  usage: 'PROPERTY_NAME PROPERTY_VALUE',
  example: 'kubectl config set contexts.dev.namespace shop',
  *run(ctx, { args }) {
    const [property = '', value = ''] = args;
    if (args.length !== 2) throw ctx.usageError(`Unexpected args: [${args.join(' ')}]`);
    const editor = new KubeconfigEditor(ctx);
    if (property === 'current-context') editor.useContext(value);
    else {
      const { section, name, field = fail(`can't set a map to a value: ${property}`) } = propertyOf(property);
      editor.update(section, name, { [field]: field === 'insecure-skip-tls-verify' ? value === 'true' : value });
    }
    yield* ctx.print(`Property "${property}" set.\n`);
  },
});

export const unset = defineCommand({
  name: 'unset',
  summary: 'Unset an individual value in a kubeconfig file',
  usage: 'PROPERTY_NAME',
  *run(ctx, { args }) {
    const [property = ''] = args;
    if (args.length !== 1) throw ctx.usageError(`Unexpected args: [${args.join(' ')}]`);
    const editor = new KubeconfigEditor(ctx);
    if (property === 'current-context') editor.useContext('');
    else {
      const { section, name, field } = propertyOf(property);
      if (field === undefined) editor.remove(section, name);
      else if (editor.merged[section].has(name)) editor.update(section, name, { [field]: undefined });
      else fail(`current map key \`${name}\` is invalid`);
    }
    yield* ctx.print(`Property "${property}" unset.\n`);
  },
});

/** Replaces the paths of certificates and keys by their contents. */
export function embedded(ctx: Context, entry: JsonMap): JsonMap {
  const files = FILE_FIELDS.filter((field) => typeof entry[field] === 'string' && entry[field] !== '');
  const data = (field: string): string => base64Of(toByteArray(readBytes(ctx.process, String(entry[field]))));
  return {
    ...entry,
    ...Object.fromEntries(
      files.flatMap((field) => [
        [field, undefined],
        [`${field}-data`, data(field)],
      ]),
    ),
  };
}

/** Returns the name of the entry. */
function setEntry(ctx: Context, line: CommandLine, section: Section, names: readonly string[]): string {
  const [name = ''] = line.args;
  if (line.args.length !== 1) throw ctx.usageError(`Unexpected args: [${line.args.join(' ')}]`);
  const fields = { ...givenFields(line, names) };
  for (const field of FILE_FIELDS) {
    const path = fields[field];
    if (typeof path !== 'string' || path === '') continue;
    fields[field] = path.startsWith('/') ? path : `${toText(ctx.process.folder)}/${path.replace(/^\.\//, '')}`;
    fields[`${field}-data`] = undefined;
  }
  new KubeconfigEditor(ctx).update(section, name, line.flags['embed-certs'] === true ? embedded(ctx, fields) : fields);
  return name;
}

function givenFields({ flags, given }: CommandLine, names: readonly string[]): JsonMap {
  return Object.fromEntries(names.filter((name) => given.has(name)).map((name) => [name, flags[name]]));
}

/** Splits `contexts.NAME.namespace`. The name may contain dots. */
function propertyOf(property: string): {
  readonly section: Section;
  readonly name: string;
  readonly field: string | undefined;
} {
  const [, first, name = '', field] =
    /^([^.]+)\.(.+?)(?:\.(cluster|user|namespace|server|token|tokenFile|as|username|password|insecure-skip-tls-verify|(?:certificate-authority|client-certificate|client-key)(?:-data)?))?$/.exec(
      property,
    ) ?? [];
  return {
    section:
      SECTIONS.find((section) => section === first) ?? fail(`unable to parse one or more field values of ${property}`),
    name,
    field,
  };
}
