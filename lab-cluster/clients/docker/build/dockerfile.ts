// Reads a Dockerfile into its stages and instructions, and finds the mistakes that stop a build before its first step.
// Models BuildKit's frontend/dockerfile/parser and instructions.
import { DockerfileParser } from 'dockerfile-ast';
import { Util } from 'dockerfile-ast/lib/util.js';
import { nearestName } from '../../../api/shared/names/nearest-name.ts';
import { parsed } from '../../../components/node/images/built/image-registry.ts';

export interface Instruction {
  /** In upper case. */
  readonly keyword: string;
  readonly flags: readonly (readonly [name: string, value: string])[];
  /** What follows the flags, as one line. */
  readonly text: string;
  /** The words, if `text` is a list in JSON. */
  readonly list: readonly string[] | undefined;
  readonly heredocs: readonly Heredoc[];
  /** The whole instruction as one line, without its heredocs. */
  readonly source: string;
  /** From 1. */
  readonly line: number;
  readonly lastLine: number;
}

interface Heredoc {
  /** `<<"EOF"` */
  readonly marker: string;
  readonly name: string;
  readonly isQuoted: boolean;
  readonly content: string;
}

export interface StageSource {
  readonly from: Instruction;
  readonly base: string;
  /** In lower case. */
  readonly name: string | undefined;
  readonly steps: readonly Instruction[];
}

export interface Dockerfile {
  readonly escape: string;
  /** The ARG instructions before the first FROM. */
  readonly globals: readonly Instruction[];
  readonly stages: readonly StageSource[];
}

/** Stops a build. `message` is that of BuildKit. */
export class BuildError extends Error {
  readonly podman: string;
  /** Without it, the instruction that is being carried out. */
  at: Instruction | undefined;
  readonly exitCode: number | undefined;

  constructor(
    message: string,
    more: { readonly podman?: string; readonly at?: Instruction; readonly exitCode?: number } = {},
  ) {
    super(message);
    this.podman = more.podman ?? message;
    this.at = more.at;
    this.exitCode = more.exitCode;
  }
}

/** The flags of each instruction. */
const KEYWORDS: ReadonlyMap<string, readonly string[]> = new Map<string, readonly string[]>([
  ...'ARG CMD ENTRYPOINT ENV EXPOSE LABEL MAINTAINER ONBUILD SHELL STOPSIGNAL USER VOLUME WORKDIR'
    .split(' ')
    .map((name) => [name, []] as const),
  ['ADD', ['chown', 'chmod', 'link', 'checksum', 'keep-git-dir', 'exclude', 'unpack']],
  ['COPY', ['from', 'chown', 'chmod', 'link', 'exclude', 'parents']],
  ['FROM', ['platform']],
  ['HEALTHCHECK', ['interval', 'timeout', 'start-period', 'start-interval', 'retries']],
  ['RUN', ['mount', 'network', 'security']],
] as const);
const ONE_ARGUMENT = ['MAINTAINER', 'STOPSIGNAL', 'USER', 'WORKDIR'];
const MAX_CHARACTERS = 200_000;

// The parser's own test needs Node's Buffer, which a browser lacks.
Util.isUTF8BOM = (character) => character === '\ufeff';

export function readDockerfile(given: string): Dockerfile {
  if (given.length > MAX_CHARACTERS)
    throw new BuildError(`kubelab reads Dockerfiles of at most ${MAX_CHARACTERS} characters`);
  const text = given.replace(/^\ufeff/, '').replaceAll('\r\n', '\n');
  const file = DockerfileParser.parse(text);
  const escape = file.getEscapeCharacter();
  const lines = text.split('\n');
  const globals: Instruction[] = [];
  const stages: (StageSource & { readonly steps: Instruction[] })[] = [];
  let lastLine = 0;
  for (const found of file.getInstructions()) {
    const start = found.getRange().start.line;
    if (start < lastLine) continue;
    const instruction = instructionAt(lines, start, escape);
    ({ lastLine } = instruction);
    check(instruction);
    if (instruction.keyword === 'FROM') stages.push({ ...stageOf(instruction), steps: [] });
    else if (stages.length === 0 && instruction.keyword !== 'ARG')
      throw new BuildError('no build stage in current context', { at: instruction, podman: 'no FROM statement found' });
    else (stages.at(-1)?.steps ?? globals).push(instruction);
  }
  const problem =
    lastLine > 0
      ? 'dockerfile contains no stages to build'
      : text === ''
        ? 'the Dockerfile cannot be empty'
        : 'file with no instructions';
  if (stages.length === 0) throw new BuildError(problem, { podman: 'no FROM statement found' });
  return { escape, globals, stages };
}

