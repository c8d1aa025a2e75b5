// ln: gives a file another name, or makes a symbolic link.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import type { Options } from '../../text/options.ts';
import { UsageFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { baseName, joinPath } from '../shared/paths.ts';

export const ln = defineTool({
  names: ['ln'],
  run: textTool({
    options: {
      letters: 'sfnbtvS:T',
      ignored: 't',
      long: { symbolic: 's', force: 'f', 'no-dereference': 'n', verbose: 'v', suffix: 'S' },
    },
    usage: '[-sfnbtv] [-S SUF] TARGET... LINK|DIR',
    *run(io, options) {
      const { operands } = options;
      const [only] = operands;
      if (only === undefined) throw new UsageFailure('');
      const last = operands.length === 1 ? baseName(only) : (operands.at(-1) ?? '');
      const targets = operands.length === 1 ? operands : operands.slice(0, -1);
      const { files } = io.process;
      const facts = options.has('n') ? files.linkFacts(last) : files.facts(last);
      const isFolder = facts.ok && facts.value.type === 'folder' && !options.has('T');
      if (targets.length > 1 && !isFolder) throw new UsageFailure('');
      let exitCode = 0;
      for (const target of targets) {
        const link = isFolder ? joinPath(last, baseName(target)) : last;
        if (!(yield* makeLink(io, target, link, options))) exitCode = 1;
      }
      return exitCode;
    },
  }),
});

function* makeLink(io: ToolIo, target: Bytes, link: Bytes, options: Options): Task<boolean> {
  const { files } = io.process;
  const isSymbolic = options.has('s');
  const old = options.has('T') ? files.linkFacts(link) : undefined;
  if (old?.ok === true && old.value.type === 'folder') {
    yield* io.complain(`'${link}' is a directory`);
    return false;
  }
  if (!isSymbolic) {
    const source = files.facts(target);
    if (!source.ok) {
      yield* io.complain(`${io.isGnu ? `failed to access '${target}'` : target}: ${errorText(source.error)}`);
      return false;
    }
  }
  if (options.has('b') || options.has('S')) files.rename(link, link + (options.value('S') ?? '~'));
  else if (options.has('f')) files.remove(link);
  const made = isSymbolic ? files.symbolicLink(target, link) : files.link(target, link);
  const what = io.isGnu ? `failed to create ${isSymbolic ? 'symbolic' : 'hard'} link '${link}'` : link;
  if (!made.ok) yield* io.complain(`${what}: ${errorText(made.error)}`);
  else if (options.has('v')) io.print(`'${link}' -> '${target}'\n`);
  return made.ok;
}
