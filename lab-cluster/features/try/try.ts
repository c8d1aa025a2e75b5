// The entry of this folder's bundle, which loads with the first try.
import { withStandIns } from '../../manifests/project/needs/stand-ins.ts';
import { stageOf } from './order.ts';
import { screenLines } from './screen.ts';
import { missingNeeds, supplyNeeds } from '../runner/supply.ts';
import { needsToTry, tryProject } from './try-project.ts';
import { readWithDependencies } from './with-dependencies.ts';
import { needsAlone } from '../../manifests/project/needs/local-needs.ts';
import { projectResult } from './project-result.ts';
import { commandsOfFiles } from './real-cluster/commands-of-files.ts';
import { knownRoute } from '../runner/known-route.ts';
import { namedDatabases } from '../runner/named-databases.ts';

export const trying = {
  readWithDependencies,
  tryProject,
  screenLines,
  projectResult,
  commandsOfFiles,
  knownRoute,
  namedDatabases,
  needsToTry,
  needsAlone,
  missingNeeds,
  supplyNeeds,
  withStandIns,
  stageOf,
} as const;
