// sysctl: reads and writes the settings of the kernel, which are the files of /proc/sys.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Errno } from '../../files/files.ts';
import type { Bytes } from '../../program.ts';
import type { Options } from '../../text/options.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { defineTool } from '../../tool.ts';

const FOLDER = '/proc/sys';

export const sysctl = defineTool({
  names: ['sysctl'],
  folder: '/sbin',
  run: textTool({
    options: { letters: 'aAenNpqw', long: { all: 'a', ignore: 'e', values: 'n', names: 'N', load: 'p', quiet: 'q', write: 'w' } },
    usage: '[-enq] { -a | -p [FILE] | [-w] KEY[=VALUE]... }',
    *run(io, options) {
      const isAll = options.has('a') || options.has('A');
      const keys = isAll ? [''] : options.has('p') ? settingsIn(io, options.operands[0] ?? '/etc/sysctl.conf') : options.operands;
      for (const key of keys) yield* apply(io, options, key);
      return io.hasFailed ? 1 : 0;
    },
  }),
});

function settingsIn({ process }: ToolIo, path: Bytes): readonly Bytes[] {
  const content = process.files.readFile(path);
  if (!content.ok) throw new ToolFailure(`can't open '${path}': ${errorText(content.error)}`);
  return content.value.split('\n').filter((line) => /^\s*[^\s#;]/.test(line));
}

/** `setting`: `vm.swappiness`, `vm.swappiness=10`, or a folder such as `vm`. */
function* apply(io: ToolIo, options: Options, setting: Bytes): Task<void> {
  const { files } = io.process;
  const [key = '', value] = setting.split(/=(.*)/s).map((part) => part.trim());
  const name = key.replaceAll('/', '.');
  const path = `${FOLDER}/${name.replaceAll('.', '/')}`;
  const inside = files.list(path);
  if (inside.ok && value === undefined) {
    for (const entry of inside.value) yield* apply(io, options, name === '' ? entry : `${name}.${entry}`);
    return;
  }
  const content = files.readFile(path);
  if (!content.ok) {
    if (options.has('e')) return;
    return yield* fail(io, io.isGnu ? `cannot stat ${path}: ${errorText(content.error)}` : `error: '${name}' is an unknown key`);
  }
  const error = value === undefined ? undefined : yield* write(io, path, value);
  if (error !== undefined)
    return yield* fail(io, `${io.isGnu ? `setting key "${name}"` : `error setting key '${name}'`}: ${errorText(error)}`);
  if (value !== undefined && options.has('q')) return;
  const shown = value ?? content.value.slice(0, -1);
  io.print(`${options.has('N') ? name : options.has('n') ? shown : `${name} = ${shown}`}\n`);
}

function* write({ process }: ToolIo, path: Bytes, value: Bytes): Task<Errno | undefined> {
  const file = process.files.open(path, { write: true });
  const written = file.ok ? yield* file.value.write(value) : file;
  return written.ok ? undefined : written.error;
}

function* fail(io: ToolIo, message: Bytes): Task<void> {
  io.hasFailed = true;
  yield* io.complain(message);
}
