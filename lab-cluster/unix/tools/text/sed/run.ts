// Runs a sed script over the lines of its input.
import type { Task } from '../../../../base/sim/sim.ts';
import type { Bytes } from '../../../program.ts';
import type { Regex } from '../../../text/regex/regex.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';
import type { ToolIo } from '../../../text/tool-io.ts';
import type { SedInput } from './input.ts';
import { visibleLine } from './visible-line.ts';
import type { SedOutputs } from './outputs.ts';
import type { Action, Address, AddressRange, Command, Substitution } from './script.ts';

/** What follows a command: the next one, another one, a new cycle, or the end. */
type Next = number | 'next' | 'cycle' | 'restart' | 'quit';

export class SedRun {
  exitCode = 0;
  readonly #io: ToolIo;
  readonly #commands: readonly Command[];
  readonly #input: SedInput;
  readonly #outputs: SedOutputs;
  readonly #isQuiet: boolean;
  #pattern: Bytes = '';
  #hold: Bytes = '';
  #hasReplaced = false;
  #lastRegex: Regex | undefined;
  /** For each range that has begun: the line that ends it, or true until the end is found. */
  readonly #ranges = new Map<AddressRange, number | true>();
  /** Ranges that began at their line. They do not begin again. */
  readonly #begun = new Set<AddressRange>();
  readonly #appended: (() => Task<void>)[] = [];

  constructor(
    io: ToolIo,
    commands: readonly Command[],
    streams: { input: SedInput; outputs: SedOutputs; isQuiet: boolean },
  ) {
    this.#io = io;
    this.#commands = commands;
    this.#input = streams.input;
    this.#outputs = streams.outputs;
    this.#isQuiet = streams.isQuiet;
  }

  *run(): Task<void> {
    for (let keepsPattern = false; ;) {
      if (!keepsPattern) {
        const line = yield* this.#input.next();
        if (line === undefined) return;
        this.#pattern = line;
      }
      const end = yield* this.#runCycle();
      keepsPattern = end === 'restart';
      if (end === 'quit') return;
    }
  }

