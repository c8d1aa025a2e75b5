// `agnhost mounttest`: creates files, and prints the file system, mode, owner or content of a path. Clients parse these
// lines.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Attempt, FileFacts } from '../../files/files.ts';
import type { Bytes, Process } from '../../program.ts';
import { modeText } from '../../tools/shared/mode-text.ts';
import { defineSubcommand } from './subcommand.ts';

const NEW_CONTENT = 'mount-tester new file\n';
const RETRY_MS = 2000;
/** The numbers by which statfs names file systems. */
const MAGIC: Readonly<Record<string, number>> = { ext4: 0xef53, overlay: 0x794c7630, nfs4: 0x6969, proc: 0x9fa0 };

/** Returns the text for a path. */
type Step = (process: Process, path: Bytes) => Task<Attempt<Bytes>>;

/** In the order in which they run, whatever the order of the flags. */
const STEPS: Readonly<Record<string, Step>> = {
  'fs-type': describing((name, { device }, { files }) => {
    const type = files.mounts().find((mount) => mount.device === device)?.type ?? '';
    return `mount type of ${name}: ${MAGIC[type] ?? type}`;
  }),
  'new-file-0644': creating(0o644),
  'new-file-0666': creating(0o666),
  'new-file-0660': creating(0o660),
  'new-file-0777': creating(0o777),
  'file-mode': describing((name, facts) => `mode of file ${name}: ${goMode(facts)}`),
  'file-perm': describing((name, { mode }) => `perms of file ${name}: ${goMode({ type: 'file', mode: mode & 0o777 })}`),
  'file-owner': describing((name, { uid, gid }) => `owner UID of ${name}: ${uid}\nowner GID of ${name}: ${gid}`),
  'file-content': showContent,
};

export const mounttest = defineSubcommand({
  flags: {
    ...Object.fromEntries(Object.keys(STEPS).map((name) => [name, ''])),
    'file-content-in-loop': '',
    'retry-time': 180,
    'break-on-expected-content': true,
  },
  *run(process, flags) {
    process.umask = 0;
    const given = new Map(Object.entries(flags));
    let exitCode = 0;
    for (const [flag, step] of Object.entries(STEPS)) {
      const path = String(given.get(flag));
      if (path === '') continue;
      const result = yield* step(process, path);
      yield* process.print(
        result.ok
          ? `${result.value}\n`
          : `error from --${flag} for "${path}": ${errorText(result.error).toLowerCase()}\n`,
      );
      if (!result.ok) exitCode = 1;
    }
    const path = flags['file-content-in-loop'];
    if (path === '') return exitCode;
    return (
      (yield* watch(
        process,
        path,
        flags['retry-time'],
        flags['break-on-expected-content'] ? NEW_CONTENT : undefined,
      )) || exitCode
    );
  },
});

/**
 * Prints a file again and again, until it has the awaited content. The last attempt to read it decides the exit code.
 */
function* watch(process: Process, path: Bytes, seconds: number, awaited: Bytes | undefined): Task<number> {
  let exitCode = 0;
  let isStopped = false;
  process.onSignal('TERM', () => (isStopped = true));
  for (let leftMs = seconds * 1000; leftMs > 0 && !isStopped; leftMs -= RETRY_MS) {
    const read = process.files.readFile(path);
    exitCode = read.ok ? 0 : 1;
    const line = read.ok
      ? contentLine(path, read.value)
      : `Error reading file ${path}: open ${path}: ${errorText(read.error).toLowerCase()}, retrying`;
    yield* process.print(`${line}\n`);
    if (read.ok && read.value === awaited) break;
    yield* process.sleep(RETRY_MS);
  }
  return isStopped ? 2 : exitCode;
}

function describing(describe: (quotedPath: Bytes, facts: FileFacts, process: Process) => Bytes): Step {
  return function* step(process, path) {
    const facts = process.files.facts(path);
    return facts.ok ? { ok: true, value: describe(JSON.stringify(path), facts.value, process) } : facts;
  };
}

function creating(mode: number): Step {
  return function* step(process, path) {
    const opened = process.files.open(path, { write: true, create: true, truncate: true, mode });
    const written = opened.ok ? yield* opened.value.write(NEW_CONTENT) : opened;
    return written.ok ? yield* showContent(process, path) : written;
  };
}

function* showContent({ files }: Process, path: Bytes): Task<Attempt<Bytes>> {
  const read = files.readFile(path);
  return read.ok ? { ok: true, value: contentLine(path, read.value) } : read;
}

function contentLine(path: Bytes, content: Bytes): Bytes {
  return `content of file ${JSON.stringify(path)}: ${content}`;
}

/** Go puts the special bits before the permissions: `dgtrwxrwxrwx`. */
function goMode({ type, mode }: Pick<FileFacts, 'type' | 'mode'>): Bytes {
  const kind = { file: '', folder: 'd', link: 'L', device: 'Dc', pipe: 'p', socket: 'S' }[type];
  const special = ['u', 'g', 't'].filter((_, index) => (mode & (0o4000 >> index)) !== 0).join('');
  return (kind + special || '-') + modeText({ type, mode: mode & 0o777 }).slice(1);
}
