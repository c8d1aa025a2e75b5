// Runs what a user types: prompts, reads commands until they are complete, and continues after errors.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes, OpenFile } from '../../program.ts';
import { ShellError } from '../errors.ts';
import { parse } from '../parse/parse.ts';
import { describeJob, forget } from '../run/jobs.ts';
import { readLine } from '../run/read-line.ts';
import { runLines } from '../run/script.ts';
import { INTERACTIVE, restoreSignal } from '../run/traps.ts';
import type { Shell } from '../shell.ts';
import type { Script } from '../syntax.ts';
import { complete } from './complete.ts';
import { completeArguments } from './complete-arguments.ts';
import { readKey } from './keys.ts';
import { type Completion, EditorMemory, LineEditor } from './line-editor.ts';
import { formatPrompt } from './prompt.ts';

const MAX_HISTORY = 500;

export function* runInteractively(shell: Shell, input: OpenFile): Task<number> {
  shell.isInteractive = true;
  shell.startLetters = 'i';
  for (const signal of INTERACTIVE) restoreSignal(shell, signal);
  // Ctrl-Z stops only commands.
  shell.terminal = input.terminal;
  shell.process.onSignal('TSTP', () => {});
  const helper = input.terminal?.helper;
  shell.history.push(...(helper?.history ?? []));
  const memory = new EditorMemory();
  for (;;) {
    helper?.beforePrompt(shell.process.pid);
    yield* reportJobs(shell);
    const typed = yield* readCommand(shell, input, memory);
    if (typed === 'end of input') {
      yield* shell.process.complain(shell.dialect === 'bash' ? 'exit\n' : '\n');
      return shell.status;
    }
    if (typed === 'interrupt') shell.status = 130;
    else if (helper === undefined || typed.text.trim() === '') yield* runTyped(shell, typed.script);
    else {
      yield* helper.beforeCommand(typed.text);
      yield* runTyped(shell, typed.script);
      yield* helper.afterCommand(typed.text, shell.status);
    }
  }
}

function* runTyped(shell: Shell, script: Script): Task<void> {
  shell.arrived.length = 0;
  shell.line = 0;
  try {
    yield* runLines(shell, script, 'plain');
  } catch (error) {
    if (!(error instanceof ShellError)) throw error;
    if (error.message !== '') yield* shell.complain(error.message);
    else if (error.status === 130) yield* shell.process.complain('\n');
    shell.status = shell.statusOf(error);
  }
  Object.assign(shell, { skip: undefined, loopDepth: 0, depth: 0, functionNames: [], sources: [] });
}

function* reportJobs(shell: Shell): Task<void> {
  for (const job of [...shell.jobs]) {
    if (job.child.isRunning) continue;
    yield* shell.process.complain(describeJob(shell, job, yield* job.child.wait()));
    forget(shell, job);
  }
}

/** Reads lines until they are a complete command. */
function* readCommand(
  shell: Shell,
  input: OpenFile,
  memory: EditorMemory,
): Task<{ readonly script: Script; readonly text: Bytes } | 'end of input' | 'interrupt'> {
  let text = '';
  for (;;) {
    const line = yield* readTyped(shell, input, memory, text === '' ? 'PS1' : 'PS2');
    if (line === 'interrupt') return line;
    if (line === 'end of input') return text === '' ? line : { script: parse(text, shell.dialect), text };
    text += `${line.text}\n`;
    remember(shell, line.text);
    if (line.text.endsWith('\\')) continue;
    const script = parse(text, shell.dialect);
    if (script.error?.isIncomplete === true || script.hasOpenText) continue;
    return { script, text };
  }
}

function remember({ history }: Shell, line: Bytes): void {
  if (line.trim() === '' || line === history.at(-1)) return;
  history.push(line);
  if (history.length > MAX_HISTORY) history.shift();
}

type Typed = { readonly text: Bytes } | 'end of input' | 'interrupt';

function* readTyped(shell: Shell, input: OpenFile, memory: EditorMemory, promptName: 'PS1' | 'PS2'): Task<Typed> {
  const prompt = formatPrompt(shell, shell.variables.get(promptName) ?? '');
  yield* shell.process.complain(prompt);
  const { terminal } = input;
  if (terminal === undefined) {
    const { text, isEnded } = yield* readLine(input);
    return isEnded && text === '' ? 'end of input' : { text };
  }
  const columns = (): number => Math.max(20, terminal.columns);
  const { helper } = terminal;
  // Simplified: this variable replaces the package bash-completion. It names the programs that complete their arguments
  // without `complete`.
  const completing = helper?.completing ?? shell.variables.get('COMPLETING_PROGRAMS')?.split(' ') ?? [];
  let ofProgram: Completion | undefined;
  const editor = new LineEditor(
    {
      prompt: prompt.slice(prompt.lastIndexOf('\n') + 1),
      columns: columns(),
      history: shell.history,
      complete: (text) => ofProgram ?? complete(shell, text),
    },
    memory,
  );
  terminal.isRaw = true;
  // A client that attaches sends its size, and so it sees the prompt.
  shell.process.onSignal('WINCH', () => terminal.show(editor.resize(columns())));
  helper?.whileReading({
    isBlank: () => promptName === 'PS1' && editor.text === '' && !editor.isSearching,
    variable: (name) => shell.variables.get(name),
  });
  for (;;) {
    const key = yield* readKey(input, editor);
    if ('name' in key && key.name === 'complete') {
      if (helper !== undefined) yield* helper.beforeCompletion();
      ofProgram = yield* completeArguments(shell, editor.textBeforeCursor, completing);
    }
    const { output, end } = editor.press(key);
    if (output !== '') yield* shell.process.complain(output);
    if (end === undefined) continue;
    terminal.isRaw = false;
    helper?.afterReading();
    restoreSignal(shell, 'WINCH');
    return end === 'line' ? { text: editor.text } : end;
  }
}
