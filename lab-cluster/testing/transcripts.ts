// Turns transcripts of shell sessions into tests. A transcript is a `.txt` file, in which each line `### name` begins a
// session in a new container. A line `$ command` is followed by what the command prints. A command that contains
// `<<'EOF'` continues to the line `EOF`.
//
// To add a test, write its name and commands, and run it with one of these variables. Then read the changes of the
// file.
//   TRANSCRIPTS=real  writes what this computer's programs print, into the transcripts that are recordings of real
//                     programs
//   TRANSCRIPTS=lab   writes what the lab prints, into all others
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { toBytes, toText } from '../unix/bytes.ts';
import type { Bytes } from '../unix/program.ts';
import { servers } from '../unix/servers/registry.ts';
import { type RunOptions, runCommand } from '../unix/testing.ts';

/** Runs a script in a new shell, and returns what it prints. */
export type Shell = (script: Bytes) => Bytes;

interface TranscriptOptions {
  /** Default: a container that has all tools and servers. */
  readonly shell?: Shell;
  /** Commands that run before each session, and print nothing. */
  readonly setUp?: string;
  /** Replaces parts of the output that may change, such as durations. */
  readonly mask?: (output: string) => string;
  /** The transcripts are recordings of real programs. */
  readonly isRecorded?: boolean;
}

const COMMAND = /^\$ (.*<<'EOF'.*\n[^]*?^EOF$|.*)/gm;
/** Stands before and after the exit code of each command. */
const SEPARATOR = '\x1e';

/** `place` is one transcript, or a folder of them. */
export function testTranscripts(place: string, options: TranscriptOptions = {}): void {
  const { shell = containerShell(), isRecorded = false } = options;
  const files = place.endsWith('.txt') ? [place] : readdirSync(place).map((name) => path.join(place, name));
  for (const file of files) {
    if (process.env['TRANSCRIPTS'] === (isRecorded ? 'real' : 'lab')) {
      const [start, ...sessions] = partsOf(file);
      writeFileSync(
        file,
        start + sessions.map((session) => play(session, isRecorded ? realShell : shell, options)).join(''),
      );
    }
    describe(path.basename(file, '.txt'), () => {
      for (const session of partsOf(file).slice(1))
        test(titleOf(session), () => expect(play(session, shell, options).trimEnd()).toBe(session.trimEnd()));
    });
  }
}

export function containerShell(options: RunOptions = {}): Shell {
  return (script) => runCommand(['sh', '-c', script], { tools: servers, folder: '/tmp', ...options }).stdout;
}

/** The comment at the top, then the sessions. */
function partsOf(file: string): readonly string[] {
  return readFileSync(file, 'utf8').split(/^(?=### )/m);
}

function titleOf(session: string): string {
  return session.slice('### '.length, session.indexOf('\n'));
}

/** Returns the session with the output that its commands have now. */
function play(session: string, shell: Shell, { setUp = '', mask = (output) => output }: TranscriptOptions): string {
  const commands = Array.from(session.matchAll(COMMAND), ([, command]) => command);
  const script = commands.map((command) => `${command}\nprintf '\\036%s\\036' $?\n`).join('');
  const printed = toText(shell(toBytes(`exec 2>&1\n${setUp}\n${script}`))).split(SEPARATOR);
  const steps = commands.map((command, at) => {
    const output = mask(printed[2 * at] ?? '').replace(/[\0-\x08\x0b-\x1f\x7f]/g, (sign) =>
      JSON.stringify(sign).slice(1, -1),
    );
    const code = printed[2 * at + 1] ?? 'of the shell';
    return `$ ${command}\n${output}${/[^\n]$/.test(output) ? '[no newline]\n' : ''}${code === '0' ? '' : `[exit ${code}]\n`}`;
  });
  return `### ${titleOf(session)}\n${steps.join('')}\n`;
}

/** The output names the temporary folder `/tmp`, where the sessions in containers run. */
function realShell(script: Bytes): Bytes {
  const folder = mkdtempSync(path.join(tmpdir(), 'transcript-'));
  try {
    const env = { PATH: process.env['PATH'], TZ: 'UTC', LANG: 'C.UTF-8' };
    return spawnSync('sh', ['-c', toText(script)], { cwd: folder, env, input: '' })
      .stdout.toString('latin1')
      .replaceAll(folder, '/tmp');
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
