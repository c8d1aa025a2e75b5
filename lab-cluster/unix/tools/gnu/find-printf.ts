// The action -printf of GNU's find: prints facts about a file in a format.
import type { Bytes } from '../../program.ts';
import { decodeBackslashes } from '../../shell/parse/backslash.ts';
import type { ToolIo } from '../../text/tool-io.ts';
import { Accounts } from '../shared/accounts.ts';
import type { Found, Step } from '../shared/find-types.ts';
import { modeText } from '../shared/mode-text.ts';
import { folderName } from '../shared/paths.ts';
import { diskBytes } from '../shared/sizes.ts';
import { formatTime } from '../shared/time-text.ts';

const TYPES = { file: 'f', folder: 'd', link: 'l', device: 'c', pipe: 'p', socket: 's' } as const;
const TIMES = { A: 'accessedAt', C: 'changedAt', T: 'modifiedAt' } as const;

export function printFormat(io: ToolIo, format: Bytes): Step {
  const accounts = new Accounts(io.process.files);
  const text = decodeBackslashes(format, { hasLongOctal: true });
  return function* (found) {
    io.print(
      text.replace(
        /%([-0]*)(\d*)([ACT](?:[a-zA-Z@+])|[a-zA-Z%])/g,
        (_, flags: string, width: string, directive: string) => {
          const value = directive === '%' ? '%' : String(valueOf(directive, found, { io, accounts }));
          return flags.includes('-')
            ? value.padEnd(Number(width))
            : value.padStart(Number(width), flags.includes('0') ? '0' : ' ');
        },
      ),
    );
    if (io.isFull) yield* io.flush();
    return true;
  };
}

interface Context {
  readonly io: ToolIo;
  readonly accounts: Accounts;
}

function valueOf(directive: string, { path, name, facts, depth }: Found, { io, accounts }: Context): Bytes | number {
  const link = (): Bytes => {
    const target = io.process.files.readLink(path);
    return target.ok ? target.value : '';
  };
  const time = (seconds: number): Bytes => formatTime('%a %b %e %H:%M:%S.%N0 %Y', seconds);
  const values: Readonly<Record<string, () => Bytes | number>> = {
    a: () => time(facts.accessedAt),
    b: () => diskBytes(facts) / 512,
    c: () => time(facts.changedAt),
    d: () => depth,
    f: () => name,
    g: () => accounts.groupName(facts.gid),
    G: () => facts.gid,
    h: () => folderName(path),
    i: () => facts.inode,
    k: () => diskBytes(facts) / 1024,
    l: () => (facts.type === 'link' ? link() : ''),
    m: () => facts.mode.toString(8),
    M: () => modeText(facts),
    n: () => facts.links,
    p: () => path,
    // The path without the argument under which it was found.
    P: () => (depth === 0 ? '' : path.split('/').slice(-depth).join('/')),
    s: () => facts.sizeBytes,
    t: () => time(facts.modifiedAt),
    u: () => accounts.userName(facts.uid),
    U: () => facts.uid,
    y: () => TYPES[facts.type],
  };
  const [kind, letter = ''] = directive;
  if (directive.length === 1) return values[directive]?.() ?? `%${directive}`;
  const seconds = facts[TIMES[kind as keyof typeof TIMES]];
  if (letter === '@') return `${Math.floor(seconds)}.${formatTime('%N', seconds)}0`;
  if (letter === '+') return formatTime('%Y-%m-%d+%H:%M:%S.%N0', seconds);
  return formatTime(letter === 'S' ? '%S.%N0' : letter === 'T' ? '%H:%M:%S.%N0' : `%${letter}`, seconds);
}