function instructionAt(lines: readonly string[], start: number, escape: string): Instruction {
  let source = '';
  let next = start;
  for (let continues = true; continues && next < lines.length;) {
    const line = (lines[next++] ?? '').trimEnd();
    if (/^\s*(?:#|$)/.test(line)) continue;
    continues = line.endsWith(escape);
    source += continues ? line.slice(0, -1) : line;
  }
  source = source.trim();
  const [, word = '', options = '', text = ''] = /^(\S+)((?:\s+--\S+)*)\s*(.*)$/s.exec(source) ?? [];
  const keyword = word.toUpperCase();
  const flags = [...options.matchAll(/--([^\s=]+)=?(\S*)/g)].map(([, name = '', value = '']) => [name, value] as const);
  const json = text.startsWith('[') ? parsed(text) : undefined;
  const list = Array.isArray(json) && json.every((item) => typeof item === 'string') ? json : undefined;
  const heredocs: Heredoc[] = [];
  const instruction = { keyword, flags, text, list, heredocs, source, line: start + 1, lastLine: next };
  const markers =
    /^(?:RUN|COPY|ADD)$/.test(keyword) && list === undefined
      ? text.matchAll(/"[^"]*"|'[^']*'|(?<!\S)\d*<<(-?)(["']?)([\w.-]+)\2/g)
      : [];
  for (const [marker, dash, quote, name] of markers) {
    if (name === undefined) continue;
    const content = lines.slice(next).map((line) => (dash === '' ? line : line.replace(/^\t+/, '')));
    const end = content.indexOf(name);
    if (end < 0) throw new BuildError('unterminated heredoc', { at: instruction });
    heredocs.push({
      marker,
      name,
      isQuoted: quote !== '',
      content: content
        .slice(0, end)
        .map((line) => `${line}\n`)
        .join(''),
    });
    next += end + 1;
  }
  return { ...instruction, lastLine: next };
}

function parseError(at: Instruction, problem: string, podman = problem): BuildError {
  return new BuildError(`dockerfile parse error on line ${at.line}: ${problem}`, { at, podman });
}

function check(at: Instruction): void {
  const { keyword, flags, text, list, source } = at;
  const known = KEYWORDS.get(keyword);
  const suggestion = (word: string, names: readonly string[]): string => {
    const near = nearestName(word, names);
    return near === undefined ? '' : ` (did you mean ${near}?)`;
  };
  if (known === undefined)
    throw parseError(
      at,
      `unknown instruction: ${source.split(/\s/, 1)[0]}${suggestion(keyword, [...KEYWORDS.keys()])}`,
      `Build error: Unknown instruction: "${keyword}"`,
    );
  const [flag] = flags.find(([name]) => !known.includes(name)) ?? [];
  if (flag !== undefined) throw parseError(at, `unknown flag: --${flag}${suggestion(flag, known)}`);
  const words = list ?? text.split(/\s+/).filter((word) => word !== '');
  if ((keyword === 'COPY' || keyword === 'ADD') && words.length < 2)
    throw parseError(
      at,
      `${keyword} requires at least two arguments, but only one was provided. Destination could not be determined`,
    );
  if (keyword === 'HEALTHCHECK' && !/^(?:CMD\s|NONE$|$)/i.test(text))
    throw parseError(at, `Unknown type "${words[0]?.toUpperCase()}" in HEALTHCHECK (try CMD)`);
  if (keyword === 'SHELL' && list?.length === 0) throw parseError(at, 'SHELL requires at least one argument');
  if (keyword === 'SHELL' && list === undefined)
    throw parseError(at, 'SHELL requires the arguments to be in JSON form');
  if ((keyword === 'ENV' || keyword === 'LABEL') && words.length === 1 && !text.includes('='))
    throw parseError(at, `${keyword} must have two arguments`);
  if (text === '' && !/^(?:FROM|CMD|ENTRYPOINT|RUN)$/.test(keyword))
    throw parseError(at, `${keyword} requires ${ONE_ARGUMENT.includes(keyword) ? 'exactly' : 'at least'} one argument`);
}

function stageOf(from: Instruction): Omit<StageSource, 'steps'> {
  const [base = '', as, name, ...rest] = from.text.split(/\s+/);
  if (base === '' || rest.length > 0 || (as !== undefined && (as.toUpperCase() !== 'AS' || name === undefined)))
    throw parseError(from, 'FROM requires either one or three arguments');
  if (name !== undefined && !/^[a-z][\w.-]*$/i.test(name))
    throw parseError(
      from,
      `invalid name for build stage: "${name}", name can't start with a number or contain symbols`,
    );
  return { from, base, name: name?.toLowerCase() };
}
