// `kubectl plugin list`: lists the plugins on the PATH, and warns about those that cannot run.
// Models kubectl/pkg/cmd/plugin.
import { findCommand } from '../../../base/text/commands/tree.ts';
import { type Command, defineCommand } from '../cli/command.ts';
import { fail } from '../cli/errors.ts';
import { type PluginFile, pluginFiles } from '../cli/plugins.ts';

/** `builtIn` returns all commands of kubectl, which include this one. */
export function createPluginCommand(builtIn: () => readonly Command[]): Command {
  const list = defineCommand({
    name: 'list',
    summary: 'List the plugins on the PATH',
    flags: { 'name-only': { type: 'boolean', help: 'Print the names without their folders.' } },
    *run(ctx, { flags }) {
      const plugins = pluginFiles(ctx.process);
      if (plugins.length === 0) fail('unable to find any kubectl plugins in your PATH');
      yield* ctx.print('The following compatible plugins are available:\n\n');
      let count = 0;
      for (const plugin of plugins) {
        const warnings = warningsAbout(plugin, plugins, builtIn());
        count += warnings.length;
        yield* ctx.print(`${flags['name-only'] ? plugin.name : plugin.path}\n`);
        yield* ctx.complain(warnings.map((text) => `  - warning: ${text}\n`).join(''));
      }
      if (count > 0) fail(count === 1 ? 'one plugin warning was found' : `${count} plugin warnings were found`);
    },
  });
  return {
    name: 'plugin',
    summary: 'Work with plugins: programs on the PATH that are named kubectl-NAME',
    subcommands: [list],
  };
}

function warningsAbout(
  { name, path, words, isExecutable }: PluginFile,
  all: readonly PluginFile[],
  subcommands: readonly Command[],
): readonly string[] {
  const first = all.find((other) => other.name === name)?.path;
  const existing = findCommand<Command>({ root: { name: 'kubectl', summary: '', subcommands } }, words).path;
  return [
    ...(isExecutable ? [] : [`${path} identified as a kubectl plugin, but it is not executable`]),
    ...(first === path ? [] : [`${path} is overshadowed by a similarly named plugin: ${first}`]),
    ...(existing === 'kubectl' ? [] : [`${name} overwrites existing command: "${existing}"`]),
  ];
}
