// The ex commands that read and write files, run the shell, and end vi.
import type { Task } from '../../../../base/sim/sim.ts';
import type { Bytes } from '../../../program.ts';
import { decodeFile, encodeFile, typedPath } from '../../text-file.ts';
import type { Editor } from '../editor.ts';
import { notSimulated, refuse } from '../failure.ts';
import { Text } from '../text.ts';
import type { ExCall, ExCommand } from './command.ts';

const UNSAVED = 'E37: No write since last change (add ! to override)';

export const fileCommands: readonly ExCommand[] = [
  { names: ['w[rite]'], range: 'all', takesRest: true, run: writeOrPipe },
  { names: ['up[date]', 'wa[ll]'], range: 'all', run: writeChanges },
  { names: ['sav[eas]'], range: 'all', run: saveAs },
  { names: ['wq'], range: 'all', run: (call) => inTurn(call, write, quit) },
  { names: ['x[it]', 'exi[t]'], range: 'all', run: (call) => inTurn(call, writeChanges, quit) },
  { names: ['wqa[ll]', 'xa[ll]'], range: 'all', run: (call) => inTurn(call, writeChanges, quitAll) },
  {
    names: ['q[uit]'],
    run: (call) => (call.argument === '' ? quit(call) : refuse(`E488: Trailing characters: ${call.argument}`)),
  },
  { names: ['qa[ll]', 'quita[ll]'], run: quitAll },
  { names: ['cq[uit]'], run: ({ ed }) => void (ed.exitCode = 1) },
  {
    names: ['e[dit]', 'vi[sual]'],
    run: (call) => switchTo(call, fileName(call) || call.ed.file.name || refuse('E32: No file name')),
  },
  { names: ['n[ext]'], run: (call) => goInQueue(call, 1) },
  { names: ['N[ext]', 'prev[ious]'], run: (call) => goInQueue(call, -1) },
  { names: ['wn[ext]'], range: 'all', run: writeAndGoOn },
  { names: ['r[ead]'], range: 'place', takesRest: true, run: read },
  { names: ['!'], range: 'line', takesRest: true, run: runShell },
  { names: ['f[ile]'], run: describeFile },
  { names: ['st[op]', 'sus[pend]'], run: ({ ed }) => ed.host.suspend() },
];

export function* openFile(ed: Editor, name: string, runLine: ExCall['runLine']): Task<void> {
  const { files, home } = ed.host;
  const path = typedPath(name, home);
  const read = files.readFile(path);
  if (!read.ok && read.error === 'EISDIR') notSimulated(`browsing a folder: "${name}" is a directory`);
  const { lines, isDos, isLatin1, lacksLastBreak } = decodeFile(read.ok ? read.value : '');
  const isSame = name === ed.file.name;
  const isDenied = !read.ok && read.error !== 'ENOENT';
  ed.text = new Text(lines);
  ed.file = { name, isLatin1, wasDos: isDos };
  Object.assign(ed.options, {
    fileformat: isDos ? 'dos' : 'unix',
    readonly: isDenied || (read.ok && !files.mayAccess(path, 'write')),
  });
  ed.moveTo(ed.firstWord(isSame ? ed.cursor.line : 0));
  yield* runLine(`set filetype=${/\.ya?ml$/.test(name) ? 'yaml' : ''}`);
  const notes = Object.entries({
    readonly: ed.options.readonly,
    noeol: lacksLastBreak,
    converted: isLatin1,
    dos: isDos,
  });
  const marks = notes.map(([note, isTrue]) => (isTrue ? `[${note}]` : '')).join('');
  const hasFolder = files.facts(path.replace(/[^/]*$/, '') || '.').ok;
  const absent = isDenied ? '[Permission Denied]' : hasFolder ? '[New]' : '[New DIRECTORY]';
  ed.say(`"${name}" ${read.ok ? `${marks && `${marks} `}${lines.length}L, ${read.value.length}B` : absent}`);
}

