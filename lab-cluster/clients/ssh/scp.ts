// scp: copies files between the machine that runs it and nodes. Simplified: both ends run a shell script, and tar
// carries the files.
import type { Task } from '../../base/sim/sim.ts';
import { toBytes, toText } from '../../unix/bytes.ts';
import type { Bytes, OpenFile, Process } from '../../unix/program.ts';
import { copyStreams } from '../kubectl/client-session.ts';
import { noteIgnoredOptions, type OpenLogin, SSH_FAILED, takeOptions, withSession } from './ssh.ts';
import { shellWord } from '../../base/text/shell-word.ts';

interface Place {
  /** Undefined: the machine that runs scp. */
  readonly host: string | undefined;
  /** As a word of the shell. */
  readonly path: string;
  /** As a source, `a/.` stands for what is in the folder. */
  readonly isContent: boolean;
}

const USAGE = 'usage: scp [-pqr] source ... target\n';
const OPTIONS = { withValue: 'cFiJloPS', withoutValue: '346BCOpqrTv' };
const BEGIN = 't=$(mktemp -d) || exit; code=0';
const END = 'rm -rf "$t"; exit $code';

export function* runScp(process: Process, open: OpenLogin): Task<number> {
  const words = process.argv.slice(1).map(toText);
  const letters: string[] = [];
  const wrong = takeOptions(words, letters, OPTIONS);
  const sources = words.map(placeOf);
  const target = sources.pop();
  if (wrong !== undefined || target === undefined || sources.length === 0) {
    const problem = /^[ADRsX]$/.test(wrong ?? '')
      ? `the option -${wrong} is not simulated`
      : `unknown option -- ${wrong}`;
    yield* process.complain(toBytes(`${wrong === undefined ? '' : `scp: ${problem}\n`}${USAGE}`));
    return 1;
  }
  yield* noteIgnoredOptions(process, letters, /^(?:[6JSlv]|P (?!22$))/);
  const copy = `cp -R${letters.includes('p') ? 'p' : ''}`;
  let exitCode = 0;
  for (const source of sources) {
    const packed = yield* runScript(process, open, source.host, packScript(source.path, letters.includes('r')), '');
    if (packed.code === SSH_FAILED) return SSH_FAILED;
    const needsFolder = source.isContent && sources.length === 1 && packed.code === 0;
    const prepare = needsFolder ? `[ -d ${target.path} ] || mkdir -- ${target.path} || exit\n` : '';
    const unpacked = yield* runScript(
      process,
      open,
      target.host,
      prepare + unpackScript(target.path, copy, sources.length),
      packed.output,
    );
    if (unpacked.code === SSH_FAILED) return SSH_FAILED;
    exitCode ||= packed.code || unpacked.code;
  }
  return exitCode;
}

/**
 * A colon before the first slash ends the name of a host. A remote path may have wildcards, and begins in the home
 * folder.
 */
function placeOf(word: string): Place {
  const [, host, path = ''] = /^(?:[^/:@]+@)?([^/:]+):(.*)$/s.exec(word) ?? [];
  const plain = host === undefined ? word : path.replace(/^~(?:\/|$)/, '') || '.';
  const isContent = /(?:^|\/)\.\/*$/.test(plain);
  return { host, isContent, path: host === undefined ? shellWord(plain) : plain.replace(/[^*?[\]]+/g, shellWord) };
}

function packScript(path: string, isRecursive: boolean): string {
  return `${BEGIN}
for f in ${path}; do
  if [ ! -e "$f" ]; then echo "scp: $f: No such file or directory" >&2; code=1
  elif ${isRecursive ? 'false' : '[ -d "$f" ]'}; then echo "scp: $f: not a regular file" >&2; code=1
  else cp -RLp -- "$f" "$t/" || code=1; fi
done
tar -cf - -C "$t" .; ${END}`;
}

function unpackScript(path: string, copy: string, sourceCount: number): string {
  return `${BEGIN}; to=${path}; tar -xf - -C "$t"; set --
for f in "$t"/* "$t"/.[!.]* "$t"/..?*; do [ -e "$f" ] && set -- "$@" "$f"; done
if [ $# = 0 ]; then :
elif [ ! -d "$to" ] && { [ $(($# * ${sourceCount})) != 1 ] || [ ! -d "$(dirname -- "$to")" ] || [ -f "$1" -a "\${to%/}" != "$to" ]; }
then echo "scp: dest open \\"$to\\": No such file or directory" >&2; code=1
else ${copy} -- "$@" "$to" || code=1; fi
${END}`;
}

function* runScript(
  process: Process,
  open: OpenLogin,
  host: string | undefined,
  command: string,
  input: Bytes,
): Task<{ readonly code: number; readonly output: Bytes }> {
  let output = '';
  let sent = 0;
  const file: OpenFile = {
    isTerminal: false,
    *read(maxBytes = 65_536) {
      const bytes = input.slice(sent, sent + maxBytes);
      sent += bytes.length;
      return bytes;
    },
    *write(bytes) {
      output += bytes;
      return { ok: true, value: bytes.length };
    },
  };
  if (host === undefined) {
    const child = process.start(['/bin/bash', '-c', toBytes(command)], {
      descriptors: new Map([file, file].entries()),
    });
    const code = child.ok ? yield* child.value.wait() : 1;
    return { code, output };
  }
  const streams = {
    input: () => file.read(),
    output: (bytes: Bytes) => file.write(bytes),
    errors: (bytes: Bytes) => process.complain(bytes),
  };
  const code = yield* withSession(process, open, { host, command, stdin: true, tty: false }, (session) =>
    copyStreams(session, streams),
  );
  return { code, output };
}
