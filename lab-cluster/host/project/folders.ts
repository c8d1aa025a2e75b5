// The entry of this folder's bundle: what the editor asks about a project.
import { factsOf } from './facts.ts';
import { keptProject } from './kept-project.ts';
import { offeredNeeds } from './offered-needs.ts';
import { pictureOf } from './picture.ts';
import { planOf } from './plan.ts';
import { triedProject } from './tried-project.ts';
import { versionsOf } from './versions.ts';
import { lackingNeeds } from './lacking-needs.ts';

export const folders = {
  keptProject,
  factsOf,
  pictureOf,
  planOf,
  triedProject,
  versionsOf,
  offeredNeeds,
  lackingNeeds,
} as const;
