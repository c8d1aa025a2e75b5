// install: copies files and sets their mode and owner, or makes folders.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import type { Options } from '../../text/options.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { Accounts } from '../shared/accounts.ts';
import { changedMode } from '../shared/mode-text.ts';
import { folderName } from '../shared/paths.ts';
import { findTargets } from '../shared/targets.ts';

export const install = defineTool({
  names: ['install'],
  run: textTool({
    options: {
      letters: 'cdDpsg:o:m:t:Tv',
      long: {
        directory: 'd',
        group: 'g',
        mode: 'm',
        owner: 'o',
        'preserve-timestamps': 'p',
        strip: 's',
        'target-directory': 't',
        verbose: 'v',
      },
    },
    usage: '[-cdDsp] [-o USER] [-g GRP] [-m MODE] [-t DIR] [SOURCE]... DEST',
    *run(io, options) {
      const { operands } = options;
      if (operands.length === 0) throw new UsageFailure('');
      let isDone = true;
      if (options.has('d')) for (const path of operands) isDone = (yield* makeFolders(io, path, options)) && isDone;
      else {
        const last = operands.at(-1);
        if (options.has('D') && last !== undefined)
          yield* makeFolders(io, options.value('t') ?? folderName(last), options);
        for (const { from, to } of findTargets(io, options)) isDone = (yield* copy(io, from, to, options)) && isDone;
      }
      return isDone ? 0 : 1;
    },
  }),
});

function* copy(io: ToolIo, from: Bytes, to: Bytes, options: Options): Task<boolean> {
  const { files } = io.process;
  const source = files.facts(from);
  const content = source.ok && source.value.type === 'folder' ? undefined : files.readFile(from);
  if (content === undefined) {
    yield* io.complain(`omitting directory '${from}'`);
    return false;
  }
  if (!content.ok) {
    yield* io.complain(`cannot stat '${from}': ${errorText(content.error)}`);
    return false;
  }
  yield* io.process.work(1 + (content.value.length >> 14));
  files.remove(to);
  const written = files.writeFile(to, content.value);
  if (!written.ok) {
    yield* io.complain(`cannot create regular file '${to}': ${errorText(written.error)}`);
    return false;
  }
  if (options.has('v')) io.print(`'${from}' -> '${to}'\n`);
  setFacts(io, to, options);
  return true;
}

function* makeFolders(io: ToolIo, path: Bytes, options: Options): Task<boolean> {
  const { files } = io.process;
  for (let end = path.indexOf('/', 1); end > 0; end = path.indexOf('/', end + 1)) files.makeFolder(path.slice(0, end));
  const made = files.makeFolder(path);
  const facts = files.facts(path);
  if (!facts.ok || facts.value.type !== 'folder') {
    yield* io.complain(`cannot create directory '${path}': ${errorText(made.ok ? 'ENOTDIR' : made.error)}`);
    return false;
  }
  if (options.has('d')) setFacts(io, path, options);
  return true;
}

function setFacts(io: ToolIo, path: Bytes, options: Options): void {
  const { files } = io.process;
  const text = options.value('m') ?? '755';
  const mode = changedMode(text, 0, { isFolder: options.has('d'), umask: 0 });
  if (mode === undefined) throw new ToolFailure(`invalid mode '${text}'`);
  files.changeMode(path, mode);
  const accounts = new Accounts(files);
  const [user, group] = [options.value('o'), options.value('g')];
  const [uid, gid] = [user && accounts.uid(user), group && accounts.gid(group)];
  if (user !== undefined && uid === undefined) throw new ToolFailure(`invalid user '${user}'`);
  if (group !== undefined && gid === undefined) throw new ToolFailure(`invalid group '${group}'`);
  files.changeOwner(path, { ...(typeof uid === 'number' && { uid }), ...(typeof gid === 'number' && { gid }) });
}
