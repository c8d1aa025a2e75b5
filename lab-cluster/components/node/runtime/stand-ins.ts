// Programs that take the place of commands which an image has, but the lab does not simulate.
import { errorText } from '../../../unix/files/error-text.ts';
import type { Bytes, Program } from '../../../unix/program.ts';

/** Programs that only start the one that their arguments name. */
const WRAPPERS = ['docker-entrypoint.sh', 'dumb-init', 'tini'];

const reportAbsence: Program = function* (process) {
  yield* process.notSimulated(
    'it. Use another tool, or skip this step.',
    `${process.argv[0]}: the image has this command, but `,
  );
  return 1;
};

const runArguments: Program = function* (process) {
  const words = process.argv.slice(1);
  const command = words.slice(words.findIndex((word) => !word.startsWith('-')));
  if (command.length === 0) return 0;
  const error = yield* process.exec(command);
  yield* process.complain(`${process.argv[0]}: ${command[0]}: ${errorText(error)}\n`);
  return 127;
};

/** By the name that stands in their program files. */
export const standIns: ReadonlyMap<Bytes, Program> = new Map([
  ['absent', reportAbsence],
  ['wrapper', runArguments],
]);

export function standInFor(command: Bytes): Bytes | undefined {
  return WRAPPERS.includes(command) ? 'wrapper' : undefined;
}
