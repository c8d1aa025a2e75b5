// Sprig's functions as Helm offers them, and Helm's own. Those that call the engine, such as `include`, are the
// engine's.
import type { TemplateFunctions } from '../../go-template/template-function.ts';
import { cryptoFunctions } from './crypto/functions.ts';
import { defaultFunctions } from './defaults.ts';
import { dictionaryFunctions } from './dictionaries.ts';
import { encodingFunctions } from './encodings.ts';
import { formatFunctions } from './formats.ts';
import { letterCaseFunctions } from './letter-case.ts';
import { listFunctions } from './lists.ts';
import { numberFunctions } from './numbers.ts';
import { pathFunctions } from './paths.ts';
import { type Random, randomFunctions } from './random.ts';
import { regexFunctions } from './regexes.ts';
import { semverFunctions } from './semver/functions.ts';
import { stringFunctions } from './strings.ts';
import { timeFunctions } from './time/functions.ts';

export interface FunctionSources {
  readonly random: Random;
  /** The date of the rendering. */
  readonly nowMs: number;
}

/** Its `slice` replaces Go's builtin. Like Helm, it has no `env` and no `expandenv`. */
export function createHelmFunctions({ random, nowMs }: FunctionSources): TemplateFunctions {
  return {
    ...stringFunctions,
    ...letterCaseFunctions,
    ...numberFunctions,
    ...listFunctions,
    ...dictionaryFunctions,
    ...defaultFunctions,
    ...regexFunctions,
    ...encodingFunctions,
    ...pathFunctions,
    ...formatFunctions,
    ...semverFunctions,
    ...randomFunctions(random),
    ...timeFunctions(nowMs),
    ...cryptoFunctions(random, nowMs),
  };
}
