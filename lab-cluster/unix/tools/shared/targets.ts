// Decides where cp, mv and ln put each of their sources.
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import type { Options } from '../../text/options.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import type { ToolIo } from '../../text/tool-io.ts';
import { baseName, joinPath } from './paths.ts';

export interface Target {
  readonly from: Bytes;
  readonly to: Bytes;
}

/**
 * The last operand is the target, or the folder of all targets. `-t` names the folder, `-T` says that the target is
 * none.
 */
export function findTargets({ process: { files }, isGnu }: ToolIo, options: Options): readonly Target[] {
  const given = options.value('t');
  const sources = given === undefined ? options.operands.slice(0, -1) : options.operands;
  const last = given ?? options.operands.at(-1);
  if (last === undefined || sources.length === 0) throw new UsageFailure('');
  const facts = files.facts(last);
  const isFolder = facts.ok && facts.value.type === 'folder';
  if (given === undefined && sources[0] !== undefined && sources.length === 1 && (!isFolder || options.has('T'))) {
    return [{ from: sources[0], to: last }];
  }
  if (isGnu && !isFolder) throw new ToolFailure(`target '${last}': ${errorText(facts.ok ? 'ENOTDIR' : facts.error)}`);
  return sources.map((from) => ({ from, to: joinPath(last, baseName(from)) }));
}
