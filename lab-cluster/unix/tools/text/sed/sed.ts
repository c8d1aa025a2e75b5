// sed: edits a stream of lines with a script, or files in place.
import type { Task } from '../../../../base/sim/sim.ts';
import type { Bytes } from '../../../program.ts';
import { errorText } from '../../../files/error-text.ts';
import type { Options } from '../../../text/options.ts';
import { ToolFailure, UsageFailure } from '../../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../../text/tool-io.ts';
import { defineTool } from '../../../tool.ts';
import { SedInput } from './input.ts';
import { SedOutputs } from './outputs.ts';
import { parseScript } from './parse.ts';
import { SedRun } from './run.ts';
import type { Command } from './script.ts';

const run = textTool({
  options: {
    letters: 'i::nrEe:f:su',
    gnuLetters: 'z',
    long: {
      expression: 'e',
      file: 'f',
      'in-place': 'i',
      quiet: 'n',
      'regexp-extended': 'r',
      separate: 's',
      silent: 'n',
      'null-data': 'z',
      unbuffered: 'u',
    },
  },
  usage: '[-i[SFX]] [-nrE] [-f FILE]... [-e CMD]... [FILE]...',
  *run(io, options) {
    const paths = [...options.operands];
    const script = yield* readScript(io, options, paths);
    const isQuiet = options.has('n') || /^#n(\n|$)/.test(script);
    const commands = parseScript(script, { isExtended: options.has('r') || options.has('E'), isGnu: io.isGnu });
    const separator = options.has('z') ? '\0' : '\n';
    const outputs = new SedOutputs(io, separator);
    outputs.openFiles(commands.flatMap(writtenPath));
    const failed = io.isGnu ? 2 : 1;
    const isEdit = options.has('i');
    if (isEdit && paths.length === 0) throw new ToolFailure('-i requires an argument');
    if (!isEdit && !options.has('s')) {
      const input = new SedInput(io, paths.length === 0 ? ['-'] : paths, separator);
      const sed = new SedRun(io, commands, { input, outputs, isQuiet });
      yield* sed.run();
      return sed.exitCode || (input.hasFailed ? failed : 0);
    }
    let exitCode = 0;
    for (const path of paths) {
      const input = new SedInput(io, [path], separator);
      if (yield* input.isLast()) {
        exitCode ||= input.hasFailed ? failed : 0;
        continue;
      }
      const sed = new SedRun(io, commands, { input, outputs, isQuiet });
      if (isEdit) outputs.startEdit();
      yield* sed.run();
      if (isEdit) replaceFile(io, path, outputs.finishEdit(), options.value('i') ?? '');
      exitCode ||= sed.exitCode;
    }
    return exitCode;
  },
});

export const sed = defineTool({ names: ['sed'], run });

/** The script of `-e` and `-f`, or else the first operand, which it removes from `paths`. */
function* readScript(io: ToolIo, options: Options, paths: Bytes[]): Task<Bytes> {
  const parts: Bytes[] = [];
  for (const { letter, value } of options.given) {
    if (letter === 'e') parts.push(value);
    if (letter !== 'f') continue;
    const file = io.open(value);
    if (!file.ok) throw new ToolFailure(`${value}: ${errorText(file.error)}`);
    parts.push((yield* io.readAll(file.value)).replace(/\n$/, '').replace(/^#!.*/, ''));
  }
  if (parts.length > 0) return parts.join('\n');
  const script = paths.shift();
  if (script === undefined) throw new UsageFailure('');
  return script;
}

function writtenPath({ action }: Command): readonly Bytes[] {
  if (action.kind === 'file' && action.name === 'w') return [action.path];
  return action.kind === 'substitute' && action.writesTo !== undefined ? [action.writesTo] : [];
}

/**
 * Writes a new file and renames it, as the real sed does. So it fails for a file that is mounted by itself, as
 * /etc/hosts is.
 */
function replaceFile({ process }: ToolIo, path: Bytes, text: Bytes, suffix: Bytes): void {
  const { files, system } = process;
  const temporary = `${path}${Array.from({ length: 6 }, () => String.fromCharCode(65 + system.rng.below(26))).join('')}`;
  const facts = files.facts(path);
  const written = files.writeFile(temporary, text);
  if (!written.ok) throw new ToolFailure(`can't create temp file '${path}XXXXXX': ${errorText(written.error)}`);
  if (facts.ok) {
    files.changeMode(temporary, facts.value.mode);
    files.changeOwner(temporary, facts.value);
  }
  if (suffix !== '') files.rename(path, `${path}${suffix}`);
  const renamed = files.rename(temporary, path);
  if (renamed.ok) return;
  files.remove(temporary);
  throw new ToolFailure(`can't move '${temporary}' to '${path}': ${errorText(renamed.error)}`);
}