function inTurn(call: ExCall, ...steps: readonly ((call: ExCall) => void)[]): void {
  for (const step of steps) step(call);
}

function withFileName(ed: Editor, text: string): string {
  return text.replace(/\\?%/g, (sign) =>
    sign === '%' ? ed.file.name || refuse("E499: Empty file name for '%' or '#'") : '%',
  );
}

function fileName({ ed, argument }: ExCall): string {
  if (/(?<!\\)\s/.test(argument.trim())) refuse('E172: Only one file name allowed');
  if (/^\+|[$*`]|%[:<]/.test(argument)) notSimulated(`the file name ${argument}`);
  return withFileName(ed, argument.trim()).replaceAll('\\ ', ' ');
}

function contentOf({ ed, first, last }: ExCall): Bytes {
  const lines = ed.text.isEmpty ? [] : ed.text.lines.slice(first, last + 1);
  return encodeFile(lines, { isDos: ed.options.fileformat === 'dos', isLatin1: ed.file.isLatin1 });
}

function isModified({ text, file, options }: Editor): boolean {
  return text.isModified || file.wasDos !== (options.fileformat === 'dos');
}

function* writeOrPipe(call: ExCall): Task<void> {
  const { ed, argument } = call;
  if (argument.startsWith('!')) {
    const { output, exitCode } = yield* ed.host.capture(withFileName(ed, argument.slice(1)), contentOf(call));
    ed.messages = [...decodeFile(output).lines, exitCode === 0 ? '' : `shell returned ${exitCode}`].map((text) => ({
      text,
    }));
    return;
  }
  const [own = '', ...others] = argument.split('|');
  write({ ...call, argument: own });
  if (others.length > 0) yield* call.runLine(others.join('|'));
}

function write(call: ExCall): void {
  const { ed, isForced, first, last } = call;
  const { files, home } = ed.host;
  const appends = call.argument.startsWith('>>');
  const name =
    fileName({ ...call, argument: call.argument.replace(/^>>/, '') }) || ed.file.name || refuse('E32: No file name');
  const path = typedPath(name, home);
  const [isOwn, isWhole, facts] = [name === ed.file.name, first === 0 && last === ed.lastLine, files.facts(path)];
  if (facts.ok && facts.value.type === 'folder') refuse(`E502: "${name}" is a directory`);
  if (!isForced && !appends) {
    if (isOwn && ed.options.readonly) refuse("E45: 'readonly' option is set (add ! to override)");
    if (!isOwn && facts.ok) refuse('E13: File exists (add ! to override)');
    if (isOwn && !isWhole) refuse('E140: Use ! to write partial buffer');
  }
  const old = appends ? files.readFile(path) : undefined;
  const content = contentOf(call);
  // With `!`, the owner may write a file that has no permission for it.
  const unlocks =
    isForced && facts.ok && !files.mayAccess(path, 'write') && files.changeMode(path, facts.value.mode | 0o200).ok;
  const written =
    old?.ok === false && !isForced ? old : files.writeFile(path, (old?.ok === true ? old.value : '') + content);
  if (unlocks) files.changeMode(path, facts.value.mode);
  if (!written.ok)
    refuse(
      `"${name}" ${written.error === 'ENOSPC' ? 'E514: Write error (file system full?)' : "E212: Can't open file for writing"}`,
    );
  if (isWhole && !appends && (isOwn || ed.file.name === '')) {
    ed.file = { ...ed.file, name, wasDos: ed.options.fileformat === 'dos' };
    ed.text.savedVersion = ed.text.version;
    ed.text.closeStep();
    ed.options.readonly = false;
  }
  ed.say(
    `"${name}" ${facts.ok ? '' : '[New] '}${content === '' ? 0 : last - first + 1}L, ${content.length}B ${appends ? 'appended' : 'written'}`,
  );
}

function writeChanges(call: ExCall): void {
  if (isModified(call.ed)) write(call);
}

function writeAndGoOn(call: ExCall): Task<void> {
  write(call);
  return goInQueue(call, 1);
}

function saveAs(call: ExCall): void {
  const name = fileName(call) || refuse('E471: Argument required');
  write(call);
  call.ed.file.name = name;
  call.ed.text.savedVersion = call.ed.text.version;
}

function quit(call: ExCall): void {
  const { queue } = call.ed;
  const left = queue.names.length - queue.at - 1;
  if (left > 0 && !call.isForced && !queue.hasWarned && !isModified(call.ed)) {
    queue.hasWarned = true;
    refuse(`E173: ${left} more file${left === 1 ? '' : 's'} to edit`);
  }
  quitAll(call);
}

function quitAll({ ed, isForced, argument }: ExCall): void {
  // After `:wq NAME`, the changes are in that file.
  if (isModified(ed) && !isForced)
    refuse(argument === '' ? UNSAVED : `E162: No write since last change for buffer "${ed.file.name}"`);
  ed.exitCode = 0;
}

function switchTo({ ed, isForced, runLine }: ExCall, name: string): Task<void> {
  return isModified(ed) && !isForced ? refuse(UNSAVED) : openFile(ed, name, runLine);
}

function* goInQueue(call: ExCall, step: number): Task<void> {
  const { queue } = call.ed;
  const beyond = step > 0 ? 'E165: Cannot go beyond last file' : 'E164: Cannot go before first file';
  yield* switchTo(
    call,
    queue.names[queue.at + step] ?? refuse(queue.names.length < 2 ? 'E163: There is only one file to edit' : beyond),
  );
  queue.at += step;
}

function* read(call: ExCall): Task<void> {
  const { ed, last, argument, isForced } = call;
  const isCommand = isForced || argument.startsWith('!');
  const name = isCommand ? '' : fileName(call) || ed.file.name;
  const file = isCommand ? undefined : ed.host.files.readFile(typedPath(name, ed.host.home));
  if (file?.ok === false) refuse(`E484: Can't open file ${name}`);
  const content = file?.value ?? (yield* outputOf(ed, argument.slice(isForced ? 0 : 1), ''));
  const { lines } = decodeFile(content);
  if (lines.length === 0) return;
  ed.replaceLines(last + 1, 0, lines);
  ed.moveTo(ed.firstWord(last + (isCommand ? lines.length : 1)));
  if (!isCommand) ed.say(`"${name}" ${lines.length}L, ${content.length}B`);
}

function* outputOf(ed: Editor, command: string, input: Bytes): Task<Bytes> {
  const { output, exitCode } = yield* ed.host.capture(withFileName(ed, command), input);
  if (exitCode !== 0) ed.messages = [{ text: `shell returned ${exitCode}`, kind: 'error' }];
  return output;
}

function* runShell(call: ExCall): Task<void> {
  const { ed, first, last, addresses, argument } = call;
  if (call.isForced) notSimulated(':!!');
  if (addresses === 0) {
    const key = yield* ed.host.runVisibly(withFileName(ed, argument));
    ed.messages = [];
    return '\r\n '.includes(key) ? undefined : ed.feed(key);
  }
  const { lines } = decodeFile(yield* outputOf(ed, argument, contentOf(call)));
  ed.moveTo({ line: first, column: 0 });
  ed.replaceLines(first, last - first + 1, lines);
  ed.moveTo(ed.firstWord(first));
}

function describeFile(call: ExCall): void {
  const { ed } = call;
  ed.file.name = fileName(call) || ed.file.name;
  const count = ed.lastLine + 1;
  const place = `${count} line${count === 1 ? '' : 's'} --${Math.floor(((ed.cursor.line + 1) * 100) / count)}%--`;
  ed.say(`"${ed.file.name || '[No Name]'}" ${isModified(ed) ? '[Modified] ' : ''}${place}`);
}
