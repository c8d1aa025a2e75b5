// The entry of this folder's bundle, which loads when a command or the editor first reads a project.
import { createManifests } from './compose/init/create-manifests.ts';
import { readConfig } from './config/read-config.ts';
import { ownerMistakes } from './gitops/owner-mistakes.ts';
import { absentObjects } from './needs/absent-objects.ts';
import { projectNotes } from './project-notes.ts';
import { readProject, readRepository } from './read-project.ts';

export const project = {
  absentObjects,
  createManifests,
  ownerMistakes,
  readConfig,
  projectNotes,
  readProject,
  readRepository,
} as const;
