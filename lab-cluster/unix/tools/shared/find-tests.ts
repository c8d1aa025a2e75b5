// The tests of find: by name, type, size, time, owner and mode.
import type { FileFacts } from '../../files/files.ts';
import type { Bytes } from '../../program.ts';
import { compilePattern, matches } from '../../shell/expand/pattern.ts';
import { compileOrFail } from '../../text/line-pattern.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import type { ToolIo } from '../../text/tool-io.ts';
import { Accounts } from './accounts.ts';
import type { Found } from './find-types.ts';
import { changedMode } from './mode-text.ts';

type Test = (found: Found) => boolean;

const TYPES: Readonly<Record<string, FileFacts['type']>> = {
  f: 'file',
  d: 'folder',
  l: 'link',
  c: 'device',
  p: 'pipe',
  s: 'socket',
};
const SIZE_UNITS: Readonly<Record<string, number>> = { c: 1, w: 2, b: 512, k: 1024, M: 1_048_576, G: 1_073_741_824 };
const TIMES = { a: 'accessedAt', m: 'modifiedAt', c: 'changedAt' } as const;

export function createTest(io: ToolIo, name: Bytes, next: () => Bytes): Test | undefined {
  const time = /^-([amc])(time|min)$/.exec(name);
  if (time !== null) return timeTest(io, name, TIMES[time[1] as keyof typeof TIMES], next());
  return nameTest(name, next) ?? factsTest(io, name, next);
}

function nameTest(name: Bytes, next: () => Bytes): Test | undefined {
  if (name === '-regex') {
    const regex = compileOrFail(next(), false, false);
    return ({ path }) => {
      const found = regex.find(path, 0);
      return found !== undefined && found.start === 0 && found.end === path.length;
    };
  }
  const [, ignoresCase, what] = /^-(i?)(name|path|wholename)$/.exec(name) ?? [];
  if (what === undefined) return undefined;
  const fold = (text: Bytes): Bytes =>
    ignoresCase === 'i' ? text.replace(/[A-Z]+/g, (letters) => letters.toLowerCase()) : text;
  const pattern = compilePattern(fold(next()));
  return (found) => matches(pattern, fold(what === 'name' ? found.name : found.path));
}

function factsTest(io: ToolIo, name: Bytes, next: () => Bytes): Test | undefined {
  const { files } = io.process;
  switch (name) {
    case '-type': {
      const text = next();
      const types = text.split(',').map((letter) => TYPES[letter]);
      if (types.includes(undefined)) throw new ToolFailure(`invalid argument '${text}' to '-type'`);
      return ({ facts }) => types.includes(facts.type);
    }
    case '-size': {
      const text = next();
      const [, sign = '', count, unit = 'b'] = /^([-+]?)(\d+)([cwbkMG]?)$/.exec(text) ?? [];
      if (count === undefined) throw new ToolFailure(`invalid number '${text}'`);
      const bytes = SIZE_UNITS[unit || 'b'] ?? 512;
      const isWanted = comparison(sign, Number(count));
      return ({ facts }) => isWanted(Math.ceil(facts.sizeBytes / bytes));
    }
    case '-empty':
      return ({ facts, path }) => {
        const names = facts.type === 'folder' ? files.list(path) : undefined;
        return names === undefined
          ? facts.type === 'file' && facts.sizeBytes === 0
          : names.ok && names.value.length === 0;
      };
    case '-newer': {
      const reference = factsOf(io, next());
      return ({ facts }) => facts.modifiedAt > reference.modifiedAt;
    }
    case '-samefile': {
      const reference = factsOf(io, next());
      return ({ facts }) => facts.inode === reference.inode && facts.device === reference.device;
    }
    case '-perm':
      return permissionTest(next());
    case '-executable':
      return ({ path }) => files.mayAccess(path, 'execute');
    case '-user':
    case '-group':
      return ownerTest(io, name, next());
    case '-links':
    case '-inum': {
      const [, sign = '', count = ''] = /^([-+]?)(\d+)$/.exec(next()) ?? [];
      const isWanted = comparison(sign, Number(count));
      return ({ facts }) => isWanted(name === '-links' ? facts.links : facts.inode);
    }
    case '-true':
      return () => true;
    case '-false':
      return () => false;
    default:
      return undefined;
  }
}

function timeTest(io: ToolIo, name: Bytes, field: 'accessedAt' | 'modifiedAt' | 'changedAt', text: Bytes): Test {
  const unitS = name.endsWith('min') ? 60 : 86_400;
  const [, sign = '', count] = /^([-+]?)(\d+)$/.exec(text) ?? [];
  if (count === undefined)
    throw new ToolFailure(io.isGnu ? `invalid argument \`${text}' to \`${name}'` : `invalid number '${text}'`);
  const { clock } = io.process.system;
  const nowS = clock.calendar.dateUs(clock.nowUs) / 1_000_000;
  const isWanted = comparison(sign, Number(count));
  return ({ facts }) => isWanted(Math.floor((nowS - facts[field]) / unitS));
}

function permissionTest(text: Bytes): Test {
  const sign = /^[-+/]/.exec(text)?.[0] ?? '';
  const mode = changedMode(text.slice(sign.length), 0, { isFolder: false, umask: 0 });
  if (mode === undefined) throw new ToolFailure(`invalid mode '${text}'`);
  if (sign === '-') return ({ facts }) => (facts.mode & mode) === mode;
  return sign === '' ? ({ facts }) => facts.mode === mode : ({ facts }) => mode === 0 || (facts.mode & mode) !== 0;
}

function ownerTest(io: ToolIo, name: Bytes, text: Bytes): Test {
  const accounts = new Accounts(io.process.files);
  const id = name === '-user' ? accounts.uid(text) : accounts.gid(text);
  if (id === undefined) throw new ToolFailure(`unknown ${name.slice(1)} ${text}`);
  return ({ facts }) => (name === '-user' ? facts.uid : facts.gid) === id;
}

function factsOf(io: ToolIo, path: Bytes): FileFacts {
  const facts = io.process.files.facts(path);
  if (!facts.ok) throw new ToolFailure(`can't stat '${path}': No such file or directory`);
  return facts.value;
}

/** `+5`: more than 5, `-5`: less. */
function comparison(sign: string, count: number): (value: number) => boolean {
  if (sign === '+') return (value) => value > count;
  return sign === '-' ? (value) => value < count : (value) => value === count;
}
