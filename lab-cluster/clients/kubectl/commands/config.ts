// `kubectl config`: shows the kubeconfig, and chooses, renames and deletes its entries.
// Models kubectl/pkg/cmd/config.
import { type Command, defineCommand } from '../cli/command.ts';
import { fail, failIfAny, KubectlError } from '../cli/errors.ts';
import { type Kubeconfig, kubeconfigObject, loadKubeconfig, type Section } from '../config/kubeconfig.ts';
import { KubeconfigEditor } from '../config/kubeconfig-editor.ts';
import { createPrinter, printFlags } from '../print/printer.ts';
import { tableText } from '../print/tab-writer.ts';
import { type JsonMap, stringAt } from '../values.ts';
import { embedded, set, setCluster, setContext, setCredentials, unset } from './config-set.ts';

const view = defineCommand({
  name: 'view',
  summary: 'Display merged kubeconfig settings or a specified kubeconfig file',
  flags: {
    ...printFlags,
    output: { ...printFlags.output, default: 'yaml' },
    flatten: { type: 'boolean', help: 'Put the contents of certificate files into the output.' },
    merge: { type: 'boolean', default: true, help: 'Has no effect: the files are always merged.' },
    minify: { type: 'boolean', help: 'Keep only what the current context uses.' },
    raw: { type: 'boolean', help: 'Also show certificates and tokens.' },
  },
  *run(ctx, { args, flags }) {
    if (args.length > 0) throw ctx.usageError(`unexpected arguments: [${args.join(' ')}]`);
    const loaded = loadKubeconfig(ctx.process, ctx.globals.kubeconfig);
    const shown = flags.minify ? minified(loaded, ctx.globals.context || loaded.currentContext) : loaded;
    for (const entries of [shown.clusters, shown.users])
      for (const [name, entry] of entries)
        entries.set(name, flags.flatten ? embedded(ctx, entry) : flags.raw ? entry : redacted(entry));
    const object = kubeconfigObject(shown);
    yield* ctx.print(createPrinter(ctx, flags)(object, '', 'given'));
  },
});

const currentContext = defineCommand({
  name: 'current-context',
  summary: 'Display the current-context',
  run: (ctx) => ctx.print(`${new KubeconfigEditor(ctx).merged.currentContext || fail('current-context is not set')}\n`),
});

const getContexts = defineCommand({
  name: 'get-contexts',
  summary: 'Describe one or many contexts',
  completes: 'contexts',
  flags: {
    'no-headers': { type: 'boolean', help: 'Omit the header.' },
    output: { type: 'string', short: 'o', values: ['name'], help: 'With name, print only the names.' },
  },
  *run(ctx, { args, flags }) {
    if (flags.output !== '' && flags.output !== 'name')
      fail(
        `--output ${flags.output} is not available in kubectl config get-contexts; resetting to default output format`,
      );
    const { contexts, currentContext: current } = new KubeconfigEditor(ctx).merged;
    const names = (args.length > 0 ? args : [...contexts.keys()]).filter((name) => contexts.has(name)).sort();
    const rows = names.map((name) => [
      name === current ? '*' : ' ',
      name,
      ...['cluster', 'user', 'namespace'].map((field) => stringAt(contexts.get(name), field) ?? ''),
    ]);
    const header = flags['no-headers'] ? [] : [['CURRENT', 'NAME', 'CLUSTER', 'AUTHINFO', 'NAMESPACE']];
    yield* ctx.print(tableText(flags.output === 'name' ? names.map((name) => [name]) : [...header, ...rows]));
    failIfAny(args.filter((name) => !contexts.has(name)).map((name) => new KubectlError(`context ${name} not found`)));
  },
});

const useContext = defineCommand({
  name: 'use-context',
  aliases: ['use'],
  summary: 'Set the current-context in a kubeconfig file',
  usage: 'CONTEXT_NAME',
  completes: 'contexts',
  *run(ctx, { args }) {
    const [name = ''] = args;
    if (args.length !== 1) throw ctx.usageError(`Unexpected args: [${args.join(' ')}]`);
    const editor = new KubeconfigEditor(ctx);
    if (!editor.merged.contexts.has(name)) fail(`no context exists with the name: "${name}"`);
    editor.useContext(name);
    yield* ctx.print(`Switched to context "${name}".\n`);
  },
});

