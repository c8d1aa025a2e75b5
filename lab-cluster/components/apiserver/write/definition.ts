// A step of a write: a new custom object needs a definition that is not being deleted. Models forbidCreateAdmission of
// apiextensions-apiserver.
import { hasCondition } from '../../../api/custom/conditions.ts';
import { forbiddenStatus } from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { definitionNamed } from '../custom/write-status.ts';
import { noteStep } from '../pipeline.ts';
import { plainNotFound } from '../request/route.ts';
import type { Write } from './write.ts';

/** Simplified: upstream delays a create by two seconds if the definition was established in the last two. */
export function checkDefinition({ call, server, kind, requestName }: Write): Status | undefined {
  if (kind.custom === undefined) return undefined;
  const definition = definitionNamed(server, kind.resource);
  if (definition === undefined) return plainNotFound();
  if (!hasCondition(definition, 'Terminating')) return undefined;
  const why = 'create not allowed while custom resource definition is terminating';
  return noteStep(call, 'mutating admission', forbiddenStatus(kind, requestName, why));
}
