// The ex commands that set vi up, as a .vimrc uses them: `:set`, `:syntax`, `:filetype`, `:autocmd` and `:source`.
import type { Task } from '../../../../base/sim/sim.ts';
import { decodeFile, typedPath } from '../../text-file.ts';
import type { Editor } from '../editor.ts';
import { Failure, notSimulated, refuse } from '../failure.ts';
import { changedOptions, setOption } from '../options.ts';
import type { ExCall, ExCommand } from './command.ts';

export const settingCommands: readonly ExCommand[] = [
  { names: ['se[t]', 'setl[ocal]', 'setg[lobal]'], run: set },
  { names: ['setf[iletype]'], run: ({ argument, runLine }) => runLine(`set filetype=${argument}`) },
  { names: ['noh[lsearch]'], run: ({ ed }) => void (ed.showsMatches = false) },
  { names: ['sy[ntax]'], run: switchColours },
  { names: ['filet[ype]'], run: switchFileTypes },
  { names: ['au[tocmd]'], takesRest: true, run: addForYaml },
  {
    names: ['so[urce]'],
    run: ({ ed, argument, runLine }) => sourceFile(ed, argument === '%' ? ed.file.name : argument, runLine),
  },
  { names: ['sil[ent]'], takesRest: true, run: runSilently },
  { names: ['redr[aw]'], run: ({ ed }) => void (ed.messages = []) },
];

/** A line that fails adds its message, and the others still run. */
export function* sourceFile(ed: Editor, name: string, runLine: ExCall['runLine']): Task<void> {
  const read = ed.host.files.readFile(typedPath(name, ed.host.home));
  if (!read.ok) refuse(`E484: Can't open file ${name}`);
  const errors: string[] = [];
  for (const [index, line] of decodeFile(read.value).lines.entries()) {
    try {
      yield* runLine(line);
    } catch (error) {
      if (!(error instanceof Failure) || error.message.startsWith('E169')) throw error;
      errors.push(`line ${String(index + 1).padStart(4)}:`, error.message);
    }
  }
  if (errors.length > 0)
    ed.messages = [`Error detected while processing ${name}:`, ...errors].map((text) => ({ text, kind: 'error' }));
}

function* set({ ed, argument, runLine }: ExCall): Task<void> {
  const words = argument.replace(/\s+(?=[=?])/g, '').match(/(?:\\.|\S)+/g) ?? [];
  const shown = words.length === 0 ? ['--- Options ---', ...changedOptions(ed.options)] : [];
  for (const word of words) {
    const answer = setOption(ed.options, word.replace(/\\(.)/g, '$1'));
    if (answer !== undefined) shown.push(answer);
    if (!/^(?:ft|filetype)=yaml$/.test(word)) continue;
    if (ed.features.plugin) Object.assign(ed.options, { expandtab: true, shiftwidth: 2, softtabstop: 2 });
    for (const line of ed.features.forYaml) yield* runLine(line);
  }
  if (shown.length > 0) ed.messages = shown.map((text) => ({ text }));
}

function switchColours({ ed, argument }: ExCall): void {
  if (!['on', 'enable', 'off', 'clear'].includes(argument)) notSimulated(`:syntax ${argument}`);
  ed.features.colours = argument === 'on' || argument === 'enable';
}

function switchFileTypes({ ed, argument }: ExCall): void {
  if (!/^(?:(?:plugin|indent)\s+)*o(?:n|ff)$/.test(argument)) notSimulated(`:filetype ${argument}`);
  for (const feature of ['plugin', 'indent'] as const)
    if (argument.includes(feature)) ed.features[feature] = argument.endsWith('on');
}

function addForYaml({ ed, argument }: ExCall): void {
  const [, types = '', line] =
    /^(?:FileType|Buf(?:NewFile|Read|Enter)[\w,]*)\s+(\S+)\s+(set(?:l\w*)?\s.*)$/i.exec(argument) ?? [];
  if (line === undefined || !/ya?ml/.test(types)) notSimulated(':autocmd, except "autocmd FileType yaml set …"');
  if (!/\b(?:ft|filetype)=/.test(line)) ed.features.forYaml.push(line);
}

function* runSilently({ ed, argument, isForced, runLine }: ExCall): Task<void> {
  try {
    yield* runLine(argument);
  } catch (error) {
    if (!isForced || !(error instanceof Failure) || !/^E\d/.test(error.message)) throw error;
  }
  ed.messages = [];
}
