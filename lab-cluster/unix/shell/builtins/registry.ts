// Every builtin, by its name.
import type { Bytes } from '../../program.ts';
import type { Builtin } from '../shell.ts';
import { controlBuiltins } from './control.ts';
import { folderBuiltins } from './folders.ts';
import { jobBuiltins } from './jobs.ts';
import { optionBuiltins } from './options.ts';
import { printBuiltins } from './print.ts';
import { readBuiltins } from './read.ts';
import { variableBuiltins } from './variables.ts';

export const builtins: ReadonlyMap<Bytes, Builtin> = new Map(
  [controlBuiltins, folderBuiltins, jobBuiltins, optionBuiltins, printBuiltins, readBuiltins, variableBuiltins].flatMap(
    (group) => Object.entries(group),
  ),
);
