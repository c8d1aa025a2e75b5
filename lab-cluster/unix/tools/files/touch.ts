// touch: changes the times of files, and creates missing ones.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import type { Options } from '../../text/options.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { parseDate } from '../gnu/parse-date.ts';
import { parseTime } from '../shared/parse-time.ts';

interface Times {
  readonly accessedAt: number;
  readonly modifiedAt: number;
}

export const touch = defineTool({
  names: ['touch'],
  run: textTool({
    options: { letters: 'chamd:t:r:', long: { 'no-create': 'c', date: 'd', reference: 'r', 'no-dereference': 'h' } },
    usage: '[-cham] [-d DATE] [-t DATE] [-r FILE] FILE...',
    *run(io, options) {
      if (options.operands.length === 0) throw new UsageFailure('');
      const times = timesOf(io, options);
      let exitCode = 0;
      for (const path of options.operands) if (!(yield* touchFile(io, path, times, options))) exitCode = 1;
      return exitCode;
    },
  }),
});

function timesOf({ process, isGnu }: ToolIo, options: Options): Times {
  const { clock } = process.system;
  const now = clock.calendar.dateUs(clock.nowUs) / 1_000_000;
  const reference = options.value('r');
  if (reference !== undefined) {
    const facts = process.files.facts(reference);
    if (!facts.ok) throw new ToolFailure(`${reference}: ${errorText(facts.error)}`);
    return facts.value;
  }
  const text = options.value('d') ?? options.value('t');
  const parse = isGnu && options.has('d') ? parseDate : parseTime;
  const time = text === undefined ? now : parse(text, now);
  if (time === undefined) throw new ToolFailure(`invalid date '${text}'`);
  return { accessedAt: time, modifiedAt: time };
}

function* touchFile(io: ToolIo, path: Bytes, times: Times, options: Options): Task<boolean> {
  const { files } = io.process;
  const target = options.has('h') ? 'link' : 'file';
  let facts = target === 'link' ? files.linkFacts(path) : files.facts(path);
  if (!facts.ok && facts.error === 'ENOENT') {
    if (options.has('c')) return true;
    const made = files.open(path, { write: true, create: true });
    if (!made.ok) {
      yield* io.complain(`${path}: ${errorText(made.error)}`);
      return false;
    }
    facts = files.facts(path);
  }
  const old = facts.ok ? facts.value : times;
  const changed = files.changeTimes(
    path,
    {
      accessedAt: options.has('m') && !options.has('a') ? old.accessedAt : times.accessedAt,
      modifiedAt: options.has('a') && !options.has('m') ? old.modifiedAt : times.modifiedAt,
    },
    target,
  );
  if (!changed.ok) yield* io.complain(`${path}: ${errorText(changed.error)}`);
  return changed.ok;
}