  *#runCycle(): Task<Next> {
    this.#hasReplaced = false;
    let next: Next = 0;
    while (typeof next === 'number' && next < this.#commands.length) {
      const at: number = next;
      const command: Command | undefined = this.#commands[at];
      if (command === undefined) break;
      if ((yield* this.#isSelected(command.address)) === command.isNegated) {
        next = command.action.kind === 'open' ? command.action.end : at + 1;
        continue;
      }
      const result: Next = yield* this.#act(command);
      next = result === 'next' ? at + 1 : result;
      if (typeof next === 'number' && next <= at) yield* this.#io.process.work(1);
    }
    if (typeof next === 'number' && !this.#isQuiet) this.#outputs.printLine(this.#pattern, this.#input.hadNewline);
    yield* this.#finishCycle();
    return next;
  }

  /** Prints what `a` and `r` left for the end of the cycle. */
  *#finishCycle(): Task<void> {
    for (const print of this.#appended.splice(0)) yield* print();
    if (this.#io.isFull) yield* this.#io.flush();
  }

  *#isSelected(range: AddressRange | undefined): Task<boolean> {
    if (range === undefined) return true;
    const { line } = this.#input;
    const { from, to } = range;
    if (to === undefined) return yield* this.#matches(from);
    // GNU's `0,/pattern/` is open before the first line, so that line can end it.
    if (this.#io.isGnu && from.kind === 'line' && from.line === 0 && to.kind === 'regex' && !this.#begun.has(range)) {
      this.#begun.add(range);
      this.#ranges.set(range, true);
    }
    const end = this.#ranges.get(range);
    if (end === undefined) {
      if (!(yield* this.#begins(range))) return false;
      const last =
        to.kind === 'count' ? line + to.lines : to.kind === 'multiple' ? nextMultiple(line, to.of) : lineOf(to);
      if (last === undefined || last > line) this.#ranges.set(range, last ?? true);
      return true;
    }
    if (end === true) {
      if (to.kind !== 'count' && to.kind !== 'multiple' && (yield* this.#matches(to))) this.#ranges.delete(range);
      return true;
    }
    if (line >= end) this.#ranges.delete(range);
    return line <= end;
  }

  /** A range that begins at a line also begins after it, if the line itself never came here. */
  *#begins(range: AddressRange): Task<boolean> {
    if (range.from.kind !== 'line') return yield* this.#matches(range.from);
    if (range.from.line === 0 || this.#input.line < range.from.line || this.#begun.has(range)) return false;
    this.#begun.add(range);
    return true;
  }

  *#matches(address: Address): Task<boolean> {
    const { line } = this.#input;
    switch (address.kind) {
      case 'line':
        return line === address.line;
      case 'last':
        return yield* this.#input.isLast();
      case 'step':
        return address.step === 0
          ? line === address.first
          : line >= address.first && (line - address.first) % address.step === 0;
      case 'regex':
        return this.#regexOf(address.regex).test(this.#pattern);
    }
  }

  #regexOf(regex: Regex | undefined): Regex {
    const used = regex ?? this.#lastRegex;
    if (used === undefined) throw new ToolFailure('no previous regexp');
    this.#lastRegex = used;
    return used;
  }

  *#act(command: Command): Task<Next> {
    const { action } = command;
    switch (action.kind) {
      case 'simple':
        return yield* this.#actSimple(action.name);
      case 'open':
        return 'next';
      case 'text':
        return this.#insertText(command, action);
      case 'file':
        return yield* this.#useFile(action);
      case 'jump': {
        const jumps = action.name === 'b' || this.#hasReplaced === (action.name === 't');
        if (action.name !== 'b') this.#hasReplaced = false;
        return jumps ? action.target : 'next';
      }
      case 'quit':
        this.exitCode = action.exitCode;
        if (!action.isSilent && !this.#isQuiet) this.#outputs.printLine(this.#pattern, this.#input.hadNewline);
        return 'quit';
      case 'translate':
        this.#pattern = Array.from(this.#pattern, (byte) => action.bytes.get(byte) ?? byte).join('');
        return 'next';
      case 'substitute':
        yield* this.#substitute(action);
        return 'next';
    }
  }

  *#actSimple(name: Extract<Action, { kind: 'simple' }>['name']): Task<Next> {
    const outputs = this.#outputs;
    const input = this.#input;
    switch (name) {
      case '=':
        outputs.printNumber(input.line);
        break;
      case 'F':
        outputs.printText(`${input.path}\n`);
        break;
      case 'l':
        outputs.printText(visibleLine(this.#pattern));
        break;
      case 'p':
        outputs.printLine(this.#pattern, true);
        break;
      case 'P':
        outputs.printLine(firstLine(this.#pattern), true);
        break;
      case 'd':
        return 'cycle';
      case 'D': {
        const rest = this.#pattern.slice(firstLine(this.#pattern).length + 1);
        if (!this.#pattern.includes('\n')) return 'cycle';
        this.#pattern = rest;
        return 'restart';
      }
      case 'n':
      case 'N':
        return yield* this.#readNext(name);
      default:
        this.#exchange(name);
    }
    return 'next';
  }

  /** The commands that only move text between pattern space and hold space. */
  #exchange(name: 'g' | 'G' | 'h' | 'H' | 'x' | 'z'): void {
    const pattern = this.#pattern;
    const hold = this.#hold;
    if (name === 'g' || name === 'x') this.#pattern = hold;
    if (name === 'h' || name === 'x') this.#hold = pattern;
    if (name === 'G') this.#pattern = `${pattern}\n${hold}`;
    if (name === 'H') this.#hold = `${hold}\n${pattern}`;
    if (name === 'z') this.#pattern = '';
    // What comes from the hold space counts as a line with a newline.
    if (name === 'G' || name === 'x') this.#input.hadNewline = true;
  }

  *#readNext(name: 'n' | 'N'): Task<Next> {
    if (yield* this.#input.isLast()) {
      // Without a next line, both end sed, after the pattern space was printed.
      if (!this.#isQuiet) this.#outputs.printLine(this.#pattern, this.#input.hadNewline);
      return 'quit';
    }
    if (name === 'n' && !this.#isQuiet) this.#outputs.printLine(this.#pattern, this.#input.hadNewline);
    yield* this.#finishCycle();
    const line = (yield* this.#input.next()) ?? '';
    this.#pattern = name === 'n' ? line : `${this.#pattern}\n${line}`;
    return 'next';
  }

  #insertText({ address, isNegated }: Command, { name, text }: Extract<Action, { kind: 'text' }>): Next {
    const outputs = this.#outputs;
    if (name === 'a') {
      this.#appended.push(function* print() {
        outputs.printText(text);
      });
      return 'next';
    }
    // `c` prints its text once for a range, at its end.
    const isInside = name === 'c' && address !== undefined && !isNegated && this.#ranges.has(address);
    if (!isInside) outputs.printText(text);
    return name === 'c' ? 'cycle' : 'next';
  }

  *#useFile({ name, path }: Extract<Action, { kind: 'file' }>): Task<Next> {
    if (name === 'w') yield* this.#outputs.writeLine(path, this.#pattern);
    else {
      const io = this.#io;
      const outputs = this.#outputs;
      this.#appended.push(function* copy() {
        const file = io.open(path);
        if (file.ok) outputs.printFile(yield* io.readAll(file.value));
      });
    }
    return 'next';
  }

  *#substitute({ regex, replacement, first, isGlobal, prints, writesTo }: Substitution): Task<void> {
    const pattern = this.#pattern;
    const used = this.#regexOf(regex);
    const parts: Bytes[] = [];
    let copied = 0;
    let count = 0;
    for (let at = 0, lastEnd = -1; at <= pattern.length;) {
      const found = used.find(pattern, at);
      if (found === undefined) break;
      const isEmpty = found.end === found.start;
      // An empty match right after another match does not count.
      if (!isEmpty || found.start !== lastEnd) {
        count += 1;
        if (count >= first) {
          parts.push(pattern.slice(copied, found.start));
          parts.push(fillReplacement(replacement, found.groups));
          copied = found.end;
          if (!isGlobal) break;
        }
      }
      lastEnd = found.end;
      at = isEmpty ? found.end + 1 : found.end;
    }
    if (count < first) return;
    parts.push(pattern.slice(copied));
    this.#pattern = parts.join('');
    this.#hasReplaced = true;
    if (prints) this.#outputs.printLine(this.#pattern, this.#input.hadNewline);
    if (writesTo !== undefined) yield* this.#outputs.writeLine(writesTo, this.#pattern);
  }
}

function fillReplacement(replacement: Substitution['replacement'], groups: readonly (Bytes | undefined)[]): Bytes {
  let text = '';
  let lasting: string = 'E';
  let once: string | undefined;
  for (const part of replacement) {
    if (typeof part === 'object') {
      if (/[ul]/.test(part.changesTo)) once = part.changesTo;
      else [lasting, once] = [part.changesTo, undefined];
      continue;
    }
    const plain = typeof part === 'number' ? (groups[part] ?? '') : part;
    const changed = lasting === 'U' ? plain.toUpperCase() : lasting === 'L' ? plain.toLowerCase() : plain;
    if (once === undefined || changed === '') text += changed;
    else {
      const first = changed.charAt(0);
      text += (once === 'u' ? first.toUpperCase() : first.toLowerCase()) + changed.slice(1);
      once = undefined;
    }
  }
  return text;
}

function firstLine(text: Bytes): Bytes {
  const end = text.indexOf('\n');
  return end === -1 ? text : text.slice(0, end);
}

function lineOf(address: Address): number | undefined {
  return address.kind === 'line' ? address.line : undefined;
}

function nextMultiple(line: number, of: number): number {
  return of === 0 ? line : Math.ceil(line / of) * of;
}
