// Tells whether an image runs one of kubelab's own simulated programs, which read only some of their settings.
import type { ImageDefinition } from './image-definition.ts';

/** Operators and components say themselves what they leave out, and a user's image file is the user's own statement. */
export function hasBuiltInProgram({
  isBuiltIn,
  isUnlisted,
  component,
  operator,
  project,
  built,
}: ImageDefinition): boolean {
  if (isUnlisted === true || component !== undefined || operator !== undefined) return false;
  if (project !== undefined) return project.runs === 'server';
  return isBuiltIn === true && built === undefined;
}