const renameContext = defineCommand({
  name: 'rename-context',
  summary: 'Rename a context from the kubeconfig file',
  usage: 'CONTEXT_NAME NEW_NAME',
  completes: 'contexts',
  *run(ctx, { args }) {
    const [name = '', newName = ''] = args;
    if (args.length !== 2) throw ctx.usageError(`Unexpected args: [${args.join(' ')}]`);
    const editor = new KubeconfigEditor(ctx);
    const context =
      editor.merged.contexts.get(name) ?? fail(`cannot rename the context "${name}", it's not in ${editor.main.path}`);
    if (editor.merged.contexts.has(newName))
      fail(`cannot rename the context "${name}", the context "${newName}" already exists in ${editor.main.path}`);
    editor.update('contexts', newName, context);
    editor.remove('contexts', name);
    if (editor.merged.currentContext === name) editor.useContext(newName);
    yield* ctx.print(`Context "${name}" renamed to "${newName}".\n`);
  },
});

export const config = defineCommand({
  name: 'config',
  summary: 'Modify kubeconfig files',
  example: `# Make shop the namespace of all later commands
kubectl config set-context --current --namespace=shop`,
  subcommands: [
    currentContext,
    deleteCommand('clusters'),
    deleteCommand('contexts'),
    deleteCommand('users'),
    namesCommand('clusters'),
    getContexts,
    namesCommand('users'),
    renameContext,
    set,
    setCluster,
    setContext,
    setCredentials,
    unset,
    useContext,
    view,
  ],
});

function namesCommand(section: Section): Command {
  return defineCommand({
    name: `get-${section}`,
    summary: `Display ${section} defined in the kubeconfig`,
    run: (ctx) =>
      ctx.print(`${['NAME', ...[...new KubeconfigEditor(ctx).merged[section].keys()].sort()].join('\n')}\n`),
  });
}

function deleteCommand(section: Section): Command {
  const noun = section.slice(0, -1);
  return defineCommand({
    name: `delete-${noun}`,
    summary: `Delete the specified ${noun} from the kubeconfig`,
    usage: 'NAME',
    completes: section,
    *run(ctx, { args }) {
      const [name = ''] = args;
      if (args.length !== 1) throw ctx.usageError(`${noun} to delete is required`);
      const editor = new KubeconfigEditor(ctx);
      if (!editor.merged[section].has(name)) fail(`cannot delete ${noun} ${name}, not in ${editor.main.path}`);
      if (section === 'contexts' && editor.merged.currentContext === name)
        yield* ctx.complain(
          'warning: this removed your active context, use "kubectl config use-context" to select a different one\n',
        );
      editor.remove(section, name);
      yield* ctx.print(`deleted ${noun} ${name} from ${editor.main.path}\n`);
    },
  });
}

function minified(whole: Kubeconfig, name: string): Kubeconfig {
  if (name === '') fail('current-context must exist in order to minify');
  const context = whole.contexts.get(name) ?? fail(`cannot locate context ${name}`);
  const only = (section: Section, noun: string): Map<string, JsonMap> => {
    const used = stringAt(context, noun);
    return new Map(used ? [[used, whole[section].get(used) ?? fail(`cannot locate ${noun} ${used}`)]] : []);
  };
  return {
    clusters: only('clusters', 'cluster'),
    users: only('users', 'user'),
    contexts: new Map([[name, context]]),
    currentContext: name,
  };
}

function redacted(entry: JsonMap): JsonMap {
  const shown = (key: string, value: unknown): unknown =>
    key.endsWith('-data') ? 'DATA+OMITTED' : key === 'token' || key === 'password' ? 'REDACTED' : value;
  return Object.fromEntries(Object.entries(entry).map(([key, value]) => [key, shown(key, value)]));
}
