// pgrep and pkill: find processes by a regular expression, and print or signal them.
import type { Bytes } from '../../program.ts';
import { compileOrFail } from '../../text/line-pattern.ts';
import { unsimulatedOption } from '../../text/options.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { PLAIN_ARGUMENTS } from '../shared/plain-arguments.ts';
import { Accounts } from '../shared/accounts.ts';
import { commandLine, programName } from '../shared/process-names.ts';
import { parseSignal } from '../shared/signal-names.ts';

export const pgrep = defineTool({
  names: ['pgrep', 'pkill'],
  run: textTool({
    options: PLAIN_ARGUMENTS,
    usage: '[-flanovx] [-P PPID] [-u USER] PATTERN',
    *run(io, { operands }) {
      const { process, name } = io;
      const request = parseRequest(operands, name === 'pkill');
      const pattern = compileOrFail(request.pattern, true, false);
      const accounts = new Accounts(process.files);
      const isWanted = (text: Bytes): boolean => {
        const found = pattern.find(text, 0);
        return found !== undefined && (!request.flags.has('x') || (found.start === 0 && found.end === text.length));
      };
      let found = process.system.processes.filter((candidate) => {
        const { pid, parentPid, uid } = candidate;
        if (pid === process.pid) return false;
        if (request.parent !== undefined && request.parent !== String(parentPid)) return false;
        if (request.user !== undefined && accounts.uid(request.user) !== uid) return false;
        return (
          isWanted(request.flags.has('f') ? commandLine(candidate) : programName(candidate)) !== request.flags.has('v')
        );
      });
      if (request.flags.has('n')) found = found.slice(-1);
      if (request.flags.has('o')) found = found.slice(0, 1);
      for (const match of found) {
        if (name === 'pkill') {
          if (request.signal !== 0) process.system.kill(match.pid, request.signal, process);
        } else
          io.print(
            `${match.pid}${request.flags.has('a') ? ` ${commandLine(match)}` : request.flags.has('l') ? ` ${programName(match)}` : ''}\n`,
          );
      }
      return found.length === 0 ? 1 : 0;
    },
  }),
});

interface Request {
  readonly pattern: Bytes;
  readonly flags: ReadonlySet<string>;
  readonly parent: Bytes | undefined;
  readonly user: Bytes | undefined;
  readonly signal: Exclude<ReturnType<typeof parseSignal>, undefined>;
}

/** A signal such as `-TERM` stands among the options. */
function parseRequest(operands: readonly Bytes[], takesSignal: boolean): Request {
  const words = [...operands];
  const flags = new Set<string>();
  let signal: Request['signal'] = 'TERM';
  let parent: Bytes | undefined;
  let user: Bytes | undefined;
  while (/^-./.test(words[0] ?? '')) {
    const word = (words.shift() ?? '').slice(1);
    const given = takesSignal && /^(\d+|[A-Z]{2,}\d?)$/.test(word) ? parseSignal(word) : undefined;
    if (given !== undefined) signal = given;
    else if (word === 'P') parent = words.shift();
    else if (word === 'u') user = words.shift();
    else {
      for (const letter of word) {
        if ('cdgGiswtU'.includes(letter)) throw unsimulatedOption(`-${letter}`);
        if (!'flanovx'.includes(letter)) throw new UsageFailure(`invalid option -- '${letter}'`);
        flags.add(letter);
      }
    }
  }
  const pattern = words.shift() ?? (parent === undefined && user === undefined ? undefined : '');
  if (pattern === undefined) throw new UsageFailure('');
  if (words.length > 0) throw new ToolFailure('too many arguments');
  return { pattern, flags, parent, user, signal };
}
