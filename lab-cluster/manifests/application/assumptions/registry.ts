// Lists the rules for what no run can record: a controller that doesn't exist, or a file that nothing has run or
// read yet. Whatever happens in a run is recorded there, and `explain/judge/records/` reads it.
import type { Assumption } from '../model-types.ts';
import type { Rule } from '../rule.ts';
import { assumedBackends } from './assumed-backends.ts';
import { expectedImages } from './expected-images.ts';
import { expectedIngresses } from './expected-ingresses.ts';
import { ignoredAnnotations } from './ignored-annotations.ts';
import { missingSigner } from './missing-signer.ts';
import { unsimulatedController } from './unsimulated-controller.ts';
import { unsimulatedOperator } from './unsimulated-operator.ts';

export const assumptionRules: readonly Rule<Assumption>[] = [
  expectedImages,
  missingSigner,
  unsimulatedOperator,
  unsimulatedController,
  ignoredAnnotations,
  assumedBackends,
  expectedIngresses,
];
