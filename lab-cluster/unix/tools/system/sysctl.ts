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
const LAST_FILE = '/etc/sysctl.conf';

export const sysctl = defineTool({
  names: ['sysctl'],
  folder: '/sbin',
  run: textTool({
    options: {
      letters: 'aAenNpqwS',
      long: { system: 'S', all: 'a', ignore: 'e', values: 'n', names: 'N', load: 'p', quiet: 'q', write: 'w' },
    },
    usage: '[-enq] { -a | -p [FILE] | --system | [-w] KEY[=VALUE]... }',
    *run(io, options) {
      for (const path of options.has('S') ? systemFiles(io) : []) {
        if (!options.has('q')) io.print(`* Applying ${path} ...\n`);
        for (const key of settingsIn(io, path)) yield* apply(io, options, key);
      }
      const isAll = options.has('a') || options.has('A');
      const keys = isAll
        ? ['']
        : options.has('p')
          ? (options.operands.length > 0 ? options.operands : [LAST_FILE]).flatMap((path) => settingsIn(io, path))
          : options.operands;
      for (const key of keys) yield* apply(io, options, key);
      return io.hasFailed ? 1 : 0;
    },
  }),
});

/** In the order of their names. A file in an earlier folder hides one with the same name. */
function systemFiles({ process: { files } }: ToolIo): readonly Bytes[] {
  const paths = new Map<Bytes, Bytes>();
  for (const folder of ['/usr/lib/sysctl.d', '/usr/local/lib/sysctl.d', '/run/sysctl.d', '/etc/sysctl.d']) {
    const names = files.list(folder);
    for (const name of names.ok ? names.value : []) if (name.endsWith('.conf')) paths.set(name, `${folder}/${name}`);
  }
  return [...[...paths.keys()].sort().map((name) => paths.get(name) ?? ''), LAST_FILE].filter(
    (path) => files.facts(path).ok,
  );
}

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
    // As in procps, --system skips unknown keys in silence.
    if (options.has('e') || options.has('S')) return;
    return yield* fail(
      io,
      io.isGnu ? `cannot stat ${path}: ${errorText(content.error)}` : `error: '${name}' is an unknown key`,
    );
  }
  const error = value === undefined ? undefined : yield* write(io, path, value);
  if (error !== undefined)
    return yield* fail(
      io,
      `${io.isGnu ? `setting key "${name}"` : `error setting key '${name}'`}: ${errorText(error)}`,
    );
  const note =
    value === undefined || value === content.value.trim() ? undefined : io.process.system.noteOnSetting?.(name);
  if (note !== undefined) yield* io.complain(note);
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
