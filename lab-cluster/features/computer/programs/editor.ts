// The programs `vi`, `vim`, `nano` and `code` of a terminal in VS Code. They open a file there, and end when its tab is
// closed. With KUBELAB_EDITOR=terminal, all but `code` draw in the terminal instead.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import { errorText } from '../../../unix/files/error-text.ts';
import type { Bytes, Process } from '../../../unix/program.ts';
import { defineTool, type Tool } from '../../../unix/tool.ts';
import { nano, vi } from '../../../unix/tools/text/editors.ts';
import { type LiveTerminal, terminalOf } from '../live-terminal.ts';
import type { SharedFolder } from '../shared-folder.ts';

export const EDITS_IN_TERMINAL = ['KUBELAB_EDITOR', 'terminal'] as const;

export function createEditor(folders: () => Iterable<SharedFolder>): Tool {
  return defineTool({
    names: ['vi', 'vim', 'nano', 'code'],
    program: 'editor',
    folder: '/usr/bin',
    *run(process) {
      const [program = '', ...words] = process.argv;
      const paths = words.filter((word) => !/^[-+]/.test(word));
      const terminal = terminalOf(process);
      const [variable, value] = EDITS_IN_TERMINAL;
      const drawn = program.endsWith('nano') ? nano : program.endsWith('code') ? undefined : vi;
      if (drawn !== undefined && process.environment.get(variable) === value) return yield* drawn.run(process);
      let problem = paths.length === 0 ? `name a file, for example: ${program} pod.yaml` : undefined;
      for (const path of paths)
        problem ??=
          terminal === undefined
            ? 'this editor needs a terminal'
            : yield* edit(process, terminal, path, [...folders()]);
      if (problem === undefined) return 0;
      yield* process.complain(`${program.replace(/^.*\//, '')}: ${problem}\n`);
      return 1;
    },
  });
}

/** Returns what went wrong. */
function* edit(
  { files }: Process,
  terminal: LiveTerminal,
  typed: Bytes,
  folders: readonly SharedFolder[],
): Task<Bytes | undefined> {
  const opened = files.open(typed, { read: true, write: true, create: true });
  const resolved = opened.ok ? files.resolve(typed) : opened;
  if (!resolved.ok) return `${typed}: ${errorText(resolved.error)}`;
  const path = resolved.value;
  const facts = files.facts(path);
  const content = facts.ok && facts.value.type === 'file' ? files.readFile(path) : undefined;
  if (content?.ok !== true) return `${typed} is not a regular file`;
  yield* terminal.syncFiles('ifChanged');
  const name = toText(path.slice(path.lastIndexOf('/') + 1));
  const folder = folders.find((each) => each.relative(path) !== undefined);
  terminal.note(`${name} is open in the editor. Save it and close its tab to continue.`);
  const answer = yield* terminal.askEditor(
    folder === undefined
      ? { type: 'editCopy', name, content: content.value }
      : { type: 'editFile', folder: folder.key, path: folder.relative(path) ?? '', content: content.value },
  );
  if (answer.content !== undefined) files.writeFile(path, answer.content);
  yield* terminal.syncFiles('always');
  return answer.problems?.map(toBytes)[0];
}
